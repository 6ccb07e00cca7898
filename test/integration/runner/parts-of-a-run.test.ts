import { expect, test } from 'vitest'
import type { Build } from '../../../src/core/build.js'
import type { EventBody, RunEvent } from '../../../src/report/events.js'
import { isCounted } from '../../../src/report/findings.js'
import { eventsOfType, summarizeRun } from '../../../src/report/summary.js'
import { runCampaign } from '../../../src/runner/campaign.js'
import { mergeShardLogs } from '../../../src/runner/merged-log.js'
import { ORACLES } from '../../../src/runner/registry.js'
import { type RunProgress, readRunProgress } from '../../../src/runner/run-progress.js'
import type { Shard } from '../../../src/runner/schedule.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { defineFixedWorkload } from '../../harness/fixed-workload.js'
import { numbered, started } from '../../unit/report/synthetic-run.js'
import { lyingTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('parts', 1)

const CASES = 6

const read = (number: number, text: string, day: number) =>
  `SELECT ${number} AS n;\nSELECT '${text}' AS s;\nSELECT DATE '2026-01-0${day}' AS d;\n`

/** The subject gets one value of each type wrong. Each of three shards gets at least one of them. */
const values = defineFixedWorkload(
  'values',
  read(0, 't0', 1),
  read(2, 't0', 2),
  read(1, 't1', 3),
  read(2, 't2', 4),
  read(3, 't3', 1),
  read(0, 't1', 2),
)

const WRONG: Readonly<Record<string, string>> = { '2': '3', t1: 't', '2026-01-03': '2026-01-04' }

interface Part {
  readonly shard?: Shard
  readonly before?: RunProgress
  /** The number of wrong results that the subject returns before it is fixed. */
  readonly lies?: number
}

/** Returns the events of a process that runs some of the cases. */
async function eventsOf({ shard, before, lies = Number.POSITIVE_INFINITY }: Part = {}) {
  const events: EventBody[] = before
    ? []
    : [{ ...started, workloads: ['values'], config: { shard } }]
  let told = 0
  const subject = lyingTarget(two.honest, (_, outcome) => {
    const wrong = outcome.kind === 'rows' ? WRONG[String(outcome.rows[0]?.[0])] : undefined
    if (outcome.kind !== 'rows' || wrong === undefined || told >= lies) return undefined
    told += 1
    return { ...outcome, rows: [[wrong]] }
  })
  await runCampaign(
    { reference: two.reference, subject, profile: duckdb },
    {
      seed: 1n,
      workloads: [values],
      context: { supports: () => true, maxSteps: 10 },
      budget: { cases: CASES },
      shard,
      before,
      pause: async () => undefined,
      settings: two.settings,
      oracles: ORACLES.filter(({ name }) => name === 'differential'),
      confirm: 1,
      reduceBudgetMs: 0,
      nowMs: () => 0,
      signal: new AbortController().signal,
      perturbed: async () => [],
    },
    (event) => events.push(event),
  )
  return events
}

function shown(events: readonly RunEvent[]) {
  const { findings } = summarizeRun(events)
  const cases = eventsOfType(events, 'case-finished').map(
    ({ workload, index }) => `${workload} #${index}`,
  )
  const causes = findings.filter(isCounted).map(({ id }) => id)
  return { cases: cases.toSorted(), causes: causes.toSorted() }
}

test('a run that is killed after any event resumes with the same cases and findings', async () => {
  const whole = numbered(await eventsOf())
  expect(shown(whole).cases).toHaveLength(CASES)
  expect(shown(whole).causes.length).toBeGreaterThan(1)
  for (const last of whole.keys()) {
    const before = readRunProgress(whole.slice(0, last + 1))
    const rest = await eventsOf({ before })
    const all = numbered([...before.events, ...rest].map(withoutNumber))
    expect(shown(all), `killed after event ${last}`).toEqual(shown(whole))
    expect(summarizeRun(all).unfollowed).toEqual([])
  }
})

function withoutNumber(event: EventBody | RunEvent): EventBody {
  const { v: _v, seq: _seq, t: _t, ...body } = event as RunEvent
  return body
}

test('a wrong result that only appeared before the kill is still a finding', async () => {
  const whole = numbered(await eventsOf())
  const first = whole.findIndex(({ type }) => type === 'mismatch-seen')
  const before = readRunProgress(whole.slice(0, first + 1))
  const rest = numbered([
    ...before.events.map(withoutNumber),
    ...(await eventsOf({ before, lies: 0 })),
  ])
  const { findings } = summarizeRun(rest)
  expect(findings).toMatchObject([
    { status: 'unconfirmed', observed: expect.stringMatching('killed') },
  ])
})

test('merged shards match a single run, even if one shard ran twice', async () => {
  const parts = [1, 2, 3].map((part) => ({ shard: { part, of: 3 } }))
  const logs: RunEvent[][] = []
  for (const part of parts) {
    const end = { type: 'run-finished', exitCode: 1, reason: '' } as const
    logs.push([...numbered([...(await eventsOf(part)), end])])
  }
  const [one = [], ...others] = logs
  const { started: first, events, missing } = mergeShardLogs([...others, one, one])
  expect(missing).toEqual([])
  expect(shown([first, ...events])).toEqual(shown(numbered(await eventsOf())))
  expect(mergeShardLogs([one]).missing).toEqual(['shard 2/3', 'shard 3/3'])
  const killed = one.slice(0, one.findIndex(({ type }) => type === 'finding-confirmed') + 1)
  const partly = mergeShardLogs([killed, ...others])
  const before = readRunProgress(numbered([partly.started, ...partly.events].map(withoutNumber)))
  const rest = await eventsOf({ before })
  // Among findings with the same cause, a different one may have come first.
  const [all, whole] = [numbered([...before.events, ...rest].map(withoutNumber)), await eventsOf()]
  expect(shown(all).cases).toEqual(shown(numbered(whole)).cases)
  expect(shown(all).causes).toHaveLength(shown(numbered(whole)).causes.length)
  const other = numbered([{ ...started, seed: '7' }])
  expect(() => mergeShardLogs([one, other])).toThrow(/not shards of the same run: the seed differs/)
})

test('shards merge unless their builds are known to differ', () => {
  const merge = (...builds: readonly Build[]) =>
    mergeShardLogs(builds.map((build) => numbered([{ ...started, gitSha: undefined, ...build }])))
  const unknown = { tool: '0.2.0' }
  const [one, other] = [
    { ...unknown, gitSha: 'a' },
    { ...unknown, gitSha: 'b' },
  ]
  expect(() => merge(unknown, one, one)).not.toThrow()
  expect(() => merge(unknown, one, other)).toThrow('goldeneye differs (0.2.0 (a) and 0.2.0 (b))')
  expect(() => merge({ tool: '0.1.0' }, unknown)).toThrow('goldeneye differs (0.1.0 and 0.2.0)')
})
