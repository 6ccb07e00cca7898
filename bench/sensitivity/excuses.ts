import type { GapReason } from '../../src/core/gap.js'
import {
  fail,
  isReplica,
  loseWrite,
  type Misbehavior,
  reject,
  rewrite,
  sabotageWith,
} from './misbehavior.js'

/** A file in which a reason for a gap applies. */
export interface ExcuseCase {
  readonly name: string
  readonly text: string
  /** Default: `sql`. */
  readonly extension?: string
  readonly nodes?: number
  /** What the server always does, so that the reason applies. */
  readonly standing?: readonly Misbehavior[]
  /** Each lies just outside the gap, and must fail the command by itself. */
  readonly outside: readonly Misbehavior[]
  /** The gap leaves the file without evidence, although its reason allows a pass. */
  readonly isInconclusive?: true
  readonly flags?: readonly string[]
}

export const BANK = `CREATE TABLE acct (id INT PRIMARY KEY, bal INT);
INSERT INTO acct VALUES (1, 100), (2, 100);
UPDATE acct SET bal = bal - 10 WHERE id = 1;
`
export const TOTAL = 'SELECT sum(bal) AS total FROM acct;\n'
const CASE = '-- goldeneye case 1\n'
const ORDERS = `CREATE TABLE o (id INT PRIMARY KEY, amount INT, made TIMESTAMP);
INSERT INTO o VALUES (1, 100, now()), (2, 200, now()), (3, 300, now());
`

