import type { NodeControl } from '../../core/node-control.js'
import { type DuckDBTargetOptions, openDuckDBTarget } from '../duckdb/duckdb-target.js'
import { DuckLakeTarget } from './ducklake-target.js'
import type { LakeCatalog } from './lake-catalog.js'
import { findLakeExtensions, LakeUnavailable } from './lake-extensions.js'
import type { LakeStorage } from './s3/lake-storage.js'

/** Milliseconds before the client first retries a commit. Short, because the other clients run on this machine, too. */
const RETRY_WAIT_MS = 5

export interface LakeOptions
  extends Omit<DuckDBTargetOptions, 'extensions' | 'settings' | 'reachesEndpoint'> {
  readonly extensionDirectory: string
  /** Holds the data files. Default: the scope's folder. */
  readonly lakeStorage?: LakeStorage
  readonly storageControl?: NodeControl
}

/** Starts DuckDB with the extensions loaded. Downloads nothing. Throws LakeUnavailable. */
export async function openLakeTarget(
  options: LakeOptions,
  catalog: LakeCatalog,
): Promise<DuckLakeTarget> {
  const { extensionDirectory, lakeStorage: storage, storageControl, ...others } = options
  const { files: extensions, module } = findLakeExtensions(
    extensionDirectory,
    storage !== undefined,
  )
  const settings = {
    threads: '1',
    ducklake_retry_wait_ms: String(RETRY_WAIT_MS),
    ...storage?.clientSettings,
  }
  const reachesEndpoint = catalog.kind === 'endpoint'
  const remoteFolders = storage && [storage.formatUrl('')]
  const redirectPaths = storage && ((sql: string) => storage.redirectPaths(sql))
  const how = { redirectPaths, settings, extensions, module, reachesEndpoint, remoteFolders }
  const client = await openDuckDBTarget({ ...others, ...how }).catch((error: Error) => {
    throw new LakeUnavailable('loaded', error.message)
  })
  return new DuckLakeTarget({
    client,
    catalog,
    storage,
    storageControl,
    extensionVersion: await queryDuckLakeVersion(client),
  })
}

async function queryDuckLakeVersion(client: {
  readonly loadedVersion: (extension: string) => Promise<string | undefined>
}): Promise<string> {
  return (await client.loadedVersion('ducklake')) || 'of unknown version'
}
