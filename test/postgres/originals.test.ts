import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findPostgres } from '../../src/targets/postgres-server/binaries.js'
import { startPostgresCluster } from '../../src/targets/postgres-server/cluster.js'
import { createProject } from '../cluster/project.js'
import { replayStreamed } from '../e2e/streamed.js'
import { useTextRelay } from '../harness/text-relay.js'

const programs = findPostgres({ path: process.env.PATH })

const ACCOUNTS = `CREATE TABLE acct (id INT PRIMARY KEY, bal INT);
INSERT INTO acct VALUES (1, 100), (2, 200), (3, 300), (4, 400), (5, 500);
`

describe.skipIf(programs.kind === 'none')('PostgreSQL', () => {
  let cluster: Awaited<ReturnType<typeof startPostgresCluster>>
  const getUrl = (): string =>
    `postgres://goldeneye@127.0.0.1:${cluster.endpoints[0]?.port}/postgres`
  const useProject = (url = getUrl()) => createProject(url, { profile: 'postgres' })

  beforeAll(async () => {
    if (programs.kind !== 'none')
      cluster = await startPostgresCluster({ programs, standbys: 0, replication: 'async' })
  })
  afterAll(() => cluster.stop())

  test('passes with held and locking cursors, whose rows it orders in its own way', async () => {
    const output = await useProject().replay(
      `${ACCOUNTS}UPDATE acct SET bal = 0 WHERE id < 3;
DECLARE c CURSOR WITH HOLD FOR SELECT id, bal FROM acct;
BEGIN; FETCH 1 FROM c; ROLLBACK;
FETCH 2 FROM c; FETCH ALL FROM c;
CLOSE ALL;
BEGIN;
DECLARE c CURSOR FOR SELECT id FROM acct FOR UPDATE;
FETCH 3 FROM c; FETCH 3 FROM c;
UPDATE acct SET bal = 1 WHERE id = 3;
CLOSE c;
DECLARE c CURSOR FOR SELECT id, bal FROM acct ORDER BY bal FOR SHARE LIMIT 3 OFFSET 1;
FETCH 2 FROM c; FETCH 2 FROM c; FETCH 2 FROM c;
SELECT id, bal FROM acct LIMIT 1 FOR UPDATE;
COMMIT;`,
      0,
    )
    expect(output).toContain('22 statements (100% executed on both)')
  })

  test("is not held to a translation's own error", async () => {
    const project = useProject()
    const select = 'SELECT id FROM acct WHERE id'
    const text = `${ACCOUNTS}${select} = ANY($1) \\bind '{"1","2"}' \\g\n`
    expect(await project.replay(text, 0)).toContain('3 statements (100% executed on both)')
    const config = `${project.place.folder}/goldeneye.config.json`
    await replayStreamed(project.place, 'script.sql', { config }, 0)
    await project.replay(`${text}${select} > ANY($1) \\bind '{1}' \\g\n`, 3)
    await replayStreamed(project.place, 'script.sql', { config }, 3)
    await project.replay(`${ACCOUNTS}DROP TABLE acct, missing;\nSELECT * FROM acct;`, 0)
    await project.replay(`${ACCOUNTS}ALTER TABLE acct ADD a INT, DROP b;\nSELECT * FROM acct;`, 0)
  })

  test('has the header of COPY TO STDOUT compared', async () => {
    const text = `${ACCOUNTS}COPY acct TO STDOUT (FORMAT csv, HEADER);
COPY (SELECT count(*), 1 AS "a,b" FROM acct) TO STDOUT (FORMAT csv, HEADER);
COPY (SELECT id FROM acct WHERE false) TO STDOUT (HEADER, NULL 'id');`
    expect(await useProject().replay(text, 0)).toContain('100% executed on both')
    const response = (bytes: string) => bytes.replace('id,bal\n', 'bal,id\n')
    const swapped = useProject(await useTextRelay(getUrl(), { response }))
    expect(await swapped.replay(text, 1, '--reduce-budget 0s')).toContain(
      'names a column bal instead of id',
    )
  })
})
