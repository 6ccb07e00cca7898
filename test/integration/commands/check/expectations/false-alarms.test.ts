import { describe, expect, test } from 'vitest'
import { parseCase } from '../../../../../src/cases/case-file.js'
import type { ErrorClass } from '../../../../../src/core/error-class.js'
import type { Outcome } from '../../../../../src/core/outcome.js'
import type { Plan } from '../../../../../src/core/plan.js'
import type { Target } from '../../../../../src/core/target.js'
import { lyingTarget, mistakenTarget } from '../../../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../../../unit/runner/two-duckdbs.js'
import { atCalls, recordAndCheck } from './record-and-check.js'

const two = twoDuckDBs('alarms', 1)
const LOST: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' }
const REJECT = "SELECT error('no')"
const always = (): boolean => true

/** A server that executes `wrong` in place of the statement that has `part`. */
function replacing(part: string, wrong: string, isDue = always, inner = two.honest): Target {
  return mistakenTarget(inner, (sql) => (sql.includes(part) && isDue() ? wrong : sql))
}

describe('an unstable failure', () => {
  const { plan } = parseCase(
    `CREATE TABLE t (i INTEGER); INSERT INTO t VALUES (100); SELECT 200 AS n;
    SELECT max(i) AS n FROM t; SELECT 300 AS n;`,
    'case',
  )
  const recorded = () =>
    replacing(
      '(100)',
      REJECT,
      atCalls((count) => count % 2 === 0),
    )
  /** In its first execution, the old bug strikes and also costs the next statement. */
  function disturbed(inner = two.honest): Target {
    let [count, isDisturbed] = [0, false]
    return mistakenTarget(inner, (sql) => {
      const wasDisturbed = isDisturbed
      isDisturbed = sql.includes('(100)') && ++count === 1
      return isDisturbed || wasDisturbed ? REJECT : sql
    })
  }

  test('excuses the later failures that are gone without its step', async () => {
    const { fails, changes, excuses } = await recordAndCheck(two, plan, [recorded(), disturbed()])
    expect(fails).toBe(false)
    expect(changes).toContain('flaky step 3 succeeds')
    expect(excuses.join()).toMatch(/flaky step 3 succeeds: it is gone without step 2/)
  })

  test('does not excuse a failure that remains', async () => {
    const now = disturbed(replacing('300', 'SELECT 301 AS n'))
    const { changes } = await recordAndCheck(two, plan, [recorded(), now])
    expect(changes).toContain('regression step 5 value:1')
  })

  test('does not excuse a new bug of its own statement', async () => {
    const now = disturbed(replacing('(100)', 'INSERT INTO t VALUES (900)'))
    expect((await recordAndCheck(two, plan, [recorded(), now])).fails).toBe(true)
  })

  test('does not excuse a single crash behind it', async () => {
    const isDue = atCalls((count) => count === 1)
    const crashing = lyingTarget(two.honest, (sql) =>
      sql.includes('300') && isDue() ? LOST : undefined,
    )
    const { changes } = await recordAndCheck(two, plan, [recorded(), disturbed(crashing)])
    expect(changes).toContain('regression step 5 no-crash')
  })
})

describe('a case that depends on timing', () => {
  const { plan: untimed } = parseCase('SELECT 100 AS n; SELECT 200 AS n;', 'case')
  const session = untimed.sessions[0]?.name ?? ''
  const plan: Plan = {
    ...untimed,
    steps: untimed.steps.toSpliced(1, 0, { kind: 'cancel', session }),
  }
  const check = (now: Target, on = plan) => recordAndCheck(two, on, [two.honest, now])
  const atFirst = () => atCalls((count) => count <= 3)
  const once = () => atCalls((count) => count === 1)

  const failing = (part: string, errorClass: ErrorClass, isDue = always): Target =>
    lyingTarget(two.honest, (sql) =>
      sql.includes(part) && isDue() ? { kind: 'error', errorClass, message: 'no' } : undefined,
    )

  test('may have a new error at times, unlike other cases and its earlier steps', async () => {
    const { fails, excuses } = await check(failing('200', 'interrupt', atFirst()))
    expect(fails).toBe(false)
    expect(excuses.join()).toContain('not clearly more frequent than in the 6 recorded runs')
    expect((await check(failing('200', 'interrupt', atFirst()), untimed)).fails).toBe(true)
    expect((await check(failing('100', 'interrupt', atFirst()))).fails).toBe(true)
  })

  test('fails if the error is frequent', async () => {
    expect((await check(failing('200', 'interrupt'))).changes).toContain(
      'regression step 3 succeeds',
    )
  })

  test.each(['io', 'other', 'constraint'] as const)(
    'fails for a single error of the class %s, which timing cannot cause',
    async (errorClass) => {
      const { changes } = await check(failing('200', errorClass, once()))
      expect(changes).toContain('regression step 3 succeeds')
    },
  )

  test('may have such an error at times only if the recording had its class', async () => {
    const failingOnce = (errorClass: ErrorClass) => {
      const isDue = once()
      const now = lyingTarget(failing('100', 'io'), (sql) =>
        sql.includes('200') && isDue() ? { kind: 'error', errorClass, message: 'no' } : undefined,
      )
      return recordAndCheck(two, plan, [failing('100', 'io'), now])
    }
    expect((await failingOnce('io')).fails).toBe(false)
    expect((await failingOnce('other')).fails).toBe(true)
  })

  test('fails for a single wrong result, crash or internal error', async () => {
    expect((await check(replacing('200', 'SELECT 201 AS n', once()))).fails).toBe(true)
    const internal: Outcome = {
      kind: 'error',
      errorClass: 'internal',
      message: 'INTERNAL Error: x',
    }
    for (const outcome of [LOST, internal]) {
      const isDue = once()
      const now = lyingTarget(two.honest, (sql) =>
        sql.includes('200') && isDue() ? outcome : undefined,
      )
      expect((await check(now)).fails).toBe(true)
    }
  })
})

