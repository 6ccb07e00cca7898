import { expect, test } from 'vitest'
import { differential } from '../../../../../oracles/differential/differential.js'
import { state } from '../../../../../oracles/state/state.js'
import { parseCase } from '../../../../../src/cases/case-file.js'
import {
  judgeCase,
  runOnSubject,
} from '../../../../../src/commands/check/expectations/check-case.js'
import { Instability } from '../../../../../src/commands/check/expectations/instability.js'
import { CaseRecorder } from '../../../../../src/commands/check/expectations/record-case.js'
import { observeCase } from '../../../../../src/commands/check/expectations/run-checks.js'
import type { Target } from '../../../../../src/core/target.js'
import type { Oracle } from '../../../../../src/core/verdict.js'
import { Ledger } from '../../../../../src/execute/both-sides/ledger.js'
import { balanceLedger } from '../../../../../src/report/decide.js'
import type { EventBody } from '../../../../../src/report/events.js'
import { duckdb } from '../../../../../src/targets/profile/duckdb.js'
import { lyingTarget, mistakenTarget } from '../../../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('excuses', 1)
const SCRIPT = 'CREATE TABLE t AS SELECT 700 AS i; SELECT i FROM t; SELECT 2;'

interface Setup {
  readonly subject?: Target
  readonly reference?: Target
  readonly oracles?: readonly Oracle[]
}

function createContext({
  subject = two.honest,
  reference = two.reference,
  oracles = [differential, state],
}: Setup) {
  return {
    sides: { reference, subject, profile: duckdb },
    settings: two.settings,
    oracles,
    signal: new AbortController().signal,
    perturbed: async () => [],
    nowMs: () => 0,
    reduceBudgetMs: 0,
  }
}

/** Records the case, checks it, and returns what the ledger says about the check. */
async function check(
  recorded: Setup,
  now: Setup,
  { script = SCRIPT, without = /^$/, isOutdated = false } = {},
) {
  const { plan } = parseCase(script, 'case')
  const all = await new CaseRecorder(plan, createContext(recorded)).finish(3)
  // The recording lacks the checks and parts that match `without`.
  const dropOld = <T>(map: ReadonlyMap<string, T>) =>
    new Map([...map].filter(([name]) => !without.test(name)))
  const expectations = new Map(
    [...dropOld(all)].map(([id, one]) => [id, { ...one, parts: one.parts && dropOld(one.parts) }]),
  )
  const expected = { plan, expectations, isOutdated, instability: Instability.of(expectations) }
  const events: EventBody[] = []
  const ledger = new Ledger((event) => events.push(event))
  const from = { workload: 'case', seed: '1', index: 0 }
  const context = observeCase({ ...createContext(now), ledger }, from)
  await judgeCase(await runOnSubject(expected, context), expected, context)
  const reasons = events.flatMap((one) => (one.type === 'mismatch-excused' ? one.reason : []))
  return { fails: balanceLedger(events).unexcused.length > 0, reasons: [...new Set(reasons)] }
}

function failToReadState(times: number): Setup {
  let count = 0
  const outcome = { kind: 'error', errorClass: 'internal', message: 'INTERNAL Error: x' } as const
  const read: Target['state'] = async (scope) =>
    ++count > times
      ? two.honest.state(scope)
      : [{ kind: 'unavailable', node: 'a', reason: outcome.message, outcome }]
  return { subject: { ...lyingTarget(two.honest, () => undefined), state: read } }
}

test('one internal error in the read of the final state fails, unless the recording had no state either', async () => {
  expect(await check({}, failToReadState(1))).toEqual({ fails: true, reasons: [] })
  expect(await check(failToReadState(Infinity), failToReadState(Infinity))).toEqual({
    fails: false,
    reasons: ['unrecorded'],
  })
})

test('wrong data fails even if its oracle lists no check for it', async () => {
  const oracles = [{ ...differential, listAssertions: () => [] }]
  const subject = mistakenTarget(two.honest, (sql) => sql.replace('700', '900'))
  expect(await check({ oracles }, { oracles, subject })).toEqual({ fails: true, reasons: [] })
})

test('a recorded crash is excused with the steps that it keeps from being sent', async () => {
  const lost = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' } as const
  const subject = lyingTarget(two.honest, (sql) =>
    sql.includes('700') ? lost : { ...lost, isSent: false },
  )
  expect(await check({ subject }, { subject })).toEqual({ fails: false, reasons: ['recorded'] })
})

test('data that the reference also produces at times is excused for that reason', async () => {
  const corruptOnce = (run: number): Target => {
    let runs = 0
    return mistakenTarget(two.reference, (sql) =>
      sql.replace('700', () => (++runs === run ? '800' : '700')),
    )
  }
  const storing = (value: string) => mistakenTarget(two.honest, (sql) => sql.replace('700', value))
  const checkWith = (value: string) =>
    check({ reference: corruptOnce(2) }, { reference: corruptOnce(9), subject: storing(value) })
  expect(await checkWith('800')).toEqual({ fails: false, reasons: ['reference-varies'] })
  expect(await checkWith('900')).toEqual({ fails: true, reasons: [] })
})

test('a write that stores random values does not excuse the same write without an effect', async () => {
  const script = `CREATE TABLE t AS SELECT i, 'old' AS token FROM range(3) r(i);
    UPDATE t SET token = md5(i::TEXT);`
  const storing = (value: string) => ({
    subject: mistakenTarget(two.honest, (sql) => sql.replace('md5(i::TEXT)', value)),
  })
  const random = storing('md5(random()::TEXT)')
  expect(await check(random, random, { script })).toEqual({ fails: false, reasons: ['recorded'] })
  expect((await check(random, storing('token'), { script })).fails).toBe(true)
  expect((await check(random, random, { script, without: /^\d+\./ })).fails).toBe(false)
})

test('a connection that closes just before COMMIT fails, unless it was recorded or could not be', async () => {
  const script = 'CREATE TABLE t (i INT); BEGIN; INSERT INTO t VALUES (1); COMMIT;'
  const unsent = { kind: 'unknown', reason: 'connection-lost', detail: '', isSent: false } as const
  const closing = {
    subject: lyingTarget(two.honest, (sql) => (sql === 'COMMIT' ? unsent : undefined)),
  }
  expect(await check({}, closing, { script })).toEqual({ fails: true, reasons: [] })
  expect(await check(closing, closing, { script })).toEqual({ fails: false, reasons: ['recorded'] })
  const without = /commit-sent/
  expect((await check({}, closing, { script, without })).fails).toBe(true)
  expect(await check({}, closing, { script, without, isOutdated: true })).toEqual({
    fails: false,
    reasons: ['unrecorded'],
  })
})
