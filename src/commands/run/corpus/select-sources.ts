import { corpusWorkload } from '../../../../workloads/corpus/corpus.js'
import { nextScope } from '../../../config/surroundings.js'
import type { Profile } from '../../../core/profile.js'
import { usesSecondLogin } from '../../../core/tenants.js'
import type { Workload } from '../../../core/workload.js'
import type { Sides } from '../../../execute/both-sides/trial-settings.js'
import type { EventBody } from '../../../report/events.js'
import { buildNote } from '../../../report/note.js'
import { buildSettingClaim } from '../../../runner/events/corpus-evidence.js'
import { accountForFiles } from '../../../runner/input/input-ledger.js'
import { createNeedsChecker } from '../../../runner/needs.js'
import type { RunCorpus } from './load-sources.js'
import type { LoadedSource } from './loaded-source.js'

/** Moves the files that the subject cannot run to the skipped ones. */
export function filterCorpus(
  corpus: RunCorpus,
  { capabilities }: Profile,
  findUnmetNeed: (needs: LoadedSource['needs']) => string | undefined,
): RunCorpus {
  const explain = ({ needs, plan }: LoadedSource): string | undefined => {
    if (capabilities.has('ducklake-client') && !needs.lake)
      return 'attaches no lake, so the DuckLake client would not send it to the server'
    if (usesSecondLogin(plan)) return 'uses a second login'
    return findUnmetNeed(needs)
  }
  const unmet = corpus.sources.flatMap((source) => {
    const because = explain(source)
    return because === undefined ? [] : [{ name: source.name, because }]
  })
  const sources = corpus.sources.filter((source) => explain(source) === undefined)
  return { ...corpus, sources, skipped: [...corpus.skipped, ...unmet] }
}

export function dropEmptyCorpus(
  workloads: readonly Workload[],
  sources: readonly LoadedSource[] | undefined,
): readonly Workload[] {
  return workloads.filter(({ name }) => name !== corpusWorkload.name || sources?.length !== 0)
}

/** Returns the files that these sides can run, and logs all that is skipped. Throws TargetLost. */
export async function selectSources(
  corpus: RunCorpus,
  sides: Sides,
  emit: (event: EventBody) => void,
): Promise<readonly LoadedSource[]> {
  const findUnmetNeed = await createNeedsChecker(
    corpus.sources.map(({ needs }) => needs),
    sides,
    nextScope,
  )
  const { sources, skipped } = filterCorpus(corpus, sides.profile, findUnmetNeed)
  // Other workloads must not make a run pass if nothing of its corpus ran.
  const failed = skipped.filter(({ isBroken }) => isBroken || sources.length === 0)
  for (const { name, because, line } of failed)
    emit({ type: 'case-not-run', workload: name, index: 0, isLeftOut: false, because, line })
  const others = skipped.filter((one) => !failed.includes(one))
  if (others.length > 0)
    emit(accountForFiles(others.map(({ name, because }) => ({ path: name, skipReason: because }))))
  for (const { name, notes } of sources.filter((one) => one.notes.length > 0)) {
    const detail = `${name}: ${notes.join('; ')}`
    emit(buildNote(sides.subject.facts.name, detail))
  }
  for (const { name, reason } of sources.flatMap(({ skippedSettings }) => skippedSettings))
    emit(buildSettingClaim(name, false, reason))
  const files = sources.map(({ name, lines, skippedCount, isSelfContained }) => ({
    file: name,
    lines: [...lines],
    skipped: skippedCount,
    isTest: isSelfContained,
  }))
  emit({ type: 'corpus-listed', files })
  return sources
}
