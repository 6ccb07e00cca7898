import type { TestContext } from 'vitest'
import { installDuckDB } from './install-duckdb.js'

export const DUCKDB_2 = '2.0.0'

/** Installs the library into goldeneye's cache, or skips the test if npm cannot. */
export function installDuckDB2(skip: TestContext['skip']): Promise<string | undefined> {
  return installDuckDB(DUCKDB_2, skip)
}
