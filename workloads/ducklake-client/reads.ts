import { freshNumber } from '../../src/building-blocks.js'
import { listPaths } from './column-types.js'
import { drawFilter } from './filters.js'
import {
  type Actions,
  type Bookmark,
  emitStatement,
  LAKE,
  qualifyTableName,
  shouldUseFeature,
  type Turn,
} from './state.js'

export const READS: Actions = {
  read: (turn) => emitStatement(turn, drawQuery(turn, qualifyTableName(turn.table))),
  'time-travel': (turn) => {
    const { bookmarks } = turn.state
    if (bookmarks.length > 0 && mayReadHistory(turn)) readBookmark(turn, turn.dice.pick(bookmarks))
  },
  'table-changes': readChanges,
}

function mayReadHistory(turn: Turn): boolean {
  return !turn.state.transactions.has('a') || shouldUseFeature(turn, 'history-in-transaction')
}

/** Remembers the newest snapshot in session `a`. */
export function addBookmark(turn: Pick<Turn, 'state' | 'dice'>): void {
  const { state } = turn
  if (state.transactions.has('a') || state.tables.length === 0) return
  const variable = `v${freshNumber(state)}`
  const isTime = shouldUseFeature(turn, 'time-travel-by-time')
  const query = isTime
    ? `SELECT max(snapshot_time) FROM ${LAKE}.snapshots()`
    : `SELECT id::BIGINT FROM ${LAKE}.current_snapshot()`
  emitStatement({ state, session: 'a' }, `SET VARIABLE ${variable} = (${query})`)
  const unit = isTime ? 'TIMESTAMP' : 'VERSION'
  state.bookmarks = [...state.bookmarks, { variable, unit, tables: state.tables }]
}

export function readBookmark(turn: Turn, { variable, unit, tables }: Bookmark): void {
  const table = tables.find(({ id }) => id === turn.table.id) ?? turn.dice.pick(tables)
  const source = `${qualifyTableName(table)} AT (${unit} => getvariable('${variable}'))`
  emitStatement({ ...turn, session: 'a' }, drawQuery({ ...turn, table }, source))
}

function readChanges(turn: Turn): void {
  const { state, dice } = turn
  const bookmarks = state.bookmarks.filter(({ unit }) => unit === 'VERSION')
  if (bookmarks.length === 0 || !mayReadHistory(turn)) return
  const lastAt = Math.max(dice.below(bookmarks.length), dice.below(bookmarks.length))
  const [first, last] = [bookmarks[dice.below(lastAt + 1)], bookmarks[lastAt]] as [
    Bookmark,
    Bookmark,
  ]
  const table = dice.pick(last.tables)
  const feed = dice.pick(['changes', 'insertions', 'deletions'])
  const range = [first, last].map(({ variable }) => `getvariable('${variable}')`).join(', ')
  const source = `ducklake_table_${feed}('${LAKE}', '${table.schema}', '${table.name}', ${range})`
  const names = ['snapshot_id', 'rowid', ...table.columns.map(({ name }) => name)]
  const chosen = names.filter(() => dice.chance(2, 3))
  if (dice.chance(1, 3)) chosen.reverse()
  const list = chosen.length > 0 && dice.chance(2, 3) ? chosen.join(', ') : '*'
  const filter = dice.chance(1, 5) ? ` WHERE ${drawFilter(table, dice)}` : ''
  emitStatement({ state, session: 'a' }, `SELECT ${list} FROM ${source}${filter}`)
}

/** Counts, bounds, sorts and filters each use the catalog's statistics in a different way. */
function drawQuery(turn: Turn, source: string): string {
  const { table, dice } = turn
  const { name } = dice.pick(listPaths(table.columns).filter(({ type }) => type.kind === 'small'))
  const from = `FROM ${source}${shouldUseFeature(turn, 'filter') ? ` WHERE ${drawFilter(table, dice)}` : ''}`
  if (shouldUseFeature(turn, 'count')) {
    const bounds = `min(${name}) AS low, max(${name}) AS high`
    return `SELECT ${dice.pick(['count(*) AS n', `count(${name}) AS n`, bounds])} ${from}`
  }
  if (!shouldUseFeature(turn, 'order-by')) return `SELECT * ${from}`
  const order = dice.pick(['', ' DESC', ' NULLS FIRST'])
  return `SELECT ${name} ${from} ORDER BY 1${order}${dice.pick(['', '', ' LIMIT 3'])}`
}
