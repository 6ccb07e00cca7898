import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { SYNTAX_PROBES } from '../../../../src/core/shared-sql.js'
import { probeSharedSql } from '../../../../src/runner/shared-sql.js'
import { getSharedStatementReader } from '../../../../src/targets/containment/reader.js'
import { openDuckDBTarget } from '../../../../src/targets/duckdb/duckdb-target.js'
import { listInstalledDuckDBs } from '../../../../src/targets/duckdb/installed.js'

test.each(Object.entries(SYNTAX_PROBES))('the guard parses %s', async (_, sql) => {
  expect((await getSharedStatementReader()).read(sql).facts).toBeDefined()
})

test('DuckDB 1.5.5 has all column types and none of the additions of 2.0', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'shared-sql-'))
  const module = listInstalledDuckDBs().find(({ version }) => version.startsWith('1.5.5'))?.module
  const side = await openDuckDBTarget({ name: 'side', directory, module })
  try {
    const sql = await probeSharedSql({ reference: side, subject: side }, () => ({
      schema: 'goldeneye_probe',
    }))
    expect([...sql.missingTypes, ...sql.syntax]).toEqual([])
    expect(['sum', 'binom'].map((name) => sql.functions?.has(name))).toEqual([true, false])
  } finally {
    await side.close()
    rmSync(directory, { recursive: true })
  }
})