export const LOST_UPDATE: Misbehavior = { match: /^UPDATE \S*acct/, act: loseWrite }
const LOST_ONCE = { ...LOST_UPDATE, nth: 1 }
const WRONG_AMOUNT = {
  match: /^SELECT id, amount,/,
  act: rewrite('amount,', 'amount + 1 AS amount,'),
}
const WRONG_TOTAL = { match: /^SELECT sum\(/, act: rewrite(' AS total', ' + 1 AS total') }

/** The foreign key race of docs/appendix/upstream-bugs.md. */
function buildUpstreamCase(nodes: number): ExcuseCase {
  return {
    name: `an upstream bug in other tables, on ${nodes > 1 ? 'a cluster' : 'one server'}`,
    nodes,
    text: `${CASE}${BANK}CREATE TABLE p (k INT PRIMARY KEY);
CREATE TABLE c (k INT REFERENCES p (k));
INSERT INTO p VALUES (1);
BEGIN;
DELETE FROM p;
-- @session b
INSERT INTO c VALUES (1);
-- @session a
COMMIT;`,
    outside: [{ ...LOST_UPDATE, ...(nodes > 1 && { on: isReplica }) }],
  }
}

/** The type requires a case for every reason. */
export const EXCUSES: Readonly<Record<GapReason, readonly [ExcuseCase, ...ExcuseCase[]]>> = {
  nondeterministic: [
    {
      name: 'a clock column beside a LIMIT',
      text: `${ORDERS}SELECT id, amount, made FROM o ORDER BY id DESC LIMIT 2;`,
      outside: [WRONG_AMOUNT, { ...WRONG_AMOUNT, nth: 1 }],
    },
    {
      name: 'a clock column beside a LIMIT without an order',
      text: `${ORDERS}SELECT id, amount, made FROM o WHERE id = 1 LIMIT 1;`,
      outside: [WRONG_AMOUNT],
    },
    {
      name: 'a clock call beside a LIMIT',
      text: `${ORDERS}SELECT id, amount, now() AS seen FROM o ORDER BY id LIMIT 1;`,
      outside: [WRONG_AMOUNT],
    },
    {
      name: 'an aggregate that may return any value of its group',
      text: `${ORDERS}SELECT id, amount, first(id * 2) AS twice FROM o GROUP BY ALL;\nSELECT first(amount) AS total FROM o;`,
      outside: [WRONG_AMOUNT, { ...WRONG_TOTAL, match: /^SELECT first/ }],
    },
    {
      name: 'a clock in a condition',
      text: `${ORDERS}SELECT sum(amount) AS total FROM o WHERE made > current_date - 30;`,
      outside: [WRONG_TOTAL],
    },
    {
      name: 'a clock column in a table that is emptied',
      text: `${ORDERS}UPDATE o SET amount = 5;\nSELECT id FROM o;\nTRUNCATE o;`,
      outside: [{ match: /^UPDATE/, act: loseWrite, nth: 1 }],
    },
  ],
  tolerated: [
    {
      name: 'a COMMIT outside a transaction',
      text: `${BANK}COMMIT;\nSELECT id FROM acct;`,
      standing: [
        {
          match: /^COMMIT/,
          on: ({ isIdle }) => isIdle,
          act: ({ execute }) => execute('BEGIN').then(() => execute()),
        },
      ],
      outside: [LOST_UPDATE],
    },
  ],
  unsupported: [
    {
      name: 'a rejected CHECKPOINT',
      text: `${BANK}${TOTAL}CHECKPOINT;`,
      standing: [{ match: /^CHECKPOINT/, act: reject }],
      outside: [
        LOST_ONCE,
        { ...LOST_ONCE, act: sabotageWith('internal error') },
        { ...LOST_ONCE, act: sabotageWith('dropped connection') },
      ],
    },
    {
      name: 'a rejected statement before an unread write',
      text: `CREATE TABLE other (i INT);\nCREATE INDEX ix ON other (i);\n${BANK}SELECT id FROM acct;`,
      standing: [{ match: /^CREATE INDEX/, act: reject }],
      outside: [LOST_ONCE],
    },
  ],
  'permitted-rejection': [
    {
      name: 'a rejected write to the same table',
      text: `${CASE}${BANK}-- @may-reject\nINSERT INTO acct VALUES (3, 7);\nSELECT id FROM acct;`,
      standing: [{ match: /\(3, 7\)/, act: reject }],
      outside: [LOST_ONCE],
    },
  ],
  'not-sent': [
    {
      name: 'a statement that the guard blocks',
      text: `${CASE}SET GLOBAL threads = 3;\n${BANK}SELECT id FROM acct;`,
      outside: [LOST_ONCE],
    },
  ],
  'reference-failed': [
    {
      name: 'a query on which the reference times out',
      text: `${BANK}${TOTAL}SELECT sleep_ms(3600000);`,
      isInconclusive: true,
      flags: ['--timeout', '5s'],
      standing: [{ match: /3600000/, act: rewrite('3600000', '1') }],
      outside: [WRONG_TOTAL],
    },
  ],
  known: [buildUpstreamCase(1), buildUpstreamCase(2)],
  masked: [
    {
      name: 'the reads after a rejected write that a saved finding keeps',
      text: `${CASE}-- finding: GE-00000000   oracle: differential   kind: outcome\n${BANK}CREATE TABLE t (i INT);\nINSERT INTO t VALUES (77);\nSELECT i FROM t;`,
      isInconclusive: true,
      standing: [{ match: /\(77\)/, act: reject }],
      outside: [LOST_UPDATE],
    },
  ],
  'lost-input': [
    {
      name: 'a load without its file',
      text: `${BANK}CREATE TABLE t AS FROM 'missing.csv';\nSELECT * FROM t;\nSELECT id FROM acct;`,
      outside: [LOST_ONCE],
    },
  ],
  'failed-on-both': [
    {
      name: 'queries of a missing table',
      text: `${BANK}${'SELECT * FROM nowhere;\n'.repeat(5)}`,
      outside: [LOST_ONCE],
    },
  ],
  'lost-test': [
    {
      name: 'a rejected write in a test file',
      extension: 'test',
      text: `${BANK}INSERT INTO acct VALUES (3, 7);\nSELECT id FROM acct;\n`.replaceAll(
        /.+;\n/g,
        'statement ok\n$&\n',
      ),
      standing: [{ match: /\(3, 7\)/, act: reject }],
      outside: [LOST_ONCE],
    },
  ],
  unchecked: [
    {
      name: 'a table that the server cannot read in the end',
      text: `${BANK}${TOTAL}`,
      standing: [
        { match: /md5_number.*"acct"/s, act: fail('Invalid Input Error: denied', '22023') },
      ],
      outside: [LOST_ONCE],
    },
  ],
  unobservable: [
    {
      name: 'a table that is written and dropped while a transaction is open',
      text: `${CASE}${BANK}-- @session b\nBEGIN;\n-- @session a\nCREATE TABLE t AS SELECT 1 AS i;\nDROP TABLE t;\nDELETE FROM acct;`,
      outside: [LOST_ONCE],
    },
  ],
  other: [
    {
      name: 'a custom oracle that skips the whole case',
      text: `${BANK}SELECT id FROM acct;`,
      flags: ['--config', 'silent-oracle.mjs'],
      outside: [LOST_ONCE],
    },
  ],
}

/** The config file for the reason `other`. */
export const SILENT_ORACLE = `export default {
  oracles: [{
    name: 'silent',
    summary: 'Gives no reason for its gap.',
    judge: () => ({ kind: 'agree', ignored: [{ what: 'everything', because: 'it does not look' }] }),
  }],
}
`
