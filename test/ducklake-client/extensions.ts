import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'

/**
 * The newest DuckDB version for which the extensions are published. package.json installs it as
 * `duckdb-155`.
 */
const VERSION = '1.5.5'
const OF_LAKE = ['ducklake', 'postgres-scanner']
const DOWNLOAD_MS_MAX = 120_000

/** The folder with the extensions, or the reason why they are missing. */
export type Extensions = { readonly folder: string } | { readonly missing: string }

/**
 * Returns the folder in GOLDENEYE_EXTENSION_DIR. If it is unset, pip downloads the extensions once
 * into the user's cache.
 */
export function findExtensions(names: readonly string[] = OF_LAKE): Extensions {
  const named = process.env.GOLDENEYE_EXTENSION_DIR
  if (named) return { folder: named }
  const cache = process.env.XDG_CACHE_HOME || join(homedir(), '.cache')
  const kind = names === OF_LAKE ? '' : `${names.join('-')}-`
  const folder = join(cache, 'goldeneye', `duckdb-extensions-${kind}${VERSION}`)
  return existsSync(folder) ? { folder } : download(folder, names)
}

/**
 * Test files may download concurrently, so this installs into a temporary folder and renames it
 * when complete.
 */
function download(folder: string, names: readonly string[]): Extensions {
  mkdirSync(dirname(folder), { recursive: true })
  const made = mkdtempSync(`${folder}-`)
  const packages = names.map((name) => `duckdb-extension-${name}==${VERSION}`)
  const options = ['--quiet', '--no-deps', '--disable-pip-version-check', '--target', made]
  const pip = ['-m', 'pip', 'install', ...options, ...packages]
  const { status, stderr, error } = spawnSync('python3', pip, {
    encoding: 'utf8',
    timeout: DOWNLOAD_MS_MAX,
  })
  if (status === 0 && !existsSync(folder)) renameSync(made, folder)
  else rmSync(made, { recursive: true, force: true })
  if (status === 0) return { folder }
  const reason = error?.message ?? stderr.trim().split('\n').at(-1) ?? `pip ended with ${status}`
  return { missing: `pip cannot get its extensions: ${reason}` }
}
