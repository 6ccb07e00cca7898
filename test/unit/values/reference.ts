import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll } from 'vitest'
import type { Rows } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import type { Session } from '../../../src/core/target.js'
import { type DuckDBTarget, openDuckDBTarget } from '../../../src/targets/duckdb/duckdb-target.js'

const SCOPE = { schema: 'goldeneye_values' }

/** Opens a real DuckDB for one test file. `select` returns a query's rows as canonical text. */
export function useReference(): { select: (sql: string) => Promise<Rows> } {
  const directory = mkdtempSync(join(tmpdir(), 'goldeneye-values-'))
  let target: DuckDBTarget
  let session: Session
  beforeAll(async () => {
    target = await openDuckDBTarget({ name: 'reference', directory, threads: 1 })
    await target.reset(SCOPE)
    session = await target.open('any', SCOPE)
  })
  afterAll(async () => {
    await target.close()
    rmSync(directory, { recursive: true, force: true })
  })
  return {
    select: async (sql) => {
      const { outcomes } = await session.send(statement(sql), { timeoutMs: 30_000 })
      const [outcome] = outcomes
      if (outcome?.kind !== 'rows') throw new Error(`${JSON.stringify(outcome)} for ${sql}`)
      return outcome
    },
  }
}
