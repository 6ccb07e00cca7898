import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

/**
 * Finds the folder with goldeneye's package.json, from the sources or from dist/. Undefined if
 * there is none.
 */
export function findPackageFolder(): string | undefined {
  for (let folder = dirname(fileURLToPath(import.meta.url)); ; folder = dirname(folder)) {
    if (isPackage(join(folder, 'package.json'))) return folder
    if (folder === dirname(folder)) return undefined
  }
}

function isPackage(file: string): boolean {
  try {
    return (JSON.parse(readFileSync(file, 'utf8')) as { name?: unknown }).name === 'goldeneye'
  } catch {
    return false
  }
}

/** The compiled file of one of goldeneye's own programs. Tests recompile it first if a source is newer. */
export function resolveCompiledProgram(source: string): string {
  return join(findPackageFolder() ?? '.', 'dist', source.replace(/\.ts$/, '.js'))
}

/**
 * Node arguments that let such a program resolve its packages without inheriting the environment.
 * Yarn PnP needs them, because it keeps packages in archives.
 */
export function buildYarnPnpArguments(): string[] {
  if (process.versions.pnp === undefined) return []
  const hooks = createRequire(import.meta.url).resolve('pnpapi')
  const loader = pathToFileURL(join(dirname(hooks), '.pnp.loader.mjs')).href
  return ['--require', hooks, '--no-warnings', '--experimental-loader', loader]
}
