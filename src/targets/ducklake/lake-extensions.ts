import {
  closeSync,
  existsSync,
  fstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readSync,
} from 'node:fs'
import { join } from 'node:path'
import { UsageError } from '../../core/errors.js'
import { quoteString } from '../../sql/identifiers.js'
import { DuckDBChild } from '../duckdb/child-process.js'
import { findExtensionFiles, findLoadableExtensions } from '../duckdb/extension-files.js'
import { listInstalledDuckDBs } from '../duckdb/installed.js'
import { prepareLibraryEnvironment } from '../duckdb/other-versions.js'
import { detectDuckDBPlatform } from '../duckdb/platform.js'

/** The extensions of the DuckLake client cannot be installed, found or loaded. */
export class LakeUnavailable extends UsageError {
  constructor(action: 'installed' | 'loaded', reason: string) {
    super(
      `the ducklake extension cannot be ${action}: ${reason.split('\n')[0]}`,
      'name the folder that holds ducklake.duckdb_extension and postgres_scanner.duckdb_extension (for S3, also httpfs.duckdb_extension) with --extension-dir, see docs/guides/ducklake-client.md',
    )
  }
}

/** The client itself, and the extension that reaches a catalog over the PostgreSQL protocol. */
const EXTENSIONS = ['ducklake', 'postgres_scanner']
const INSTALL_MS_MAX = 300_000

export interface LakeExtensions {
  readonly files: readonly string[]
  /** The DuckDB release that they were built for, unless that is a development build. */
  readonly release?: string
  /** The installed DuckDB package that loads them, unless it is the bundled one. */
  readonly module?: string
  /** The DuckDB release that they need, such as `1.5.0`, if no installed package has it. */
  readonly missingRelease?: string
}

/** Finds the extensions in a folder, and the DuckDB that they were built for. Throws LakeUnavailable. */
export function findLakeExtensions(folder: string, usesS3 = false): LakeExtensions {
  const names = listExtensions(usesS3)
  const loadable = findLoadableExtensions(folder, names)
  const found =
    loadable.kind === 'found' ? loadable : (findNewestRelease(folder, names) ?? loadable)
  if (found.kind === 'missing') throw new LakeUnavailable('loaded', found.reason)
  const { files } = found
  const release = readRelease(files[0] as string)
  const installed = listInstalledDuckDBs().find(({ version }) => version.split('-')[0] === release)
  return installed
    ? { files, release, module: installed.module }
    : { files, release, missingRelease: release }
}

function listExtensions(usesS3 = false): readonly string[] {
  return usesS3 ? [...EXTENSIONS, 'httpfs'] : EXTENSIONS
}

/** Searches the layouts of INSTALL and of pip. */
function findNewestRelease(folder: string, names: readonly string[]) {
  return [folder, join(folder, 'duckdb_extension_ducklake', 'extensions')]
    .flatMap((parent) => (existsSync(parent) ? readdirSync(parent) : []))
    .filter((name) => /^v\d/.test(name))
    .sort((a, b) => b.localeCompare(a, 'en', { numeric: true }))
    .map((version) =>
      findExtensionFiles(folder, names, { version, platform: detectDuckDBPlatform() }),
    )
    .find(({ kind }) => kind === 'found')
}

/** The field of an extension's footer that names its DuckDB version. */
const VERSION_FIELD = { bytesFromEnd: 352, length: 32 }

function readRelease(file: string): string | undefined {
  const field = Buffer.alloc(VERSION_FIELD.length)
  const descriptor = openSync(file, 'r')
  try {
    const position = Math.max(0, fstatSync(descriptor).size - VERSION_FIELD.bytesFromEnd)
    readSync(descriptor, field, 0, field.length, position)
  } finally {
    closeSync(descriptor)
  }
  return /^v(\d+\.\d+\.\d+)/.exec(field.toString('latin1'))?.[1]
}

interface ReleaseToLoad {
  readonly version: string
  /** Undefined for the bundled release. */
  readonly library: string | undefined
}

export interface InstallOptions {
  readonly folder: string
  readonly usesS3?: boolean
  /** A URL or folder that replaces DuckDB's own repository. */
  readonly repository?: string
  readonly httpProxy?: string
  readonly onInstall: () => void
  /** The DuckDB release to install them for, such as `2.0.0`. Default: each installed DuckDB in turn. */
  readonly release?: ReleaseToLoad
}

/** Runs DuckDB's INSTALL unless the folder already has the extensions. Throws LakeUnavailable. */
export async function installLakeExtensions(options: InstallOptions): Promise<void> {
  const { folder, release } = options
  const names = listExtensions(options.usesS3)
  const present = release
    ? findExtensionFiles(folder, names, {
        version: `v${release.version}`,
        platform: detectDuckDBPlatform(),
      })
    : findLoadableExtensions(folder, names)
  if (present.kind === 'found') return
  options.onInstall()
  const failures: string[] = []
  const modules = release ? [undefined] : listInstalledDuckDBs().map(({ module }) => module)
  for (const module of modules) {
    try {
      return await runInstall(module, options)
    } catch (error) {
      failures.push((error as Error).message.replaceAll(/(?<=:\/\/)[^/\s]*@/g, ''))
    }
  }
  throw new LakeUnavailable('installed', failures[0] ?? 'no DuckDB is installed')
}

/** Unsigned extensions are not allowed here, so DuckDB verifies each download. */
async function runInstall(module: string | undefined, options: InstallOptions): Promise<void> {
  const { folder, repository, httpProxy } = options
  mkdirSync(folder, { recursive: true })
  const creation = { extension_directory: folder, ...(httpProxy && { http_proxy: httpProxy }) }
  const library = options.release?.library
  const child = await DuckDBChild.start({
    library,
    environment: library === undefined ? undefined : prepareLibraryEnvironment(library, folder),
    module,
    creation,
    global: {},
    folders: undefined,
    reusesPrepared: false,
  })
  const timer = setTimeout(() => void child.kill('the download took too long'), INSTALL_MS_MAX)
  try {
    const source = repository ? ` FROM ${quoteString(repository)}` : ''
    const sql = listExtensions(options.usesS3)
      .map((name) => `FORCE INSTALL ${name}${source}`)
      .join('; ')
    await child.request({ op: 'open', session: 1, schema: 'main' })
    const { reply } = await child.send([{ session: 1, sql, params: [], delivery: 'simple' }]).last
    const last = reply.outcomes.at(-1)
    if (last?.kind === 'error') throw new Error(last.message)
  } finally {
    clearTimeout(timer)
    await child.kill()
  }
}
