import { EngineError, type EngineResult } from '../../src/lab/engine.js'
import { normalizeIdentifier, quoteString } from '../../src/sql/identifiers.js'
import { statementKind } from '../../src/sql/statement-kind.js'
import { applyTextEdits, type TextEdit } from '../../src/sql/text-edits.js'
import type { ServerBug } from './bug.js'
import {
  computesRows,
  executing,
  hasSameRows,
  refusing,
  rewriting,
  type Statement,
  tryDescribe,
} from './sessions.js'
import {
  type Call,
  findOnlyTable,
  hasParameter,
  isPlainScan,
  listAggregates,
  listCalls,
  listColumns,
  listOutputs,
  listSelects,
  listSelectsOfLevel,
  listSortKeys,
  type Nodes,
  replace,
  type Select,
  splitAt,
  surround,
  textOf,
  unwrap,
} from './syntax.js'

const COMMITS = 'https://github.com/crate/crate/commit'
/** CrateDB sorted the ids of the rows to fetch only if there were this many. */
const SORTED_FETCH_ROWS_MIN = 10
const TABLE = [
  'CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER, s VARCHAR)',
  "INSERT INTO t VALUES (1, 10, 'b'), (2, 10, NULL), (3, 30, 'a')",
]

export const CRATEDB_BUGS: readonly ServerBug[] = [
  {
    name: 'parameter-in-aggregate',
    source: `${COMMITS}/9b50bb040247d07ccdde628e38b4c5f76ef2c2ee`,
    infect: refusingSelects(({ SELECT = [], HAVING = [], ORDER = [] }) =>
      listAggregates([...SELECT, ...HAVING, ...ORDER]).some(({ args }) =>
        args.some((arg) => hasParameter(arg) && listColumns(arg).length > 0),
      ),
    ),
    example: {
      setup: TABLE,
      trigger: { sql: 'SELECT sum(n + $1) FROM t', values: ['1'] },
      right: '53',
      wrong: /cannot plan/,
      nearMiss: { sql: 'SELECT sum(n + 1) FROM t WHERE id > $1', values: ['1'] },
    },
  },
  {
    name: 'key-bound-twice',
    source: `${COMMITS}/a0ca7fc62dfbbfb487bc117baf9f7a2c499cf397`,
    infect: rewriting(async (statement) => {
      const edits: TextEdit[] = []
      for (const select of listSelects(statement.nodes))
        edits.push(...(await repeatLookups(statement, select)))
      return edits
    }),
    example: {
      setup: TABLE,
      trigger: { sql: 'SELECT s FROM t WHERE id = $1 OR id = $2', values: ['1', '1'] },
      right: 'b',
      wrong: 'b; b',
      nearMiss: { sql: 'SELECT s FROM t WHERE n = $1 OR n = $2', values: ['30', '30'] },
    },
  },
  {
    name: 'fetched-in-stored-order',
    source: `${COMMITS}/b0461dac008caf257f080c262c65ad633604894a`,
    infect: executing(fetchInStoredOrder),
    example: {
      setup: ['CREATE TABLE t AS SELECT range AS a, range AS b FROM range(10)'],
      trigger: 'SELECT * FROM t ORDER BY a DESC',
      right: '9,9; 8,8; 7,7; 6,6; 5,5; 4,4; 3,3; 2,2; 1,1; 0,0',
      wrong: '9,0; 8,1; 7,2; 6,3; 5,4; 4,5; 3,6; 2,7; 1,8; 0,9',
      nearMiss: 'SELECT * FROM t ORDER BY a DESC LIMIT 9',
    },
  },
  {
    name: 'parameter-in-sort-after-join',
    source: `${COMMITS}/167faf69ee5a52f2e50b319cca8e337186de842c`,
    infect: refusingSelects(
      (select) =>
        (select.GROUP !== undefined ||
          (select.FROM ?? []).some(({ word }) => word === 'JOIN' || word === ',')) &&
        listSortKeys(select).some(({ expression }) => hasParameter(expression)),
    ),
    example: {
      setup: TABLE,
      trigger: {
        sql: 'SELECT a.id, b.id * $1 FROM t a JOIN t b ON a.id = b.id ORDER BY 2',
        values: ['-1'],
      },
      right: '3,-3; 2,-2; 1,-1',
      wrong: /cannot plan/,
      nearMiss: { sql: 'SELECT id FROM t ORDER BY id * $1', values: ['-1'] },
    },
  },
  {
    name: 'computed-null-sorts-lowest',
    source: `${COMMITS}/adfbd9a70a8a47e5187d0dc50cacf6aa0371f7e9`,
    infect: rewriting(({ sql, nodes }) =>
      listSelects(nodes)
        .filter(isPlainScan)
        .flatMap((select) => sortNullsLowest(sql, select)),
    ),
    example: {
      setup: TABLE,
      trigger: 'SELECT id FROM t ORDER BY upper(s) NULLS LAST',
      right: '3; 1; 2',
      wrong: '2; 3; 1',
      nearMiss: 'SELECT id FROM t ORDER BY length(s) NULLS LAST, s NULLS LAST',
    },
  },
  {
    name: 'rank-follows-frame',
    source: `${COMMITS}/0857ed09d1a12cbde1dd46bff1b71aa566c6c476`,
    infect: rewriting((statement) =>
      listCalls(statement.nodes, { entersSubqueries: true }).flatMap((call) =>
        rankByFrameEnd(statement, call),
      ),
    ),
    example: {
      setup: TABLE,
      trigger:
        'SELECT rank() OVER (ORDER BY n ROWS UNBOUNDED PRECEDING) AS r, dense_rank() OVER w, ' +
        'rank() OVER (ORDER BY n ROWS BETWEEN CURRENT ROW AND 1 FOLLOWING) FROM t ' +
        'WINDOW w AS (ORDER BY n RANGE BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING) ORDER BY ALL',
      right: '1,1,1; 1,1,1; 3,2,3',
      wrong: '1,1,1; 2,1,3; 3,1,3',
      nearMiss: 'SELECT rank() OVER (ORDER BY n RANGE UNBOUNDED PRECEDING) FROM t ORDER BY 1',
    },
  },
]

