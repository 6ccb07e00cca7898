import { describe, expect, test } from 'vitest'
import { BANK } from '../../bench/sensitivity/excuses.js'
import { fail, loseWrite, type Misbehavior, rewrite } from '../../bench/sensitivity/misbehavior.js'
import { useMisbehavingServer } from '../integration/bench/misbehaving.js'

const ROLLED_BACK = `${BANK}BEGIN;
INSERT INTO acct VALUES (3, 300);
INSERT INTO acct VALUES (1, 1);
INSERT INTO acct VALUES (4, 444);
ROLLBACK;
`
/** An error ends the transaction, so the next write commits by itself. */
const ENDS_TRANSACTION: Misbehavior = {
  match: /^INSERT.*\(1, 1\)/,
  act: ({ execute, isIdle }) => execute().finally(() => isIdle || execute('ROLLBACK')),
}

const refuse = fail('could not extend file', '53000')
const REFUSED: Misbehavior = { match: /^UPDATE/, act: refuse }
const APPLIED: Misbehavior = {
  match: /^UPDATE/,
  act: (arrival) => arrival.execute().then(() => refuse(arrival)),
}

function listKinds(report: { findings: { mismatch: { mismatch: string } }[] }): readonly string[] {
  return report.findings.map(({ mismatch }) => mismatch.mismatch)
}

test('a write that survives ROLLBACK is reported with its row, in every command', async () => {
  const server = await useMisbehavingServer({ text: ROLLED_BACK })
  await server.record(1)
  const fixed = server.addFixedWorkload(`-- goldeneye case 1\n${ROLLED_BACK}`)
  for (const command of [`replay ${server.file}`, 'check', `run fixed --cases 1 ${fixed}`]) {
    const output = await server.run(command, 1, ENDS_TRANSACTION)
    expect(output).toMatch(/LOST OR CORRUPTED DATA.*3 rows, including \(4 \| 444\)/s)
    expect(output).not.toContain('A failed INSERT')
  }
})

test('a known or recorded error excuses no effect of the write that failed', async () => {
  const server = await useMisbehavingServer({ text: BANK })
  await server.replay(1, REFUSED)
  expect(listKinds(server.report())).toEqual(['outcome'])
  const [{ id }] = server.report().findings
  await server.runAsIs(`known add ${id} --issue https://example.org/1 --reason full`, 0)
  await server.replay(0, REFUSED)
  expect(await server.replay(1, APPLIED)).toMatch(
    /LOST OR CORRUPTED DATA.*UPDATE acct [^\n]*-- fails: /s,
  )
  await server.record(1, REFUSED)
  await server.run('check', 0, REFUSED)
  expect(await server.run('check', 1, APPLIED)).toContain('LOST OR CORRUPTED DATA')
  await server.run('check --update --runs 1', 0, APPLIED)
  await server.run('check', 0, APPLIED)
})

describe('after a wrong outcome', () => {
  const inTransaction = (end: string) =>
    `${BANK}BEGIN;\nINSERT INTO acct VALUES (3, 300);\nINSERT INTO acct VALUES (1, 1);\nINSERT INTO acct VALUES (4, 444);\n${end};\n`
  /** Like SQLite, it undoes only the statement that fails. */
  const CONTINUES: Misbehavior = {
    match: /^INSERT.*\(1, 1\)/,
    act: (arrival) =>
      fail('Constraint Error: duplicate key', '23505')({ ...arrival, isIdle: true }),
  }
  const replaceCommit = (end: string): Misbehavior => ({
    match: /^COMMIT/,
    on: ({ schema }) => schema !== undefined,
    act: (arrival) => arrival.execute(end).then(() => refuse({ ...arrival, isIdle: true })),
  })
  const COMMITTED = `${BANK}BEGIN;\nINSERT INTO acct VALUES (3, 300);\nCOMMIT;\n`
  const DUPLICATE = `${BANK}CREATE TABLE log (n INT);\nINSERT INTO acct VALUES (1, 1);\nINSERT INTO log VALUES (7);\n`
  const ACCEPTS = { match: /^INSERT.*\(1, 1\)/, act: rewrite('(1, 1)', '(9, 1)') }
  const SERIAL = `CREATE SEQUENCE ids;
CREATE TABLE t (id INT DEFAULT nextval('ids'), n INT);
INSERT INTO t (n) VALUES (1);
INSERT INTO t (n) VALUES (2);
`
  const FAILS_LATE: Misbehavior = {
    match: /^INSERT.*VALUES \(1\)/,
    act: (arrival) => loseWrite(arrival).then(() => refuse(arrival)),
  }
  const RANDOM = `${BANK}CREATE TABLE r (n DOUBLE);\n${inTransaction('COMMIT')
    .slice(BANK.length)
    .replace('INSERT INTO acct VALUES (4, 444)', 'INSERT INTO r VALUES (random())')}`

  test.each([
    ['an error that does not abort the transaction', inTransaction('COMMIT'), [CONTINUES]],
    ['a random value that only the server commits', RANDOM, [CONTINUES]],
    ['a COMMIT that fails', COMMITTED, [replaceCommit('ROLLBACK')]],
    ['a row that the reference rejects', `${DUPLICATE}UPDATE log SET n = 8;\n`, [ACCEPTS]],
    ['a sequence that a failed write has advanced', SERIAL, [FAILS_LATE]],
  ])('%s is no wrong data', async (_, text, now) => {
    const server = await useMisbehavingServer({ text })
    await server.replay(1, ...now)
    expect(listKinds(server.report())).not.toContain('state')
  })

  test.each([
    [
      'half of a committed transaction',
      inTransaction('COMMIT'),
      [
        {
          ...ENDS_TRANSACTION,
          act: (arrival) =>
            ENDS_TRANSACTION.act(arrival).finally(() => arrival.isIdle || arrival.execute('BEGIN')),
        },
      ],
    ],
    ['the rows of a COMMIT that failed', COMMITTED, [replaceCommit('COMMIT')]],
    [
      'a lost write to another table',
      DUPLICATE,
      [ACCEPTS, { match: /^INSERT.*\(7\)/, act: loseWrite, nth: 1 }],
    ],
  ] satisfies [string, string, Misbehavior[]][])(
    '%s counts as wrong data',
    async (_, text, now) => {
      const server = await useMisbehavingServer({ text })
      await server.replay(1, ...now)
      expect(listKinds(server.report())).toContain('state')
    },
  )
})
