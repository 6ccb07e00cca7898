import type { EventBody, RunEvent } from '../../../src/report/events.js'
import { EVENT_VERSION, eventSchema } from '../../../src/report/events.js'
import { migrateEvent } from '../../../src/stored/event-log.js'

/** A text that breaks any page, terminal, XML file or Markdown table that fails to escape it. */
export const HOSTILE = `</script><img src=x onerror="alert(1)">\`'|\u0007\u001b[31m\u200b]]>`

/** Five thousand rows, of which the subject will lack two. */
const ROWS = ['i INTEGER', ...Array.from({ length: 5000 }, (_, index) => String(index))]

const CASE = `-- goldeneye case 1
-- finding: GE-7f3a9c21   oracle: differential   kind: type
-- @session a
CREATE TABLE t0 (c0 DECIMAL(18,2));
INSERT INTO t0 VALUES (1.50), (9.00);
DELETE FROM t0 WHERE c0 > 2;
SELECT sum(c0) FROM t0;
`

const step = (text: string, reference = 'done', subject = reference) => ({
  session: 'a',
  text,
  reference,
  subject,
})

/** Removes the contents of blobs from a report, because they depend on the zlib version. */
export function withoutBlobs(text: string): string {
  return text.replaceAll(/ge1:[\w-]+/g, 'ge1:...')
}

/** Numbers events as a log would, one second apart. */
export function numbered(bodies: readonly EventBody[]): readonly RunEvent[] {
  return bodies.map((body, seq) =>
    eventSchema.parse({ v: EVENT_VERSION, seq, t: seq * 1000, ...body }),
  )
}

export const started = {
  type: 'run-started',
  run: '2026-11-22T102407Z-main-a1b2',
  name: 'main',
  startedAt: '2026-11-22T10:24:07Z',
  tool: '0.1.0',
  gitSha: '1f2e3d4',
  node: 'v20.20.2',
  platform: 'linux x64',
  config: { subject: 'postgres://tester:***@db/lake', seed: '42' },
  seed: '42',
  workloads: ['typed-mutations', 'attach-storm'],
  oracles: ['differential', 'state'],
  budget: { durationMs: 60_000 },
  targetFlags: ['--subject', 'lab:mutant=blob raw'],
} satisfies EventBody

export const targets: readonly EventBody[] = [
  {
    type: 'target-described',
    role: 'reference',
    facts: {
      name: 'duckdb',
      version: '1.5.6',
      profile: 'duckdb',
      address: 'in a child process',
      nodes: ['duckdb'],
    },
  },
  {
    type: 'target-described',
    role: 'subject',
    facts: {
      name: 'lab',
      version: '0.1.0',
      profile: 'lab',
      address: '127.0.0.1:54321',
      nodes: ['n1', 'n2', 'n3'],
    },
  },
]

/** A finished case with forty statements that both oracles judge. `more` overrides its fields. */
export function finishedCase(
  index: number,
  more: Partial<Extract<EventBody, { type: 'case-finished' }>> = {},
): EventBody {
  return {
    type: 'case-finished',
    workload: index % 3 === 0 ? 'attach-storm' : 'typed-mutations',
    index,
    verdicts: [
      { oracle: 'differential', verdict: 'agree' },
      index % 7 === 0
        ? { oracle: 'state', verdict: 'inconclusive', because: 'node n3 did not answer in time' }
        : { oracle: 'state', verdict: 'agree' },
    ],
    statements: 40,
    executedOnBoth: 33,
    failedOnBoth: 6,
    elapsedMs: 120,
    newFeatures: [`feature-${index}`],
    ignored: [{ what: 'row order', because: 'no ORDER BY', count: 3 }],
    ...more,
  }
}

interface FindingFixture {
  readonly id: string
  readonly index: number
  readonly kind: string
  readonly summary: string
  readonly reference: string
  readonly subject: string
  readonly stepIndex?: number
  readonly steps?: ReturnType<typeof step>[]
  readonly status?: 'confirmed' | 'flaky' | 'unconfirmed'
  readonly observed?: string
}

