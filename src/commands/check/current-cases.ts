import { printCase } from '../../cases/case-file.js'
import { UsageError } from '../../core/errors.js'
import type { Plan } from '../../core/plan.js'
import type { Inputs } from '../shared/inputs/load-inputs.js'
import { type CorpusCase, loadSuiteCorpus, toCorpusCase } from './corpus-cases.js'
import { parseStepIndex } from './expectations/check-result.js'
import type { Expectations } from './expectations/expectation.js'
import type { Manifest } from './expectations/suite/manifest.js'
import { hashPlan, type RecordedCase } from './expectations/suite/suite-folder.js'

/** A case of the suite. `loaded` is set for a corpus file that was added or edited since the recording. */
export type CurrentCase = RecordedCase & Partial<Pick<CorpusCase, 'loaded'>>

export interface CurrentCases {
  readonly all: readonly CurrentCase[]
  /** What is not checked, with the reason. */
  readonly skipped: Readonly<Record<string, string>>
  readonly inputs: readonly Inputs[]
}

/** Older suites list a file's skipped statements among the skipped cases. The loader reports those on every run. */
const SKIPPED_STATEMENTS = / \(part \d+\)$/

/** Adds the corpus files that the suite lacks. What was never recorded is expected to pass. Throws UsageError. */
export async function addUnrecordedFiles(
  stored: readonly RecordedCase[],
  manifest: Manifest,
): Promise<CurrentCases> {
  const byName = new Map<string, CurrentCase>(stored.map((one) => [one.name, one]))
  const skipped = Object.fromEntries(
    Object.entries(manifest.skipped).filter(([name]) => !SKIPPED_STATEMENTS.test(name)),
  )
  const inputs = await loadRemainingPaths(manifest, skipped)
  for (const current of inputs.flatMap(({ cases }) => cases.map(toCorpusCase))) {
    const old = byName.get(current.name)
    if (old && hashPlan(old.plan) === hashPlan(current.plan)) continue
    if (current.loaded.case.header.known)
      skipped[current.id.workload] ??=
        'this known difference was added or edited after the suite was recorded; run check --update'
    else
      byName.set(current.name, {
        ...current,
        expectations: old ? keepUnchangedSteps(old, current.plan) : new Map(),
      })
  }
  return { all: [...byName.values()], skipped, inputs }
}

async function loadRemainingPaths(
  { corpus }: Manifest,
  skipped: Record<string, string>,
): Promise<readonly Inputs[]> {
  if (!corpus) return [await loadSuiteCorpus(undefined)]
  const inputs: Inputs[] = []
  for (const path of corpus) {
    try {
      inputs.push(await loadSuiteCorpus([path]))
    } catch (error) {
      if (!(error instanceof UsageError)) throw error
      skipped[path] = `only the recorded copies were checked: ${error.message}`
    }
  }
  return inputs
}

/** The recorded results still apply to the steps before the first edit, and so do the failures at the end. */
function keepUnchangedSteps({ plan: old, expectations }: RecordedCase, plan: Plan): Expectations {
  const print = (one: Plan, at: number): string =>
    printCase({ header: {}, plan: { ...plan, steps: one.steps.slice(at, at + 1) } })
  const edited = old.steps.findIndex((_, at) => print(old, at) !== print(plan, at))
  return new Map(
    [...expectations].filter(([, one]) => {
      const at = parseStepIndex(one)
      return at === undefined ? one.status !== 'pass' : edited < 0 || at < edited
    }),
  )
}