describe('a fix', () => {
  const { plan } = parseCase(
    'CREATE TABLE t AS SELECT 100 AS n; SELECT 200 AS n; SELECT 300 AS n;',
    'case',
  )
  /** The session is gone after the first statement. */
  function crashing(inner: Target): Target {
    const open: Target['open'] = (...where) => {
      let isLost = false
      return lyingTarget(inner, (sql) => {
        if (isLost) return { ...LOST, isSent: false }
        isLost = sql.includes('100')
        return isLost ? LOST : undefined
      }).open(...where)
    }
    return { ...lyingTarget(inner, () => undefined), open }
  }
  const old = (inner = two.honest) => replacing('200', 'SELECT 201 AS n', always, inner)

  test('exposes the failure that it had masked', async () => {
    const { fails, changes, excuses } = await recordAndCheck(two, plan, [crashing(old()), old()])
    expect(fails).toBe(false)
    expect(changes).toEqual(['fixed step 1 no-crash', 'exposed step 2 value:1'])
    expect(excuses).toContain('exposed step 2 value:1: it was recorded without step 1')
  })

  test.each([
    ['other wrong data', () => replacing('200', 'SELECT 202 AS n'), 'step 2 value:1'],
    ['a new error', () => old(replacing('300', REJECT)), 'step 3 succeeds'],
  ])('does not excuse %s behind it', async (_, create, check) => {
    const { changes } = await recordAndCheck(two, plan, [crashing(old()), create()])
    expect(changes).toContain(`regression ${check}`)
  })

  test('is not reported if the failure comes back in a rerun', async () => {
    const now = replacing(
      '200',
      'SELECT 201 AS n',
      atCalls((count) => count !== 1),
    )
    expect(await recordAndCheck(two, plan, [old(), now])).toMatchObject({
      fails: false,
      changes: [],
    })
    expect((await recordAndCheck(two, plan, [old(), two.honest])).changes).toEqual([
      'fixed step 2 value:1',
    ])
  })
})

describe('the fix of one of two bugs in a table', () => {
  const { plan } = parseCase(
    `CREATE TABLE t (i INTEGER); INSERT INTO t VALUES (100); INSERT INTO t VALUES (200);
    SELECT sum(i) AS n FROM t; UPDATE t SET i = 0;`,
    'case',
  )
  const first = (inner = two.honest) => replacing('(100)', REJECT, always, inner)
  const both = () => first(replacing('(200)', REJECT))

  test('exposes the wrong rows of the other', async () => {
    const { fails, changes } = await recordAndCheck(two, plan, [both(), first()])
    expect(fails).toBe(false)
    expect(changes).toContain('exposed step 4 value:1')
  })

  test('does not excuse a wrong write of the fixed statement', async () => {
    const now = first(replacing('(200)', 'INSERT INTO t VALUES (201)'))
    const { changes } = await recordAndCheck(two, plan, [both(), now])
    expect(changes).toContain('regression step 4 value:1')
  })
})

describe('a response that cannot be read', () => {
  const { plan } = parseCase(
    'CREATE TABLE t (i INTEGER); BEGIN; INSERT INTO t VALUES (100); SELECT 200 AS n; SELECT 300 AS n; ROLLBACK;',
    'case',
  )
  const garbled: Outcome = { kind: 'violation', what: 'garbage', hex: '00' }
  /** It garbles the response to the INSERT, which may end the session, and has an old bug in the next step. */
  function garbling(endsSession: boolean, inner = two.honest): Target {
    const server = replacing('200', 'SELECT 201 AS n', always, inner)
    const open: Target['open'] = async (...where) => {
      const session = await server.open(...where)
      let isEnded = false
      const send: typeof session.send = async (sent, limits) => {
        if (isEnded) return { outcomes: [{ ...LOST, isSent: false }], status: undefined }
        const reply = await session.send(sent, limits)
        if (!sent.sql.includes('(100)')) return reply
        isEnded = endsSession
        return { outcomes: [garbled], status: isEnded ? undefined : reply.status }
      }
      return { ...session, send }
    }
    return { ...server, open }
  }

  test.each([true, false])(
    'may end its session or not, if that was recorded as %s',
    async (ends) => {
      const { fails, changes } = await recordAndCheck(two, plan, [garbling(ends), garbling(!ends)])
      expect(changes).not.toEqual([])
      expect(fails, changes.join()).toBe(false)
    },
  )

  test('does not hide a new bug by ending its session', async () => {
    const now = garbling(true, replacing('300', 'SELECT 301 AS n'))
    const { fails } = await recordAndCheck(two, plan, [garbling(false), now])
    expect(fails).toBe(true)
  })

  test('does not excuse a check that is missing for another reason', async () => {
    const inner = replacing('never sent', '')
    const open: Target['open'] = async (...where) => {
      const session = await inner.open(...where)
      const send: typeof session.send = async (sent, limits) => {
        const reply = await session.send(sent, limits)
        return sent.sql.includes('300') ? { ...reply, status: undefined } : reply
      }
      return { ...session, send }
    }
    const now = garbling(true, { ...inner, open })
    const { changes } = await recordAndCheck(two, plan, [garbling(false), now])
    expect(changes).toContain('regression step 5 status')
  })

  test('does not excuse a new bug after it', async () => {
    const now = garbling(false, replacing('300', 'SELECT 301 AS n'))
    const { changes } = await recordAndCheck(two, plan, [garbling(true), now])
    expect(changes).toContain('regression step 5 value:1')
  })
})
