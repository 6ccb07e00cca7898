import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../../../src/cases/case-file.js'
import { isSuccess, type Outcome } from '../../../../src/core/outcome.js'
import { type Plan, planOfStatements, statementsOf } from '../../../../src/core/plan.js'
import { type Statement, statement } from '../../../../src/core/statement.js'
import { executeOnTarget } from '../../../../src/execute/both-sides/one-side.js'
import { copyBytes } from '../../../../src/sql/copy-data.js'
import { knownCopyFromStdin } from '../../../../src/sql/copy-from-stdin.js'
import { evaluateInDuckDB } from '../../../../src/targets/duckdb/evaluate.js'
import { encodePgBinaryParameter } from '../../../../src/values/postgres/to-pg-binary.js'
import { twoDuckDBs } from '../../../unit/runner/two-duckdbs.js'
import { listFixedPlans } from './suite.js'

const duckdbs = twoDuckDBs('type_ways', 1)
const PLANS = listFixedPlans()

const COPY_FORMATS = ['text', 'csv', 'binary']
const WAYS_IN = [
  'literal',
  'text parameter',
  'binary parameter',
  ...COPY_FORMATS.map((one) => `COPY FROM ${one}`),
]
const WAYS_OUT = ['text result', 'binary result', ...COPY_FORMATS.map((one) => `COPY TO ${one}`)]
const WAYS = [...WAYS_IN, ...WAYS_OUT]

const WITHOUT_COUNTERPART = 'ENUM,GEOMETRY,MAP,STRUCT,TIMESTAMP_NS,TIME_NS,UNION,VARIANT'
const WITH_WIDER_COUNTERPART =
  'ARRAY,BIGNUM,HUGEINT,TIMESTAMP_MS,TIMESTAMP_S,TINYINT,UBIGINT,UHUGEINT,UINTEGER,USMALLINT,UTINYINT'

const OMITTED: readonly (readonly [types: string, ways: readonly string[], reason: string])[] = [
  ['TYPE', WAYS, "no table can hold it, and DuckDB's client library cannot read it"],
  [
    'NULL',
    WAYS,
    'its only value is NULL, which goes through each way as a value of the other types',
  ],
  [WITHOUT_COUNTERPART, ['binary parameter'], 'no built-in type of PostgreSQL can hold its values'],
  [
    `${WITHOUT_COUNTERPART},${WITH_WIDER_COUNTERPART}`,
    ['COPY FROM binary', 'COPY TO binary'],
    'a binary COPY names no types, and each server chooses its own encoding for this one',
  ],
  [
    'BIT',
    ['COPY TO binary'],
    'a binary COPY names no types, and servers send BIT as varbit or as text',
  ],
]

function nameWay({ sql, params, delivery, wire, copyData }: Statement): string | undefined {
  if (copyData) return `COPY FROM ${knownCopyFromStdin(sql)?.format}`
  if (/^INSERT INTO \w+ VALUES/.test(sql))
    return params.length > 0 ? `${wire?.parameters ?? 'text'} parameter` : 'literal'
  if (!sql.startsWith('SELECT')) return undefined
  if (delivery !== 'copy') return `${wire?.results ?? 'text'} result`
  return `COPY TO ${wire?.results ?? (wire?.syntax === 'csv' ? 'csv' : 'text')}`
}

async function execute(statements: readonly Statement[]): Promise<readonly Outcome[]> {
  const settings = { ...duckdbs.settings, timeoutMs: 600_000 }
  const side = { settings, oracles: [], profile: undefined }
  const { records } = await executeOnTarget(planOfStatements(statements), duckdbs.reference, side)
  return records.flatMap(({ outcomes }) => outcomes.slice(-1))
}

async function query(sql: string): Promise<readonly string[]> {
  const outcome = await evaluateInDuckDB(sql)
  return outcome.kind === 'rows'
    ? outcome.rows.map(([cell]) => cell ?? '')
    : expect.unreachable(sql)
}

