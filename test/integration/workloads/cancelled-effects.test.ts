import { describe, expect, test } from 'vitest'
import type { CombinationLabel } from '../../../src/core/combination.js'
import type { History } from '../../../src/core/history.js'
import { isSuccess, type Reply } from '../../../src/core/outcome.js'
import { listCombinations, type Plan, statementAt } from '../../../src/core/plan.js'
import type { Profile } from '../../../src/core/profile.js'
import { type Statement, statement } from '../../../src/core/statement.js'
import type { Session, Target } from '../../../src/core/target.js'
import type { WorkloadContext } from '../../../src/core/workload.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import { findFirstMismatch, type Trial, tryPlan } from '../../../src/execute/both-sides/trial.js'
import { getCaseList } from '../../../src/generate/combinations/sequence.js'
import { collectClientPrograms } from '../../../src/runner/build-trial-settings.js'
import { judgeCombinations } from '../../../src/runner/events/combination-results.js'
import { selectOracles, selectWorkloads } from '../../../src/runner/registry.js'
import { MAIN_WORKLOADS } from '../../../src/runner/tracks.js'
import { listStatementKinds } from '../../../src/sql/statement-kind.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { EVERYTHING } from '../../unit/workloads/samples.js'

// Each statement of each basic is acknowledged as usual in turn, but not executed.

const two = twoDuckDBs('effects', 1)
const WORKLOADS = selectWorkloads(MAIN_WORKLOADS)
const programs = collectClientPrograms(WORKLOADS)

/** The basics whose main statement cannot have an effect. */
const WITHOUT_EFFECT: Readonly<Record<string, string>> = {
  'DETACH / unused name / alone': 'it must fail',
  'USE / unused name / alone': 'it must fail',
  'ATTACH / attached name / alone': 'it must fail',
  'insert-duplicate-key / primary key / autocommit': 'it must fail',
  'COPY TO STDOUT as CSV / autocommit': 'it only reads, and its rows are compared',
  'cursor / autocommit': 'it only reads, and its rows are compared',
  'ATTACH IF NOT EXISTS / attached name / alone': 'it must keep the existing database',
  'ATTACH OR REPLACE / attached name / alone': 'DuckDB keeps a database that has the same path',
  'create-if-not-exists / primary key / autocommit': 'it must keep the existing table',
  'insert / primary key / failed transaction': 'the error must undo the write',
  'add-column / primary key / failed transaction': 'the error must undo the change',
  'insert / primary key / disconnect': 'the end of the connection must undo the write',
}

/** The statements whose effect nothing can show, by the name of their combination and their SQL. */
const UNSEEN: readonly (readonly [name: RegExp, sql: RegExp, reason: string])[] = [
  [/rollback|ROLLBACK|ABORT/, /^(?:INSERT|UPDATE|DELETE|ALTER|CREATE VIEW|ATTACH)/, 'it is undone'],
  [/^(?:insert|update) \/ then delete/, /^(?:INSERT|UPDATE)/, 'the DELETE erases it'],
  [
    /^(?:insert \/ then delete|update-key \/ then update-key)/,
    /^COMMIT/,
    'the writes undo each other',
  ],
  [/^update-none/, /^UPDATE .* < 0$/, 'it must match no row'],
  [/^replace /, /^CREATE VIEW/, 'the main statement replaces it'],
  [
    /^(?:drop-and-create|create-or-replace)/,
    /^INSERT INTO \w+ \(k, v, n\)/,
    'the main statement drops it',
  ],
  [/^drop-(?:default|not-null)/, /SET (?:DEFAULT|NOT NULL)/, 'the main statement removes it'],
  [/^DETACH/, /^(?:INSERT|COMMIT|ROLLBACK)/, 'the database is detached either way'],
  [/^sequence after a rollback/, /^ROLLBACK/, 'no transaction undoes a sequence'],
  [/^a failure after BEGIN/, /^ROLLBACK/, 'a COMMIT rolls an aborted transaction back too'],
  [/temporary table/, /^DROP TABLE staged/, 'it only cleans up'],
  [/./, /^(?:RESET VARIABLE|SET TimeZone = 'UTC')/, 'it only cleans up'],
  [/^SET /, /= (?:false|'ASC'|'NULLS_LAST'|'')$/, 'it only cleans up'],
  [/^default time zone/, /^RESET TimeZone/, "a server's default may be any time zone"],
]

interface Server {
  readonly context: WorkloadContext
  readonly profile: Profile
  readonly oracles: readonly string[]
}

const WITH_STATE: Server = {
  context: EVERYTHING,
  profile: duckdb,
  oracles: ['differential', 'state'],
}

