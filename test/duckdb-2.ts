import type { TestContext } from 'vitest'
import { getDuckDBCacheFolder } from '../src/runner/open-targets/duckdb-side.js'
import { findOrInstallLibrary } from '../src/targets/duckdb/other-versions.js'

export const DUCKDB_2 = '2.0.0'

/** Installs the library into goldeneye's cache, or skips the test if npm cannot. */
export function installDuckDB2(skip: TestContext['skip']): Promise<string | undefined> {
  const folder = { versions: getDuckDBCacheFolder(), onInstall: () => undefined }
  return findOrInstallLibrary(DUCKDB_2, folder).catch((error: Error) => skip(error.message))
}
