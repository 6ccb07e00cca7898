import { getCaseDisplayName } from '../../cases/import/load.js'
import { isLargeFile, type StepsPart } from '../../cases/import/stream/case-stream.js'
import { resolveReportsFolder } from '../../config/settings.js'
import type { SideSpecs } from '../../config/side-specs.js'
import type { NamedCase } from '../../runner/cases/prepare-cases.js'
import { accountForFiles } from '../../runner/input/input-ledger.js'
import type { RunOutcome } from '../../runner/lifecycle/run-record.js'
import { anonymiseLoadedCase } from '../shared/inputs/anonymised.js'
import { describeBrokenFile } from '../shared/inputs/case-files.js'
import { loadInputs } from '../shared/inputs/load-inputs.js'
import { applyOriginalTargets, requireSecrets } from '../shared/inputs/one-case.js'
import type { CommandOptions } from '../shared/options.js'
import { addFaultsToCases } from './add-faults.js'
import { type LargeFile, openLargeFile, type WindowOptions } from './files/large-file.js'
import { type ReplayFilesOptions, replayFiles } from './files/replay-files.js'
import { executeWithLakeClients } from './lake-clients.js'
import { resolveReplaySettings } from './replay-run.js'

export type ReplayOptions = CommandOptions<'replay'>

export interface ReplayHooks extends WindowOptions {
  /** Validates that the cases can be inspected on these sides, before anything is opened. Throws UsageError. */
  readonly prepareInspection?: (
    cases: readonly NamedCase[],
    specs: SideSpecs,
  ) => ReplayFilesOptions['inspect']
}

/** Runs existing cases, SQL files, traces and logs on both sides. Throws UsageError and TargetLost. */
export async function replayInputs(
  words: readonly string[],
  given: ReplayOptions,
  { prepareInspection, ...windows }: ReplayHooks = {},
): Promise<RunOutcome> {
  // Inspecting, anonymizing and faults need the whole case in memory, so large files are not streamed.
  const isWhole =
    prepareInspection !== undefined || given.anonymize !== undefined || given.faults !== undefined
  const {
    cases: entries,
    streamed,
    skipped,
  } = await loadInputs(words, {
    ...given,
    reports: resolveReportsFolder(given),
    isStreamed: async (file) => !isWhole && isLargeFile(file, { ...given, ...windows }),
  })
  const files = [...entries.map(({ file }) => file), ...streamed]
  const options = applyOriginalTargets(files, given)
  const settings = resolveReplaySettings(options)
  const reading = {
    ...options,
    ...windows,
    quiet: settings.output.isQuiet,
    environment: process.env,
  }
  const broken = entries.flatMap(({ file, broken: error }) => (error ? [{ file, error }] : []))
  // A broken file in a folder does not stop the others.
  for (const { file, error } of broken)
    if (words.includes(file) || broken.length === files.length) throw error
  const cases = entries.flatMap(({ file, loaded }): readonly NamedCase[] => {
    if (!loaded) return []
    // A volatile variant is read from the file again, so it would not be anonymized.
    const path = options.anonymize === undefined ? file : undefined
    const name = getCaseDisplayName(file)
    return [{ name, path, loaded: anonymiseLoadedCase(loaded, options.anonymize) }]
  })
  const large: LargeFile[] = []
  for (const file of streamed) {
    const see = ({ steps, lines }: StepsPart) => requireSecrets(file, steps, lines)
    large.push(await openLargeFile(file, { ...reading, see }))
  }
  for (const { name, loaded } of cases) requireSecrets(name, loaded.case.plan.steps, loaded.lines)
  const inspect = prepareInspection?.(cases, settings.specs)
  const names = [...cases, ...large].map(({ name }) => name)
  const plan = { verb: 'replay', cases: names, loaded: cases.map(({ loaded }) => loaded) }
  return executeWithLakeClients(settings, plan, async (run, lake) => {
    for (const [at, { file, error }] of broken.entries()) {
      const about = { workload: file, index: names.length + at, isLeftOut: false }
      run.record.emit({ type: 'case-not-run', ...about, ...describeBrokenFile(file, error) })
    }
    if (skipped.length > 0) run.record.emit(accountForFiles(skipped))
    const withFaults = addFaultsToCases(cases, options.faults, run.opened.sides.subject)
    return replayFiles({ cases: withFaults, large }, run, { ...windows, inspect, lake, reading })
  })
}
