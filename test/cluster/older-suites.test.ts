import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { fail, loseWrite, type Misbehavior } from '../../bench/sensitivity/misbehavior.js'
import { EngineError } from '../../src/lab/engine.js'
import { useMisbehavingServer } from '../integration/bench/misbehaving.js'

const failCommit = (sqlstate: string): Misbehavior => ({
  match: /^COMMIT/,
  on: ({ schema }) => schema !== undefined,
  act: async ({ execute }) => {
    await execute('ROLLBACK')
    throw new EngineError('Failed to commit: conflict', 'other', sqlstate)
  },
})
const APPLIED: Misbehavior = {
  match: /^UPDATE/,
  act: (arrival) => arrival.execute().then(() => fail('full', '53000')(arrival)),
}
const WRONG_COUNT: Misbehavior = {
  match: /^INSERT INTO \S*acct/,
  act: async (arrival) => ({ ...(await loseWrite(arrival)), affected: 0 }),
}

// The release f1677c2d recorded each folder on a server with this bug, which it excused. It recorded
// checks as passing that the first three bugs now fail, so those are regressions until the update.
test.each([
  ['update', 2, { match: /^UPDATE \S*acct/, act: fail('leadership lost', '40003') }, 1],
  ['commit', 2, failCommit('40003'), 1],
  ['conflict', 1, failCommit('40001'), 1],
  ['applied', 1, APPLIED, 3],
])(
  'the older suite "%s" catches a new bug, and passes only after an update',
  async (name, nodes, bug, code) => {
    const suite = fileURLToPath(new URL(`older-suites/${name}`, import.meta.url))
    const text = readFileSync(join(suite, 'expected/corpus/cases-a-sql-f10d3b.case.sql'), 'utf8')
    const server = await useMisbehavingServer({ nodes, text, standing: [bug] })
    cpSync(suite, join(server.place.folder, 'corpus'), { recursive: true })
    if (name === 'conflict') server.configure({ cluster: { conflicts: 'commit' } })
    expect(await server.run('check', code)).toContain(
      code === 3 ? 'unrecorded: ' : 'regression in ',
    )
    expect(await server.run('check', 1, WRONG_COUNT)).toMatch(/regression in .*INSERT/)
    await server.run('check --update --runs 1', 0)
    await server.run('check', 0)
  },
)
