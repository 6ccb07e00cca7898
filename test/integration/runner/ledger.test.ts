import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { noOutage } from '../../../oracles/no-outage/no-outage.js'
import { nodeAgreement } from '../../../oracles/node-agreement/node-agreement.js'
import { state } from '../../../oracles/state/state.js'
import { defineProgram, statement } from '../../../src/building-blocks.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { TargetLost } from '../../../src/core/errors.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { WALK } from '../../../src/core/plan.js'
import type { Target } from '../../../src/core/target.js'
import { balanceLedger, decideExitCode } from '../../../src/report/decide.js'
import { EVENT_VERSION, type EventBody, eventSchema } from '../../../src/report/events.js'
import { summarizeRun } from '../../../src/report/summary.js'
import { runCampaign } from '../../../src/runner/campaign.js'
import type { CampaignSettings } from '../../../src/runner/campaign-settings.js'
import { buildRunStartEvents } from '../../../src/runner/lifecycle/run-record.js'
import { createFixedWorkers } from '../../../src/runner/loop/workers.js'
import { mergeShardLogs } from '../../../src/runner/merged-log.js'
import { Refusals } from '../../../src/runner/refusals/refusals.js'
import { readRunProgress } from '../../../src/runner/run-progress.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { Conclusions } from '../../../src/triage/conclusions.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { Queue } from '../../../src/triage/group/queue.js'
import { Repeats } from '../../../src/triage/group/repeats.js'
import { defineFixedWorkload } from '../../harness/fixed-workload.js'
import { type Lie, lyingTarget, mistakenTarget, together } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { accepted, acceptFinding } from '../../unit/triage/accepted.js'

const two = twoDuckDBs('ledger', 1)

const PASSING = 'SELECT 1 AS i;'
const WRONG = 'SELECT 4242 AS n;'

const answering =
  (text: string, answer: (right: Outcome) => Outcome, times = Infinity): (() => Lie) =>
  () => {
    let count = 0
    return (sql, outcome) => (sql.includes(text) && ++count <= times ? answer(outcome) : undefined)
  }
const changeValue = (right: Outcome): Outcome =>
  right.kind === 'rows' ? { ...right, rows: [['4243']] } : right
const wrongOnce = answering('4242', changeValue, 1)
const wrongAlways = answering('4242', changeValue)

interface RunOptions extends Partial<Omit<CampaignSettings, 'workers'>> {
  readonly workers?: number
  readonly pool?: CampaignSettings['workers']
  /** Aborted by the time limit. */
  readonly cut?: AbortSignal
}

async function run(cases: readonly string[], subject: Target, options: RunOptions = {}) {
  const { workers = 1, cut, pool, ...more } = options
  const sides = { reference: two.reference, subject, profile: duckdb }
  const description = { run: 'a', name: 'a', startedAt: '', config: {}, seed: '1', budget: {} }
  const events = [
    ...(options.before?.events ??
      buildRunStartEvents(
        { ...description, workloads: ['fixed'], oracles: [] },
        { reference: two.reference.facts, subject: subject.facts },
      )),
  ]
  await runCampaign(
    sides,
    {
      seed: 1n,
      workloads: [defineFixedWorkload('fixed', ...(cases as [string]))],
      context: { supports: () => true, maxSteps: 10 },
      budget: { cases: cases.length },
      workers: pool ?? createFixedWorkers(workers, async () => Array(workers).fill(sides)),
      pause: async () => undefined,
      awayMsMax: -1,
      settings: { ...two.settings, signal: cut },
      oracles: [differential, state],
      confirm: 1,
      reduceBudgetMs: 0,
      nowMs: () => 0,
      signal: new AbortController().signal,
      perturbed: async () => [],
      ...more,
    },
    (event) => events.push(event),
  )
  const { findings } = summarize(events)
  return { events, exitCode: decide(events), kinds: findings.map((one) => one.mismatch.mismatch) }
}

function toLog(events: readonly EventBody[]) {
  return events.map((one, seq) => eventSchema.parse({ v: EVENT_VERSION, t: 0, ...one, seq }))
}

function summarize(events: readonly EventBody[]) {
  return summarizeRun(toLog(events))
}

function decide(events: readonly EventBody[]): number {
  return decideExitCode(summarize(events), { kind: 'budget' }).exitCode
}

