import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { goldeneye, newPlace } from '../../e2e/cli.js'

async function replay(sql: string, mutant?: string) {
  const place = newPlace()
  writeFileSync(join(place.folder, 'script.sql'), sql)
  const subject = `lab:nodes=1${mutant ? `,mutant=${mutant}` : ''}`
  return goldeneye(place, ['replay', 'script.sql', '--subject', subject, '--reduce-budget', '1s'])
}

const USES_TABLE = 'CREATE TABLE t AS SELECT 1 AS i; SELECT i FROM t;'

test.each([
  ['use-ignored', `CREATE SCHEMA o; USE o; ${USES_TABLE}`],
  ['use-ignored', `CREATE SCHEMA o; BEGIN; USE o; ${USES_TABLE} COMMIT;`],
  ['use-ignored', `ATTACH ':memory:' AS crm; USE crm; ${USES_TABLE}`],
  ['search-path-ignored', `CREATE SCHEMA o; SET search_path = 'o'; ${USES_TABLE}`],
])('%s fails a script that a healthy server passes: %s', async (mutant, sql) => {
  const [healthy, buggy] = [await replay(sql), await replay(sql, mutant)]
  expect(healthy.code, healthy.stdout).toBe(0)
  expect(buggy.code, buggy.stdout).toBe(1)
  expect(buggy.stdout).toContain('its new default schema')
})