/** Only queries show the effects on a server without DuckDB's catalog functions. */
const WITHOUT_STATE: Server = {
  context: { ...EVERYTHING, supports: (one) => one !== 'duckdb-catalog' },
  profile: {
    ...duckdb,
    capabilities: new Set([...duckdb.capabilities].filter((one) => one !== 'duckdb-catalog')),
  },
  oracles: ['differential'],
}

function listBasics({ context }: Server): readonly Plan[] {
  const supported = WORKLOADS.filter(({ requires }) => requires.every(context.supports))
  return supported.flatMap((one) => getCaseList(one, context).basics)
}

function hasProgram({ clients = [] }: Plan, name: string): boolean {
  return clients.some(({ program }) => program === name)
}

function execute(plan: Plan, subject: Target, { profile, oracles }: Server) {
  const settings = { ...two.settings, timeoutMs: 600_000, programs }
  const sides = { reference: two.reference, subject, profile }
  return tryPlan(plan, sides, selectOracles(oracles), settings)
}

/** A transaction still ends, as the server claims. */
const OPPOSITE_ENDS: Readonly<Record<string, string>> = {
  COMMIT: 'ROLLBACK',
  END: 'ROLLBACK',
  ROLLBACK: 'COMMIT',
  ABORT: 'COMMIT',
}

/** `answer` returns the response to a statement that the server does not execute. */
function swallow(answer: (sent: Statement) => Reply | undefined): Target {
  const wrap = (session: Session): Session =>
    wrapWithOverrides(session, {
      announce: () => false,
      send: async (sent, limits) => {
        const reply = answer(sent)
        if (!reply) return session.send(sent, limits)
        const instead = OPPOSITE_ENDS[sent.sql]
        if (instead) await session.send(statement(instead), limits)
        return reply
      },
    })
  return wrapWithOverrides(two.honest, {
    open: async (...where) => wrap(await two.honest.open(...where)),
  })
}

/** Lists the steps of a combination that succeed and may change something. */
function listEffects(plan: Plan, label: CombinationLabel, { records }: History): readonly number[] {
  return (listCombinations(plan).get(label) ?? []).filter((at) => {
    const { sql = '' } = statementAt(plan, at) ?? {}
    const outcomes = records[at]?.outcomes ?? []
    const isRead = listStatementKinds(sql).every((kind) => /^(?:SELECT|BEGIN|START)/.test(kind))
    const changesNoRow = outcomes.every((one) => one.kind === 'done' && one.affected === 0)
    // Each DuckLake commit is a single batch, and the one that loses a race leaves nothing to roll back.
    const endsCommit = isDuckLake(label) && /^(?:COMMIT|ROLLBACK)/.test(sql)
    return (
      outcomes.every(isSuccess) &&
      !(isRead || endsCommit || (changesNoRow && isDuckLake(label))) &&
      !UNSEEN.some(([name, text]) => name.test(label.name) && text.test(sql))
    )
  })
}

function isDuckLake({ family }: CombinationLabel): boolean {
  return /^catalog (?:operations|races)/.test(family)
}

/** Removes the other combinations, so that their failures cannot hide a pass. DuckLake's build on each other. */
function isolate(plan: Plan, label: CombinationLabel): Plan {
  if (isDuckLake(label)) return plan
  let owner: CombinationLabel | undefined
  const steps = plan.steps.filter((step) => {
    if (step.kind === 'statement') owner = step.statement.combination
    return !owner || owner === label
  })
  return { ...plan, steps }
}

/** Returns the statements of a combination without which it does not fail. */
async function listUnnoticed(
  plan: Plan,
  { label, healthy, server }: { label: CombinationLabel; healthy: History; server: Server },
): Promise<readonly string[]> {
  const unnoticed: string[] = []
  const own = listCombinations(plan).get(label) ?? []
  const getSql = (at: number) => statementAt(plan, at)?.sql
  for (const sql of new Set(listEffects(plan, label, healthy).map(getSql))) {
    const replies = own.filter((at) => getSql(at) === sql).map((at) => healthy.records[at])
    const subject = swallow((sent) =>
      sent.combination?.number === label.number && isSentForm(sent, sql)
        ? replies.shift()
        : undefined,
    )
    const trial = await execute(plan, subject, server)
    const result = judgeCombinations(trial, server.profile).get(label.name)
    if (result === 'passed' || !findFirstMismatch(trial))
      unnoticed.push(`${label.name}: ${sql?.trim().slice(0, 40)}`)
  }
  return unnoticed
}

