import { describe, expect, test } from 'vitest'
import { formatFinalSummary } from '../../../src/report/console/final.js'
import { decideExitCode } from '../../../src/report/decide.js'
import type { EventBody } from '../../../src/report/events.js'
import { formatVersionWarning } from '../../../src/report/format.js'
import { formatInconclusiveReasons } from '../../../src/report/remarks.js'
import { summarizeRun } from '../../../src/report/summary.js'
import { findingEvents, finishedCase, numbered, started, syntheticRun } from './synthetic-run.js'

const budget = { kind: 'budget' } as const

function exitOf(...bodies: EventBody[]) {
  return decideExitCode(summarizeRun(numbered([started, ...bodies])), budget)
}

const mismatchSeen = (index: number): EventBody => ({
  type: 'mismatch-seen',
  workload: 'typed-mutations',
  index,
  oracle: 'differential',
  mismatch: {
    kind: 'mismatch',
    mismatch: 'value',
    summary: 's',
    reference: '1',
    subject: '2',
    ignored: [],
  },
})

const finding = (more: Partial<Parameters<typeof findingEvents>[0]> = {}) =>
  findingEvents({
    id: 'GE-7f3a9c21',
    index: 1,
    kind: 'value',
    summary: 's',
    reference: '1',
    subject: '2',
    ...more,
  })

describe('the conclusion', () => {
  test('says how much was searched, never "passed"', () => {
    const cases = Array.from({ length: 1284 }, (_, index) =>
      finishedCase(index, { verdicts: [{ oracle: 'differential', verdict: 'agree' }] }),
    )
    const { conclusion } = summarizeRun(
      numbered([started, ...cases, { type: 'run-finished', exitCode: 0, reason: 'done' }]),
    )
    expect(conclusion).toBe(
      '0 findings after 1,284 cases, 51,360 statements (83% executed on both), 1,284 features',
    )
  })

  test.each([
    { opened: 30, exitCode: 3 },
    { opened: 500, exitCode: 0 },
  ])('is inconclusive if almost all connections are rejected: $opened', ({ opened, exitCode }) => {
    const clients = [
      { what: 'connections', because: 'opened', count: opened },
      { what: 'connections', because: 'not opened (53300: too many clients)', count: 990 },
    ]
    const verdicts = [{ oracle: 'no-stall', verdict: 'agree' }] as const
    const one = finishedCase(1, { statements: 4, executedOnBoth: 4, clients, verdicts })
    expect(exitOf(one).exitCode).toBe(exitCode)
  })

  test('includes the statements of concurrent clients', () => {
    const clients = [
      { what: 'clients', because: 'started', count: 8 },
      { what: 'clients', because: 'statements', count: 213 },
    ]
    const one = finishedCase(1, { statements: 4, executedOnBoth: 4, clients })
    const end: EventBody = { type: 'run-finished', exitCode: 0, reason: 'done' }
    expect(summarizeRun(numbered([started, one, end])).conclusion).toBe(
      '0 findings after 1 case, 4 statements (100% executed on both), 213 concurrent statements, 1 feature',
    )
  })

  test('starts with the reason if it is inconclusive', () => {
    const lost: EventBody = { type: 'target-lost', target: 'lab', reason: 'n1 is gone' }
    const { exitCode, reason } = exitOf(finishedCase(1), lost)
    const end: EventBody = { type: 'run-finished', exitCode, reason }
    expect(summarizeRun(numbered([started, finishedCase(1), lost, end])).conclusion).toBe(
      'inconclusive: lab is unreachable: n1 is gone; ' +
        '0 findings after 1 case, 40 statements (83% executed on both), 1 feature',
    )
  })

  test('is inconclusive for a log without an end', () => {
    const { verdict, exitCode, conclusion } = summarizeRun(numbered([started, finishedCase(1)]))
    expect({ verdict, exitCode }).toEqual({ verdict: 'inconclusive', exitCode: 3 })
    expect(conclusion).toMatch(/^inconclusive: the event log is incomplete; 0 findings/)
  })
})

const manyFailures = [
  { what: 'statement', because: 'Catalog Error: Table with name ... does not exist!', count: 20 },
  { what: 'statement', because: 'Parser Error: syntax error at or near ...', count: 1 },
]

test('if most statements fail on both sides, the conclusion names the errors', () => {
  expect(exitOf(finishedCase(1, { failures: manyFailures })).reason).toBe(
    '21 of 40 statements fail on both sides: 20 × Catalog Error: Table with name ... does not exist!, 1 × Parser Error: syntax error at or near ...',
  )
})

