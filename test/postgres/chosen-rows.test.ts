import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findPostgres } from '../../src/targets/postgres-server/binaries.js'
import { startPostgresCluster } from '../../src/targets/postgres-server/cluster.js'
import { createProject } from '../cluster/project.js'

const programs = findPostgres({ path: process.env.PATH })

/** PostgreSQL stores an updated row behind the others, and DuckDB leaves it in place. */
const ACCOUNTS = `CREATE TABLE acct (id INT PRIMARY KEY, bal INT);
INSERT INTO acct VALUES (1, 100), (2, 200), (3, 300), (4, 400), (5, 500);
UPDATE acct SET bal = 101 WHERE id = 1;
`

describe.skipIf(programs.kind === 'none')('PostgreSQL', { tags: 'slow' }, () => {
  let cluster: Awaited<ReturnType<typeof startPostgresCluster>>
  const useProject = () =>
    createProject(`postgres://goldeneye@127.0.0.1:${cluster.endpoints[0]?.port}/postgres`, {
      profile: 'postgres',
    })

  beforeAll(async () => {
    if (programs.kind !== 'none')
      cluster = await startPostgresCluster({ programs, standbys: 0, replication: 'async' })
  })
  afterAll(() => cluster.stop())

  test.each([
    'UPDATE acct SET bal = 0 WHERE id = (SELECT id FROM acct LIMIT 1); SELECT * FROM acct;',
    'DELETE FROM acct WHERE id IN (SELECT id FROM acct LIMIT 2); SELECT * FROM acct;',
    'CREATE TABLE few AS SELECT * FROM acct LIMIT 2; SELECT * FROM few;',
    'CREATE TABLE arch (n SERIAL, id INT); INSERT INTO arch (id) SELECT id FROM acct; SELECT * FROM arch ORDER BY id;',
    `BEGIN;
UPDATE acct SET bal = $1 WHERE id = (SELECT id FROM acct WHERE bal > 0 LIMIT $2 FOR UPDATE SKIP LOCKED) RETURNING id \\bind 0 1 \\g
DELETE FROM acct WHERE id IN (SELECT id FROM acct WHERE bal > 0 LIMIT 2);
COMMIT; SELECT sum(bal) AS total FROM acct; SELECT * FROM acct;`,
    'UPDATE acct SET bal = v FROM (VALUES (1, 7), (1, 8), (2, 9)) s(k, v) WHERE k = id; SELECT * FROM acct;',
    'SELECT * FROM (SELECT id % 4 AS g, count(*) AS n FROM acct GROUP BY 1 LIMIT 2) AS page;',
  ])('may choose its rows in %s', async (sql) => {
    expect(await useProject().replay(`${ACCOUNTS}${sql}`, 0)).toContain('0 findings')
  })

  test('may choose its rows in a workload', async () => {
    const project = useProject()
    const text = `${ACCOUNTS}DELETE FROM acct WHERE id IN (SELECT id FROM acct LIMIT 2); SELECT * FROM acct;`
    await project.run(`run --cases 1 ${project.addFixedWorkload(text)}`, 0)
  })

  test('may check the conflict target of a PREPARE at its EXECUTE', async () => {
    const upsert = 'INSERT INTO acct VALUES (6, 100) ON CONFLICT (bal) DO NOTHING'
    const text = `${ACCOUNTS}PREPARE p AS ${upsert}; EXECUTE p; SELECT * FROM acct;`
    expect(await useProject().replay(text, 3)).toContain('only at EXECUTE')
  })

  test('is not accused if its choice cannot be verified', async () => {
    const text = `${ACCOUNTS}ALTER TABLE acct ADD n SERIAL; SELECT * FROM acct;`
    expect(await useProject().replay(text, 3)).toContain('may choose its rows')
  })
})