function refusingSelects(isAffected: (select: Select) => boolean): ServerBug['infect'] {
  return refusing((statement) =>
    computesRows(statement) && listSelects(statement.nodes).some(isAffected)
      ? new EngineError('cannot plan an expression with a parameter', 'other', 'XX000')
      : undefined,
  )
}

/** One alternative of a WHERE that only compares columns with constants and parameters. */
interface Lookup {
  readonly columns: string
  readonly written: string
  readonly bound: string
}

/** Returns a row once more for each lookup of its key that differs only before it is bound. */
async function repeatLookups(statement: Statement, select: Select): Promise<readonly TextEdit[]> {
  const { sql, session } = statement
  const table = findOnlyTable(select)
  const alternatives = splitAt(unwrap(select.WHERE ?? []), 'OR')
  const lookups = alternatives.flatMap((one) => readLookup(statement, one) ?? [])
  if (!table || lookups.length < alternatives.length) return []
  const repeated = alternatives.filter((_, at) => {
    const isRepeated = (part: keyof Lookup): boolean =>
      lookups.slice(0, at).some((earlier) => earlier[part] === lookups[at]?.[part])
    return isRepeated('bound') && !isRepeated('written')
  })
  if (repeated.length === 0 || !(await tryDescribe(statement, sql))) return []
  const { rows } = await session
    .execute(
      `SELECT lower(string_agg(name, ',' ORDER BY lower(name))) FROM pragma_table_info(${quoteString(textOf(sql, table.path))}) WHERE pk`,
      [],
    )
    .catch(() => ({ rows: [] }))
  if (lookups.some(({ columns }) => columns !== rows[0]?.[0])) return []
  const from = select.FROM ?? []
  const scan = `SELECT * FROM ${textOf(sql, from)}`
  const scans = [scan, ...repeated.map((one) => `${scan} WHERE ${textOf(sql, one)}`)]
  return [replace(from, `(${scans.join(' UNION ALL ')}) AS ${table.alias.token.text}`)]
}

function readLookup({ sql, parameters }: Statement, alternative: Nodes): Lookup | undefined {
  const parts: Lookup[] = []
  for (const condition of splitAt(unwrap(alternative), 'AND')) {
    const sides = splitAt(unwrap(condition), '=').map(unwrap)
    const [column, value] = [sides.find(isColumn), sides.find((side) => !isColumn(side))]
    if (sides.length !== 2 || !column || !value || listColumns(value).length > 0) return undefined
    const written = textOf(sql, value)
    const bound = written
      .replace(/\$(\d+)/g, (_, number) => String(parameters[number - 1]?.text))
      .replace(/^'(.*)'$/s, '$1')
    parts.push({ columns: listColumns(column).join(), written, bound })
  }
  parts.sort((a, b) => (a.columns < b.columns ? -1 : 1))
  const join = (key: keyof Lookup): string => parts.map((part) => part[key]).join()
  return { columns: join('columns'), written: join('written'), bound: join('bound') }
}

function isColumn(nodes: Nodes): boolean {
  return (
    listColumns(nodes).length === 1 &&
    nodes.every(({ word }, at) => (at % 2 === 1 ? word === '.' : word !== '(')) &&
    nodes.length % 2 === 1
  )
}