test.each([
  [{ totals: 1, because: 'Parser Error: x' }, '1 of 1 statement fails', 'is the input DuckDB SQL?'],
  [{ totals: 2, because: 'Catalog Error: x' }, '2 of 2 statements fail', 'do they need tables'],
])('failures on both sides are counted, with advice: %j', ({ totals, because }, count, advice) => {
  const failures = [{ what: 'statement', because, count: totals }]
  const finished = finishedCase(1, {
    statements: totals,
    executedOnBoth: 0,
    failedOnBoth: totals,
    failures,
  })
  const summary = summarizeRun(numbered([started, finished]))
  const lines = formatFinalSummary(summary, { color: false, folder: 'reports/a' })
  expect(lines.find((line) => line.includes(advice))).toContain(`${count} on both sides`)
})

test('findings that fail the run come before unconfirmed ones', () => {
  const once = finding({ id: 'GE-00000001', status: 'unconfirmed' })
  const often = finding({ id: 'GE-00000002', index: 2 })
  const { findings, next } = summarizeRun(numbered([started, ...once, ...often]))
  expect(findings.map(({ id }) => id)).toEqual(['GE-00000002', 'GE-00000001'])
  expect(next).toContain('known add GE-00000002')
})

test('a run with only smoke checks and probes is inconclusive', () => {
  const smokeChecks = ['probe', 'questions'].map((workload) => finishedCase(1, { workload }))
  expect(summarizeRun(numbered([started, ...smokeChecks])).conclusion).toContain(
    'after 0 cases, 2 smoke checks',
  )
  expect(exitOf(...smokeChecks)).toEqual({ exitCode: 3, reason: 'no case was finished' })
})

test('the command that accepts a finding names every member of its group, and says so', () => {
  const formOf = (id: string, index: number, kind: 'tag' | 'value' | 'state') =>
    finding({ id, index, kind }).map((event) =>
      event.type === 'finding-closed' ? { ...event, cause: 'GE-7f3a9c21' } : event,
    )
  const forms = [
    ...formOf('GE-00000002', 2, 'tag'),
    ...formOf('GE-00000003', 3, 'value'),
    ...formOf('GE-00000004', 4, 'state'),
  ]
  const { next } = summarizeRun(numbered([started, ...finding(), ...forms]))
  expect(next).toContain('known add GE-7f3a9c21 GE-00000004 GE-00000003 GE-00000002 --issue')
  expect(next).toMatch(/^fix it, or mark it and 3 similar cases \(see the report\) as known: /)
})

test('the command that accepts a finding names one that no time was left to confirm', () => {
  const untriaged = finding({ id: 'GE-00000002', index: 2 }).map((event) =>
    event.type === 'finding-closed'
      ? { ...event, cause: 'GE-7f3a9c21', status: 'unconfirmed' as const, observed: 'not triaged' }
      : event,
  )
  const { next } = summarizeRun(numbered([started, ...finding(), ...untriaged]))
  expect(next).toContain('known add GE-7f3a9c21 GE-00000002 --issue')
})

test('a run that was killed during triage lists its pending mismatches', () => {
  const events = numbered([started, finishedCase(1), mismatchSeen(2), ...finding().slice(0, 2)])
  const summary = summarizeRun(events)
  expect(summary.conclusion).toMatch(
    /^inconclusive: the run was killed during triage of 2 mismatches/,
  )
  const lines = formatFinalSummary(summary, { color: false, folder: 'reports/a' })
  expect(lines.filter((line) => /^! (?:not triaged|the run was killed)/.test(line))).toHaveLength(2)
  expect(lines.join('\n')).toContain('! the run was killed during triage of: ')
})

