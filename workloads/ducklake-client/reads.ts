import {
  describeType,
  drawCondition,
  drawGeneratedQuery,
  freshNumber,
  literal,
  pickAny,
  printSql,
} from '../../src/building-blocks.js'
import {
  type Actions,
  type Bookmark,
  emitStatement,
  LAKE,
  type LakeTurn,
  quoteNames,
  shouldUseFeature,
} from './state.js'

export const READS: Actions = {
  read: (turn) => emitStatement(turn, drawQuery(turn, turn.table.name)),
  'time-travel': (turn) => {
    const { bookmarks } = turn.world
    if (bookmarks.length > 0 && mayReadHistory(turn)) readBookmark(turn, turn.dice.pick(bookmarks))
  },
  'generated-query': (turn) => sendGeneratedQuery(turn, turn.tables),
  'table-changes': readChanges,
}

function sendGeneratedQuery(...given: Parameters<typeof drawGeneratedQuery>): void {
  const [{ episode, session }] = given
  const query = drawGeneratedQuery(...given)
  if (query) episode.add(session, query)
}

function mayReadHistory(turn: LakeTurn): boolean {
  return !turn.episode.open.has('a') || shouldUseFeature(turn, 'history-in-transaction')
}

/** Lists the reads of earlier snapshots that this case enables. They need bookmarks. */
export function listHistoryReads({ enabled }: LakeTurn['world']): readonly string[] {
  return ['time-travel', 'table-changes'].filter((name) => enabled.has(name))
}

/** Remembers the newest snapshot in session `a`. */
export function addBookmark(turn: Pick<LakeTurn, 'world' | 'dice'>): void {
  const { world } = turn
  const { episode } = world.walker
  const tables = episode.open.has('a') ? [] : (episode.listTables('a') ?? [])
  if (tables.length === 0) return
  const variable = `v${freshNumber(world)}`
  const isTime = shouldUseFeature(turn, 'time-travel-by-time')
  const query = isTime
    ? `SELECT max(snapshot_time) FROM ${LAKE}.snapshots()`
    : `SELECT id::BIGINT FROM ${LAKE}.current_snapshot()`
  emitStatement({ world, session: 'a' }, `SET VARIABLE ${variable} = (${query})`)
  const unit = isTime ? 'TIMESTAMP' : 'VERSION'
  world.bookmarks = [...world.bookmarks, { variable, unit, tables }]
}

export function readBookmark(turn: LakeTurn, { variable, unit, tables }: Bookmark): void {
  const table = tables.find(({ name }) => name === turn.table.name) ?? turn.dice.pick(tables)
  const source = `${table.name} AT (${unit} => getvariable('${variable}'))`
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
  const { schema, name } = quoteNames(table)
  const source = `ducklake_table_${feed}('${LAKE}', ${schema}, ${name}, ${range})`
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
    table.columns.filter(({ type }) => describeType(type).exact),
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
  return printSql(drawCondition(turn, turn.table.columns), literal)
}
