import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { buildBareScript, runBareScript } from '../../../bench/parts/bare.js'
import { openBareDuckDB } from '../../../bench/parts/bare-duckdb.js'
import type { Step } from '../../../src/model/plan.js'
import { statement } from '../../../src/model/statement.js'

test('the bare driver attaches files, copies data in, counts failures and leaves nothing behind', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'goldeneye-bare-'))
  const driver = await openBareDuckDB(directory)
  onTestFinished(async () => {
    await driver.close()
    rmSync(directory, { recursive: true, force: true })
  })
  const steps = [
    statement("ATTACH '${dir:files}/a.duckdb' AS ${db:a}"),
    statement('CREATE SCHEMA ${schema:other}'),
    statement('CREATE TABLE ${db:a}.t (a INTEGER PRIMARY KEY)'),
    statement('COPY ${db:a}.t FROM STDIN', { copyData: { text: '1\n' } }),
    statement('INSERT INTO ${db:a}.t VALUES (1)'),
  ].map((one): Step => ({ kind: 'statement', session: 'a', statement: one }))
  const plan = { sessions: [{ name: 'a', node: 'any' as const }], steps, features: [] }
  const admin = await driver.connect(0)
  const script = buildBareScript(plan, 'goldeneye_1', driver.files)
  // Only the duplicate key fails.
  expect(await runBareScript(script, { driver, admin })).toBe(1)
  const left = "FROM duckdb_schemas() WHERE database_name || schema_name LIKE '%goldeneye%'"
  expect(await admin.send(statement(left))).toEqual([])
  await admin.close()
})
