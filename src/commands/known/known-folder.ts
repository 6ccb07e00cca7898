import { existsSync } from 'node:fs'
import { resolveSetting } from '../../config/options/resolve.js'
import { findBaselineRun } from '../../config/settings.js'
import { clock } from '../../config/surroundings.js'
import type { Oracle } from '../../core/verdict.js'
import type { EventBody } from '../../report/events.js'
import type { OpenedSides } from '../../runner/open-targets/sides.js'
import type { KnownCase } from '../../triage/excuse/known/known-case.js'
import { KnownDifferences } from '../../triage/excuse/known/known-differences.js'
import { selectApplicableKnown } from '../../triage/excuse/known/known-events.js'
import { KNOWN_FOLDER, loadKnown } from '../../triage/excuse/known/load.js'
import type { RunOptions } from '../shared/options.js'
import { readRunAsKnownCases } from './known-case.js'

export type KnownFolder = Awaited<ReturnType<typeof readKnownFolder>>

export function resolveKnownFolder(flags: RunOptions, configured: string | undefined): string {
  const named = resolveSetting('known', typeof flags.known === 'string' ? flags : {})
  return typeof named === 'string' ? named : (configured ?? KNOWN_FOLDER)
}

/**
 * Loads a folder's known differences. The default folder, corpus/known, may be missing. Throws
 * UsageError with file and line.
 */
export async function loadKnownIfPresent(folder: string): Promise<readonly KnownCase[]> {
  return folder === KNOWN_FOLDER && !existsSync(folder) ? [] : loadKnown(folder)
}

/** Loads all known differences for a run: those in the folder, plus the findings of the baseline run. */
export async function readKnownFolder(flags: RunOptions, configured: string | undefined) {
  const earlier = findBaselineRun(flags)
  const before = earlier === undefined ? [] : readRunAsKnownCases(earlier)
  if (flags.known === false)
    return earlier === undefined ? undefined : { folder: earlier, all: before }
  const folder = resolveKnownFolder(flags, configured)
  return { folder, all: [...(await loadKnownIfPresent(folder)), ...before] }
}

export function startKnown(
  read: KnownFolder,
  { sides }: Pick<OpenedSides, 'sides'>,
  {
    oracles,
    emit,
  }: { readonly oracles: readonly Oracle[]; readonly emit: (event: EventBody) => void },
): KnownDifferences {
  if (!read || read.all.length === 0) return new KnownDifferences([])
  const place = { subject: sides.subject.facts, oracles: oracles.map(({ name }) => name) }
  const { differences, event } = selectApplicableKnown({ ...read, place, today: getTodayIsoDate() })
  emit(event)
  return differences
}

export function getTodayIsoDate(): string {
  return new Date(clock.nowMs()).toISOString().slice(0, 10)
}