/** The columns that the sort does not need are fetched afterwards, and arrive in stored order. */
async function fetchInStoredOrder(
  statement: Statement,
  acted: () => void,
): Promise<EngineResult | undefined> {
  const { sql, nodes, parameters, session } = statement
  const [select] = statementKind(sql) === 'SELECT' ? listSelectsOfLevel(nodes) : []
  if (!select?.ORDER || !isPlainScan(select)) return undefined
  const withIds = applyTextEdits(sql, surround(select.SELECT ?? [], '', ', rowid'))
  const columns = (await tryDescribe(statement, withIds))?.columns?.slice(0, -1)
  const isFetched = columns && findFetched(select, columns)
  if (!isFetched?.includes(true)) return undefined
  const result = await session.execute(withIds, parameters)
  const right = { rows: result.rows.map((row) => row.slice(0, -1)) }
  const stored = result.rows.toSorted((a, b) => Number(a.at(-1)) - Number(b.at(-1)))
  const rows =
    right.rows.length < SORTED_FETCH_ROWS_MIN
      ? right.rows
      : right.rows.map((row, at) =>
          row.map((cell, column) => (isFetched[column] ? stored[at]?.[column] : cell)),
        )
  if (!hasSameRows(right, { rows })) acted()
  return { ...result, columns: result.columns?.slice(0, -1), rows }
}

/** Tells for each result column whether it reads the table, and none of the columns of the sort. */
function findFetched(
  select: Select,
  columns: readonly { readonly name: string }[],
): readonly boolean[] {
  const outputs = listOutputs(select)
  const isStar = (expression: Nodes): boolean =>
    expression.some(
      ({ word }, at) =>
        word === 'COLUMNS' || (word === '*' && (at === 0 || expression[at - 1]?.word === '.')),
    )
  const hasStar = outputs.some(({ expression }) => isStar(expression))
  const read = hasStar
    ? columns.map(({ name }) => [name.toLowerCase()])
    : outputs.map(({ expression }) => listColumns(expression))
  const sorted = listSortKeys(select).flatMap(({ written, expression }) => {
    const first = written[0]?.word
    if (first === 'ALL') return read.flat()
    const atPosition = hasStar && written[0]?.token.kind === 'number' && read[Number(first) - 1]
    return atPosition || [...listColumns(written.slice(0, 1)), ...listColumns(expression)]
  })
  return read.map((names) => names.length > 0 && !names.some((name) => sorted.includes(name)))
}

/** Only text is affected, because other types replaced NULL with an extreme value. */
function sortNullsLowest(sql: string, select: Select): readonly TextEdit[] {
  return listSortKeys(select).flatMap(({ written, expression, isDescending }) => {
    const isComputed = listColumns(expression).length > 0 && !isColumn(unwrap(expression))
    if (!isComputed || written.some(({ word }) => word === 'ALL' || word === 'COLLATE')) return []
    const key = `(${textOf(sql, expression)})`
    const isNullText = `(typeof(${key}) = 'VARCHAR' AND ${key} IS NULL)`
    return surround(written, `${isNullText} ${isDescending ? 'ASC' : 'DESC'}, `, '')
  })
}

/**
 * The rank advanced whenever the end of the frame moved. A RANGE frame that ends at an offset is
 * not imitated, because one window function cannot express that.
 */
function rankByFrameEnd({ sql, nodes }: Statement, call: Call): readonly TextEdit[] {
  const [over, window] = call.following
  if (!/^(?:DENSE_)?RANK$/.test(call.name.word) || over?.word !== 'OVER' || !window) return []
  const definition = window.word === '(' ? window.inside : findNamedWindow(nodes, window.word)
  const frameAt = definition.findIndex(({ word }) => word === 'ROWS' || word === 'RANGE')
  if (frameAt < 0) return []
  const [base, frame] = [textOf(sql, definition.slice(0, frameAt)), definition.slice(frameAt)]
  const end = textOf(sql, splitAt(frame, 'AND')[1] ?? []) || 'CURRENT ROW'
  const number = `row_number() OVER (${base})`
  const whole = `count(*) OVER (${base} ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING)`
  const become = (text: string): readonly TextEdit[] => [replace([call.name, window], text)]
  if (/^UNBOUNDED/i.test(end)) return become(`least(${number}, 1)`)
  if (frame[0]?.word !== 'ROWS') return []
  if (/^CURRENT/i.test(end)) return become(number)
  const offset = /^(\d+)\s+FOLLOWING/i.exec(end)?.[1]
  if (offset === undefined) return []
  const dense = `least(${number}, greatest(${whole} - ${offset}, 1))`
  const sparse = `CASE WHEN ${dense} = 1 THEN 1 ELSE ${dense} + ${offset} END`
  return become(call.name.word === 'RANK' ? sparse : dense)
}

function findNamedWindow(nodes: Nodes, name: string): Nodes {
  const definitions = listSelects(nodes).flatMap(({ WINDOW }) => splitAt(WINDOW, ','))
  const isNamed = ([first]: Nodes): boolean =>
    normalizeIdentifier(first?.word) === normalizeIdentifier(name)
  return definitions.find(isNamed)?.at(-1)?.inside ?? []
}
