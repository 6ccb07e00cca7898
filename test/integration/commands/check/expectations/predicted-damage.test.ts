import { describe, expect, test } from 'vitest'
import { parseCase } from '../../../../../src/cases/case-file.js'
import type { Target } from '../../../../../src/core/target.js'
import { lyingTarget, mistakenTarget, wrongCells } from '../../../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../../../unit/runner/two-duckdbs.js'
import { atCalls, recordAndCheck } from './record-and-check.js'

const two = twoDuckDBs('damage', 1)
const ACCOUNTS = `CREATE TABLE acct (id INT, bal INT);
  INSERT INTO acct VALUES (1, 100), (2, 200), (3, 300);`
const READ = 'SELECT id, bal FROM acct ORDER BY id;'
const REJECT = "SELECT error('no')"
const parse = (...texts: readonly string[]) => parseCase(texts.join('\n'), 'case').plan
const first = () => atCalls((count) => count === 1)

/** A server that executes `wrong` in place of `sql`, and answers that it changed `affected` rows. */
function replacing(
  sql: string,
  wrong: string,
  { affected, isDue = () => true, inner = two.honest }: Partial<Bug> = {},
): Target {
  let isStruck = false
  const mistaken = mistakenTarget(inner, (sent) => {
    isStruck = sent.includes(sql) && isDue()
    return isStruck ? wrong : sent
  })
  return lyingTarget(mistaken, (_, outcome) =>
    isStruck && affected !== undefined && outcome.kind === 'done'
      ? { ...outcome, affected }
      : undefined,
  )
}

interface Bug {
  readonly affected: number
  readonly isDue: () => boolean
  readonly inner: Target
}

describe('wrong data that does not recur', () => {
  const WRITE = 'UPDATE acct SET bal = 0 WHERE id = 1'
  const losing = (inner?: Target) =>
    replacing(WRITE, `${WRITE} AND false`, { affected: 1, isDue: first(), inner })

  test('is a regression after a statement that may be cancelled', async () => {
    const plan = parse(
      ACCOUNTS,
      '-- @delivery simple cancel=50\nSELECT 1 AS one;',
      `${WRITE};`,
      READ,
    )
    const { changes } = await recordAndCheck(two, plan, [two.honest, losing()])
    expect(changes).toContain('regression step 5 value:2')
  })

  test('is flaky beside an intermittent bug only in the table that this bug writes', {
    tags: 'slow',
  }, async () => {
    const OTHER = 'INSERT INTO other VALUES (1)'
    const plan = parse(
      ACCOUNTS,
      `CREATE TABLE other (i INT); ${OTHER}; ${WRITE}; FROM other;`,
      READ,
    )
    const old = () => replacing(OTHER, REJECT, { isDue: atCalls((count) => count % 2 === 1) })
    const unchanged = await recordAndCheck(two, plan, [
      replacing(OTHER, REJECT, { isDue: first() }),
      old(),
    ])
    expect(unchanged.fails).toBe(false)
    const { changes } = await recordAndCheck(two, plan, [old(), losing(old())])
    expect(changes).toContain('regression step 7 value:2')
  })

  test('is flaky after a write that a late cancel request has hit, but only in its table', async () => {
    const OTHER = 'INSERT INTO other VALUES (1)'
    const cancel = '-- @delivery simple cancel=50\nSELECT 1 AS one;'
    const plan = parse(
      ACCOUNTS,
      'CREATE TABLE other (i INT);',
      cancel,
      `${OTHER}; ${WRITE}; FROM other;`,
      READ,
    )
    const cancelled = () =>
      lyingTarget(replacing(OTHER, REJECT, { isDue: first() }), (_, outcome) =>
        outcome.kind === 'error' ? { ...outcome, errorClass: 'interrupt' } : undefined,
      )
    const late = await recordAndCheck(two, plan, [two.honest, cancelled()])
    expect(late.fails).toBe(false)
    expect(late.excuses.join()).toContain('flaky state object:rows:')
    const { changes } = await recordAndCheck(two, plan, [two.honest, losing(cancelled())])
    expect(changes).toContain('regression step 8 value:2')
  })

  test('is flaky if failed writes predict it, although every rerun has another one', {
    tags: 'slow',
  }, async () => {
    const writes = [1, 2, 3, 4, 5, 6].map((at) => `UPDATE acct SET bal = bal + ${2 ** at};`)
    const plan = parse(ACCOUNTS, ...writes, READ)
    const failing = (isSelected: (count: number) => boolean) =>
      replacing('bal = bal +', REJECT, { isDue: atCalls(isSelected) })
    const old = () => failing((count) => [7, 14, 21].includes(count))
    // The first run, and each of the three that leave out the steps that have failed.
    const now = () => failing((count) => [4, 7, 12, 16].includes(count))
    expect((await recordAndCheck(two, plan, [old(), now()])).fails).toBe(false)
    const lost = replacing('+ 64', 'UPDATE acct SET bal = bal', { inner: now() })
    expect((await recordAndCheck(two, plan, [old(), lost])).changes).toContain(
      'regression step 9 value:2',
    )
  })

  test('is flaky beside reads that are wrong at random only in their table', {
    tags: 'slow',
  }, async () => {
    const reads = [1, 2, 3, 4].map((at) => `SELECT bal AS a${at} FROM acct WHERE id = 1;`)
    const plan = parse(
      ACCOUNTS,
      'CREATE TABLE other AS SELECT 100 AS b;',
      ...reads,
      'SELECT b AS b1 FROM other;',
    )
    const negate = wrongCells('INTEGER', (cell) => `-${cell}`)
    const garbling = (columns: RegExp, isDue: () => boolean) =>
      lyingTarget(two.honest, (sql, outcome) =>
        columns.test(sql) && isDue() ? negate(sql, outcome) : undefined,
      )
    const old = () =>
      garbling(
        /AS a[1-3]/,
        atCalls((count) => count % 2 === 0),
      )
    expect((await recordAndCheck(two, plan, [old(), garbling(/AS a4/, first())])).fails).toBe(false)
    expect((await recordAndCheck(two, plan, [old(), garbling(/AS b1/, first())])).fails).toBe(true)
  })
})

