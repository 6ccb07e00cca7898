import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DuckDBInstance } from '@duckdb/node-api'
import { expect, onTestFinished, test } from 'vitest'
import { statement } from '../../../src/model/statement.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { startServer } from './lab-server.js'

const SCOPE = { schema: 'goldeneye_1' }

/** Whether a file can be opened as it would be found after the server's process had ended now. */
async function opensAfterCrash(folder: string): Promise<boolean> {
  const copy = mkdtempSync(join(folder, 'crashed-'))
  // Behind a checkpoint there is no log.
  for (const name of readdirSync(folder).filter((one) => one.startsWith('users.db')))
    cpSync(join(folder, name), join(copy, name))
  const instance = await DuckDBInstance.create(join(copy, 'users.db'))
  instance.closeSync()
  return true
}

test.each([
  ['a type in a new schema', ["CREATE TYPE mood AS ENUM ('happy')"]],
  ['a default that calls a function', ['ALTER TABLE t ADD COLUMN b INTEGER DEFAULT 1 + 1']],
  ['the same in a transaction', ['BEGIN', 'ALTER TABLE t ALTER a SET DEFAULT 1 + 1', 'COMMIT']],
  ['an altered table that is dropped', ['ALTER TABLE t ADD COLUMN b INTEGER', 'CHECKPOINT']],
])('the file of a server that ends now can be opened again: %s', async (_, texts) => {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-checkpoints-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const { port } = await startServer(undefined, { path: join(folder, 'users.db') })
  const endpoints = parsePgUrl(`postgres://u@127.0.0.1:${port}/users`, { environment: {} })
  const target = await openPgTarget({
    name: 'subject',
    endpoints,
    profile: 'generic',
    files: undefined,
  })
  onTestFinished(() => target.close())
  await target.reset(SCOPE)
  const session = await target.open('any', SCOPE)
  for (const sql of ['CREATE TABLE t (a INTEGER)', ...texts]) {
    const { outcomes } = await session.send(statement(sql), { timeoutMs: 30_000 })
    expect(outcomes[0]?.kind, sql).toMatch(/done|rows/)
  }
  expect(await opensAfterCrash(folder)).toBe(true)
  await target.clean(SCOPE)
  expect(await opensAfterCrash(folder)).toBe(true)
})
