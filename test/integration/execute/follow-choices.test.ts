import { describe, expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { listGaps } from '../../../src/core/verdict.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { mistakenTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('choices', 1)

type Change = readonly [from: string | RegExp, to: string]

const createAccounts = (count: number) =>
  `CREATE TABLE acct (id INT PRIMARY KEY, bal INT);
INSERT INTO acct SELECT i, i * 100 FROM range(1, ${count + 1}) r(i) ORDER BY ALL;`
const ARCHIVE = "CREATE SEQUENCE s; CREATE TABLE arch (n INT DEFAULT nextval('s'), id INT);"

/** The subject stores the accounts in an order that no blind key gives. */
const OTHER_ORDER: Change = ['r(i) ORDER BY ALL', 'r(i) ORDER BY (i * 7 + 5) % 13, i']

async function judge(sql: string, changes: readonly Change[], count = 5, features: string[] = []) {
  const subject = mistakenTarget(two.honest, (text) =>
    changes.reduce((changed, [from, to]) => changed.replace(from, to), text),
  )
  const { plan } = parseCase(`${createAccounts(count)} ${sql}`, 'a.sql')
  const sides = { reference: two.reference, subject, profile: duckdb }
  const before = two.scopes
  const trial = await tryPlan({ ...plan, features }, sides, [differential, state], two.settings)
  const outcomes = trial.evidence.subject.records.flatMap((one) => one.outcomes)
  expect(outcomes.filter(({ kind }) => kind === 'error')).toEqual([])
  const gaps = trial.verdicts.flatMap(({ verdict }) => listGaps(verdict))
  const isOpen = gaps.some(({ extent }) => extent === 'statement')
  const verdict = trial.uncovered?.length ? 'unverified' : isOpen ? 'open' : 'verified'
  return { verdict: findFirstMismatch(trial) ? 'wrong' : verdict, runs: two.scopes - before }
}

const PICK_ONE = 'UPDATE acct SET bal = 0 WHERE id = (SELECT id FROM acct LIMIT 1);'
const DELETE_TWO = 'DELETE FROM acct WHERE id IN (SELECT id FROM acct LIMIT 2);'
const COPY_TWO = 'CREATE TABLE few AS SELECT * FROM acct LIMIT 2;'
const NUMBER = `${ARCHIVE} INSERT INTO arch (id) SELECT id FROM acct;`
const PAGE = 'SELECT id, bal FROM (SELECT * FROM acct LIMIT 3) AS page;'
const READ = 'SELECT id, bal FROM acct;'
const takeJob = (worker: number, tail = '') =>
  `UPDATE acct SET bal = -${worker} WHERE id = (SELECT id FROM acct WHERE bal > 0 LIMIT 1)${tail};`

test('costs no run if the results match', async () => {
  expect(await judge(`${PICK_ONE} ${PAGE}`, [])).toEqual({ verdict: 'verified', runs: 1 })
})

test('costs no run if no choice reaches the difference', async () => {
  const judged = await judge(`${PICK_ONE} SELECT 41 AS n;`, [['41', '42']])
  expect(judged).toEqual({ verdict: 'wrong', runs: 1 })
})

test.each([
  'SELECT id, bal FROM acct WHERE id = (SELECT id FROM acct WHERE bal = 200 LIMIT 1)',
  'SELECT id, bal FROM acct a WHERE EXISTS (SELECT 1 FROM acct b WHERE b.id > a.id LIMIT 1) ORDER BY id',
  'SELECT count(*) AS bal FROM (SELECT 1 AS one FROM acct LIMIT 3) AS page',
  'SELECT (SELECT bal FROM acct WHERE id = 2 LIMIT 1) AS bal',
  'SELECT id, bal FROM (SELECT *, row_number() OVER (ORDER BY id) AS n FROM acct) WHERE n = 2',
])('a query with one right result is compared exactly: %s', async (sql) => {
  const addOne: Change = [/^(SELECT [^F]*?|SELECT \(.*\))( AS bal| FROM)/, '$1 + 1$2']
  const named: Change = ['bal + 1 FROM', 'bal + 1 AS bal FROM']
  expect((await judge(`${sql};`, [addOne, named])).verdict).toBe('wrong')
})

test('a generated case is searched only as long as the order has an effect', async () => {
  const fixed = 'UPDATE acct SET bal = 7 WHERE id = (SELECT id FROM acct WHERE id = 2 LIMIT 1);'
  const [sql, wrong]: [string, Change] = [`${fixed} ${fixed} ${READ}`, ['bal = 7', 'bal = 8']]
  const [generated, own] = [await judge(sql, [wrong], 5, ['update']), await judge(sql, [wrong])]
  expect([generated.verdict, own.verdict]).toEqual(['wrong', 'wrong'])
  expect(generated.runs).toBeLessThan(own.runs / 2)
  expect((await judge(`${DELETE_TWO} ${READ}`, [OTHER_ORDER], 5, ['delete'])).verdict).toBe(
    'verified',
  )
})

test('a wrong number of rows is found', async () => {
  expect((await judge(DELETE_TWO, [OTHER_ORDER, ['LIMIT 2', 'LIMIT 3']], 40)).verdict).toBe('wrong')
})

const CHOICES = [
  PICK_ONE,
  DELETE_TWO,
  COPY_TWO,
  NUMBER,
  PAGE,
  `${takeJob(1, ' RETURNING id')} ${takeJob(2, ' RETURNING id')} ${takeJob(3, ' RETURNING id')}`,
]

test.each(['sum(bal / 7)', 'list(bal)', 'string_agg(bal::VARCHAR)'])(
  'a choice can change %s, which is not compared exactly',
  async (call) => {
    const sql = `SELECT ${call} AS v FROM (FROM acct LIMIT 3) AS page;`
    expect((await judge(sql, [OTHER_ORDER], 40)).verdict).not.toBe('wrong')
  },
)

test.each([
  ['LIMIT 3', 'sum(bal / 7) * 100'],
  ['LIMIT 40', 'sum(bal / 7) + 0.001'],
])('a floating-point sum that no choice of %s gives is wrong', async (limit, wrong) => {
  const sql = `SELECT sum(bal / 7) AS v FROM (FROM acct ${limit}) AS page;`
  expect((await judge(sql, [OTHER_ORDER, ['sum(bal / 7)', wrong]], 40)).verdict).toBe('wrong')
})

test('searches once for the same results', async () => {
  const { plan } = parseCase(`${createAccounts(40)} ${PAGE}`, 'a.sql')
  const countRuns = async (order: string) => {
    const subject = mistakenTarget(two.honest, (text) => text.replace('BY ALL', order))
    const sides = { reference: two.reference, subject, profile: duckdb }
    const before = two.scopes
    const trial = await tryPlan(plan, sides, [differential, state], two.settings)
    expect(findFirstMismatch(trial)).toBeUndefined()
    return two.scopes - before
  }
  expect(await countRuns('BY i % 7')).toBeGreaterThan(2)
  expect(await countRuns('BY i % 7')).toBe(2)
  expect(await countRuns('BY i % 9')).toBeGreaterThan(2)
})

describe('among many rows', { tags: 'slow' }, () => {
  const judgeMany = async (sql: string, ...bugs: Change[]) =>
    (await judge(`${sql};`, [OTHER_ORDER, ...bugs], 130)).verdict

  test.each([
    'SELECT bal * 2 + 0 AS v FROM (FROM acct LIMIT 3) AS page',
    'WITH a AS (FROM acct), b AS (FROM a ORDER BY id % 2 LIMIT 5 OFFSET 2) SELECT -bal + 0 AS v FROM b LIMIT 2',
    'SELECT -bal + 0 AS v FROM (SELECT *, row_number() OVER (PARTITION BY id % 3) AS n FROM acct) WHERE n = 2',
    'SELECT sum(bal) + 0 AS v FROM (FROM acct WHERE id % 2 = 0 LIMIT 1) GROUP BY id',
  ])('a value that no row gives is wrong: %s', async (sql) => {
    expect(await judgeMany(sql, ['+ 0', '+ 1'])).toBe('wrong')
    expect(await judgeMany(sql)).not.toBe('wrong')
  })

  test.each([
    ['wrong', 'sum(bal) * 100'],
    ['wrong', 'nullif(sum(bal), sum(bal))'],
    ['open', 'sum(bal) + 100'],
  ])('a sum is %s as %s', async (expected, wrong) => {
    const sql = 'SELECT sum(bal) AS total FROM (FROM acct LIMIT 9) AS page'
    expect(await judgeMany(sql, ['sum(bal)', wrong])).toBe(expected)
  })

  test.each([
    'SELECT count(*) FILTER (id % 13 = 3) + 0 AS v FROM (FROM acct LIMIT 8)',
    'SELECT sum(bal) AS v FROM (FROM acct LIMIT 8) WHERE id % 13 = 3',
    'SELECT max(id % 13) AS v FROM (FROM acct LIMIT 8)',
    'SELECT a.bal - b.bal AS v FROM (FROM acct LIMIT 1) a, (FROM acct WHERE id > 50 LIMIT 1) b',
  ])('a rare combination of rows is not wrong: %s', async (sql) => {
    expect(await judgeMany(sql)).not.toBe('wrong')
  })
})

test.each(CHOICES)('the reference follows a valid choice: %s', async (sql) => {
  expect((await judge(sql, [OTHER_ORDER], 40)).verdict).toBe('verified')
})

describe('other statements', { tags: 'slow' }, () => {
  test.each<[string, Change]>([
    [COPY_TWO, ['LIMIT 2', 'LIMIT 1']],
    [PAGE, ['id, bal FROM', 'id, bal + 1 AS bal FROM']],
    [
      `${PICK_ONE} ${READ} ${READ.replace('id, bal', 'bal, id')}`,
      ['bal, id', 'bal + 1 AS bal, id'],
    ],
  ])('a bug beside a choice is found: %s', async (sql, bug) => {
    expect((await judge(sql, [OTHER_ORDER, bug], 40)).verdict).toBe('wrong')
  })

  test.each([
    `BEGIN; ${DELETE_TWO} ${DELETE_TWO} COMMIT;`,
    `${takeJob(1)} ${takeJob(2)} ${READ}`,
    `${PICK_ONE} SELECT bal FROM acct WHERE id = 3;`,
    'WITH next AS (SELECT id FROM acct FETCH FIRST 2 ROWS ONLY) DELETE FROM acct USING next WHERE acct.id = next.id;',
    'DELETE FROM acct WHERE id IN (SELECT id FROM acct ORDER BY id % 2 LIMIT 3 OFFSET 1);',
    'CREATE TABLE few AS SELECT id FROM acct UNION ALL SELECT 0 LIMIT 2;',
    `${ARCHIVE} ALTER TABLE arch RENAME TO old; INSERT INTO old (id) (SELECT id FROM acct);`,
    'CREATE TABLE few (k INT); INSERT INTO few SELECT id FROM acct LIMIT 4;',
    'CREATE TABLE few AS SELECT row_number() OVER () AS n, id FROM acct;',
    'CREATE TABLE few AS SELECT DISTINCT ON (id % 2) id, bal FROM acct;',
    'CREATE TABLE few (k INT PRIMARY KEY, id INT); INSERT INTO few SELECT id % 2, id FROM acct ON CONFLICT DO NOTHING;',
    "CREATE SEQUENCE s; SELECT nextval('s') AS n, id FROM acct;",
    'SELECT id, bal FROM acct QUALIFY row_number() OVER (PARTITION BY id % 3) = 1;',
    'SELECT id, (SELECT b.id FROM acct b WHERE b.id <> a.id LIMIT 1) AS id2 FROM acct a WHERE id = 5;',
  ])('the reference follows %s', async (sql) => {
    expect((await judge(sql, [OTHER_ORDER], 12)).verdict).toBe('verified')
  })

  test.each([
    ['open', 'SELECT sum(bal) AS total FROM (SELECT bal FROM acct LIMIT 9) AS page;'],
    ['open', 'CREATE VIEW v AS SELECT id FROM acct LIMIT 2; SELECT id FROM v;'],
    ['open', 'PREPARE p AS SELECT id FROM acct LIMIT 2; EXECUTE p;'],
    ['unverified', 'CREATE TABLE few AS SELECT sum(bal) AS total FROM (FROM acct LIMIT 9);'],
    ['unverified', "CREATE SEQUENCE s; UPDATE acct SET bal = nextval('s');"],
  ])('a choice that cannot be followed is %s: %s', async (expected, sql) => {
    expect((await judge(sql, [OTHER_ORDER], 200)).verdict).toBe(expected)
  })

  test.each<[string, Change]>([
    [PICK_ONE, ['bal = 0', 'bal = 1']],
    [COPY_TWO, ['SELECT *', 'SELECT id, bal + 1 AS bal']],
    [NUMBER, ['SELECT id FROM acct', 'SELECT id + 1 FROM acct']],
    ['SELECT sum(bal) AS total FROM (FROM acct LIMIT 2);', ['sum(bal)', 'sum(bal) + 1']],
    [
      'DELETE FROM acct WHERE id IN (SELECT id FROM acct ORDER BY id LIMIT 2);',
      ['BY id', 'BY -id'],
    ],
    ['DELETE FROM acct WHERE id IN (SELECT id FROM acct WHERE id > 2 LIMIT 2);', ['> 2', '< 3']],
    [
      "CREATE SEQUENCE s; UPDATE acct SET bal = nextval('s');",
      ["nextval('s')", "1 + nextval('s')"],
    ],
    [`${ARCHIVE} INSERT INTO arch (id) VALUES (1), (2);`, ['(1), (2)', '(2), (1)']],
  ])('an invalid choice is found: %s', async (sql, bug) => {
    expect((await judge(sql, [OTHER_ORDER, bug])).verdict).toBe('wrong')
  })
})
