import { sql } from 'kysely'
import {
  columnType,
  drawCondition,
  freshNumber,
  listPaths,
  literal,
  pickAny,
  printQuery,
  printTable,
  sendGeneratedQuery,
} from '../../src/building-blocks.js'
import {
  type Actions,
  type Bookmark,
  emitStatement,
  getSchemaName,
  LAKE,
  type LakeTurn,
  shouldUseFeature,
} from './state.js'

export const READS: Actions = {
  read: (turn) => emitStatement(turn, drawQuery(turn, printTable(turn.table))),
  'time-travel': (turn) => {
    const { bookmarks } = turn.world
    if (bookmarks.length > 0 && mayReadHistory(turn)) readBookmark(turn, turn.dice.pick(bookmarks))
  },
  'generated-query': (turn) => sendGeneratedQuery(turn),
  'table-changes': readChanges,
}

function mayReadHistory(turn: LakeTurn): boolean {
  return !turn.world.open.has('a') || shouldUseFeature(turn, 'history-in-transaction')
}

/** Lists the reads of earlier snapshots that this case enables. They need bookmarks. */
export function listHistoryReads({ enabled }: LakeTurn['world']): readonly string[] {
  return ['time-travel', 'table-changes'].filter((name) => enabled.has(name))
}

/** Remembers the newest snapshot in session `a`. */
export function addBookmark(turn: Pick<LakeTurn, 'world' | 'dice'>): void {
  const { world } = turn
  if (world.open.has('a') || world.tables.size === 0) return
  const variable = `v${freshNumber(world)}`
  const isTime = shouldUseFeature(turn, 'time-travel-by-time')
  const query = isTime
    ? `SELECT max(snapshot_time) FROM ${LAKE}.snapshots()`
    : `SELECT id::BIGINT FROM ${LAKE}.current_snapshot()`
  emitStatement({ world, session: 'a' }, `SET VARIABLE ${variable} = (${query})`)
  const unit = isTime ? 'TIMESTAMP' : 'VERSION'
  world.bookmarks = [...world.bookmarks, { variable, unit, tables: [...world.tables.values()] }]
}

export function readBookmark(turn: LakeTurn, { variable, unit, tables }: Bookmark): void {
  const table = tables.find(({ id }) => id === turn.table.id) ?? turn.dice.pick(tables)
  const source = `${printTable(table)} AT (${unit} => getvariable('${variable}'))`
  if (turn.dice.chance(1, 3) && shouldUseFeature(turn, 'generated-query'))
    sendGeneratedQuery({ ...turn, session: 'a' }, [table], () => `(SELECT * FROM ${source})`)
  else emitStatement({ ...turn, session: 'a' }, drawQuery({ ...turn, table }, source))
}

function readChanges(turn: LakeTurn): void {
  const { world, dice } = turn
  const bookmarks = world.bookmarks.filter(({ unit }) => unit === 'VERSION')
  if (bookmarks.length === 0 || !mayReadHistory(turn)) return
  const lastAt = Math.max(dice.below(bookmarks.length), dice.below(bookmarks.length))
  const [first, last] = [bookmarks[dice.below(lastAt + 1)], bookmarks[lastAt]] as [
    Bookmark,
    Bookmark,
  ]
  const table = dice.pick(last.tables)
  const feed = dice.pick(['changes', 'insertions', 'deletions'])
  const range = [first, last].map(({ variable }) => `getvariable('${variable}')`).join(', ')
  const source = `ducklake_table_${feed}('${LAKE}', '${getSchemaName(table)}', '${table.name}', ${range})`
  const names = ['snapshot_id', 'rowid', ...table.columns.map(({ name }) => name)]
  const chosen = names.filter(() => dice.chance(2, 3))
  if (dice.chance(1, 3)) chosen.reverse()
  const list = chosen.length > 0 && dice.chance(2, 3) ? chosen.join(', ') : '*'
  const filter = dice.chance(1, 5) ? ` WHERE ${printFilter({ ...turn, table })}` : ''
  emitStatement({ world, session: 'a' }, `SELECT ${list} FROM ${source}${filter}`)
}

/** Counts, bounds, sorts and filters each use the catalog's statistics in a different way. */
function drawQuery(turn: LakeTurn, source: string): string {
  const { table, dice } = turn
  const name = pickAny(
    dice,
    listPaths(table.columns).filter(({ isSmall, parts, type }) =>
      isSmall ? !parts : columnType(type).exact,
    ),
  )?.name
  const from = `FROM ${source}${shouldUseFeature(turn, 'filter') ? ` WHERE ${printFilter({ ...turn, table })}` : ''}`
  if (name && shouldUseFeature(turn, 'count')) {
    const bounds = `min(${name}) AS low, max(${name}) AS high`
    return `SELECT ${dice.pick(['count(*) AS n', `count(${name}) AS n`, bounds])} ${from}`
  }
  if (!name || !shouldUseFeature(turn, 'order-by')) return `SELECT * ${from}`
  const order = dice.pick(['', ' DESC', ' NULLS FIRST'])
  return `SELECT ${name} ${from} ORDER BY 1${order}${dice.pick(['', '', ' LIMIT 3'])}`
}

function printFilter(turn: LakeTurn): string {
  return printQuery(sql`${drawCondition(turn, turn.table.columns)}`, literal)
}