/** A statement may be sent with a leading comment, and in lower case. */
function isSentForm(sent: Statement, sql = ''): boolean {
  return sent.sql.toLowerCase().endsWith(sql.toLowerCase())
}

test('every basic passes on a correct server, and has an effect to cancel or a reason', async () => {
  const [others, idle]: [string[], string[]] = [[], []]
  for (const plan of listBasics(WITH_STATE).filter(({ clients }) => !clients)) {
    const trial = await execute(plan, two.honest, WITH_STATE)
    for (const [name, result] of judgeCombinations(trial, duckdb))
      if (result !== 'passed') others.push(`${name}: ${result}`)
    for (const label of listCombinations(plan).keys())
      if (listEffects(plan, label, trial.evidence.reference).length === 0) idle.push(label.name)
  }
  expect(others).toEqual([])
  expect(idle.filter((name) => !WITHOUT_EFFECT[name]).sort()).toEqual([])
})

test('without the final state, a basic is inconclusive if no query shows its effect', async () => {
  const others: string[] = []
  for (const plan of listBasics(WITHOUT_STATE)) {
    const trial = await execute(plan, two.honest, WITHOUT_STATE)
    const results = judgeCombinations(trial, WITHOUT_STATE.profile)
    for (const label of listCombinations(plan).keys()) {
      // Only a PostgreSQL catalog is scanned at the end.
      const isUnread = isDuckLake(label) || label.name.startsWith('comment /')
      if (results.get(label.name) !== (isUnread ? 'inconclusive' : 'passed'))
        others.push(label.name)
    }
  }
  expect(others).toEqual([])
})

test('no statement of a pool passes if it has no effect', async () => {
  const server = { ...WITH_STATE, oracles: ['catalog-convergence'] }
  const results: string[] = []
  for (const plan of listBasics(server).filter((one) => hasProgram(one, 'pool-connection'))) {
    const [{ name } = expect.unreachable()] = listCombinations(plan).keys()
    const done: Reply = { outcomes: [{ kind: 'done', affected: undefined }], status: 'I' }
    const lazy = swallow(({ sql }) => (sql.startsWith(name.slice(0, 6)) ? done : undefined))
    for (const subject of [two.honest, lazy])
      results.push(`${judgeCombinations(await execute(plan, subject, server), duckdb).get(name)}`)
  }
  expect(results.join(' ')).toBe('passed failed passed failed passed failed')
})

test.for(['ATTACH', 'CREATE TABLE', 'INSERT', 'ALTER TABLE', 'UPDATE'])(
  'the overlapping DDL fails if %s has no effect',
  async (kind) => {
    const server = { ...WITH_STATE, oracles: ['catalog-convergence', 'session-isolation'] }
    const plan = listBasics(server).find((one) => hasProgram(one, 'ddl-client')) as Plan
    const done: Reply = { outcomes: [{ kind: 'done', affected: undefined }], status: 'I' }
    const lazy = swallow(({ sql }) => (sql.startsWith(kind) ? done : undefined))
    const results: string[] = []
    for (const subject of [two.honest, lazy])
      results.push(...judgeCombinations(await execute(plan, subject, server), duckdb).values())
    expect(results).toEqual(['passed', 'failed'])
  },
)

test('the two tests above cover every basic with concurrent clients', () => {
  const others = listBasics(WITH_STATE).filter(
    (one) => one.clients && !hasProgram(one, 'pool-connection') && !hasProgram(one, 'ddl-client'),
  )
  expect(others).toEqual([])
})

const PARTS = [0, 1, 2, 3, 4, 5]

describe.for([
  ['with', WITH_STATE],
  ['without', WITHOUT_STATE],
] as const)('%s the final state, no basic passes if a statement has no effect', ([, server]) => {
  test.for(PARTS)('part %i', { tags: 'slow' }, async (part) => {
    const unnoticed: string[] = []
    for (const whole of listBasics(server).filter(({ clients }) => !clients)) {
      let shared: Trial | undefined
      for (const [at, label] of [...listCombinations(whole).keys()].entries()) {
        if (at % PARTS.length !== part || WITHOUT_EFFECT[label.name]) continue
        const plan = isolate(whole, label)
        if (!shared || plan !== whole) {
          const control = await execute(plan, two.honest, server)
          expect(findFirstMismatch(control), label.name).toBeUndefined()
          shared = control
        }
        // What passes nowhere cannot pass wrongly.
        if (judgeCombinations(shared, server.profile).get(label.name) !== 'passed') continue
        const healthy = shared.evidence.reference
        unnoticed.push(...(await listUnnoticed(plan, { label, healthy, server })))
      }
    }
    expect(unnoticed).toEqual([])
  })
})
