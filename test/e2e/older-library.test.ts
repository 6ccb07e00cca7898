import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { type Statement, statement } from '../../src/core/statement.js'
import { openDuckDBTarget } from '../../src/targets/duckdb/duckdb-target.js'
import { installDuckDB } from '../install-duckdb.js'

test('describes and binds statements on an old DuckDB that lacks newer API functions', async ({
  skip,
}) => {
  const library = await installDuckDB('1.1.3', skip)
  const directory = mkdtempSync(join(tmpdir(), 'goldeneye-older-'))
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }))
  const target = await openDuckDBTarget({ name: 'old', directory, library })
  onTestFinished(() => target.close())
  const scope = { schema: 'goldeneye_old' }
  await target.reset(scope)
  const session = await target.open('any', scope)
  const send = async (sql: string, more: Partial<Statement> = {}) =>
    (await session.send(statement(sql, more), { timeoutMs: 30_000 })).outcomes.at(-1)

  expect(target.facts.duckdb).toBe('1.1.3')
  await send('CREATE TABLE t (id UUID, since TIMESTAMPTZ)')
  const wire = { describeOnly: true } as const
  const delivery = 'extended'
  expect(
    await send('SELECT id, $1 AS p FROM t WHERE since > $2', { delivery, wire }),
  ).toMatchObject({
    kind: 'rows',
    columns: [
      { name: 'id', type: { name: 'UUID' } },
      { name: 'p', type: { name: 'VARCHAR' } },
    ],
  })
  expect(await send('INSERT INTO t VALUES ($1, $2)', { delivery, wire })).toMatchObject({
    kind: 'done',
  })
  expect(await send('SHOW TABLES', { delivery, wire })).toMatchObject({
    columns: [{ name: 'name' }],
  })
  const refused = await send('DELETE FROM t RETURNING id', { delivery, wire })
  expect(refused).toMatchObject({ kind: 'error', errorClass: 'not-implemented' })

  const params = [
    { type: 'UUID', text: '00000000-0000-0000-0000-000000000001' },
    { type: 'TIMESTAMP WITH TIME ZONE', text: '2026-01-02 03:04:05.000000+00' },
  ]
  expect(await send('INSERT INTO t VALUES ($1, $2)', { delivery, params })).toMatchObject({
    affected: 1,
  })
  expect(await send('FROM t')).toMatchObject({ rows: [params.map(({ text }) => text)] })
  expect(target.incidents.length).toBe(0)
})
