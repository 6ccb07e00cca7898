import { expect, test } from 'vitest'
import { type Misbehavior, rewrite } from '../../../../bench/sensitivity/misbehavior.js'
import { useMisbehavingServer } from '../../bench/misbehaving.js'

const ACCOUNTS = `CREATE TABLE acct (id INT PRIMARY KEY, bal INT);
INSERT INTO acct VALUES (1, 100), (2, 200), (3, 300), (4, 400), (5, 500);
`
const DELETE = `${ACCOUNTS}DELETE FROM acct WHERE id IN (SELECT id FROM acct LIMIT 2);\nSELECT * FROM acct;`
const deleteWith = (tail: string): Misbehavior => ({
  match: /^DELETE/,
  act: rewrite('LIMIT 2', tail),
})

test('a nested LIMIT hides no wrong value', { tags: 'slow' }, async () => {
  const query = 'SELECT id, bal FROM acct WHERE id = (SELECT id FROM acct WHERE bal = 200 LIMIT 1)'
  const server = await useMisbehavingServer({ text: `${ACCOUNTS}${query};\nSELECT 1 AS one;` })
  const addOne = { match: /^SELECT id, bal/, act: rewrite('bal FROM', 'bal + 1 AS bal FROM') }
  await server.replay(1, addOne)
  await server.record(1)
  await server.run('check', 1, addOne)
})

test('a streamed file asks the reference in its current state', { tags: 'slow' }, async () => {
  const page = (name: string) => `SELECT id, bal AS ${name} FROM (FROM acct LIMIT 2) AS page;\n`
  const text = `${ACCOUNTS}${page('a')}BEGIN;\nUPDATE acct SET bal = -bal;\n${page('b')}COMMIT;\n${page('c')}`
  const server = await useMisbehavingServer({ text })
  const choose = rewrite('LIMIT 2', 'ORDER BY id % 3 LIMIT 2')
  await server.stream(0, { match: /AS page/, act: choose })
  for (const name of ['b', 'c'])
    await server.stream(1, { match: new RegExp(`bal AS ${name}`), act: rewrite('bal', 'bal + 1') })
})

test('a write may choose other rows, but not more', { tags: 'slow' }, async () => {
  const server = await useMisbehavingServer({ text: DELETE })
  await server.replay(0, deleteWith('ORDER BY id % 3 LIMIT 2'))
  await server.replay(1, deleteWith('ORDER BY id % 3 LIMIT 3'))
  await server.stream(0, deleteWith('ORDER BY id % 3 LIMIT 2'))
  await server.record(1, deleteWith('ORDER BY id DESC LIMIT 2'))
  await server.run('check --strict', 0, deleteWith('ORDER BY id % 3 LIMIT 2'))
})

test('nodes must choose the same rows', { tags: 'slow' }, async () => {
  const server = await useMisbehavingServer({ text: DELETE, nodes: 2 })
  const onOneNode: Misbehavior = {
    ...deleteWith('ORDER BY id DESC LIMIT 2'),
    on: ({ node }) => node === 1,
  }
  const output = await server.replay(1, onOneNode)
  expect(output).toMatch(/nodes/i)
})