/** The events of one finding, from opened to closed. */
export function findingEvents(fixture: FindingFixture): readonly EventBody[] {
  const mismatch = {
    kind: 'mismatch' as const,
    mismatch: fixture.kind,
    stepIndex: fixture.stepIndex,
    summary: fixture.summary,
    reference: fixture.reference,
    subject: fixture.subject,
    ignored: [{ what: 'row order', because: 'no ORDER BY' }],
  }
  const finding = `typed-mutations-${fixture.index}`
  const times = { confirmed: 5, flaky: 3, unconfirmed: 0 }[fixture.status ?? 'confirmed']
  const events: readonly EventBody[] = [
    {
      type: 'finding-opened',
      finding,
      oracle: 'differential',
      workload: 'typed-mutations',
      index: fixture.index,
      mismatch,
    },
    { type: 'finding-confirmed', finding, times, of: 5 },
    {
      type: 'finding-reduced',
      finding,
      stepsBefore: 41,
      stepsAfter: 4,
      executions: 120,
      elapsedMs: 38_000,
      minimal: true,
    },
    {
      type: 'finding-closed',
      finding,
      id: fixture.id,
      status: fixture.status ?? 'confirmed',
      observed: fixture.observed,
      case: CASE,
      originalCase: `${CASE}${'-- one of many more statements\n'.repeat(400)}`,
      mismatch,
      steps: fixture.steps ?? [],
      attribution: 'the reference agrees with itself; every node of the subject differs: genuine',
    },
  ]
  // The typed facts are read from the texts, which are shorter to write.
  return events.map(migrateEvent)
}

/**
 * A run that exercises all reports: findings with hostile, invisible and very long values, an
 * incident and an unresponsive node.
 */
export function syntheticRun(): readonly RunEvent[] {
  const wide = `SELECT ${'very_long_column_name, '.repeat(40)}1`
  return numbered([
    started,
    ...targets,
    ...Array.from({ length: 30 }, (_, index) => finishedCase(index)),
    ...findingEvents({
      id: 'GE-7f3a9c21',
      index: 1817,
      kind: 'type',
      summary: 'sum(c0) is DOUBLE where DuckDB gives DECIMAL(38,2)',
      reference: 'sum(c0) DECIMAL(38,2)\n1.50',
      subject: 'sum(c0) DOUBLE\n1.5',
      stepIndex: 3,
      steps: [
        step('CREATE TABLE t0 (c0 DECIMAL(18,2))'),
        step('INSERT INTO t0 VALUES (1.50), (9.00)', '2 rows changed'),
        step('DELETE FROM t0\n WHERE c0 > 2', '1 row changed'),
        step('SELECT sum(c0) FROM t0', '1 row', '1 row'),
      ],
    }),
    {
      type: 'incident',
      kind: 'target-died',
      target: 'duckdb',
      detail: 'killed by SIGKILL while it ran SELECT 1',
    },
    ...findingEvents({
      id: 'GE-00c0ffee',
      index: 2001,
      kind: 'value',
      summary: `the text is ${HOSTILE}`,
      reference: `v VARCHAR | d DOUBLE\n${HOSTILE} | 0.0\n trailing space `,
      subject: `v VARCHAR | d DOUBLE\n${HOSTILE.replace('\u200b', '')} | -0.0\n trailing space`,
      stepIndex: 1,
      steps: [step(wide, '1 row'), step(`SELECT '${HOSTILE}', -0.0`, '2 rows', HOSTILE)],
      status: 'flaky',
    }),
    ...findingEvents({
      id: 'GE-deadbeef',
      index: 2100,
      kind: 'row-count',
      summary: '5000 rows, and 4998 rows',
      reference: ROWS.join('\n'),
      subject: ROWS.filter((row) => row !== '777' && row !== '4321').join('\n'),
    }),
    { type: 'checkpoint', next: { 'typed-mutations': 20, 'attach-storm': 10 } },
    { type: 'run-finished', exitCode: 1, reason: '3 findings' },
  ])
}

/** A run that was cut short in a connection storm. Its last session has a hostile name and was rejected. */
export function interruptedStormRun(sessions: number): readonly RunEvent[] {
  const waits = Array.from({ length: sessions }, (_, number) =>
    ['connect', 'SET', 'ATTACH', 'CREATE TABLE', 'INSERT', 'SELECT', 'DETACH'].map((what, at) => ({
      session: `s${number}`,
      what,
      atMs: at * 1000 + number,
      ms: 10 ** (at % 4) + number,
    })),
  ).flat()
  const refused = { session: HOSTILE, what: 'connect', atMs: 10, ms: 2, because: HOSTILE }
  const times = { p50Ms: 10, p90Ms: 20, p99Ms: 30, maxMs: 40 }
  return numbered([
    started,
    ...targets,
    {
      type: 'clients-waited',
      workload: 'attach-storm',
      index: 0,
      at: 2,
      load: {
        sessions: sessions + 1,
        elapsedMs: 7_000,
        connections: sessions,
        statements: waits.length - sessions,
        waits: [{ what: 'connect', count: sessions + 1, failed: 1, ...times }],
        own: { memoryBytesMax: 1e8, pausedMs: 10, pauseMsMax: 5 },
      },
      waits: [...waits, refused],
    },
    { type: 'target-lost', target: 'lab', reason: 'nothing listens there' },
    { type: 'run-finished', exitCode: 3, reason: 'the subject was lost' },
  ])
}
