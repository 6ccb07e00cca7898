import { statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { UsageError } from '../../core/errors.js'
import { countFailing, summarizeChecks } from '../../report/checks/check-summary.js'
import { EVENTS_FILE } from '../../report/event-log.js'
import { readEvents } from '../../report/read-events.js'
import { findRunFolders } from '../../report/runs.js'
import type { CheckRequest } from './check-request.js'
import { toPortablePath } from './corpus-cases.js'
import type { SuiteCase } from './expectations/suite/suite-folder.js'

/** Returns the cases that the user asked for, in the order of the suite. Throws UsageError if that is none. */
export function selectCases<Case extends SuiteCase>(
  all: readonly Case[],
  request: CheckRequest,
): readonly Case[] {
  const { only = [], lastFailed, expected } = request.flags
  if (lastFailed) return selectLastFailed(all, request)
  const unknown = only.find((given) => !all.some((one) => isNamed(one, given, expected)))
  if (unknown !== undefined)
    throw new UsageError(
      `${expected} has no case "${unknown}"`,
      `name a case as check prints it, such as ${all[0]?.name}, or a folder of the suite, or a file of its corpus`,
    )
  return only.length === 0
    ? all
    : all.filter((one) => only.some((given) => isNamed(one, given, expected)))
}

function isNamed({ name, id }: SuiteCase, given: string, folder: string): boolean {
  const path = toPortablePath(given)
  const stem = path.replace(/\.(?:case\.sql|expected)$/, '')
  // `corpus` selects the corpus cases, although the whole suite is stored below that folder.
  const isInSuite = `${path}/`.startsWith(`${toPortablePath(folder)}/`)
  const names = isInSuite ? [name, toPortablePath(join(folder, name))] : [name]
  return (
    names.some((one) => `${one}/`.startsWith(`${stem}/`)) ||
    `${id.workload}/`.startsWith(`${path}/`)
  )
}

/** Goes by the latest result of each case, so that checking one case does not forget the other failures. */
function selectLastFailed<Case extends SuiteCase>(
  all: readonly Case[],
  { flags, output }: CheckRequest,
): readonly Case[] {
  const isWanted = new Map<string, boolean>()
  for (const folder of listRunsNewestFirst(output.out)) {
    const checks = readChecks(folder)
    if (!checks || resolve(checks.source) !== resolve(flags.expected)) continue
    for (const { name, counts } of checks.cases.filter((one) => !isWanted.has(one.name))) {
      const hasNews =
        flags.update === true && checks.mode === 'check' && counts.fixed + counts.changed > 0
      isWanted.set(name, hasNews || counts.unrecorded > 0 || countFailing(counts, checks) > 0)
    }
    const unchecked = all.filter(({ name }) => !isWanted.has(name))
    // The case that stopped the server has no result.
    if (checks.death !== undefined) for (const { name } of unchecked) isWanted.set(name, true)
    if (unchecked.length === 0) break
  }
  const selected = all.filter(({ name }) => isWanted.get(name))
  if (selected.length > 0) return selected
  throw new UsageError(
    isWanted.size > 0
      ? 'there is nothing to run, because no case failed when it was last checked'
      : `${output.out} has no earlier check of ${flags.expected}`,
    'run check without --last-failed',
  )
}

/** The names of run folders are too coarse to order runs that start in the same second. */
function listRunsNewestFirst(out: string): readonly string[] {
  return findRunFolders(out)
    .map((folder) => ({ folder, endedMs: statSync(join(folder, EVENTS_FILE)).mtimeMs }))
    .sort((one, other) => other.endedMs - one.endedMs)
    .map(({ folder }) => folder)
}

/** An update that did not finish wrote nothing, so its results do not count. */
function readChecks(folder: string): ReturnType<typeof summarizeChecks> {
  const checks = summarizeChecks(readEvents(join(folder, EVENTS_FILE)))
  return checks?.mode === 'update' && !checks.accepted ? undefined : checks
}