describe('the exit code', () => {
  test.each([
    [0, 'agree', [finishedCase(1)]],
    [
      0,
      'a file whose statements are all expected to fail',
      [finishedCase(1, { statements: 2, executedOnBoth: 0, failedOnBoth: 2 })],
    ],
    [1, 'a confirmed finding', [finishedCase(1), ...finding()]],
    [1, 'a flaky finding', [finishedCase(1), ...finding({ status: 'flaky' })]],
    [
      1,
      'a crash that cannot be rerun',
      [finishedCase(1), ...finding({ status: 'unconfirmed', observed: 'nothing listens' })],
    ],
    [3, 'a mismatch whose case did not finish', [finishedCase(1), mismatchSeen(2)]],
    [0, 'a mismatch whose case finished', [mismatchSeen(2), finishedCase(2)]],
    [
      0,
      'a mismatch that did not reproduce',
      [finishedCase(1), ...finding({ status: 'unconfirmed' })],
    ],
    [3, 'an untriaged mismatch', [finishedCase(1), ...finding().slice(0, 1)]],
    [3, 'no case', []],
    [3, 'nothing executed on both', [finishedCase(1, { executedOnBoth: 0 })]],
    [3, 'most statements failing on both sides', [finishedCase(1, { failures: manyFailures })]],
    [
      3,
      'an oracle that never judged',
      [finishedCase(1, { verdicts: [{ oracle: 'state', verdict: 'inconclusive' }] })],
    ],
    [3, 'a lost target', [finishedCase(1), { type: 'target-lost', target: 'x', reason: 'y' }]],
    [
      1,
      'a finding and a lost target',
      [finishedCase(1), ...finding(), { type: 'target-lost', target: 'x', reason: 'y' }],
    ],
  ] as const)('is %i for %s', (code, _what, bodies) => {
    expect(exitOf(...(bodies as readonly EventBody[])).exitCode).toBe(code)
  })

  test('is 4 for a goldeneye bug, and 130 or 143 for signals, regardless of findings', () => {
    const summary = summarizeRun(numbered([started, finishedCase(1), ...finding()]))
    expect(decideExitCode(summary, { kind: 'bug', message: 'm' }).exitCode).toBe(4)
    expect(decideExitCode(summary, { kind: 'interrupted', signal: 'SIGINT' }).exitCode).toBe(130)
    expect(decideExitCode(summary, { kind: 'interrupted', signal: 'SIGTERM' }).exitCode).toBe(143)
  })
})

test('merges findings with the same id, and keeps the better confirmed case', () => {
  const [first, second] = [finding({ index: 5, status: 'flaky' }), finding({ index: 9 })]
  const { findings } = summarizeRun(numbered([started, ...first, ...second]))
  expect(findings).toHaveLength(1)
  expect(findings[0]).toMatchObject({
    id: 'GE-7f3a9c21',
    index: 9,
    status: 'confirmed',
    confirmed: { times: 5, of: 5 },
    seen: [
      { workload: 'typed-mutations', index: 5 },
      { workload: 'typed-mutations', index: 9 },
    ],
  })
})

const NO_DOUBT = { mismatch: 0, inconclusive: 0, notJudged: 0, because: [] }

test('an oracle with nothing to judge is listed, but is neither agreeing nor inconclusive', () => {
  const idle = {
    verdicts: [{ oracle: 'state', verdict: 'agree' as const }],
    notJudgedBy: ['order'],
  }
  const cases = [1, 2].map((index) => finishedCase(index, idle))
  const summary = summarizeRun(numbered([started, ...cases]))
  expect(summary.oracles).toEqual([
    { oracle: 'state', agree: 2, ...NO_DOUBT },
    { oracle: 'order', agree: 0, ...NO_DOUBT, notJudged: 2 },
  ])
  expect(exitOf(...cases).exitCode).toBe(0)
  expect(exitOf(finishedCase(1, { verdicts: [] }))).toEqual({
    exitCode: 3,
    reason: 'there was no oracle to judge any case',
  })
  const alone = finishedCase(1, { verdicts: [], notJudgedBy: ['order', 'protocol'] })
  expect(exitOf(alone)).toEqual({
    exitCode: 3,
    reason: 'there was nothing to judge for order and protocol',
  })
})

test('merges reasons that differ only in numbers, lists the most frequent and counts the rest', () => {
  const because = ['step 3 failed', 'step 12 failed', 'step 3 failed', 'no answer', 'x'.repeat(99)]
  const cases = because.map((text, index) =>
    finishedCase(index, {
      verdicts: [{ oracle: 'state', verdict: 'inconclusive', because: text }],
    }),
  )
  const { oracles } = summarizeRun(numbered([started, ...cases]))
  expect(formatInconclusiveReasons(oracles, { reasonsMax: 2, lengthMax: 40 })).toEqual([
    '3 × state: step 3 failed',
    '1 × state: no answer',
    '1 for 1 other reason, all in report.json',
  ])
  const [, , long] = formatInconclusiveReasons(oracles, { reasonsMax: 3, lengthMax: 40 })
  expect(long).toHaveLength('1 × '.length + 40)
})

