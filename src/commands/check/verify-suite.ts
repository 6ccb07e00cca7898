import { DEFAULT_SUITE_FOLDER } from '../../config/options/check.js'
import { accountForFiles } from '../../runner/input/input-ledger.js'
import { requireSecrets } from '../shared/inputs/one-case.js'
import type { CheckJob } from './check-job.js'
import { type CheckRequest, isPartial } from './check-request.js'
import { prepareSuiteCases, toPortablePath } from './corpus-cases.js'
import { addUnrecordedFiles } from './current-cases.js'
import { checkSuite } from './expectations/check-suite.js'
import { rejectDivergedNodes } from './expectations/diverged-nodes.js'
import type { Manifest } from './expectations/suite/manifest.js'
import { readCases, readRecording, writeSuite } from './expectations/suite/suite-folder.js'
import { describeSkippedFaultCases, requireFaultCommands, selectByFaults } from './fault-cases.js'
import { recordAndWrite } from './record-and-write.js'
import { applyRecordedSettings, listChangedSettings } from './recorded-settings.js'
import { selectCases } from './select-cases.js'
import { describeGainedFeatures, listSkippedSuiteBasics } from './unsupported-features.js'
import { readPrevious } from './update-suite.js'

/**
 * Prepares a job that runs with the suite's recorded settings: a check, or an update of some cases.
 * A damaged file is reported before any target is opened. Throws UsageError.
 */
export async function prepareVerification(
  request: CheckRequest,
  manifest: Manifest,
): Promise<CheckJob> {
  const { flags, search } = request
  const { expected: source, strict: isStrict, update, bail } = flags
  const stored = readCases(source, manifest).map((one) => ({
    ...one,
    ...(update
      ? (readPrevious(source, one) ?? { expectations: new Map() })
      : readRecording(source, one, manifest)),
  }))
  const { all, skipped, inputs } = await addUnrecordedFiles(stored, manifest)
  const { part = 1, of = 1 } = search.shard ?? {}
  const { faults = [] } = search
  const named = selectCases(all, request)
  const allowed = selectByFaults(named, faults, { manifest, all })
  const wanted = allowed.filter((_, at) => (at + 1) % of === part % of)
  for (const { name, plan } of wanted) requireSecrets(name, plan.steps)
  return async (opened, { emit, secrets }) => {
    const context = applyRecordedSettings(opened, manifest, request, emit)
    const changedSettings = listChangedSettings(manifest, context, update)
    requireFaultCommands(faults, context.sides.subject)
    const runnable = await prepareSuiteCases(wanted, context, emit)
    // The variant of an edited file replaces the stored one.
    const fresh = new Set(runnable.cases.flatMap((one) => (one.isUnrecorded ? one.name : [])))
    const selected = runnable.cases.filter((one) => one.isUnrecorded || !fresh.has(one.name))
    // A new corpus file that cannot run makes the job inconclusive, unless the recording skipped it too.
    for (const [workload, because] of Object.entries(runnable.skipped))
      if (!(workload in skipped))
        emit({ type: 'case-not-run', workload, index: 0, because, isLeftOut: false })
    const started = {
      source,
      isStrict,
      isPartial: isPartial(flags),
      cases: selected.length,
      shard: part,
      ...(changedSettings.length > 0 && { changedSettings }),
    }
    emit({ type: 'checks-started', mode: update ? 'update' : 'check', ...started })
    if (allowed.length < named.length)
      emit(describeSkippedFaultCases(named.length - allowed.length, manifest))
    const rest = Object.entries(skipped).filter(
      ([file]) => !selected.some(({ id, isUnrecorded }) => isUnrecorded && id.workload === file),
    )
    for (const [workload, because] of isPartial(flags) ? [] : rest)
      emit({ type: 'case-not-run', workload, index: 0, because, isLeftOut: true })
    // Only one shard reports them, so that merged reports count them once.
    if (!isPartial(flags) && part === 1) {
      for (const { skipped: files } of inputs) if (files.length > 0) emit(accountForFiles(files))
      const gained = await describeGainedFeatures(
        manifest,
        context,
        opened.sides.profile.capabilities,
      )
      for (const event of [...listSkippedSuiteBasics(request.workloads, skipped), ...gained])
        emit(event)
    }
    const suiteFlags = toPortablePath(source) === DEFAULT_SUITE_FOLDER ? [] : ['--expected', source]
    if (faults.length > 0) suiteFlags.push('--faults', faults.join())
    if (!update) return checkSuite({ all, selected, bail, suiteFlags }, context, emit)
    const toRecord = selected.map(({ expectations, isOutdated, old: _, ...one }) =>
      one.isUnrecorded
        ? { ...one, origin: 'fixed' as const }
        : { ...one, origin: 'stored' as const, previous: { expectations, isOutdated } },
    )
    await recordAndWrite(toRecord, { request, context, emit, secrets }, (cases) => {
      const acceptsDivergence = flags.acceptDivergence || manifest.acceptsDivergence
      const suite = new Map([...stored, ...cases].map((one) => [one.name, one.expectations]))
      if (!acceptsDivergence) rejectDivergedNodes([...suite.values()])
      writeSuite(source, {
        settings: {
          ...manifest,
          acceptsDivergence,
          skipped: Object.fromEntries(rest.filter(([name]) => name in manifest.skipped)),
        },
        cases,
        kept: manifest.cases,
      })
    })
  }
}
