import { relative, sep } from 'node:path'
import type { LoadedCase } from '../../cases/import/loaded-case.js'
import { explainMissingConsent } from '../../core/fault-consent.js'
import type { EventBody } from '../../report/events.js'
import {
  explainSecondConnection,
  type PreparedCase,
  prepareCases,
} from '../../runner/cases/prepare-cases.js'
import { CORPUS, loadCorpus, loadCorpusIfAny } from '../corpus/corpus-folder.js'
import type { InputCase, Inputs } from '../shared/inputs/load-inputs.js'
import { requireSecrets } from '../shared/inputs/one-case.js'
import type { CheckContext } from './expectations/run-checks.js'
import { toFileName } from './expectations/suite/generate-cases.js'
import { hashCase, type SuiteCase } from './expectations/suite/suite-folder.js'

/** The folder in the suite that holds the copies of the user's cases. */
export const CORPUS_PREFIX = 'corpus/'

/** The path as the suite stores it: relative, and the same on every platform. */
export function toPortablePath(path: string): string {
  return relative('', path).split(sep).join('/') || '.'
}

/** Throws UsageError if a named path has no case. The default folder may be absent or empty. */
export function loadSuiteCorpus(paths: readonly string[] | undefined): Promise<Inputs> {
  return paths ? loadCorpus(paths) : loadCorpusIfAny(CORPUS)
}

/** Throws UsageError for a case that cannot be read. */
export function toCorpusCase({ file: path, loaded, broken }: InputCase) {
  if (broken) throw broken
  const workload = toPortablePath(path)
  const { plan, header } = loaded.case
  requireSecrets(workload, plan.steps, loaded.lines)
  const { repeat } = header
  return {
    name: CORPUS_PREFIX + toFileName(workload),
    id: { workload, seed: '0', index: 0 },
    plan,
    repeat,
    file: loaded,
    isUnrecorded: true,
    source: { hash: hashCase({ plan, repeat }), skipped: {} },
  } satisfies SuiteCase
}

export interface RunnableCases<Case> {
  readonly cases: readonly Case[]
  /** The files that are meant for other servers, with the reason. */
  readonly skipped: Readonly<Record<string, string>>
  /** The names of the cases that need fault commands which were not requested. */
  readonly unrequested: readonly string[]
}

/**
 * Prepares the cases of a suite like those of every other command. A stored case has its added
 * queries and its variant already. A case that cannot run makes the job inconclusive.
 */
export async function prepareSuiteCases<Case extends SuiteCase>(
  all: readonly Case[],
  context: CheckContext,
  emit: (event: EventBody) => void,
): Promise<RunnableCases<Case>> {
  const files = all.map((one) => {
    const { isUnrecorded, file, plan, id } = one
    const stored: LoadedCase = { case: { header: {}, plan }, found: 0, skipped: [] }
    const read = isUnrecorded && file ? { loaded: file, path: id.workload } : { loaded: stored }
    return { one, name: id.workload, ...read }
  })
  const cases: Case[] = []
  const skipped: Record<string, string> = {}
  const unrequested: string[] = []
  for (const prepared of await prepareCases(files, {
    ...context,
    reading: { environment: process.env },
  })) {
    const { file, notRun, usesLake } = prepared
    const { one } = file
    const isAsRecorded = !one.isUnrecorded && notRun?.isLeftOut
    const lake = usesLake ? await context.openLake?.() : undefined
    const because = isAsRecorded && explainSecondConnection(prepared.loaded, context.sides)
    const { subject } = (lake && 'sides' in lake ? lake : context).sides
    const lack = notRun && !notRun.isLeftOut && explainMissingConsent(one.plan, subject)
    if (lack) {
      unrequested.push(one.name)
      const isGenerated = !one.name.startsWith(CORPUS_PREFIX)
      emit({ type: 'case-not-run', ...one.id, because: lack, isLeftOut: isGenerated })
    } else if (because) emit({ type: 'case-not-run', ...one.id, because, isLeftOut: true })
    else if (isAsRecorded) cases.push(one)
    else if (notRun?.isLeftOut) skipped[file.name] = notRun.because
    else if (notRun) emit({ type: 'case-not-run', ...one.id, ...notRun })
    else
      cases.push({ ...applyPreparation(one, prepared), ...(lake && 'sides' in lake && { lake }) })
  }
  return { cases, skipped, unrequested }
}

function applyPreparation<Case extends SuiteCase>(
  one: Case,
  { name: workload, loaded, isVariant }: PreparedCase,
): Case {
  const { plan } = loaded.case
  if (!isVariant) return { ...one, plan, ...(one.isUnrecorded && { file: loaded }) }
  const own = { repeat: undefined, file: undefined, source: undefined, old: undefined }
  return { ...one, ...own, name: `${one.name}-volatile`, id: { ...one.id, workload }, plan }
}
