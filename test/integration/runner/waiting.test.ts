import { describe, expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { EventBody } from '../../../src/report/events.js'
import { runCampaign } from '../../../src/runner/campaign.js'
import { Refusals } from '../../../src/runner/refusals/refusals.js'
import { ORACLES } from '../../../src/runner/registry.js'
import type { Budget } from '../../../src/runner/schedule.js'
import { TimeShares } from '../../../src/runner/time-shares.js'
import { MAIN_WORKLOADS } from '../../../src/runner/tracks.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { generic } from '../../../src/targets/profile/generic.js'
import { defineFixedWorkload } from '../../harness/fixed-workload.js'
import { lyingTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('waiting', 1)

/** Summarizes the events of a run against a server that returns 6 for 7, and `xx` for `x`. */
async function summarizeRun(
  { smokeChecks, ...budget }: Budget & { readonly smokeChecks?: readonly string[] },
  workloads = [
    defineFixedWorkload('numbers', 'SELECT 7;'),
    defineFixedWorkload('texts', "SELECT 'x';"),
  ],
  perturbMs = 100_000,
  /** Ends the run like its time limit, just before the reference runs again. */
  limit?: { readonly isFirm: boolean },
): Promise<readonly string[]> {
  const subject = lyingTarget(two.honest, (sql, outcome) => {
    now += sql.includes('slow') ? 700_000 : 1_000
    if (outcome.kind !== 'rows') return undefined
    if (sql.startsWith('INSERT')) return { ...outcome, rows: [] }
    if (sql.includes('7')) return { ...outcome, rows: [['6']] }
    return sql.includes("'x'") ? { ...outcome, rows: [['xx']] } : undefined
  })
  // A statement takes 1 second. Triage runs the perturbed reference, which takes 100.
  let now = 0
  const events: EventBody[] = []
  const cut = new AbortController()
  let isOutlasting = false
  const outlastTimeLimit = async <T>(work: () => Promise<T>) => {
    isOutlasting = !limit?.isFirm
    return work().finally(() => cut.abort())
  }
  await runCampaign(
    { reference: two.reference, subject, profile: { ...generic, types: duckdb.types } },
    {
      seed: 1n,
      workloads,
      context: { supports: () => true, maxSteps: 10 },
      budget,
      smokeChecks: smokeChecks?.map((sql) => parseCase(sql, 'question').plan),
      refusals: new Refusals(),
      pause: async () => undefined,
      settings: { ...two.settings, ...(limit && { signal: cut.signal, outlastTimeLimit }) },
      oracles: ORACLES.filter(({ name }) => name === 'differential'),
      confirm: 1,
      reduceBudgetMs: 0,
      nowMs: () => now,
      signal: new AbortController().signal,
      perturbed: async () => {
        now += perturbMs
        if (!isOutlasting) cut.abort()
        return []
      },
    },
    (event) => events.push(event),
  )
  return events.flatMap((event) => {
    if (event.type === 'case-finished') return [`case ${event.workload}`]
    if (event.type === 'case-not-run') return [event.because]
    if (event.type === 'incident') return [event.detail]
    if (event.type === 'mismatch-seen') return [`seen ${event.workload}`]
    if (event.type === 'finding-closed' && event.observed) return [event.observed]
    return event.type === 'finding-opened' ? [`finding ${event.workload}`] : []
  })
}

describe('triage', () => {
  test('follows each case if there is no time limit', async () => {
    expect(await summarizeRun({ cases: 2 })).toEqual([
      ...['seen numbers', 'case numbers', 'finding numbers'],
      ...['seen texts', 'case texts', 'finding texts'],
    ])
  })

  test('waits until the cases have run if there is a time limit', async () => {
    expect(await summarizeRun({ cases: 2, durationMs: 60_000 }, undefined, 0)).toEqual([
      ...['seen numbers', 'case numbers', 'seen texts', 'case texts'],
      ...['finding numbers', 'finding texts'],
    ])
  })

  test('leaves unreduced findings when the time is over', async () => {
    const events = await summarizeRun({ durationMs: 1_000 }, [
      defineFixedWorkload('both', "SELECT 7; SELECT 'x';"),
    ])
    expect(events.slice(-3)).toEqual(['finding both', 'finding both', 'not reduced yet'])
  })

  test('reports a mismatch if the time limit cuts off the rerun of the reference', async () => {
    const events = await summarizeRun({ durationMs: 1_000 }, undefined, 0, { isFirm: true })
    expect(events).toContain('finding numbers')
  })

  test('lets that rerun outlast the time limit, so that a random value is no finding', async () => {
    const sql = 'CREATE TABLE r AS SELECT uuid() AS u; SELECT u FROM r;'
    const run = (text: string) =>
      summarizeRun({ durationMs: 1_000 }, [defineFixedWorkload('last', text)], 0, { isFirm: false })
    expect(await run(sql)).toEqual(['case last'])
    expect(await run(`${sql} SELECT 7;`)).toContain('finding last')
  })

  test('ignores results that are nondeterministic on the reference', async () => {
    const sql = "CREATE TABLE r AS SELECT uuid() AS u; SELECT u FROM r; SELECT 'x';"
    const events = await summarizeRun({ durationMs: 1_000 }, [defineFixedWorkload('random', sql)])
    expect(events).toEqual(['seen random', 'case random', 'finding random'])
  })
})

test('smoke checks get the first third of the time, and the main workloads at least two thirds of the rest', async () => {
  const workloads = ['a', 'b', 'c', 'write-bursts', ...MAIN_WORKLOADS].map((name) =>
    defineFixedWorkload(name, 'SELECT 1;'),
  )
  const smokeChecks = Array<string>(13).fill('SELECT 1;')
  const cases = (await summarizeRun({ smokeChecks, durationMs: 30_000 }, workloads)).filter((one) =>
    one.startsWith('case '),
  )
  const main = MAIN_WORKLOADS.map((name) => `case ${name}`)
  const rest = cases.slice(10)
  expect(cases.slice(0, 10)).toEqual(Array(10).fill('case questions'))
  expect(rest.slice(0, 4)).toEqual([...main, 'case write-bursts'])
  expect(rest.filter((one) => main.includes(one)).length).toBeGreaterThanOrEqual(
    (2 * rest.length) / 3,
  )
  expect(rest.filter((one) => !main.includes(one)).slice(1, 5)).toEqual([
    ...Array(3).fill('case questions'),
    'case a',
  ])
})

test.each([
  [10_000, false],
  [200_000, true],
])(
  'in a run of %i ms, a workload with large cases is repeated: %s',
  async (durationMs, isRepeated) => {
    const large = { ...defineFixedWorkload('large', 'SELECT 1;'), isLarge: true } as const
    const events = await summarizeRun({ durationMs }, [
      defineFixedWorkload('small', 'SELECT 1;'),
      large,
    ])
    expect(events).toContain('case large')
    expect(events.filter((one) => one === 'case large').length > 1).toBe(isRepeated)
  },
)

test('each secondary workload gets its first case before any gets a second one', async () => {
  const names = ['a', 'b', 'c', 'replication', 'replication-concurrent']
  const workloads = names.map((name) => defineFixedWorkload(name, 'SELECT 1;'))
  const cases = await summarizeRun({ durationMs: 8_000 }, workloads)
  expect(cases.slice(0, 5).toSorted()).toEqual(names.map((name) => `case ${name}`))
})

test('on a slow cluster, writers on different nodes meet before the time is up', async () => {
  const workloads = [
    ...[...MAIN_WORKLOADS, 'replication'].map((name) =>
      defineFixedWorkload(name, 'SELECT 1 AS slow;'),
    ),
    defineFixedWorkload('replication-concurrent', 'SELECT 1; SELECT 2;'),
  ]
  const [first] = await summarizeRun({ durationMs: 60_000 }, workloads)
  expect(first).toBe('case replication-concurrent')
})

test('small cases run before large ones', async () => {
  const workloads = [
    defineFixedWorkload('attach-storm', 'SELECT 1; SELECT 2;'),
    defineFixedWorkload('typed-mutations', 'SELECT 1;'),
  ]
  expect(await summarizeRun({ cases: 4, durationMs: 60_000 }, workloads)).toEqual(
    ['typed-mutations', 'attach-storm', 'typed-mutations', 'attach-storm'].map(
      (name) => `case ${name}`,
    ),
  )
})

test('steps that a mismatch masks wait for triage, which finds their bugs', async () => {
  const masking = defineFixedWorkload(
    'masking',
    "CREATE TABLE t (i INT); INSERT INTO t VALUES (1) RETURNING i; SELECT 'x';",
  )
  expect(await summarizeRun({ cases: 2, durationMs: 600_000 }, [masking], 0)).toEqual([
    'seen masking',
    'case masking',
    'case masking',
    'finding masking',
    'finding masking',
  ])
  expect(await summarizeRun({ durationMs: 1_000 }, [masking], 0)).toContain(
    'skipping the steps that a failure masks in 1 case or smoke check: no time was left to rerun them',
  )
})

test.each([10_000, 60_000, 3_600_000])(
  'triage gets a quarter of %d ms, after the first tests',
  (durationMs) => {
    const shares = new TimeShares(durationMs)
    let triagedMs = 0
    for (let ms = 0; ms < durationMs; ms += 10)
      if (shares.isTriageDue(ms, triagedMs)) triagedMs += 10
    expect(triagedMs / durationMs).toBeCloseTo(0.25)
    expect(shares.isTriageDue(3_000, 0)).toBe(false)
  },
)

describe('smoke checks', () => {
  test('stop at the first severe finding with --max-findings 1', async () => {
    const smokeChecks = ['SELECT 1;', 'SELECT 7;', 'SELECT 2;']
    expect(await summarizeRun({ smokeChecks, maxFindings: 1 })).toEqual([
      'case questions',
      'seen questions',
      'case questions',
      'finding questions',
    ])
  })

  test('report how many did not fit into the duration', async () => {
    const smokeChecks = ['SELECT 1 AS slow;', 'SELECT 2;', 'SELECT 3;']
    expect(await summarizeRun({ smokeChecks, durationMs: 500_000 }, [])).toEqual([
      'case questions',
      '2 of 3 smoke checks did not fit into --duration',
    ])
  })
})

test('a hang is reported even if its case is rerun without a rejected statement', async () => {
  let isFirst = true
  const subject = lyingTarget(two.honest, (sql) => {
    if (sql.includes('list_sum'))
      return { kind: 'error', errorClass: 'not-implemented', message: 'not supported' }
    if (sql !== 'SELECT 7' || !isFirst) return undefined
    isFirst = false
    return { kind: 'unknown', reason: 'timeout', detail: 'no answer' }
  })
  const events: EventBody[] = []
  await runCampaign(
    { reference: two.reference, subject, profile: { ...generic, types: duckdb.types } },
    {
      seed: 1n,
      workloads: [defineFixedWorkload('sums', 'SELECT list_sum([1]);\nSELECT 7;')],
      context: { supports: () => true, maxSteps: 10 },
      budget: { cases: 1 },
      refusals: new Refusals(),
      settings: two.settings,
      confirm: 1,
      reduceBudgetMs: 0,
      oracles: ORACLES.filter(({ name }) => name === 'differential'),
      pause: async () => undefined,
      perturbed: async () => [],
      nowMs: () => 0,
      signal: new AbortController().signal,
    },
    (event) => events.push(event),
  )
  const closed = events.filter((event) => event.type === 'finding-closed')
  expect(closed.map(({ mismatch }) => mismatch.mismatch)).toEqual(['hang'])
})
