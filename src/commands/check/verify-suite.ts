import type { EventBody } from '../../report/events.js'
import { createMasker } from '../../report/mask.js'
import { requireSecrets } from '../shared/inputs/one-case.js'
import type { CheckJob } from './check-job.js'
import { type CheckRequest, DEFAULT_SUITE_FOLDER, isPartial } from './check-request.js'
import { accountForSkippedInput, selectRunnable, toPortablePath } from './corpus-cases.js'
import { addUnrecordedFiles, type CurrentCase } from './current-cases.js'
import { checkSuite } from './expectations/check-suite.js'
import { recordSuite } from './expectations/record-suite.js'
import type { CheckContext } from './expectations/run-checks.js'
import type { Manifest } from './expectations/suite/manifest.js'
import { readCases, readExpectations, writeSuite } from './expectations/suite/suite-folder.js'
import { applyRecordedSettings } from './recorded-settings.js'
import { selectCases } from './select-cases.js'
import { maskNotes, readPrevious } from './update-suite.js'

/**
 * Prepares a job that runs with the suite's recorded settings: a check, or an update of some cases.
 * A damaged file is reported before any target is opened. Throws UsageError.
 */
export async function prepareVerification(
  request: CheckRequest,
  manifest: Manifest,
): Promise<CheckJob> {
  const { flags, search, runs } = request
  const { expected: source, strict: isStrict, update, bail } = flags
  const stored = readCases(source, manifest).map((one) => ({
    ...one,
    expectations: update
      ? (readPrevious(source, one.name) ?? new Map())
      : readExpectations(source, one.name, manifest.cases[one.name]?.checks),
  }))
  const { all, skipped, inputs } = await addUnrecordedFiles(stored, manifest)
  const { part = 1, of = 1 } = search.shard ?? {}
  const wanted = selectCases(all, request).filter((_, at) => (at + 1) % of === part % of)
  for (const { name, plan } of wanted) requireSecrets(name, plan.steps)
  return async (opened, { emit, secrets }) => {
    const context = applyRecordedSettings(opened, manifest, request, emit)
    const selected = await dropUnrunnable(wanted, { ...context, skipped }, emit)
    const started = {
      source,
      isStrict,
      isPartial: isPartial(flags),
      cases: selected.length,
      shard: part,
    }
    emit({ type: 'checks-started', mode: update ? 'update' : 'check', ...started })
    const rest = Object.entries(skipped).filter(
      ([file]) => !selected.some(({ id, loaded }) => loaded && id.workload === file),
    )
    for (const [workload, because] of isPartial(flags) ? [] : rest)
      emit({ type: 'case-not-run', workload, index: 0, because, isLeftOut: true })
    // Only one shard reports them, so that merged reports count them once.
    if (!isPartial(flags) && part === 1)
      for (const account of inputs.flatMap(accountForSkippedInput)) emit(account)
    const suiteFlags = toPortablePath(source) === DEFAULT_SUITE_FOLDER ? [] : ['--expected', source]
    if (!update) return checkSuite({ all, selected, bail, suiteFlags }, context, emit)
    const toRecord = selected.map(({ name, id, plan, expectations, loaded }) =>
      loaded
        ? { name, id, plan, origin: 'fixed' as const }
        : { name, id, plan, origin: 'stored' as const, previous: expectations },
    )
    const recorded = await recordSuite(toRecord, { ...context, runs }, emit)
    const cases = recorded.map((one) => maskNotes(one, createMasker(secrets)))
    writeSuite(source, {
      settings: {
        ...manifest,
        skipped: Object.fromEntries(rest.filter(([name]) => name in manifest.skipped)),
      },
      cases,
      kept: manifest.cases,
    })
  }
}

/** A new corpus file that cannot run makes the job inconclusive, unless the recording skipped it too. */
async function dropUnrunnable(
  cases: readonly CurrentCase[],
  context: CheckContext & Pick<Manifest, 'skipped'>,
  emit: (event: EventBody) => void,
): Promise<CurrentCase[]> {
  const files = cases.flatMap(({ loaded, ...one }) => (loaded ? [{ ...one, loaded }] : []))
  const runnable = await selectRunnable(files, context)
  for (const [workload, because] of Object.entries(runnable.skipped))
    if (!(workload in context.skipped))
      emit({
        type: 'case-not-run',
        workload,
        index: 0,
        because,
        isLeftOut: false,
      })
  const unrecorded = runnable.cases.map((one) => ({
    expectations: new Map(),
    ...one,
    isUnrecorded: true,
  }))
  return [
    ...cases.filter(({ name, loaded }) => !loaded && !unrecorded.some((one) => one.name === name)),
    ...unrecorded,
  ]
}
