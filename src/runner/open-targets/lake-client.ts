import { dirname, join } from 'node:path'
import { UsageError } from '../../core/errors.js'
import type { DuckLakeVersion } from '../../core/workload.js'
import { buildNote } from '../../report/note.js'
import {
  findLakeExtensions,
  installLakeExtensions,
} from '../../targets/ducklake/lake-extensions.js'
import { ensureDuckDBLibrary, getDuckDBCacheFolder } from './duckdb-side.js'
import type { SideEnvironment } from './opened-side.js'

/** The first DuckDB release whose client creates catalogs of version 1.1. */
const RELEASE_FOR_1_1 = '2.0.0'

/** Extensions are installed into goldeneye's cache, so that the user's own stay as they are. */
function getCacheFolder(release?: string): string {
  return join(dirname(getDuckDBCacheFolder()), release ? `extensions-${release}` : 'extensions')
}

/**
 * Returns the `--extension-dir` of the client that creates catalogs of this version. As a folder,
 * the choice carries over to the printed commands. Throws UsageError if `given` has another client.
 */
export function selectLakeClient(
  version: DuckLakeVersion,
  given: string | undefined,
): string | undefined {
  const cached = version === '1.1' ? getCacheFolder(RELEASE_FOR_1_1) : undefined
  if (given === undefined || given === cached) return cached
  const { release } = findLakeExtensions(given)
  if (release === undefined || release.startsWith('1.') === (version === '1.0')) return given
  throw new UsageError(
    `the DuckLake client in ${given} is that of DuckDB ${release}, whose catalogs do not have version ${version}`,
    `name a folder with only the extensions of DuckDB ${version === '1.0' ? '1.5' : '2.0'}, or remove --extension-dir`,
  )
}

/** Returns the folder with the client's extensions, and installs them if that folder is goldeneye's own. */
export async function ensureLakeClient(around: SideEnvironment): Promise<string> {
  const { role, onIncident, untimed, extensionDirectory: folder = getCacheFolder() } = around
  const version = folder === getCacheFolder(RELEASE_FOR_1_1) ? RELEASE_FOR_1_1 : undefined
  if (version === undefined && around.extensionDirectory !== undefined) return folder
  const library = await ensureDuckDBLibrary(
    { kind: 'duckdb', name: role, threads: 1, version },
    around,
  )
  const detail = `installing the DuckLake extensions into ${folder}`
  await untimed(() =>
    installLakeExtensions({
      folder,
      usesS3: around.lakeStorage !== undefined,
      release: version && { version, library },
      repository: process.env.GOLDENEYE_EXTENSION_REPOSITORY,
      httpProxy: process.env.http_proxy ?? process.env.HTTP_PROXY,
      onInstall: () => onIncident(buildNote(role, detail)),
    }),
  )
  return folder
}
