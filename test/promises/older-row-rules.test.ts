import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type Misbehavior, rewrite } from '../../bench/sensitivity/misbehavior.js'
import { useMisbehavingServer } from '../integration/bench/misbehaving.js'

const ACCOUNTS = `CREATE TABLE acct (id INT, bal INT);
INSERT INTO acct VALUES (1, 100), (2, 200), (3, 300), (4, 400);
`
const MANIFEST = 'corpus/expected/goldeneye-suite.json'

const addOne = (column: string): Misbehavior => ({
  match: new RegExp(`^SELECT bal AS ${column} `),
  act: rewrite('bal', 'bal + 1'),
})

/** Records a file, and removes from the suite what f1677c2d did not write. */
async function recordAsBefore(text: string) {
  const server = await useMisbehavingServer({ text })
  await server.record(1)
  const folder = 'corpus/expected/corpus'
  const remove = (file: string, added: RegExp) =>
    server.write(file, server.read(file).replace(added, ''))
  for (const name of readdirSync(join(server.place.folder, folder)))
    if (name.endsWith('.expected'))
      remove(join(folder, name), / other:(?:allowed-rows|repeated-row)/g)
  remove(MANIFEST, /"translation": ?\d+,|, ?"checks": ?\d+/g)
  return server
}

test('the valid rows inside a transaction are unrecorded, and those outside still regress', async () => {
  const server = await recordAsBefore(`${ACCOUNTS}SELECT bal AS outside FROM acct LIMIT 1;
BEGIN;
SELECT bal AS inside FROM acct LIMIT 1;
DECLARE c CURSOR FOR SELECT id FROM acct;
FETCH 2 FROM c;
FETCH 2 FROM c;
COMMIT;
`)
  const repeatPage = {
    match: /^SELECT id FROM/,
    act: rewrite('SELECT id', 'SELECT id % 2 + 1 AS id'),
  }
  const output = await server.run('check --strict', 0, addOne('inside'), repeatPage)
  expect(output).toMatch(/2 failed\s+without\s+a\s+recorded\s+result/)
  await server.run('check', 1, addOne('outside'))
})

test('a file that is now translated differently keeps its recorded copy', async () => {
  const text = `${ACCOUNTS}SELECT bal AS old FROM acct FOR UPDATE;\n`
  const server = await recordAsBefore(text)
  // f1677c2d skipped this statement, so it recorded the same case.
  server.write(server.file, `${text}CLOSE ALL;\n`)
  expect(await server.run('check --strict', 0)).toContain('only the recorded copy was checked')
  await server.run('check', 1, addOne('old'))
})
