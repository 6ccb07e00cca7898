import { nextScope } from '../src/config/surroundings.js'
import type { History } from '../src/core/history.js'
import { isSuccess, type Outcome } from '../src/core/outcome.js'
import type { Plan } from '../src/core/plan.js'
import type { Statement } from '../src/core/statement.js'
import { executeOnTarget } from '../src/execute/both-sides/one-side.js'
import { planOf } from '../src/generate/sample.js'
import { caseSeed } from '../src/generate/seed.js'
import { WORKLOADS } from '../src/runner/registry.js'
import { createCapabilityChecker } from '../src/runner/requirements.js'
import { duckdbGrammar } from '../src/targets/duckdb/grammar.js'
import { PROGRAMS } from '../test/mutants/programs.js'
import { benchmark, count } from './parts/arguments.js'
import { CHANGING, NOT_EXECUTED } from './parts/changing-statements.js'
import { percent } from './parts/figures.js'
import { ownRules, rulesUsed } from './parts/grammar-rules.js'
import { INVESTIGATION, openBoth } from './sides.js'

const { cases } = benchmark(
  'statements',
  "Which of DuckDB's statements that change something the workloads execute, and which rules of their grammar.",
)
  .option('--cases <n>', 'of each workload', count, 20)
  .parse()
  .opts<{ readonly cases: number }>()

const SEED = 1n
const grammar = await duckdbGrammar()
if (!grammar) throw new Error('this DuckDB carries no grammar')
const used = new Set<string>()
const seen = new Set<string>()

const opened = await openBoth('duckdb', { reference: 'none' })
try {
  const { subject, profile } = opened.sides
  const supports = createCapabilityChecker(profile)
  const context = { supports: supports.has, maxSteps: 80 }
  const settings = { ...INVESTIGATION.settings, programs: PROGRAMS }
  for (const workload of supports.divide(WORKLOADS).able) {
    for (let index = 0; index < cases; index += 1) {
      const plan = planOf(workload, context, caseSeed(SEED, workload.name, index))
      const side = { scope: nextScope(), settings, oracles: [], profile: undefined }
      note(plan, await executeOnTarget(plan, subject, side))
    }
  }
} finally {
  await opened.close()
}
report()

function note({ steps }: Plan, { records, clients = [] }: History): void {
  for (const { stepIndex, outcomes } of records) {
    const step = steps[stepIndex]
    if (step?.kind === 'statement') noteText(textOf(step.statement), outcomes)
  }
  for (const event of clients.flat())
    if (event.kind === 'statement') noteText(event.statement.sql, event.outcomes)
}

/** A query that is delivered by COPY is sent inside of one. */
function textOf({ sql, delivery }: Statement): string {
  return delivery === 'copy' ? `COPY (${sql}) TO STDOUT` : sql
}

function noteText(sql: string, outcomes: readonly Outcome[]): void {
  const shape = sql.replaceAll(/'[^']*'|\d+/g, '0')
  if (!grammar || seen.has(shape) || !outcomes.some(isSuccess)) return
  seen.add(shape)
  for (const [at, rules] of rulesUsed(sql, grammar).entries())
    if (isSuccess(outcomes[at])) for (const rule of rules) used.add(rule)
}

function report(): void {
  const kinds = Object.entries(CHANGING)
  const isUsed = (rules: readonly string[]) => rules.some((rule) => used.has(rule))
  tell(
    'kinds of statements that change data or schema',
    kinds.map(([kind]) => kind),
    kinds.flatMap(([kind, rules]) => (isUsed(rules) ? [] : [kind])),
  )
  const roots = kinds.flatMap(([, rules]) => rules)
  const rules = grammar ? [...ownRules(grammar, roots)] : []
  const impossible = Object.values(NOT_EXECUTED).flatMap((some) => some.split(' '))
  const able = rules.filter((rule) => used.has(rule) || !impossible.includes(rule))
  tell(
    'rules of their grammar',
    able,
    able.filter((rule) => !used.has(rule)),
  )
}

function tell(what: string, all: readonly string[], missing: readonly string[]): void {
  const done = all.length - missing.length
  console.log(`${percent(done, all.length).padStart(9)}  ${what}: ${done} of ${all.length}`)
  if (missing.length > 0) console.log(`${''.padStart(9)}  not executed: ${missing.join(' ')}`)
}
