import { describe, expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Target } from '../../../src/core/target.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import type { EventBody } from '../../../src/report/events.js'
import { runCampaign } from '../../../src/runner/campaign.js'
import { createFixedWorkers } from '../../../src/runner/loop/workers.js'
import { ORACLES } from '../../../src/runner/registry.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { defineFixedWorkload } from '../../harness/fixed-workload.js'
import { type Lie, lyingTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('overlap', 1)

const fill = (value: number) =>
  `CREATE TABLE t AS SELECT ${value} AS i; SELECT i AS v${value} FROM t;`

const LOST = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' } as const
const REFUSED = { ...LOST, isSent: false, isOpened: false } as const

interface Scene {
  readonly checks?: readonly string[]
  readonly cases?: readonly string[]
  readonly lie?: Lie
  /** Changes the SQL that the subject executes. */
  readonly rewrite?: (sql: string) => string
  readonly workers?: number
  /** The subject refuses a login while this many sessions are open. */
  readonly sessionsMax?: number
}

/** Returns the events, and what both sides were asked to do, in order. */
async function run({ checks = [], cases = [], workers = 1, ...scene }: Scene) {
  const calls: string[] = []
  const spy = (side: string, target: Target, rewrite = (sql: string) => sql): Target =>
    wrapWithOverrides(target, {
      open: async (...where) => {
        const session = await target.open(...where)
        return wrapWithOverrides(session, {
          send: (one, limits) => {
            calls.push(`${side} ${one.sql}`)
            return session.send({ ...one, sql: rewrite(one.sql) }, limits)
          },
        })
      },
    })
  const honest: Lie = () => undefined
  const reference = spy('reference', two.reference)
  const standalone = spy('subject', lyingTarget(two.honest, scene.lie ?? honest), scene.rewrite)
  let [sessions, mostSessions] = [0, 0]
  const server = wrapWithOverrides(standalone, {
    open: async (...where) => {
      const isFull = ++sessions > (scene.sessionsMax ?? Infinity)
      // Triage, which follows the last check, may use several sessions.
      if (events.filter(({ type }) => type === 'case-finished').length < checks.length)
        mostSessions = Math.max(mostSessions, sessions)
      const session = await standalone.open(...where)
      return wrapWithOverrides(session, {
        send: async (...sent) =>
          isFull ? { outcomes: [REFUSED], status: undefined } : session.send(...sent),
        close: () => {
          sessions -= 1
          return session.close()
        },
      })
    },
    facts: { ...standalone.facts, address: '127.0.0.1' },
    crashScreen: { reference, profile: duckdb },
  })
  const events: EventBody[] = []
  const sides = { reference, subject: server, profile: duckdb }
  await runCampaign(
    sides,
    {
      seed: 1n,
      workers: {
        ...createFixedWorkers(workers, async (count) => Array(count).fill(sides)),
        isAutomatic: true,
      },
      workloads: cases.map((sql, at) => defineFixedWorkload(`w${at}`, sql)),
      smokeChecks: checks.map((sql) => parseCase(sql, 'check').plan),
      context: { supports: () => false, maxSteps: 10 },
      budget: { cases: cases.length },
      pause: async () => undefined,
      settings: { ...two.settings, nowNs: () => 1n },
      oracles: ORACLES.filter(({ name }) => ['differential', 'state'].includes(name)),
      confirm: 1,
      reduceBudgetMs: 0,
      nowMs: () => 0,
      signal: new AbortController().signal,
      perturbed: async () => [],
    },
    (event) => events.push(event),
  )
  const finished = events.filter((event) => event.type === 'case-finished')
  const opened = events.filter((event) => event.type === 'finding-opened')
  const findings = opened.map(({ index, mismatch }) => `#${index} ${mismatch.mismatch}`)
  const blamed = events
    .filter((event) => event.type === 'finding-closed')
    .map(({ steps = [], mismatch }) => steps[mismatch.stepIndex ?? -1]?.text)
  return { calls, blamed, finished, findings, mostSessions }
}

test.each([
  ['a wrong row', (sql: string) => sql.replace('t AS SELECT 2', 't AS SELECT 20')],
  ['a missing constraint', (sql: string) => sql.replace('b INT NOT NULL', 'b INT')],
])('%s is found in its own check', async (_, rewrite) => {
  const own = 'CREATE TABLE t AS SELECT 2 AS i; CREATE TABLE u (b INT NOT NULL);'
  const { findings } = await run({ checks: [fill(1), own, fill(3)], rewrite })
  expect(findings).toEqual([expect.stringMatching(/^#1 /)])
})

test('two wrong writes are two findings, although their checks end with the same read', async () => {
  const checks = ['INSERT INTO t VALUES (2)', 'DELETE FROM t WHERE i = 2'].map(
    (write) => `CREATE TABLE t AS SELECT 1 AS i; ${write}; SELECT i FROM t;`,
  )
  const rewrite = (sql: string) =>
    sql.replace('VALUES (2)', 'SELECT 2 WHERE false').replace(' WHERE i = 2', '')
  const lie: Lie = (sql, outcome) =>
    /^(?:INSERT|DELETE)/.test(sql) && outcome.kind === 'done'
      ? { ...outcome, affected: sql.startsWith('INSERT') ? 1 : 0 }
      : undefined
  const { findings } = await run({ checks, rewrite, lie })
  expect(findings.toSorted()).toEqual(['#0 row-count', '#1 row-count'])
})

describe.each(['checks', 'cases'] as const)('among %s', (kind) => {
  test.each([1, 4])('a crash is blamed on its own statement with %i workers', async (workers) => {
    const { blamed, finished } = await run({
      [kind]: [fill(1), fill(2), fill(3), fill(4)],
      workers,
      lie: (sql) => (sql.includes('v2') ? LOST : undefined),
    })
    expect(blamed).toEqual(['SELECT i AS v2 FROM t'])
    const passes = finished.map(({ verdicts }) => verdicts.every((one) => one.verdict === 'agree'))
    expect(passes).toEqual([true, false, true, true])
  })
})

test('the reference runs each case before the subject gets it, and no case runs twice', async () => {
  const { calls } = await run({ cases: [fill(1), fill(2)] })
  const reads = calls
    .filter((one) => /v\d/i.test(one))
    .map((one) => one.replace(/ .*v(\d).*/is, '$1'))
  expect(reads).toEqual(['reference1', 'subject1', 'reference2', 'subject2'])
})

test('a smoke check that crashes the reference does not reach the server, and the others do', async () => {
  // In DuckDB 1.5.6, the ALTER causes an internal error that invalidates the database.
  const crashing = `${fill(2)} CREATE TABLE u (v VARIANT); INSERT INTO u VALUES (1);
    INSERT INTO u VALUES (2); ALTER TABLE u ADD COLUMN l INTEGER[] DEFAULT [0]; SELECT * FROM u;`
  const { calls } = await run({ checks: [fill(1), crashing, fill(3)] })
  expect(calls.filter((one) => /^subject.* v\d/.test(one))).toEqual(
    ['v1', 'v3'].map((name) => `subject SELECT i AS ${name} FROM t`),
  )
})

describe('with four workers', () => {
  const checks = Array.from({ length: 8 }, (_, at) => fill(20 + at))
  const overlapping = { checks, workers: 4 }

  test('checks overlap with the same results', async () => {
    const [overlapped, serial] = [await run(overlapping), await run({ checks })]
    expect(overlapped.mostSessions).toBeGreaterThan(1)
    expect(serial.mostSessions).toBe(1)
    expect(overlapped.finished).toEqual(serial.finished)
  })

  test('a wrong row is found in its own check', async () => {
    const rewrite = (sql: string) => sql.replace('t AS SELECT 22', 't AS SELECT 99')
    expect((await run({ ...overlapping, rewrite })).findings).toEqual(['#2 value'])
  })

  test('a lost connection is blamed on the check that also loses it alone', async () => {
    let victims = 1
    const lie: Lie = (sql) =>
      sql.includes('v22') || (sql.includes('v21') && victims-- > 0) ? LOST : undefined
    const { findings, finished } = await run({ ...overlapping, lie })
    expect(findings).toEqual(['#2 crash'])
    expect(finished).toHaveLength(checks.length)
  })

  test('a lost connection that does not recur is still reported', async () => {
    let losses = 1
    const lie: Lie = (sql) => (sql.includes('v22') && losses-- > 0 ? LOST : undefined)
    expect((await run({ ...overlapping, lie })).findings).toEqual(['#2 crash'])
  })

  test('a wrong row before a refused login is reported, although it does not recur', async () => {
    let [wrongRows, refusals] = [1, 1]
    const { findings } = await run({
      checks: checks.with(
        2,
        `-- goldeneye case 1\n-- @session a\n${fill(22)}\n-- @session b\nSELECT 'refused';`,
      ),
      workers: 4,
      rewrite: (sql) =>
        sql.includes('t AS SELECT 22') && wrongRows-- > 0
          ? sql.replace('SELECT 22', 'SELECT 99')
          : sql,
      lie: (sql) => (sql.includes('refused') && refusals-- > 0 ? REFUSED : undefined),
    })
    expect(findings).toEqual(['#2 value'])
  })

  test('a connection limit is no finding, but a bug in a refused check is', async () => {
    const rewrite = (sql: string) => sql.replace('t AS SELECT 21', 't AS SELECT 99')
    const { findings, finished } = await run({ ...overlapping, rewrite, sessionsMax: 1 })
    expect(findings).toEqual(['#1 value'])
    expect(finished).toHaveLength(checks.length)
  })
})
