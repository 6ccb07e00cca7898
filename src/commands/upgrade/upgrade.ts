import { toDuckDBTargetName } from '../../config/target-spec.js'
import { UsageError } from '../../core/errors.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { getBundledDuckDBVersion } from '../../runner/open-targets/own-version.js'
import type { CommandOptions } from '../shared/options.js'
import { withVersionFlagNames } from './own-flags.js'

export type UpgradeFlags = CommandOptions<'upgrade'>

/**
 * `goldeneye upgrade [file...]`: replays files, or runs generated cases, on two DuckDB versions.
 * Returns the exit code.
 */
export async function runUpgradeCommand(
  files: readonly string[],
  { from, to = '', duration, seed, speed = true, ...flags }: UpgradeFlags,
): Promise<number> {
  if (from === 'none')
    throw new UsageError(
      '--from none leaves nothing to compare with',
      'Pass a version, or omit --from.',
    )
  const sides = {
    reference: from === undefined ? 'duckdb' : toDuckDBTargetName(from),
    subject: toDuckDBTargetName(to),
  }
  if (files.length === 0) {
    const { searchForBugs } = await import('../run/run.js')
    const search = { ...(duration && { duration }), ...(seed && { seed }) }
    return runOnVersions(
      sides,
      async () => (await searchForBugs({ ...flags, ...sides, ...search })).exitCode,
    )
  }
  const unused = duration !== undefined ? '--duration' : seed !== undefined ? '--seed' : undefined
  if (unused)
    throw new UsageError(
      `${unused} applies only to generated queries, but files were given`,
      'Omit either the flag or the files.',
    )
  const { replayInputs } = await import('../replay/replay.js')
  return runOnVersions(
    sides,
    async () =>
      (await replayInputs(files, { ...flags, ...sides }, { upgrade: { speed } })).exitCode,
  )
}

/**
 * Runs the comparison and adds a note if both sides had the same version. That is not an error,
 * because it is normal in CI.
 */
async function runOnVersions(
  { reference, subject }: { readonly reference: string; readonly subject: string },
  compare: () => Promise<number>,
): Promise<number> {
  const exitCode = await withVersionFlagNames(compare)
  const version = resolveDuckDBVersion(reference)
  if (version !== undefined && version === resolveDuckDBVersion(subject))
    printStderrLine(`both sides were DuckDB ${version}, so no version difference could be detected`)
  return exitCode
}

function resolveDuckDBVersion(target: string): string | undefined {
  return target === 'duckdb' ? getBundledDuckDBVersion() : /^duckdb@([\d.]+)$/.exec(target)?.[1]
}
