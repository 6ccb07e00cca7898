import { expect, test } from 'vitest'
import type { Outcome } from '../../../src/core/outcome.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import { buildCaseList } from '../../../src/generate/combinations/case-list.js'
import { nameCombination } from '../../../src/generate/combinations/listed-plan.js'
import { summarizeBasics } from '../../../src/report/basics/basics-summary.js'
import { EVENT_VERSION, eventSchema, type RunEvent } from '../../../src/report/events.js'
import { groupFindings } from '../../../src/report/findings.js'
import { runCampaign } from '../../../src/runner/campaign.js'
import { Refusals } from '../../../src/runner/refusals/refusals.js'
import { selectOracles } from '../../../src/runner/registry.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { listRowWrites } from '../../../workloads/typed-mutations/list/row-combinations.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { EVERYTHING } from '../../unit/workloads/samples.js'

const two = twoDuckDBs('basics', 1)

const NAMES = ['insert', 'update', 'merge', 'delete'].map(
  (name) => `${name} / primary key / autocommit`,
)
const ALL = listRowWrites().combinations
const combinations = NAMES.flatMap((name) =>
  ALL.filter((one) => nameCombination(one) === name),
).map((one) => ({ ...one, isBasic: true }))
const workload = {
  ...typedMutations,
  isVerbatim: true as const,
  list: () => buildCaseList([{ name: 'rows', combinations }], EVERYTHING),
}

/** `answer` replaces the subject's response. The statement then has no effect, unless `executes` is set. */
async function run(
  answer: (sql: string) => Outcome | false,
  {
    oracles = ['differential', 'state'],
    cases = 1,
    executes = false,
    durationMs = undefined as number | undefined,
  } = {},
) {
  const subject = wrapWithOverrides(two.honest, {
    open: async (...where) => {
      const session = await two.honest.open(...where)
      return wrapWithOverrides(session, {
        announce: () => false,
        send: async (one, limits) => {
          const outcome = answer(one.sql)
          if (outcome && executes) await session.send(one, limits)
          return outcome ? { outcomes: [outcome], status: 'I' } : session.send(one, limits)
        },
      })
    },
  })
  const events: RunEvent[] = []
  await runCampaign(
    { reference: two.reference, subject, profile: duckdb },
    {
      seed: 1n,
      workloads: [workload],
      context: EVERYTHING,
      budget: { cases, durationMs },
      refusals: new Refusals([]),
      pause: async () => undefined,
      settings: two.settings,
      oracles: selectOracles(oracles),
      confirm: 1,
      reduceBudgetMs: 0,
      nowMs: () => 0,
      signal: new AbortController().signal,
      perturbed: async () => [],
    },
    (event) =>
      events.push(eventSchema.parse({ ...event, v: EVENT_VERSION, seq: events.length, t: 0 })),
  )
  const basics = summarizeBasics(events)?.all ?? []
  const named = new Set(groupFindings(events).findings.flatMap((one) => one.combinations ?? []))
  return {
    results: basics.map(({ result }) => result).join(', '),
    basics,
    events,
    named: [...named].sort(),
  }
}

const lose = (sql: string): Outcome | false =>
  sql.startsWith('DELETE') && { kind: 'done', affected: 1 }
const reject = (sql: string): Outcome | false =>
  sql.startsWith('MERGE') && {
    kind: 'error',
    errorClass: 'not-implemented',
    sqlstate: '0A000',
    message: 'MERGE is not supported',
  }

test('a correct server passes each combination, whose SQL is in the log', async () => {
  const { results, basics, named } = await run(() => false)
  expect([results, named]).toEqual(['passed, passed, passed, passed', []])
  expect(basics[3]?.sql).toMatch(
    /^CREATE TABLE t_primary_key .*\nINSERT .* VALUES \(400, 'a', 1\), \(401, NULL, 2\);\nDELETE FROM t_primary_key WHERE k = 400;\nSELECT .*\n$/,
  )
})

test('a lost write fails only the combination that owns the row', async () => {
  expect(await run(lose)).toMatchObject({
    results: 'passed, passed, passed, failed',
    named: [NAMES[3]],
  })
})

test('a rejected combination is unsupported, and a bug beside it still fails', async () => {
  expect(await run(reject)).toMatchObject({
    results: 'passed, passed, unsupported, passed',
    named: [],
  })
  expect(await run((sql) => reject(sql) || lose(sql))).toMatchObject({
    results: 'passed, passed, unsupported, failed',
    named: [NAMES[3]],
  })
})

test('the combinations after a wrong error still run', async () => {
  const fail = (sql: string): Outcome | false =>
    sql.startsWith('UPDATE') && { kind: 'error', errorClass: 'io', message: 'broken' }
  expect(await run((sql) => fail(sql) || lose(sql))).toMatchObject({
    results: 'passed, failed, passed, failed',
    named: [NAMES[3], NAMES[1]],
  })
})

test('a wrong count is a minor difference, but not if the rows are wrong too', async () => {
  const miscount = (sql: string): Outcome | false =>
    sql.startsWith('DELETE') && { kind: 'done', affected: 0 }
  expect((await run(miscount)).results).toBe('passed, passed, passed, failed')
  expect((await run(miscount, { executes: true })).results).toBe(
    'passed, passed, passed, minor difference',
  )
})

test('in a timed run, the combinations after a lost connection run before any triage', async () => {
  const crash = (sql: string): Outcome | false =>
    sql.startsWith('UPDATE') && { kind: 'unknown', reason: 'connection-lost', detail: 'closed' }
  const { events } = await run((sql) => crash(sql) || lose(sql), { durationMs: 60_000 })
  const early = events.slice(
    0,
    events.findIndex(({ type }) => type === 'case-finished'),
  )
  expect(summarizeBasics(early)?.all.map(({ result }) => result)).toEqual([
    'passed',
    'failed',
    'passed',
    'failed',
  ])
})

test.each([
  [{ oracles: ['wire'] }, 'inconclusive'],
  [{ oracles: ['differential'] }, 'inconclusive'],
  [{ cases: 0 }, 'not run'],
])('with %o, no combination counts as tested', async (options, result) => {
  expect((await run(() => false, options)).results).toBe(Array(4).fill(result).join(', '))
})
