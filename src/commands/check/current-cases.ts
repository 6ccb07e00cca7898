import { needsLakeClient } from '../../cases/import/duckdb/lake-script.js'
import { UsageError } from '../../core/errors.js'
import { requireCorpusPath } from '../corpus/corpus-folder.js'
import { findInputs } from '../shared/inputs/case-files.js'
import type { Inputs } from '../shared/inputs/load-inputs.js'
import { loadSuiteCorpus, toCorpusCase } from './corpus-cases.js'
import type { Manifest } from './expectations/suite/manifest.js'
import { hashCase, type RecordedCase } from './expectations/suite/suite-folder.js'
import { mayBeRetranslated } from './older-translation.js'

export interface CurrentCases {
  readonly all: readonly RecordedCase[]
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
  const byName = new Map(stored.map((one) => [one.name, one]))
  const skipped = Object.fromEntries(
    Object.entries(manifest.skipped).filter(([name]) => !SKIPPED_STATEMENTS.test(name)),
  )
  const inputs = await loadRemainingPaths(manifest, skipped)
  for (const current of inputs.flatMap(({ cases }) => cases.map(toCorpusCase))) {
    const old = byName.get(current.name)
    // An older suite stored the file's plan as it was, and skipped DuckLake scripts.
    const isUnchanged = old?.source
      ? old.source.hash === current.source.hash
      : old && hashCase({ plan: old.plan }) === hashCase({ plan: current.plan })
    const wasSkipped = current.id.workload in skipped && needsLakeClient(current.plan)
    if (old && isUnchanged) byName.set(old.name, { ...old, file: current.file })
    else if (old && mayBeRetranslated(old, current.file))
      skipped[current.id.workload] =
        'only the recorded copy was checked, because the file or its translation has changed; run check --update'
    else if (wasSkipped && !manifest.hasEvidenceRules)
      skipped[current.id.workload] =
        'this DuckLake script is not in the suite yet; run check --update'
    else if (current.file.case.header.known)
      skipped[current.id.workload] ??=
        'this known difference was added or edited after the suite was recorded; run check --update'
    else byName.set(current.name, { ...current, old, expectations: new Map() })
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
