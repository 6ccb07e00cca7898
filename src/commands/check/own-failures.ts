import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { SUITE_MANIFEST } from '../../core/case.js'
import type { Excuse } from '../../core/excuse.js'
import { buildNote } from '../../report/note.js'
import type { OpenRun } from '../../runner/lifecycle/run.js'
import type { OwnFailure } from '../../runner/own-failures.js'
import { type CheckRequest, isFullUpdate } from './check-request.js'
import { printManifest, readManifest } from './expectations/suite/manifest.js'
import { replaceSuiteFiles } from './expectations/suite/suite-lock.js'

/**
 * Makes a check accept the failures of goldeneye's own requests that the suite has recorded. Call the returned
 * function once the job is done: an update then records them, including those of its cleanup.
 */
export function followOwnFailures(
  { failures, record }: OpenRun,
  { flags, kept }: CheckRequest,
): () => void {
  failures.findExcuse = (one) =>
    flags.update ? { reason: 'recorded', evidence: one.key } : findExcuse(one, kept?.ownFailures)
  const store = (all: readonly OwnFailure[]): void => {
    // The probe has asked again, so a failure that it saw once must not excuse a later one.
    const keys = all.flatMap(({ key, phase, isLasting }) =>
      phase !== 'startup' || isLasting ? key : [],
    )
    for (const { key } of all) {
      const how = keys.includes(key) ? 'which the suite accepts' : 'but only once'
      record.emit(buildNote(flags.expected, `goldeneye's own request failed (${key}), ${how}`))
    }
    const manifest = readManifest(join(flags.expected, SUITE_MANIFEST))
    const earlier = isFullUpdate(flags) ? [] : (manifest.ownFailures ?? [])
    const ownFailures = [...new Set([...earlier, ...keys])].sort()
    if (ownFailures.join() === manifest.ownFailures?.join()) return
    const text = printManifest({ ...manifest, ownFailures }, manifest.cases)
    replaceSuiteFiles(flags.expected, new Map([[SUITE_MANIFEST, text]]), [])
  }
  return () => {
    // An update that has recorded nothing leaves no suite.
    if (flags.update && existsSync(join(flags.expected, SUITE_MANIFEST))) failures.onEnd = store
  }
}

function findExcuse(
  { key, phase, isLasting, outcome }: OwnFailure,
  recorded: readonly string[] | undefined,
): Excuse | undefined {
  if (recorded?.includes(key)) return { reason: 'recorded', evidence: key }
  const mayBeOld = isLasting || (phase !== 'startup' && outcome.kind !== 'unknown')
  return !recorded && mayBeOld
    ? { reason: 'unrecorded', evidence: `the suite's format could not record ${key}` }
    : undefined
}