function listReasons(events: readonly EventBody[]): readonly string[] {
  return events.flatMap((one) => (one.type === 'mismatch-excused' ? one.reason : []))
}

/** Ends the run's time once the subject has answered a statement for which `isLast` holds. */
function stopAt(isLast: (sql: string) => boolean): { lie: Lie; cut: AbortSignal } {
  const limit = new AbortController()
  return { lie: (sql) => void (isLast(sql) && limit.abort()), cut: limit.signal }
}

test.each([1, 4])(
  'with %i workers, a run with one wrong answer fails wherever it is stopped afterward',
  async (workers) => {
    const long = (first: string) => `${first} SELECT 2; CREATE TABLE t AS SELECT 3; FROM t;`
    // The other workers may finish first, so only this case's own statements are sure to follow the wrong answer.
    const wrong = long(WRONG) + ' SELECT 4;'.repeat(8)
    const cases = [PASSING, long(PASSING), wrong, long(PASSING), long(PASSING)]
    for (let later = 0; ; later += 1) {
      let count = -1
      // The reference runs first on a server, so it has always answered what the subject has.
      const { lie, cut } = stopAt(
        (sql) => (count >= 0 || sql.includes('4242')) && ++count === later,
      )
      const subject = asServer(lyingTarget(two.honest, together(wrongOnce(), lie)))
      const { exitCode, kinds } = await run(cases, subject, { workers, cut })
      expect({ later, exitCode, kinds }).toEqual({ later, exitCode: 1, kinds: ['value'] })
      if (!cut.aborted) return expect(later).toBeGreaterThan(10)
    }
  },
)

function asServer(target: Target): Target {
  return { ...target, crashScreen: { reference: two.reference, profile: duckdb } }
}

describe('a case that is cut off', () => {
  const runUntil = (text: string, wrong: Lie, options: RunOptions = {}) => {
    const { lie, cut } = stopAt((sql) => sql.includes('last'))
    const subject = asServer(lyingTarget(two.honest, together(wrong, lie)))
    return run([PASSING, `${text} SELECT 'last'; SELECT 2; SELECT 3;`], subject, {
      cut,
      ...options,
    })
  }

  test('passes if its answers are right, and the rest is a gap', async () => {
    const { exitCode, events } = await runUntil(WRONG, () => undefined)
    expect([exitCode, balanceLedger(events).cutSteps]).toEqual([0, 2])
  })

  // DELETE makes the case read the table, and a final DROP makes it read the whole state.
  test.each(
    ['DELETE FROM t', 'DROP TABLE t'].flatMap((erase) => [
      { erase, wrong: ['second'], kinds: ['nodes'] },
      { erase, wrong: ['first', 'second'], kinds: ['state'] },
      { erase, wrong: ['none'], kinds: [] },
    ]),
  )('is judged by the read before $erase, with $wrong wrong', async ({ erase, wrong, kinds }) => {
    const { lie, cut } = stopAt((sql) => sql.includes('last'))
    const server = asServer(lyingTarget(two.honest, lie))
    const readNodes: Target['state'] = async (...request) => {
      const [first = expect.unreachable()] = await two.honest.state(...request)
      if (first.kind !== 'state') return [first]
      const objects = new Map(
        [...first.objects].map(([key, own]) => [key, key.startsWith('rows') ? '7 rows x' : own]),
      )
      return ['first', 'second'].map((node) => ({
        ...first,
        node,
        ...(wrong.includes(node) && { objects }),
      }))
    }
    const text = `CREATE TABLE t AS SELECT 1 AS i; ${erase}; SELECT 'last'; SELECT 2;`
    const options = { cut, oracles: [differential, state, nodeAgreement] }
    const ended = await run([PASSING, text], { ...server, state: readNodes }, options)
    expect([cut.aborted, ended.exitCode]).toEqual([true, kinds.length])
    expect(ended.kinds).toEqual(kinds)
  })

  test('has an excuse for a table that varies on the reference, but not for a wrong one beside it', async () => {
    const text = `CREATE TABLE r AS SELECT random() AS f; DELETE FROM r;
      CREATE TABLE t AS SELECT 77 AS i; DELETE FROM t; SELECT 'last'; SELECT 2;`
    const runWith = (value: string) => {
      const { lie, cut } = stopAt((sql) => sql.includes('last'))
      const storing = mistakenTarget(two.honest, (sql) => sql.replace('77', value))
      return run([PASSING, text], asServer(lyingTarget(storing, lie)), { cut })
    }
    expect((await runWith('77')).exitCode).toBe(0)
    expect((await runWith('78')).kinds).toEqual(['state'])
  })

  test('fails for an internal error, and for a wrong row count', async () => {
    const text = 'CREATE TABLE t AS SELECT 1 AS i; UPDATE t SET i = 2;'
    const internal = { kind: 'error', errorClass: 'internal', message: 'INTERNAL Error' } as const
    for (const answer of [internal, { kind: 'done', affected: 0 }] as const)
      expect((await runUntil(text, answering('UPDATE', () => answer)())).exitCode).toBe(1)
  })

  test('has an excuse for a varying reference, but not for a wrong value beside it', async () => {
    const { exitCode, events } = await runUntil(VARYING, () => undefined)
    expect([exitCode, ...new Set(listReasons(events))]).toEqual([0, 'reference-varies'])
    expect((await runUntil(`${VARYING} ${WRONG}`, wrongOnce())).kinds).toEqual(['value'])
  })

  test('has an excuse for an unsupported statement, but not for a wrong value after it', async () => {
    const text = `SELECT md5('a'); ${WRONG}`
    const healthy = await runUntil(text, rejectsMd5(), { refusals: new Refusals() })
    expect([healthy.exitCode, ...listReasons(healthy.events)]).toEqual([0, 'unsupported'])
    const wrong = together(rejectsMd5(), wrongOnce())
    expect((await runUntil(text, wrong, { refusals: new Refusals() })).kinds).toEqual(['value'])
  })
})