test('an inconclusive run suggests a next step', () => {
  const nextOf = (...bodies: readonly EventBody[]) =>
    summarizeRun(numbered([started, ...bodies, { type: 'run-finished', exitCode: 3, reason: 'x' }]))
      .next
  const silent = [{ oracle: 'state', verdict: 'inconclusive' as const, because: 'no answer' }]
  const lost: EventBody = { type: 'target-lost', target: 'lab', reason: 'gone' }
  expect([
    nextOf(finishedCase(1), lost),
    nextOf(),
    nextOf(finishedCase(1, { verdicts: silent })),
    nextOf({ type: 'case-not-run', workload: 'a', index: 0, because: 'no', isLeftOut: true }),
    nextOf(finishedCase(1, { verdicts: [], notJudgedBy: ['constants'] })),
  ]).toEqual([
    'find out why lab stopped, restart it, and run the command again',
    'raise --duration, or raise --cases if this shard got none',
    'fix the cause and run the command again, or choose other oracles with --oracle',
    'see the report for what was skipped and why, or choose a different workload',
    'choose a different --oracle, or a workload that it applies to; some oracles need --reference none',
  ])
  const agreed = summarizeRun(
    numbered([started, finishedCase(1), { type: 'run-finished', exitCode: 0, reason: 'x' }]),
  )
  expect(agreed.next).toBeUndefined()
})

test('a missed canary does not blame the oracles if almost nothing was executed', () => {
  const missed: EventBody = { type: 'canary', workload: 'a', index: 1, caught: false }
  const reasonWith = (executedOnBoth: number) =>
    exitOf(finishedCase(1, { statements: 200, executedOnBoth }), missed).reason
  expect(reasonWith(2)).toBe('only 1% of the statements were executed on both')
  expect(reasonWith(150)).toContain('the oracles prove nothing')
})

test.each([
  ['Parser Error: syntax error at or near ...', /DuckDB SQL/],
  ['Catalog Error: Table with name ... does not exist!', /create the missing objects in the file/],
])('suggests a next step if most statements fail with %s', (because, next) => {
  const failures = [{ what: 'failure', because, count: 40 }]
  const end: EventBody = { type: 'run-finished', exitCode: 3, reason: 'x' }
  expect(summarizeRun(numbered([started, finishedCase(1, { failures }), end])).next).toMatch(next)
})

test('counts by workload, by oracle and by ignore reason', () => {
  const { totals, workloads, oracles, ignored } = summarizeRun(syntheticRun())
  expect(totals).toEqual({
    cases: 30,
    statements: 1200,
    clientStatements: 0,
    executedOnBoth: 990,
    failedOnBoth: 180,
    features: 30,
  })
  expect(workloads.map(({ workload, cases }) => [workload, cases])).toEqual([
    ['attach-storm', 10],
    ['typed-mutations', 20],
  ])
  expect(oracles).toEqual([
    { oracle: 'differential', agree: 30, ...NO_DOUBT },
    {
      oracle: 'state',
      agree: 25,
      ...NO_DOUBT,
      inconclusive: 5,
      because: [{ what: 'state', because: 'node n3 did not answer in time', count: 5 }],
    },
  ])
  expect(ignored).toEqual([{ what: 'row order', because: 'no ORDER BY', count: 90 }])
})

test('rejects a log without a run-started event', () => {
  expect(() => summarizeRun([])).toThrow(/has no run-started event/)
})

test('warns about different DuckDB versions if there are findings', () => {
  const facts = (version: string) => ({ name: 'x', version, profile: '', address: '', nodes: [] })
  const text = (reference: string, subject: string, findings = [1]) =>
    formatVersionWarning({ findings, reference: facts(reference), subject: facts(subject) })
  expect(text('v1.5.6', 'v1.5.5')).toMatch(/reference runs DuckDB v1.5.6 and the subject v1.5.5/)
  expect(text('v1.5.6', 'Lake 7 (DuckDB v1.5.5)')).toMatch(/; --reference duckdb@1\.5\.5 compares/)
  const run = { findings: [1], reference: facts('v1.5.6'), subject: facts('v1.5.7') }
  expect(formatVersionWarning({ ...run, incidents: [{ unavailableDuckDB: '1.5.7' }] })).toMatch(
    /these versions$/,
  )
  expect(text('v1.5.6', 'v1.5.6')).toBeUndefined()
  expect(text('v1.5.6', 'PostgreSQL 15.0')).toBeUndefined()
  expect(text('v1.5.6', 'v1.5.5', [])).toBeUndefined()
})

test('failures after a statement that the guard skipped are not blamed on a finding', () => {
  const finished = finishedCase(1, {
    failedOnBoth: 30,
    failures: manyFailures,
    skipped: [{ what: 'statement', because: 'CREATE TYPE can break WAL replay', count: 1 }],
  })
  const ofCorpus = { ...started, config: { corpusFlags: { corpus: ['sql'] } } }
  const summary = summarizeRun(numbered([ofCorpus, finished, ...finding({ id: 'GE-00000001' })]))
  const text = formatFinalSummary(summary, { color: false, folder: 'reports/a' }).join('\n')
  expect(text).toContain('or a statement under "not executed"?')
  expect(text).toMatch(/not executed: .*CREATE TYPE/)
})
