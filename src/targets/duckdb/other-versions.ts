import { execFile } from 'node:child_process'
import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { UsageError } from '../../core/errors.js'
import { findBindingsPackage, readBundledDuckDBVersion } from './installed.js'

const INSTALL_MS_MAX = 300_000
/** Timeout for npm's first response, so that a missing network is reported quickly. */
const FETCH_MS_MAX = 5_000
/** Without this flag, even read-only npm commands fail if the project's `devEngines` names pnpm. */
const IGNORE_DEV_ENGINES = '--force'

/** npm does not have the version. Unlike a failed download, trying again does not help. */
export class UnpublishedVersion extends UsageError {}

export interface VersionsFolder {
  /** Holds other versions of DuckDB. It may be deleted at any time; they are then installed again. */
  readonly versions: string
  readonly onInstall: (folder: string) => void
  /** How long npm may take. */
  readonly msMax?: number
  /** The flag that named the version, for the error message if it cannot be installed. */
  readonly flag?: string
}

/**
 * Returns the library of a version such as `1.4.4`, installing it with npm on first use. Returns
 * undefined for the bundled version.
 */
export async function findOrInstallLibrary(
  version: string,
  { versions, onInstall, msMax, flag }: VersionsFolder,
): Promise<string | undefined> {
  if (readBundledDuckDBVersion().split('-')[0] === version) return undefined
  const bindings = findBindingsPackage()
  const folder = join(versions, version)
  const library = () => findCompleteLibrary(join(folder, 'node_modules', bindings))
  const present = library()
  if (present !== undefined) return present
  onInstall(folder)
  mkdirSync(versions, { recursive: true })
  // Install into a temporary folder and rename it, because another run may be installing the same version.
  const making = mkdtempSync(`${folder}-`)
  removeInterrupted(folder, making)
  try {
    await installBindings({ bindings, version, msMax, flag }, making)
    if (library() === undefined) {
      rmSync(folder, { recursive: true, force: true })
      renameSync(making, folder)
    }
  } finally {
    rmSync(making, { recursive: true, force: true })
  }
  const made = library()
  if (made !== undefined) return made
  throw new UsageError(
    `npm installed DuckDB ${version} without a library for this platform`,
    `check ${folder}, or ${formatLibraryHint(flag)}`,
  )
}

/** Removes stale temporary folders left by interrupted installs of the same version. */
function removeInterrupted(folder: string, making: string): void {
  const longAgo = statSync(making).mtimeMs - INSTALL_MS_MAX
  for (const name of readdirSync(dirname(folder))) {
    const path = join(dirname(folder), name)
    if (path.startsWith(`${folder}-`) && statSync(path).mtimeMs < longAgo)
      rmSync(path, { recursive: true, force: true })
  }
}

/** DuckDB's library in a folder. Its name may end in a version, as in `libduckdb.so.1.4`. */
function findCompleteLibrary(folder: string): string | undefined {
  if (!existsSync(folder)) return undefined
  return readdirSync(folder)
    .filter((name) => /^libduckdb\.(?:[\d.]+\.)?(?:so|dylib)(?:\.[\d.]+)?$/.test(name))
    .map((name) => join(folder, name))
    .find(isCompleteLibrary)
}

/** Detects a truncated library: an ELF file ends with its section table, whose offset is in the header. */
function isCompleteLibrary(file: string): boolean {
  const header = Buffer.alloc(64)
  const descriptor = openSync(file, 'r')
  const length = readSync(descriptor, header, 0, header.length, 0)
  closeSync(descriptor)
  if (header.toString('latin1', 0, 4) !== '\x7fELF') return length === header.length
  const sections = header.readUInt16LE(0x3a) * header.readUInt16LE(0x3c)
  return Number(header.readBigUInt64LE(0x28)) + sections <= statSync(file).size
}

interface Wanted {
  readonly bindings: string
  readonly version: string
  readonly msMax: number | undefined
  readonly flag: string | undefined
}

