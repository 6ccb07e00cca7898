import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { goldeneye, newPlace } from './cli.js'

async function replay(files: Readonly<Record<string, string>>) {
  const place = newPlace()
  for (const [name, text] of Object.entries(files)) writeFileSync(join(place.folder, name), text)
  return goldeneye(place, ['replay', ...Object.keys(files), '--subject', 'duckdb'])
}

const logOf = (...statements: readonly string[]) =>
  statements.map((sql) => `2026-12-01 10:00:00.000 UTC [27] LOG:  statement: ${sql}\n`).join('')

test('executes typical driver statements, and counts those that it skips', async () => {
  const { code, stdout } = await replay({
    'app.log': logOf(
      'SET standard_conforming_strings = on',
      'show transaction isolation level',
      'CREATE TABLE ponds (id serial PRIMARY KEY, about jsonb, ip inet)',
      '/* app:pond */ BEGIN ISOLATION LEVEL READ COMMITTED',
      "INSERT INTO ponds (about, ip) VALUES ('{}', '10.0.0.1')",
      'COMMIT',
      'DEALLOCATE ALL',
    ),
  })
  expect(stdout).toContain(
    '0 findings after 1 case, 7 statements (29% executed on both, 29% in translation)',
  )
  expect(stdout).toContain('1 statement, only PostgreSQL has DEALLOCATE ALL')
  expect(code).toBe(0)
})

test('runs a file after the one that it depends on', async () => {
  const { code, stdout } = await replay({
    'tables.sql': 'CREATE TABLE ponds (id int);',
    'rows.sql': 'INSERT INTO ponds VALUES (1); SELECT * FROM ponds;',
  })
  expect(stdout).toContain('(100% executed on both)')
  expect(code).toBe(0)
})

test('a test file with only expected errors is not inconclusive', async () => {
  const { code } = await replay({ 'errors.test': 'statement error\nSELECT sum(1, 2)\n----\n' })
  expect(code).toBe(0)
})

test('reduce shows the statement that fails on both sides', async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'typo.sql'), 'SELECT 1;\nSELECT pnod;\n')
  const { code, stderr } = await goldeneye(place, ['reduce', 'typo.sql', '--subject', 'duckdb'])
  expect(stderr).toMatch(/typo\.sql:2: Binder Error: .*"pnod"/)
  expect(code).toBe(3)
})

test.each(['GRANT ALL ON ponds TO ada', 'SELECT * FROM ponds'])(
  'BEGIN and COMMIT around `%s` do not count as evidence',
  async (sql) => {
    const { code, stdout } = await replay({ 'a.sql': `BEGIN;\n${sql};\nCOMMIT;\n` })
    expect(stdout).toContain('only statements that begin or end a transaction were compared')
    expect(code).toBe(3)
  },
)

test('a pasted psql session may have a multiline string and cancelled input', async () => {
  const session =
    "shop=# select 'x\nshop'# y\nshop'# z';\nshop=# select * from tt^C\nshop=# select 2;\n"
  const { code, stdout } = await replay({ 'session.txt': session })
  expect(stdout).toContain('3 statements: 2 compared, 1 skipped')
  expect(code).toBe(0)
})
