import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseTargetSpec } from '../../src/config/target-spec.js'
import type { Oracle } from '../../src/core/verdict.js'
import { buildTrialSettings } from '../../src/runner/build-trial-settings.js'
import { getDuckDBCacheFolder } from '../../src/runner/open-targets/duckdb-side.js'
import { type OpenedSides, openSides } from '../../src/runner/open-targets/sides.js'
import { ORACLES } from '../../src/runner/registry.js'
import { filterSupportedOracles } from '../../src/runner/supported.js'
import { formatRelease, type Release } from './releases.js'

/** A statement that hangs while it computes uses up the budget, so the timeout is shorter than in a normal run. */
export const SETTINGS = buildTrialSettings(10_000)

export interface OpenedRelease extends Pick<OpenedSides, 'sides' | 'close'> {
  readonly oracles: readonly Oracle[]
}

/** Opens a release as the subject. The first call installs it into goldeneye's cache. */
export async function openRelease(release: Release, reference: string): Promise<OpenedRelease> {
  const isLake = release.product === 'ducklake'
  const specs = {
    reference: parseTargetSpec(reference, '--reference'),
    subject: parseTargetSpec(isLake ? 'ducklake' : formatRelease(release), '--subject'),
    passwords: new Map(),
    extensionDirectory: isLake ? installLakeExtensions(release.version) : undefined,
  }
  const { sides, close } = await openSides(specs, () => {})
  return { sides, close, oracles: filterSupportedOracles(ORACLES, sides, () => {}) }
}

/** PyPI has every release of the extensions. The folder gets its name only when it is complete. */
function installLakeExtensions(version: string): string {
  const folder = join(dirname(getDuckDBCacheFolder()), 'real-bugs', `ducklake-${version}`)
  if (existsSync(folder)) return folder
  mkdirSync(dirname(folder), { recursive: true })
  const partial = mkdtempSync(`${folder}-`)
  const packages = ['ducklake', 'postgres-scanner'].map(
    (name) => `duckdb-extension-${name}==${version}`,
  )
  const options = ['--quiet', '--no-deps', '--disable-pip-version-check', '--target', partial]
  try {
    execFileSync('python3', ['-m', 'pip', 'install', ...options, ...packages], { stdio: 'pipe' })
    renameSync(partial, folder)
  } finally {
    rmSync(partial, { recursive: true, force: true })
  }
  return folder
}