async function installBindings(wanted: Wanted, folder: string): Promise<void> {
  const { bindings, version, msMax } = wanted
  // Binding versions add a suffix to the DuckDB version: 1.4.4-r.4.
  const range = `${bindings}@>=${version}-0 <=${version}`
  const quiet = ['--no-audit', '--no-fund', '--no-package-lock', '--ignore-scripts']
  const args = ['install', ...quiet, '--prefix', folder, range]
  const options = { timeout: msMax ?? INSTALL_MS_MAX }
  const npm = promisify(execFile)
  const settings = join(folder, '.npmrc')
  try {
    // npm reads the .npmrc of the project that it installs into, so link the one from the user's project.
    const { stdout: project } = await npm('npm', ['prefix', IGNORE_DEV_ENGINES], options)
    symlinkSync(join(project.trim(), '.npmrc'), settings)
    // Do a quick dry run first. The download may take minutes, and npm retries an unreachable
    // registry for over a minute.
    await npm(
      'npm',
      [...args, '--dry-run', ...FAST_RETRY_FLAGS, `--fetch-timeout=${FETCH_MS_MAX}`],
      options,
    )
    // The dry run also succeeds offline if npm has cached the package's metadata.
    await npm('npm', [...args, ...FAST_RETRY_FLAGS], options)
  } catch (error) {
    throw buildInstallError(wanted, error as Error & { stderr?: string })
  } finally {
    rmSync(settings, { force: true })
  }
}

const FAST_RETRY_FLAGS = ['--fetch-retries=1', '--fetch-retry-mintimeout=500']

function buildInstallError(
  { bindings, version, flag }: Wanted,
  { stderr = '', message }: Error & { stderr?: string },
): UsageError {
  const library = formatLibraryHint(flag)
  // Offline, npm uses its cached metadata, and the `before` setting may hide new versions.
  if (/No matching version/.test(stderr) && !/with a date before/.test(stderr))
    return new UnpublishedVersion(
      `npm has no DuckDB ${version}`,
      `\`npm view ${bindings} versions\` lists the available versions; or ${library}`,
    )
  const reason = /^npm (?:error|ERR!) (?!(?:code|errno|syscall|path) )(.+)$/m.exec(stderr)?.[1]
  return new UsageError(
    `DuckDB ${version} cannot be installed: ${reason ?? message.split('\n')[0]}`,
    `npm needs network access for the first install; to work offline, ${library}`,
  )
}

function formatLibraryHint(flag = ''): string {
  return `name a library: ${flag} duckdb:path/to/libduckdb.so`.replace(':  ', ': ')
}

const LIST_MS_MAX = 15_000
const RELEASE = /^\d+\.\d+\.\d+(?=-|$)/

/**
 * Lists the versions available from npm, such as `1.4.4`. Offline, lists the bundled version and
 * those in the folder.
 */
export async function listAvailableVersions(folder: string): Promise<ReadonlySet<string>> {
  const installed = existsSync(folder) ? readdirSync(folder) : []
  const args = ['view', findBindingsPackage(), 'versions', '--json', '--fetch-retries=0']
  const listed = await promisify(execFile)('npm', [...args, IGNORE_DEV_ENGINES], {
    timeout: LIST_MS_MAX,
  }).then(
    ({ stdout }) => [JSON.parse(stdout) as string | string[]].flat(),
    () => installed.filter((name) => RELEASE.exec(name)?.[0] === name),
  )
  const releases = [readBundledDuckDBVersion(), ...listed].flatMap(
    (name) => RELEASE.exec(name)?.[0] ?? [],
  )
  return new Set(releases)
}

interface LibraryFile {
  /** The name under which the bindings look for DuckDB's library. */
  readonly name: string
  /** The environment variable that lists the folders to search first. */
  readonly searched: string
}

const LIBRARY: Partial<Record<NodeJS.Platform, LibraryFile>> = {
  linux: { name: 'libduckdb.so', searched: 'LD_LIBRARY_PATH' },
  darwin: { name: 'libduckdb.dylib', searched: 'DYLD_LIBRARY_PATH' },
}

function getPlatformLibraryFile(): LibraryFile {
  const here = LIBRARY[process.platform]
  if (here) return here
  throw new UsageError(
    'a DuckDB version other than the bundled one is supported only on Linux and macOS',
    'use duckdb',
  )
}

/**
 * Returns the environment that makes a process load this library. A file with a nonstandard name is
 * symlinked under `directory`.
 */
export function prepareLibraryEnvironment(
  file: string,
  directory: string,
): Readonly<Record<string, string>> {
  const path = resolve(file)
  if (!existsSync(path) || !statSync(path).isFile())
    throw new UsageError(
      `there is no library ${file}`,
      'give the path of a libduckdb.so from a DuckDB release',
    )
  const { name, searched } = getPlatformLibraryFile()
  if (basename(path) === name) return { [searched]: dirname(path) }
  const folder = mkdtempSync(join(directory, 'library-'))
  symlinkSync(path, join(folder, name))
  return { [searched]: folder }
}
