import { type DuckDBConnection, DuckDBInstance } from '@duckdb/node-api'
import type { Plan } from '../src/core/plan.js'
import type { Statement } from '../src/core/statement.js'
import { planOf } from '../src/generate/sample.js'
import { caseSeed } from '../src/generate/seed.js'
import { extractOperatorTree } from '../src/runner/guidance/query-plans.js'
import { significantTokens } from '../src/sql/lexer.js'
import { statementKind } from '../src/sql/statement-kind.js'
import { queries } from '../workloads/queries/queries.js'
import { benchmark, count } from './parts/arguments.js'
import { percent } from './parts/figures.js'
import { notCalledBecause } from './parts/not-called.js'

const { statements: statementsMax, selects: selectsMax } = benchmark(
  'queries',
  "How much of DuckDB's SQL the workload queries reaches, on the bundled DuckDB.",
)
  .option('--statements <n>', 'to execute', count, 100_000)
  .option('--selects <n>', 'to EXPLAIN', count, 5000)
  .parse()
  .opts<{ readonly statements: number; readonly selects: number }>()

const SEED = 1n
const CONTEXT = { supports: () => true, maxSteps: 80 }
const SPEED_PLANS = 1500
const SHOWN_MAX = 40

const planAt = (index: number) => planOf(queries, CONTEXT, caseSeed(SEED, queries.name, index))

/** An internal error makes an instance unusable, so each plan has its own. */
let instance: DuckDBInstance
let connection: DuckDBConnection

async function open(): Promise<void> {
  instance = await DuckDBInstance.create(':memory:', { threads: '1' })
  connection = await instance.connect()
  await connection.run("SET TimeZone = 'UTC'")
}

reportSpeed()
const called = new Set<string>()
const shapes = new Set<string>()
const queryPlans = new Set<string>()
const figures = { statements: 0, valid: 0, repeated: 0, explained: 0 }
const internal: string[] = []
for (let index = 0; figures.statements < statementsMax; index += 1) await runPlan(planAt(index))
await reportFunctions()
report('valid statements', percent(figures.valid, figures.statements))
report(
  'statements that repeat another except for literals',
  percent(figures.repeated, figures.statements),
)
report(`different query plans in ${figures.explained} SELECTs`, String(queryPlans.size))
report('internal errors of DuckDB', String(internal.length))
for (const text of internal) console.log(`${''.padStart(9)}  ${text}`)

function report(what: string, value: string): void {
  console.log(`${value.padStart(9)}  ${what}`)
}

/** Generates everything twice, because the first time also compiles the code. */
function reportSpeed(): void {
  const generate = (from: number) =>
    Array.from({ length: SPEED_PLANS }, (_, at) => planAt(from + at).steps).flat().length
  generate(0)
  const before = process.cpuUsage()
  const statements = generate(SPEED_PLANS)
  const { user, system } = process.cpuUsage(before)
  report(
    'statements generated per second of processor time',
    String(Math.round((1e6 * statements) / (user + system))),
  )
}

/** Executes a plan in one session, which is enough to see which statements are valid. */
async function runPlan({ steps }: Plan): Promise<void> {
  await open()
  for (const step of steps) {
    if (step.kind !== 'statement' || figures.statements === statementsMax) continue
    const { statement } = step
    figures.statements += 1
    const shape = withoutLiterals(statement.sql)
    if (shapes.has(shape)) figures.repeated += 1
    shapes.add(shape)
    const isExecuted = await succeeds(statement)
    if (isExecuted) for (const name of callsIn(statement.sql)) called.add(name)
    if (isExecuted === ((statement.expect ?? 'ok') === 'ok')) figures.valid += 1
    if (isExecuted && figures.explained < selectsMax && statementKind(statement.sql) === 'SELECT')
      await explain(connection, statement)
  }
  instance.closeSync()
}

function withoutLiterals(sql: string): string {
  const isLiteral = (kind: string) => kind === 'string' || kind === 'number'
  return significantTokens(sql)
    .map(({ kind, text }) => (isLiteral(kind) ? '?' : text))
    .join(' ')
}

async function succeeds({ sql, params }: Statement): Promise<boolean> {
  try {
    const texts = params.map(({ text }) => text)
    await (texts.length > 0 ? connection.run(sql, texts) : connection.run(sql))
    return true
  } catch (error) {
    const { message } = error as Error
    if (message.startsWith('INTERNAL')) internal.push(`${message.split('\n')[0]}: ${sql}`)
    return false
  }
}

/** Counts distinct query plans by their operators, ignoring names, expressions, tables and literals. */
async function explain(on: DuckDBConnection, { sql, params }: Statement): Promise<void> {
  if (params.length > 0) return
  try {
    const result = await on.runAndReadAll(`EXPLAIN (FORMAT json) ${sql}`)
    const plan = extractOperatorTree(String(result.getRowsJson()[0]?.[1]))
    figures.explained += 1
    if (plan) queryPlans.add(plan)
  } catch {
    // A PIVOT cannot be explained.
  }
}

/** The names of functions that a text calls, and its operators. */
function callsIn(sql: string): readonly string[] {
  const tokens = significantTokens(sql)
  return tokens.flatMap(({ kind, text }, at) => {
    const next = tokens[at + 1]?.text
    if (kind === 'operator') return [text === '!' && next === ')' ? '!__postfix' : text]
    return next === '(' ? [text.toLowerCase().replaceAll('"', '')] : []
  })
}

async function reportFunctions(): Promise<void> {
  await open()
  const result = await connection.runAndReadAll(`
    SELECT DISTINCT CASE WHEN function_type = 'aggregate' THEN 'aggregates'
        WHEN regexp_matches(function_name, '^\\w+$') THEN 'scalar functions' ELSE 'operators' END, function_name
    FROM duckdb_functions()
    WHERE internal AND function_type IN ('scalar', 'aggregate') AND stability = 'CONSISTENT' ORDER BY ALL`)
  const all = result
    .getRowsJson()
    .map(([kind, name]) => ({ kind: String(kind), name: String(name) }))
  const wanted = all.filter(({ name }) => notCalledBecause(name) === undefined)
  const isCalled = ({ name }: { readonly name: string }) => called.has(name.toLowerCase())
  for (const kind of ['scalar functions', 'operators', 'aggregates']) {
    const some = wanted.filter((one) => one.kind === kind)
    const left = all.filter((one) => one.kind === kind).length - some.length
    const share = percent(some.filter(isCalled).length, some.length)
    report(
      `of ${some.length} deterministic ${kind} called (${left} others are left out on purpose)`,
      share,
    )
  }
  const missing = wanted.filter((one) => !isCalled(one)).map(({ name }) => name)
  const shown = missing.slice(0, SHOWN_MAX).join(' ')
  if (missing.length > 0)
    console.log(
      `${''.padStart(9)}  never called: ${shown}${missing.length > SHOWN_MAX ? ' ...' : ''}`,
    )
}