test.each([
  [[], ['nodes']],
  [[accepted('kind=tag skeleton="DROP VIEW i1"')], ['nodes', 'value']],
])('a walk ends where nodes differ, unless a difference may be known: %#', async (all, kinds) => {
  const server = asServer(lyingTarget(two.honest, wrongAlways()))
  const readNodes: Target['state'] = async (...request) => {
    const [first = expect.unreachable()] = await two.honest.state(...request)
    if (first.kind !== 'state') return [first]
    const objects = new Map([...first.objects].filter(([key]) => !key.startsWith('rows')))
    return [first, { ...first, node: 'second', objects }]
  }
  const walk = `-- goldeneye case 1\n-- features: ${WALK}\nCREATE TABLE t AS SELECT 1 AS i;\nDELETE FROM t;\n${WRONG}`
  const options = {
    oracles: [differential, state, nodeAgreement],
    known: new KnownDifferences(all),
  }
  const ended = await run([walk], { ...server, state: readNodes }, options)
  expect([...new Set(ended.kinds)].sort()).toEqual(kinds)
})

describe('concurrent clients that are cut off', () => {
  const program = defineProgram({
    name: 'asks',
    summary: '',
    read: () => ({}),
    start: function* () {
      for (const sql of ['SELECT 77', "SELECT 'last'", 'SELECT 2'])
        yield { kind: 'send', statement: statement(sql) }
    },
  })
  const clients = [{ session: 'a', program: program.name, args: {}, at: 1 }]
  const lost = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' } as const
  const internal = { kind: 'error', errorClass: 'internal', message: 'INTERNAL Error: x' } as const

  test.each([
    ['an internal error', '77', internal, ['invariant']],
    ['a lost connection', '77', lost, ['crash']],
    ['an invalidated database', '77', { ...lost, reason: 'crash', isInvalidated: true }, ['crash']],
    ['an I/O error', '77', failWithIoError(), ['outcome']],
    [
      'a conflict',
      '77',
      { kind: 'error', errorClass: 'transaction', message: 'Conflict on update' },
      [],
    ],
    ['a rejected login', '77', { ...lost, isSent: false, isOpened: false }, []],
    ['a connection that the end of the run closes', 'last', lost, []],
  ] as const)('judge %s', async (_, at, answer, expected) => {
    const { lie, cut } = stopAt((sql) => sql.includes('last'))
    const subject = lyingTarget(two.honest, together(lie, answering(at, () => answer)()))
    const { plan } = parseCase(PASSING, 'a')
    const { events, kinds } = await run([PASSING], subject, {
      smokeChecks: [{ ...plan, clients }],
      oracles: [differential, state, noOutage],
      settings: { ...two.settings, signal: cut, programs: new Map([[program.name, program]]) },
    })
    expect([cut.aborted, kinds]).toEqual([true, expected])
    expect(balanceLedger(events).unexcused).toHaveLength(expected.length)
  })
})

