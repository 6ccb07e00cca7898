import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { assert } from '../../core/errors.js'
import { detectMachine, formatBindingsPackage } from './platform.js'

const PACKAGE = '@duckdb/node-api'

/** A DuckDB that npm has installed. */
export interface InstalledDuckDB {
  /** The package version, such as `1.5.6-r.1`. */
  readonly version: string
  /** The file to require instead of `@duckdb/node-api`; undefined for the bundled DuckDB. */
  readonly module: string | undefined
}

/** The version of the DuckDB that is installed, without starting one. */
export function readBundledDuckDBVersion(): string {
  const root = resolvePackageRoot(PACKAGE)
  const { version } = readPackageManifest(root)
  assert(typeof version === 'string', `${root} has no version`)
  return version
}

/** The package with DuckDB's library for this machine, such as `@duckdb/node-bindings-linux-x64`. */
export function findBindingsPackage(): string {
  return formatBindingsPackage(detectMachine())
}

/**
 * Lists the bundled DuckDB and any installed under an alias, as by `npm install
 * duckdb-155@npm:@duckdb/node-api@1.5.5-r.5`.
 */
export function listInstalledDuckDBs(): readonly InstalledDuckDB[] {
  const modules = dirname(dirname(resolvePackageRoot(PACKAGE)))
  const others = readdirSync(modules).filter((name) => name.startsWith('duckdb-'))
  return [
    { version: readBundledDuckDBVersion(), module: undefined },
    ...others.flatMap((name) => {
      const root = join(modules, name)
      const { name: original, version, main = 'index.js' } = readPackageManifest(root)
      if (original !== PACKAGE || version === undefined) return []
      return [{ version, module: join(root, main) }]
    }),
  ]
}

function resolvePackageRoot(name: string): string {
  const entry = createRequire(import.meta.url).resolve(name)
  return entry.slice(0, entry.lastIndexOf(join(name, '')) + name.length)
}

interface Manifest {
  readonly name?: string
  readonly version?: string
  readonly main?: string
}

function readPackageManifest(root: string): Manifest {
  const file = join(root, 'package.json')
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Manifest) : {}
}
