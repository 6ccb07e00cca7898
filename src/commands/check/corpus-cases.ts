import { relative, sep } from 'node:path'
import type { LoadedCase } from '../../cases/import/loaded-case.js'
import { loadVolatileVariant, nameVolatileVariant } from '../../cases/import/volatile-variant.js'
import type { InputAccount } from '../../report/input/input-event.js'
import { accountForFiles, InputLedger } from '../../runner/input/input-ledger.js'
import { createNeedsChecker } from '../../runner/needs.js'
import { CORPUS, loadCorpus, loadCorpusIfAny } from '../corpus/corpus-folder.js'
import type { InputCase, Inputs } from '../shared/inputs/load-inputs.js'
import { requireSecrets } from '../shared/inputs/one-case.js'
import type { CheckContext } from './expectations/run-checks.js'
import { toFileName } from './expectations/suite/generate-cases.js'
import type { SuiteCase } from './expectations/suite/suite-folder.js'

/** The folder in the suite that holds the copies of the user's cases. */
export const CORPUS_PREFIX = 'corpus/'

export interface CorpusCase extends SuiteCase {
  readonly loaded: LoadedCase
}

/** The path as the suite stores it: relative, and the same on every platform. */
export function toPortablePath(path: string): string {
  return relative('', path).split(sep).join('/') || '.'
}

/** Throws UsageError if a named path has no case. The default folder may be absent or empty. */
export function loadSuiteCorpus(paths: readonly string[] | undefined): Promise<Inputs> {
  return paths ? loadCorpus(paths) : loadCorpusIfAny(CORPUS)
}

/** The events that name the files and statements that the loader skipped. */
export function accountForSkippedInput({ cases, skipped }: Inputs): readonly InputAccount[] {
  const statements = cases.flatMap(({ file, loaded }) =>
    loaded ? [new InputLedger(file).finish({ found: 0, skipped: loaded.skipped })] : [],
  )
  return [accountForFiles(skipped), ...statements].filter(({ groups }) => groups.length > 0)
}

/** Throws UsageError for a case that cannot be read. */
export function toCorpusCase({ file: path, loaded, broken }: InputCase): CorpusCase {
  if (broken) throw broken
  const file = toPortablePath(path)
  const { plan } = loaded.case
  requireSecrets(file, plan.steps, loaded.lines)
  const name = CORPUS_PREFIX + toFileName(file)
  return { name, id: { workload: file, seed: '0', index: 0 }, plan, loaded }
}

/** The variant of a corpus file that compares the nodes of a cluster, if it needs one. */
async function loadVolatileCase({ name, id, loaded }: CorpusCase): Promise<SuiteCase | undefined> {
  const plan = await loadVolatileVariant(id.workload, loaded, { environment: process.env })
  return (
    plan && {
      name: `${name}-volatile`,
      id: { ...id, workload: nameVolatileVariant(id.workload) },
      plan,
    }
  )
}

/** Separates the corpus cases that these targets can run from what is skipped, and adds their variants for clusters. */
export async function selectRunnable<Case extends CorpusCase>(
  corpus: readonly Case[],
  { sides, settings }: CheckContext,
): Promise<{ cases: (Case | SuiteCase)[]; skipped: Record<string, string> }> {
  const findUnmetNeed = await createNeedsChecker(
    corpus.map(({ loaded }) => loaded.needs),
    sides,
    settings.nextScope,
  )
  const cases: (Case | SuiteCase)[] = []
  const skipped: Record<string, string> = {}
  for (const one of corpus) {
    const { loaded, plan, id } = one
    const reason =
      plan.steps.length === 0 ? 'the file has no statement to run' : findUnmetNeed(loaded.needs)
    if (reason !== undefined) {
      skipped[id.workload] = reason
      continue
    }
    const variant = sides.profile.capabilities.has('replicas') && (await loadVolatileCase(one))
    cases.push(one, ...(variant ? [variant] : []))
  }
  return { cases, skipped }
}