const VARYING = 'CREATE TEMP TABLE t AS SELECT md5(random()::TEXT) AS v; SELECT v FROM t;'
const rejectsMd5 = answering('md5', () => ({
  kind: 'error',
  errorClass: 'catalog',
  sqlstate: '42883',
  message: 'Catalog Error: Scalar Function with name md5 does not exist!',
}))

describe('a wrong answer counts', () => {
  test('if the rerun without an unsupported statement is cut off', async () => {
    let count = 0
    const { lie, cut } = stopAt((sql) => sql.includes('first') && ++count === 2)
    const subject = lyingTarget(two.honest, together(rejectsMd5(), wrongOnce(), lie))
    const cases = [PASSING, `SELECT 'first'; SELECT md5('a'); ${WRONG}`]
    const { kinds } = await run(cases, subject, { cut, refusals: new Refusals() })
    expect([cut.aborted, kinds]).toEqual([true, ['value']])
  })

  test("if the server is lost during the rerun of another worker's case", async () => {
    const lying = lyingTarget(
      two.honest,
      together(answering('4141', failWithIoError)(), wrongOnce()),
    )
    let resets = 0
    const reset: Target['reset'] = async (scope) => {
      if (++resets > 3) throw new TargetLost('subject', 'it is gone')
      await lying.reset(scope)
    }
    const blocked = 'CREATE TABLE t (i INT); INSERT INTO t VALUES (4141); SELECT 5;'
    const { kinds } = await run([blocked, WRONG, PASSING], { ...lying, reset }, { workers: 3 })
    expect(kinds).toContain('value')
  })

  test('in a disturbed attempt whose case never runs again', async () => {
    const noLogin = { kind: 'unknown', reason: 'connection-lost', detail: '' } as const
    const refuse = answering('77', () => ({ ...noLogin, isSent: false, isOpened: false }))
    const stop = new AbortController()
    const abort: Lie = (sql) => void (sql.includes('77') && stop.abort())
    const subject = lyingTarget(two.honest, together(wrongOnce(), refuse(), abort))
    const sides = { reference: two.reference, subject, profile: duckdb }
    const workers = { ...createFixedWorkers(2, async () => [sides, sides]), isAutomatic: true }
    const cases = [`${WRONG}\n-- @session b\nSELECT 77;`, PASSING]
    const { kinds, events } = await run(cases, subject, { signal: stop.signal, pool: workers })
    expect([kinds, listReasons(events)]).toEqual([['value'], ['failed-login']])
  })

  test('if it shares its fingerprint with one that a known write has caused', async () => {
    const read = 'CREATE TABLE t AS SELECT 1 AS i; UPDATE t SET i = 5; SELECT i FROM t;'
    const other = 'CREATE TABLE t AS SELECT 4242 AS i; SELECT 1; SELECT 2; SELECT i FROM t;'
    const mistaken = mistakenTarget(two.honest, (sql) => sql.replace('i = 5', 'i = 6'))
    const first = await run([read], mistaken, { reduceBudgetMs: 1 })
    const known = new KnownDifferences(summarize(first.events).findings.map(acceptFinding))
    expect([known.writes.size, (await run([read], mistaken, { known })).exitCode]).toEqual([1, 0])
    const misread: Lie = (_, right) =>
      right.kind === 'rows' && right.rows[0]?.[0] === '4242' ? changeValue(right) : undefined
    const smokeChecks = [read, other].map((text) => parseCase(text, 'a').plan)
    const both = await run([PASSING], lyingTarget(mistaken, misread), { known, smokeChecks })
    expect(both.exitCode).toBe(1)
  })
})