describe('the fix of one of two statements without an effect', () => {
  const ignoring = (sql: string, inner?: Target) => replacing(sql, `${sql} AND false`, { inner })
  const [UPDATE, DELETE] = ['UPDATE acct SET bal = 0 WHERE id =', 'DELETE FROM acct WHERE id =']
  const INSERT = 'INSERT INTO acct SELECT 4, 400 WHERE 1 ='

  test.each([
    [DELETE, DELETE],
    [INSERT, DELETE],
  ])('passes for %s 1 and %s 2', async (one, other) => {
    const plan = parse(ACCOUNTS, `${one} 1; ${other} 2;`, READ)
    const left = ignoring(`${other} 2`)
    const { fails, changes } = await recordAndCheck(two, plan, [ignoring(`${one} 1`, left), left])
    expect(changes.join()).toContain('exposed state')
    expect(fails).toBe(false)
  })

  test.each([
    [UPDATE, 'UPDATE acct SET bal = -1'],
    [UPDATE, 'UPDATE acct SET bal = -1 WHERE id = 2'],
    [INSERT, 'DELETE FROM acct WHERE id = 3'],
    [INSERT, 'UPDATE acct SET bal = -1 WHERE id = 4'],
  ])('fails for %s 1 if the other now executes %s', async (one, damage) => {
    const plan = parse(ACCOUNTS, `${one} 1; ${UPDATE} 2;`, READ)
    const before = ignoring(`${one} 1`, ignoring(`${UPDATE} 2`))
    const now = replacing(`${UPDATE} 2`, damage, { affected: 0 })
    const { changes } = await recordAndCheck(two, plan, [before, now])
    expect(changes.join()).toContain('regression state')
  })

  test('passes beside a statement that does the same damage as before', {
    tags: 'slow',
  }, async () => {
    const plan = parse(ACCOUNTS, `${UPDATE} 1; ${UPDATE} 2;`, READ)
    const left = replacing(`${UPDATE} 2`, 'UPDATE acct SET bal = -1 WHERE id = 3', { affected: 0 })
    expect((await recordAndCheck(two, plan, [ignoring(`${UPDATE} 1`, left), left])).fails).toBe(
      false,
    )
  })
})
