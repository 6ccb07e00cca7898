import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Outcome } from '../../../src/core/outcome.js'
import type { Plan } from '../../../src/core/plan.js'
import type { Target } from '../../../src/core/target.js'
import type { Workload } from '../../../src/core/workload.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import type { Sides } from '../../../src/execute/both-sides/trial-settings.js'
import { SMOKE_CHECK_WORKLOAD } from '../../../src/report/case-tables.js'
import type { EventBody } from '../../../src/report/events.js'
import { runCampaign } from '../../../src/runner/campaign.js'
import { createFixedWorkers } from '../../../src/runner/loop/workers.js'
import { ORACLES } from '../../../src/runner/registry.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { defineFixedWorkload } from '../../harness/fixed-workload.js'
import { lyingTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('together', 1)

/** A second statement for which the subject returns a wrong value. */
const UNRELATED = 'SELECT 7 AS k'

const storeAndRead = (n: number) => `CREATE TABLE t AS SELECT ${n} AS i;\nSELECT i FROM t;`

/** The subject gets every fourth case wrong: the one that reads 2. */
const numbers = defineFixedWorkload('numbers', storeAndRead(0), ...[1, 2, 3].map(storeAndRead))

/** Lists the server's databases, so it must run alone. */
const databases = defineFixedWorkload(
  'databases',
  "ATTACH ':memory:' AS ${db:x};\nSELECT count(*) FROM duckdb_databases();",
)

/** Records, for each session that is opened, whether other cases are running on the target. */
function counting(target: Target, seen: string[], hold: RunOptions['hold']): Target {
  const open = new Set<string>()
  return {
    ...target,
    facts: target.facts,
    reset: async (scope) => {
      open.add(scope.schema)
      await target.reset(scope)
    },
    open: async (node, scope) => {
      seen.push(open.size > 1 ? 'beside others' : 'alone')
      await hold?.()
      return target.open(node, scope)
    },
    state: (scope) => target.state(scope),
    clean: async (scope) => {
      await target.clean(scope)
      open.delete(scope.schema)
    },
    close: () => target.close(),
  }
}

interface RunOptions {
  /** Whether the subject is wrong only while several cases run. */
  readonly isRightAlone?: boolean
  /** Whether the number of workers counts as goldeneye's own choice. */
  readonly isAutomatic?: boolean
  /** Replaces the subject's wrong results. */
  readonly outcome?: Outcome
  /** Whether the subject counts as a server, which gets each case after the reference. */
  readonly isServer?: boolean
  readonly seen?: string[]
  readonly smokeChecks?: readonly Plan[]
  /** Awaited when a case starts on the subject. */
  readonly hold?: () => Promise<void>
  readonly onEvent?: (event: EventBody) => void
  readonly tell?: (phase: string) => void
}

async function runWithWorkers(
  workloads: readonly Workload[],
  lanes: number,
  {
    seen = [],
    onEvent = () => undefined,
    isRightAlone = false,
    isAutomatic = false,
    isServer = false,
    outcome: wrong,
    tell,
    hold,
    smokeChecks,
  }: RunOptions = {},
) {
  const lying = lyingTarget(two.honest, (sql, outcome) =>
    outcome.kind === 'rows' && sql.startsWith('SELECT i') && outcome.rows[0]?.[0] === '2'
      ? (wrong ?? { ...outcome, rows: [['3']] })
      : outcome.kind === 'rows' && sql === UNRELATED
        ? { ...outcome, rows: [['8']] }
        : undefined,
  )
  const asServer = (target: Target) =>
    isServer
      ? wrapWithOverrides(target, {
          facts: { ...target.facts, address: '127.0.0.1' },
          crashScreen: { reference: two.reference, profile: duckdb },
        })
      : target
  const sides: Sides = {
    reference: two.reference,
    subject: asServer(counting(lying, seen, hold)),
    profile: duckdb,
  }
  const events: EventBody[] = []
  await runCampaign(
    isRightAlone ? { ...sides, subject: asServer(two.honest) } : sides,
    {
      seed: 1n,
      workloads,
      smokeChecks,
      context: { supports: () => true, maxSteps: 10 },
      budget: { cases: 24 },
      workers: {
        ...createFixedWorkers(lanes, async () => Array.from({ length: lanes }, () => sides)),
        isAutomatic,
      },
      pause: async () => undefined,
      settings: two.settings,
      oracles: ORACLES.filter(({ name }) => name === 'differential'),
      confirm: 1,
      reduceBudgetMs: 0,
      nowMs: () => 0,
      signal: new AbortController().signal,
      perturbed: async () => [],
      tell,
    },
    (event) => {
      events.push(event)
      onEvent(event)
    },
  )
  const findings = events.flatMap((event) => (event.type === 'finding-closed' ? [event.id] : []))
  const cases = events.filter(({ type }) => type === 'case-finished')
  return { cases, findings: new Set(findings), seen }
}

test('concurrent workers produce the same cases, verdicts and findings as one worker', async () => {
  const [one, three] = [await runWithWorkers([numbers], 1), await runWithWorkers([numbers], 3)]
  expect(three.cases).toEqual(one.cases)
  expect(three.findings).toEqual(one.findings)
  expect(one.findings.size).toBeGreaterThan(0)
  expect(new Set(one.seen)).toEqual(new Set(['alone']))
  expect(three.seen).toContain('beside others')
})

test('smoke checks run concurrently, and are reported in order', async () => {
  const smokeChecks = ['SELECT 1;', 'SELECT 2;', 'SELECT 3;', 'CHECKPOINT;', 'SELECT 4;'].map(
    (sql) => parseCase(sql, 'smoke').plan,
  )
  const { cases, seen } = await runWithWorkers([databases], 3, { smokeChecks })
  expect(cases.slice(0, 5)).toMatchObject(
    [0, 1, 2, 3, 4].map((index) => ({ index, workload: SMOKE_CHECK_WORKLOAD })),
  )
  expect(seen.slice(0, 3)).toContain('beside others')
  expect(new Set(seen.slice(3))).toEqual(new Set(['alone']))
})

test('a case that changes shared state runs alone', async () => {
  const { cases, seen } = await runWithWorkers([databases], 3)
  expect(cases).toHaveLength(24)
  expect(new Set(seen)).toEqual(new Set(['alone']))
})

test('a mismatch that only appears during concurrent cases is a flaky finding', async () => {
  const statuses: unknown[] = []
  const { findings, cases } = await runWithWorkers([numbers], 3, {
    isRightAlone: true,
    onEvent: (event) => event.type === 'finding-closed' && statuses.push(event.status),
  })
  expect(findings.size).toBeGreaterThan(0)
  expect(new Set(statuses)).toEqual(new Set(['flaky']))
  expect(cases).toHaveLength(24)
})

test('an automatic worker reports a failed login, and its case runs again alone', async () => {
  const incidents: string[] = []
  const oneRead = defineFixedWorkload('numbers', 'SELECT i FROM (VALUES (2)) AS t(i);')
  const { findings, cases } = await runWithWorkers([oneRead], 3, {
    isRightAlone: true,
    isAutomatic: true,
    outcome: {
      kind: 'unknown',
      reason: 'connection-lost',
      detail: 'too many clients',
      isSent: false,
      isOpened: false,
    },
    onEvent: (event) => event.type === 'incident' && incidents.push(event.detail),
  })
  expect(incidents[0]).toMatch(/^numbers #\d+ could not log in while other cases ran/)
  expect(findings.size).toBe(0)
  expect(cases).toHaveLength(24)
})

test('the progress line lists all running cases', async () => {
  const phases: string[] = []
  await runWithWorkers([numbers], 3, { tell: (phase) => phases.push(phase) })
  expect(phases).toContain('numbers #0, numbers #1, numbers #2: running')
})

test('a case is reported while later ones run', async () => {
  const seen: string[] = []
  const begunBefore: number[] = []
  const constant = defineFixedWorkload('numbers', 'SELECT 1;')
  // Each case continues once the next has started, so the workers alternate regardless of scheduling.
  let release = () => {}
  const hold = () =>
    new Promise<void>((resolve) => {
      release()
      release = resolve
      if (seen.length === 24) resolve()
    })
  await runWithWorkers([constant], 2, {
    seen,
    hold,
    onEvent: ({ type }) => type === 'case-finished' && begunBefore.push(seen.length),
  })
  expect(begunBefore).toHaveLength(24)
  // Workers that synchronized after each batch would report several cases at the same point.
  expect(new Set(begunBefore).size).toBeGreaterThan(24 / 2)
})

const withPrivateDatabase = (sql: string): Workload =>
  defineFixedWorkload('numbers', `ATTACH ':memory:' AS \${db:x};\nUSE \${db:x};\n${sql}`)

test.each([
  [false, true],
  [true, false],
])(
  'with isAutomatic %s, private databases on a server overlap: %s',
  async (isAutomatic, overlaps) => {
    const { seen } = await runWithWorkers([withPrivateDatabase('SELECT 1;')], 3, {
      isServer: true,
      isAutomatic,
    })
    expect(seen.includes('beside others')).toBe(overlaps)
  },
)

test.each([
  ['Cannot create index with outstanding updates', true, false],
  ['Cannot create index with outstanding updates', false, true],
  ['Conflict on update', true, true],
])(
  '"%s" in a private database, correct when alone: %s, is a finding: %s',
  async (message, isRightAlone, isFinding) => {
    const { findings } = await runWithWorkers(
      [withPrivateDatabase('SELECT i FROM (VALUES (2)) AS t(i);')],
      3,
      {
        isServer: true,
        isRightAlone,
        outcome: { kind: 'error', errorClass: 'transaction', message },
      },
    )
    expect(findings.size > 0).toBe(isFinding)
  },
)

const DISTURBED = 'SELECT i FROM (VALUES (2)) AS t(i)'
const IN_USE: RunOptions = {
  isServer: true,
  outcome: { kind: 'error', errorClass: 'transaction', message: 'Unique file handle conflict' },
}
const NO_LOGIN: RunOptions = {
  isAutomatic: true,
  outcome: {
    kind: 'unknown',
    reason: 'connection-lost',
    detail: '',
    isSent: false,
    isOpened: false,
  },
}

test.each([
  ['after a blocked step', `${DISTURBED}; ${UNRELATED};`, IN_USE],
  ['before a blocked step', `${UNRELATED}; ${DISTURBED};`, IN_USE],
  ['before a failed login', `${UNRELATED};\n-- @session b\n${DISTURBED};`, NO_LOGIN],
])('a wrong value %s is the only finding', async (_, sql, options) => {
  const kinds = new Set<string>()
  await runWithWorkers([withPrivateDatabase(sql)], 3, {
    ...options,
    isRightAlone: true,
    onEvent: (event) => event.type === 'finding-closed' && kinds.add(event.mismatch.mismatch),
  })
  expect([...kinds]).toEqual(['value'])
})
