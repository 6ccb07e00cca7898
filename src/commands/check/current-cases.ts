import { UsageError } from '../../core/errors.js'
import { requireCorpusPath } from '../corpus/corpus-folder.js'
import { findInputs } from '../shared/inputs/case-files.js'
import type { Inputs } from '../shared/inputs/load-inputs.js'
import { loadSuiteCorpus, toCorpusCase } from './corpus-cases.js'
import type { Manifest } from './expectations/suite/manifest.js'
import type { RecordedCase } from './expectations/suite/suite-folder.js'

export interface CurrentCases {
  readonly all: readonly RecordedCase[]
  /** What is not checked, with the reason. */
  readonly skipped: Readonly<Record<string, string>>
  readonly inputs: readonly Inputs[]
}

/** Adds the corpus files that the suite lacks. What was never recorded is expected to pass. Throws UsageError. */
export async function addUnrecordedFiles(
  stored: readonly RecordedCase[],
  manifest: Manifest,
): Promise<CurrentCases> {
  const byName = new Map(stored.map((one) => [one.name, one]))
  const skipped = { ...manifest.skipped }
  const isSuiteOutdated = stored.length > 0 && stored.every(({ isOutdated }) => isOutdated)
  const inputs = await loadRemainingPaths(manifest, skipped)
  for (const current of inputs.flatMap(({ cases }) => cases.map(toCorpusCase))) {
    const old = byName.get(current.name)
    if (old?.source?.hash === current.source.hash)
      byName.set(old.name, { ...old, file: current.file })
    else if (current.file.case.header.known)
      skipped[current.id.workload] ??=
        'this known difference was added or edited after the suite was recorded; run check --update'
    else {
      const isOutdated = old ? old.isOutdated : isSuiteOutdated
      byName.set(current.name, { ...current, old, isOutdated, expectations: new Map() })
    }
  }
  return { all: [...byName.values()], skipped, inputs }
}

async function loadRemainingPaths(
  { corpus }: Manifest,
  skipped: Record<string, string>,
): Promise<readonly Inputs[]> {
  if (!corpus) return [await loadSuiteCorpus(undefined)]
  const remaining: string[] = []
  for (const path of corpus) {
    try {
      requireCorpusPath(path)
      await findInputs([path], {})
      remaining.push(path)
    } catch (error) {
      if (!(error instanceof UsageError)) throw error
      skipped[path] = `only the recorded copies were checked: ${error.message}`
    }
  }
  // They are loaded together, because one path may have the schema of another.
  return remaining.length > 0 ? [await loadSuiteCorpus(remaining)] : []
}
