import type { CheckChange, CheckCounts } from '../../../../src/report/checks/check-events.js'
import type { EventBody } from '../../../../src/report/events.js'
import { findingEvents, finishedCase, HOSTILE, numbered, started } from '../synthetic-run.js'

const subject: EventBody = {
  type: 'target-described',
  role: 'subject',
  facts: { name: 'staging', version: '2.0', profile: 'lab', address: 'db', nodes: ['n1'] },
}

/** Builds a run on the subject `staging` that ends with `exitCode`. */
export function buildRun(events: readonly EventBody[], exitCode = 1, reason = 'the reason') {
  const end: EventBody = { type: 'run-finished', exitCode, reason }
  return numbered([started, subject, finishedCase(1), ...events, end])
}

export function formatId(index: number): string {
  return `GE-${String(index).padStart(8, '0')}`
}

export function buildFinding(index: number, kind: string, workload: string): readonly EventBody[] {
  const results = { summary: 'expected 1, got 2', reference: '1', subject: '2' }
  return findingEvents({ id: formatId(index), index, kind, ...results }).map((event) =>
    event.type === 'finding-opened' ? { ...event, workload } : event,
  )
}

export function buildChecks(
  counts: Partial<CheckCounts>,
  changes: readonly CheckChange[] = [],
  mode: 'check' | 'update' | 'baseline' = 'check',
): readonly EventBody[] {
  const none = { passed: 0, failedAsExpected: 0, regression: 0, fixed: 0, changed: 0, flaky: 0 }
  return [
    { type: 'checks-started', mode, source: 'corpus/expected' },
    {
      type: 'case-checked',
      workload: 'queries',
      index: 0,
      name: 'queries/000',
      changes,
      counts: { ...none, unstable: 0, unverified: 0, nondeterministic: 0, ...counts },
    },
  ]
}

export const CHANGES: readonly CheckChange[] = [
  { kind: 'regression', check: 'step 3 value:2', detail: 'expected 1, got 2', sql: HOSTILE },
  { kind: 'fixed', check: 'step 5 type:1', detail: 'previously text', sql: 'SELECT d FROM t' },
]

/** Builds a failover case in which the leader is killed and `lost` writes are lost. */
export function buildFailover(index: number, lost: number): readonly EventBody[] {
  const silence = { atMs: 1_990, ms: 400 }
  const writes = [
    { node: 'n1', end: 'acknowledged', count: 400, atMs: 5, ms: 1_985 },
    { node: 'n2', end: 'acknowledged', count: 300, atMs: 2_390, ms: 2_000 },
  ] as const
  return [
    {
      type: 'faults-caused',
      workload: 'failover',
      index,
      at: 1,
      elapsedMs: 5_000,
      leaders: [
        { node: 'n1', atMs: 0 },
        { node: 'n2', atMs: 2_400 },
      ],
      faults: [{ action: 'kill', node: 'n1', atMs: 2_000, ms: 10, acknowledged: 400, silence }],
      sessions: [{ session: 's1', writes }],
    },
    finishedCase(index, { workload: 'failover', lostWrites: { count: lost } }),
  ]
}
