import { dirname } from 'node:path'
import type { TestContext } from 'vitest'
import { getDuckDBCacheFolder } from '../src/runner/open-targets/duckdb-side.js'
import { findOrInstallLibrary } from '../src/targets/duckdb/other-versions.js'

/** The environment in which a command finds the versions that `installDuckDB` has installed. */
export const DUCKDB_CACHE = { XDG_CACHE_HOME: dirname(dirname(getDuckDBCacheFolder())) }

/** Installs a version's library into goldeneye's cache, or skips the test if npm cannot. */
export function installDuckDB(
  version: string,
  skip: TestContext['skip'],
): Promise<string | undefined> {
  const folder = { versions: getDuckDBCacheFolder(), onInstall: () => undefined }
  return findOrInstallLibrary(version, folder).catch((error: Error) => skip(error.message))
}