/** Names a column's type as duckdb_types() does. JSON is listed there as a name of VARCHAR. */
function nameLogicalType(type: string): string {
  return type.endsWith('[]') ? 'LIST' : type.endsWith(']') ? 'ARRAY' : type.replace(/\(.*/, '')
}

/** Lists the types of the columns that have a value. */
function listFilledTypes(outcome: Outcome | undefined): readonly string[] {
  if (outcome?.kind !== 'rows') return []
  return outcome.columns.flatMap(({ type }, at) =>
    type.kind === 'duckdb' && outcome.rows.some((row) => row[at] !== null) ? type.name : [],
  )
}

/** Executes the statements of a plan that use one way, and reads each table after such a write. */
async function listCarried(plan: Plan): Promise<readonly string[]> {
  const all = statementsOf(plan)
  const followed = all.flatMap((one) => {
    const table = /^(?:COPY|INSERT INTO) (\w+)/.exec(one.sql)?.[1]
    return [one, statement(table ? `SELECT * FROM ${table}` : 'SELECT NULL')]
  })
  const outcomes = await execute(followed)
  expect(outcomes.filter((one) => !isSuccess(one))).toEqual([])
  return all.flatMap((one, at) => {
    const way = nameWay(one) ?? ''
    const isBinary = (type: string) =>
      one.params.some(
        (sent) => sent.type === type && encodePgBinaryParameter(type, sent.text)?.bytes,
      )
    return listFilledTypes(outcomes[2 * at + (WAYS_IN.includes(way) ? 1 : 0)])
      .filter((type) => way !== 'binary parameter' || isBinary(type))
      .map((type) => `${nameLogicalType(type)}: ${way}`)
  })
}

const isOfTypes = (plan: Plan) =>
  statementsOf(plan).some(({ combination }) => combination?.family === 'ways of types')

test('the default suite sends each type through each way in and out, unless it has an excuse', async () => {
  const types = await query(
    "SELECT DISTINCT if(type_name = 'JSON', type_name, logical_type) FROM duckdb_types()",
  )
  const carried = new Set<string>()
  for (const plan of PLANS.filter(isOfTypes))
    for (const pair of await listCarried(plan)) carried.add(pair)
  const pair = (names: readonly string[], ways: readonly string[]) =>
    names.flatMap((name) => ways.map((way) => `${name}: ${way}`))
  expect(
    pair(types, WAYS)
      .filter((one) => !carried.has(one))
      .sort(),
  ).toEqual(OMITTED.flatMap(([names, ways]) => pair(names.split(','), ways)).sort())
})

const OMITTED_NAMES: Readonly<Record<string, string>> = {
  array: 'it is written as T[n]',
  list: 'it is written as T[]',
  null: 'no client declares it',
  type: 'no table can hold it',
}

test('the default suite declares a column with each name of a type', async () => {
  const columns = PLANS.filter(isOfTypes)
    .flatMap(statementsOf)
    .flatMap(({ sql }) => /^CREATE TABLE \w+ (\(.*)/.exec(sql)?.[1] ?? [])
    .join()
  const names = await query('SELECT DISTINCT lower(type_name) FROM duckdb_types() ORDER BY 1')
  const missing = names.filter((name) => !new RegExp(`\\d ${name}\\b`, 'i').test(columns))
  expect(missing).toEqual(Object.keys(OMITTED_NAMES))
})

const LARGE_BYTES = 3_000_000

function measureSent({ sql, params, copyData }: Statement): number {
  return Math.max(
    sql.length,
    copyBytes(copyData).length,
    ...params.map(({ text }) => text?.length ?? 0),
  )
}

test('the default suite sends a value of a few megabytes through each way, from small files', async () => {
  const ways: (string | undefined)[] = []
  const isLarge = (one: Statement) =>
    measureSent(one) > LARGE_BYTES || /repeat\(.*\d{6}\)/.test(one.sql)
  for (const plan of PLANS.filter(
    (one) => one.steps.length < 5 && statementsOf(one).some(isLarge),
  )) {
    const all = statementsOf(plan)
    const last = (await execute(all)).at(-1)
    const cell = (last?.kind === 'rows' && last.rows[0]?.[0]) || ''
    expect(all.length > 1 ? Number(cell) : cell.length).toBeGreaterThan(LARGE_BYTES)
    ways.push(...all.filter(isLarge).map(nameWay))
    const text = printCase({ header: {}, plan })
    expect(text.length).toBeLessThan(1000)
    expect(parseCase(text, 'large.sql').plan.steps).toEqual(plan.steps)
  }
  expect(ways.sort()).toEqual(WAYS.toSorted())
})