describe('a resumed run', () => {
  const KNOWN = 'kind=value skeleton=any shows="INTEGER: another number"'
  const known = () => new KnownDifferences([accepted(KNOWN)])
  const cases = [PASSING, WRONG, PASSING]
  const isWrong = (one: EventBody) => one.type === 'execution-judged' && one.observations.length > 0
  const killAfter = (events: readonly EventBody[], at: number) =>
    readRunProgress(toLog(events.slice(0, at + 1)))

  test('fails for a wrong answer wherever the first process was killed afterward', async () => {
    const { events } = await run(cases, lyingTarget(two.honest, wrongOnce()))
    for (let at = events.findIndex(isWrong); at < events.length; at += 1) {
      const resumed = await run(cases, two.honest, { before: killAfter(events, at) })
      const twice = await run(cases, two.honest, { before: killAfter(resumed.events, Infinity) })
      expect([at, resumed.exitCode, twice.exitCode]).toEqual([at, 1, 1])
    }
  })

  test('passes wherever it was killed, if its mismatches recur and have excuses', async () => {
    const all = [PASSING, WRONG, VARYING]
    const subject = lyingTarget(two.honest, wrongAlways())
    const { events } = await run(all, subject, { known: known() })
    for (let at = 2; at < events.length; at += 1) {
      const { exitCode } = await run(all, subject, {
        known: known(),
        before: killAfter(events, at),
      })
      expect([at, exitCode]).toEqual([at, 0])
    }
  })

  test("never applies an excuse to another process's or shard's mismatch with the same id", async () => {
    const toNull = answering('4242', (right) => ({ ...right, rows: [[null]] }) as Outcome)
    const first = await run([WRONG], lyingTarget(two.honest, toNull()), { known: known() })
    const before = killAfter(first.events, first.events.findIndex(isWrong))
    const subject = lyingTarget(two.honest, wrongAlways())
    const resumed = await run([WRONG], subject, { known: known(), before })
    expect([resumed.exitCode, ...listReasons(resumed.events)]).toEqual([1, 'known'])
    const passing = await run([WRONG], subject, { known: known() })
    const killed = first.events.slice(0, first.events.findIndex(isWrong) + 1)
    const { started, events } = mergeShardLogs([toLog(killed), toLog(passing.events)])
    expect([passing.exitCode, decide([started, ...events])]).toEqual([0, 1])
    const merged = await run([WRONG], subject, {
      known: known(),
      before: killAfter([started, ...events], Infinity),
    })
    expect(merged.exitCode).toBe(1)
  })
})

test('a baseline excuses only the wrong values that it has too, whatever their fingerprint', async () => {
  const misread = (...values: readonly string[]) =>
    lyingTarget(two.honest, (_, right) =>
      right.kind === 'rows' && values.includes(`${right.rows[0]?.[0]}`)
        ? changeValue(right)
        : undefined,
    )
  const cases = [WRONG, WRONG, 'SELECT 4141 AS n;']
  const runWith = (subject: Target, budget: RunOptions['budget']) =>
    run(cases, misread('4242', '4141'), {
      baseline: { reference: two.reference, subject, profile: duckdb },
      budget,
    })
  // With a time limit, mismatches wait in the queue behind the first one.
  for (const budget of [{ cases: 3 }, { cases: 3, durationMs: 60_000 }]) {
    const old = await runWith(misread('4242', '4141'), budget)
    expect([old.exitCode, ...new Set(listReasons(old.events))]).toEqual([0, 'baseline'])
    expect((await runWith(misread('4242'), budget)).exitCode).toBe(1)
  }
})

test('a baseline excuses only the errors that it has too, whatever their fingerprint', async () => {
  const failOn = (...values: readonly string[]) =>
    lyingTarget(two.honest, (sql) =>
      values.some((value) => sql.includes(value)) ? failWithIoError() : undefined,
    )
  const runWith = (subject: Target) =>
    run([WRONG, 'SELECT 4141 AS n;', PASSING], failOn('4242', '4141'), {
      baseline: { reference: two.reference, subject, profile: duckdb },
    })
  const old = await runWith(failOn('4242', '4141'))
  expect([old.exitCode, ...new Set(listReasons(old.events))]).toEqual([0, 'baseline'])
  // The second mismatch costs one run on the baseline, and no triage of its own.
  expect(old.events.filter(({ type }) => type === 'finding-closed')).toHaveLength(1)
  expect((await runWith(failOn('4242'))).exitCode).toBe(1)
})

