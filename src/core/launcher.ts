import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { quoteShellWord } from './shell-word.js'

/** The commands that start a project's own installation of goldeneye. */
export const LAUNCHERS = {
  npm: 'npx --no-install goldeneye',
  // npx refuses to run in a project whose `devEngines` names pnpm, which `pnpm init` writes.
  pnpm: 'pnpm exec goldeneye',
} as const

export type PackageManager = keyof typeof LAUNCHERS

/** Decides by the nearest lockfile in the repository, because a workspace has one only in its root. */
function detectPackageManager(folder: string): PackageManager {
  const has = (name: string): boolean => existsSync(join(folder, name))
  if (has('pnpm-lock.yaml')) return 'pnpm'
  if (has('package-lock.json') || has('.git') || dirname(folder) === folder) return 'npm'
  return detectPackageManager(dirname(folder))
}

function getWorkingFolder(): string {
  try {
    return process.cwd()
  } catch {
    return '.' // The folder was deleted, which must not make an import fail.
  }
}

export const PACKAGE_MANAGER: PackageManager = detectPackageManager(getWorkingFolder())

/** The start of every command that goldeneye prints. */
export const LAUNCHER: string = LAUNCHERS[PACKAGE_MANAGER]

/** Formats a goldeneye command that can be pasted into a POSIX shell. Use it for any command with a variable part. */
export function formatCommand(...words: readonly string[]): string {
  return [LAUNCHER, ...words.map(quoteShellWord)].join(' ')
}
