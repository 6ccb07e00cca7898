import { existsSync } from 'node:fs'
import { relative, sep } from 'node:path'
import { type LoadedCase, loadCase } from '../../cases/import/load.js'
import { loadVolatileVariant, nameVolatileVariant } from '../../cases/import/volatile-variant.js'
import type { CheckContext } from '../../expectations/run-checks.js'
import { toFileName } from '../../expectations/suite/generate-cases.js'
import type { SuiteCase } from '../../expectations/suite/suite-folder.js'
import { pluralize } from '../../report/numbers.js'
import { createNeedsChecker } from '../../runner/needs.js'
import { CORPUS, corpusFiles } from '../corpus/corpus-folder.js'
import { anyCasesIn } from '../inputs/case-files.js'
import { requireSecrets } from '../inputs/one-case.js'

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
export function listCorpusFiles(paths: readonly string[] | undefined): string[] {
  if (paths) return corpusFiles(paths).map(toPortablePath)
  return existsSync(CORPUS) ? anyCasesIn(CORPUS).map(toPortablePath) : []
}

/** Throws UsageError for a file that cannot be read. */
export async function loadCorpusCase(file: string): Promise<CorpusCase> {
  const loaded = await loadCase(file, { environment: process.env })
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
    for (const [at, input] of loaded.skipped.entries())
      skipped[`${id.workload} (part ${at + 1})`] =
        `${pluralize(input.count, input.unit)}: ${input.reason}`
    if (reason !== undefined) {
      skipped[id.workload] = reason
      continue
    }
    const variant = sides.profile.capabilities.has('replicas') && (await loadVolatileCase(one))
    cases.push(one, ...(variant ? [variant] : []))
  }
  return { cases, skipped }
}
