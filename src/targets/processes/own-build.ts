import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Build } from '../../core/build.js'
import { findPackageFolder } from '../../core/files/package-folder.js'

/** scripts/bundle.mjs replaces this name with the commit. It is not defined if the sources run directly. */
declare const BUILD_COMMIT: string | undefined

/** Identifies the goldeneye that is running. It never asks git, which would answer for the user's repository. */
export function readOwnBuild(): Build {
  const tool = readPackageVersion()
  return typeof BUILD_COMMIT === 'string' ? { tool, gitSha: BUILD_COMMIT } : { tool }
}

function readPackageVersion(): string {
  const folder = findPackageFolder()
  if (folder === undefined) return 'unknown'
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).version
}