describe('a known wrong write', () => {
  const write = (before: string, name: string) =>
    `CREATE TABLE t (name TEXT, note TEXT); INSERT INTO t VALUES ('${name}', ${before});
    UPDATE t SET note = upper(name); SELECT note FROM t;`
  const storing = (value: string) =>
    mistakenTarget(two.honest, (sql) => sql.replace('upper(name)', value))
  const accept = async (text: string, subject: Target) => {
    const { events } = await run([text], subject, { reduceBudgetMs: 1 })
    const known = new KnownDifferences(summarize(events).findings.map(acceptFinding))
    expect(known.writes.size).toBe(1)
    return known
  }

  test('that stores another value does not cover a write without any effect', async () => {
    const known = await accept(write('NULL', 'Ada'), storing('lower(name)'))
    const loses = storing("CASE name WHEN 'Bob' THEN note ELSE lower(name) END")
    const exitOn = async (subject: Target) =>
      (await run([write("'old'", 'Bob')], subject, { known })).exitCode
    expect([await exitOn(storing('lower(name)')), await exitOn(loses)]).toEqual([0, 1])
  })

  test.each([
    ['has no effect', 'note', "'other'"],
    ['stores NULL where a row already has it', 'NULL', 'NULL'],
  ])('that %s still matches', async (_, stored, before) => {
    const known = await accept(write("'old'", 'Ada'), storing(stored))
    expect((await run([write(before, 'Bob')], storing(stored), { known })).exitCode).toBe(0)
  })
})

function failWithIoError(): Outcome {
  return { kind: 'error', errorClass: 'io', message: 'IO Error' }
}

test('a lost response is an observation whichever oracles were chosen', async () => {
  const lost = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' } as const
  for (const [text, at, oracles] of [
    ['SELECT 77;', '77', [state]],
    ['BEGIN; CREATE TABLE t (i INT); COMMIT; FROM t;', 'COMMIT', [differential]],
  ] as const) {
    const subject = lyingTarget(two.honest, answering(at, () => lost, 1)())
    const { events, kinds } = await run([text], subject, { oracles })
    expect([balanceLedger(events).unexcused.length, kinds]).toEqual([1, ['crash']])
  }
})

test('a log gives 0 only with every excuse and every judgement, and only as a whole', async () => {
  const known = new KnownDifferences([
    accepted('kind=value skeleton=any shows="INTEGER: another number"'),
  ])
  const subject = lyingTarget(two.honest, together(wrongAlways(), rejectsMd5()))
  const cases = [PASSING, WRONG, VARYING.replace('md5', ''), `SELECT md5('a'); ${WRONG}`]
  const { events, exitCode } = await run(cases, subject, { known, refusals: new Refusals() })
  expect(new Set(listReasons(events))).toEqual(
    new Set(['known', 'reference-varies', 'unsupported', 'follows']),
  )
  expect(exitCode).toBe(0)
  for (const [at, { type }] of events.entries()) {
    if (type === 'mismatch-excused') expect(decide(events.toSpliced(at, 1))).toBe(1)
    if (type === 'execution-judged') expect(decide(events.toSpliced(at, 1))).not.toBe(0)
    expect(summarize(events.slice(0, at + 1)).exitCode).not.toBe(0)
  }
})

test.each([
  ['the queue', () => vi.spyOn(Queue.prototype, 'add').mockReturnValue(false)],
  ['grouping', () => vi.spyOn(Repeats.prototype, 'find').mockReturnValue('GE-00000000')],
  [
    'reduction',
    () =>
      vi.spyOn(Queue.prototype, 'take').mockImplementation(function (this: Queue) {
        for (const { difference } of this.all) this.takeLike(difference)
        return undefined
      }),
  ],
  ['all of triage', () => vi.spyOn(Conclusions.prototype, 'add').mockReturnValue()],
])('a run still fails if %s only discards mismatches', async (_, stub) => {
  const spy = stub()
  onTestFinished(() => spy.mockRestore())
  const lost = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' } as const
  const write = 'CREATE TABLE t AS SELECT 4242 AS n;'
  for (const [text, subject] of [
    [WRONG, lyingTarget(two.honest, wrongOnce())],
    [WRONG, lyingTarget(two.honest, answering('4242', () => lost, 1)())],
    [write, mistakenTarget(two.honest, (sql) => sql.replace('4242', '4243'))],
  ] as const)
    expect((await run([PASSING, text], subject)).exitCode).toBe(1)
})
