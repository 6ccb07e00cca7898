import { existsSync, readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { listInstalledDuckDBs } from './installed.js'
import { detectDuckDBPlatform } from './platform.js'

/** The extension files, or the reason why they are missing. */
export type ExtensionFiles =
  | { readonly kind: 'found'; readonly files: readonly string[] }
  | { readonly kind: 'missing'; readonly reason: string }

interface Installed {
  readonly version: string
  readonly platform: string
}

/**
 * The extension files that an installed DuckDB can load, and that DuckDB's module unless it is the
 * bundled one.
 */
export type LoadableExtensions =
  | Extract<ExtensionFiles, { kind: 'missing' }>
  | (Extract<ExtensionFiles, { kind: 'found' }> & { readonly module: string | undefined })

/**
 * An extension works with only one DuckDB version, so this tries the bundled DuckDB first and then
 * the other installed ones.
 */
export function findLoadableExtensions(
  folder: string,
  names: readonly string[],
): LoadableExtensions {
  const platform = detectDuckDBPlatform()
  let first: Extract<ExtensionFiles, { kind: 'missing' }> | undefined
  for (const { version, module } of listInstalledDuckDBs()) {
    const installed = { version: `v${version.split('-')[0]}`, platform }
    const found = findExtensionFiles(folder, names, installed)
    if (found.kind === 'found') return { ...found, module }
    first ??= found
  }
  return first ?? { kind: 'missing', reason: 'no DuckDB is installed' }
}

/** Looks in the folder itself, and in the subfolders that DuckDB and pip make for extensions. */
export function findExtensionFiles(
  folder: string,
  names: readonly string[],
  installed: Installed,
): ExtensionFiles {
  const found = names.map((name) =>
    listExtensionSearchFolders(folder, name, installed)
      .map((place) => join(place, `${name}.duckdb_extension`))
      .find((file) => existsSync(file)),
  )
  const missing = names.filter((_, index) => found[index] === undefined)
  if (missing.length === 0) {
    return { kind: 'found', files: found.flatMap((file) => file ?? []) }
  }
  const files = missing.map((name) => `${name}.duckdb_extension`).join(' and no ')
  const reason = `there is no ${files} for DuckDB ${installed.version} in ${folder}`
  const others = listExtensionVersions(folder, names)
  return {
    kind: 'missing',
    reason: others.length === 0 ? reason : `${reason}, which has ${others.join(' and ')}`,
  }
}

function listExtensionSearchFolders(
  folder: string,
  name: string,
  { version, platform }: Installed,
) {
  const root = resolve(folder)
  return [root, join(root, version, platform), join(getPipExtensionFolder(root, name), version)]
}

/** The folder that `pip install --target` makes for the package. */
function getPipExtensionFolder(root: string, name: string): string {
  return join(root, `duckdb_extension_${name}`, 'extensions')
}

/** The versions of DuckDB for which the folder has extensions, in DuckDB's layout or in pip's. */
function listExtensionVersions(folder: string, names: readonly string[]): readonly string[] {
  const root = resolve(folder)
  const parents = [root, ...names.map((name) => getPipExtensionFolder(root, name))]
  const found = parents.flatMap((parent) => (existsSync(parent) ? readdirSync(parent) : []))
  return [...new Set(found.filter((name) => /^v\d+\.\d+\.\d+$/.test(name)))].sort()
}
