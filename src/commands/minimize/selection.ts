import type { Candidate } from './coverage/candidate.js'
import { type CorpusSelection, chooseCases } from './coverage/choose.js'
import { findSkippedStatement } from './coverage/gaps.js'
import type { SelectionLimit } from './coverage/limit.js'
import { computeCaseWeights } from './coverage/weight.js'
import { pinDependencies } from './dependencies.js'
import type { MinimizedFile } from './minimize-files.js'
import type { ObservedCorpus } from './minimize-observe.js'

/**
 * Repeats the selection with more files pinned, until no kept case depends on a file that would be
 * dropped.
 */
export function chooseWithDependencies(
  files: readonly MinimizedFile[],
  observed: ObservedCorpus,
  limit?: SelectionLimit,
): { readonly choice: CorpusSelection; readonly files: readonly MinimizedFile[] } {
  const candidates = buildCandidates(files, observed, ({ pinned }) => pinned !== undefined)
  const choice = chooseCases(candidates, limit)
  const next = pinDependencies(files, new Set(choice.gone.map(({ name }) => name)), observed)
  return next.every((one, at) => one === files[at])
    ? { choice, files }
    : chooseWithDependencies(next, observed, limit)
}

/** Pins the cases that ran only in part, because the features of the rest are unknown. */
export function pinIncomplete(
  files: readonly MinimizedFile[],
  observed: ObservedCorpus,
): readonly MinimizedFile[] {
  return files.map((one) => {
    const gap = describeGap(one, observed)
    return one.pinned || !gap ? one : { ...one, pinned: gap }
  })
}

/** Says why a case ran only in part, if it did. */
export function describeGap(one: MinimizedFile, observed: ObservedCorpus): string | undefined {
  const seen = observed.get(one)
  const gap = seen?.gapLine === undefined ? one.loaded && findSkippedStatement(one.loaded) : seen
  return gap && `line ${gap.gapLine} could not run: ${gap.gapReason}`
}

/** A case with requirements is skipped on some servers, so it never replaces a case without any. */
export function buildCandidates(
  files: readonly MinimizedFile[],
  { index, get }: ObservedCorpus,
  isPinned: (file: MinimizedFile) => boolean,
): readonly Candidate[] {
  const known = files.flatMap((file) => {
    const observed = get(file)
    const needs = file.loaded?.needs
    const hasNeeds = needs !== undefined && (needs.files || needs.extensions.length > 0)
    return observed ? [{ file, observed, hasNeeds }] : []
  })
  const portable = new Set(
    known.flatMap(({ observed, hasNeeds }) => (hasNeeds ? [] : observed.features)),
  )
  const weights = computeCaseWeights(known.map(({ observed }) => observed))
  return known.map(({ file, observed, hasNeeds }, at) => ({
    name: file.file,
    features: observed.features.filter((feature) => !(hasNeeds && portable.has(feature))),
    weight: weights[at] ?? 1,
    ms: observed.ms,
    isPinned: isPinned(file),
    wasKept: index.wasKept(file.key),
    age: index.ageOf(file.key),
  }))
}

export function selectFiles(
  kept: CorpusSelection['kept'],
  files: readonly MinimizedFile[],
): readonly MinimizedFile[] {
  const byName = new Map(files.map((one) => [one.file, one]))
  return kept.flatMap(({ candidate }) => byName.get(candidate.name) ?? [])
}

/**
 * Stores the selection in the index. If several files have the same contents, these count as kept
 * if any of the files is.
 */
export function storeSelection(
  { kept }: CorpusSelection,
  files: readonly MinimizedFile[],
  { index }: ObservedCorpus,
): void {
  const names = new Set(kept.map(({ candidate }) => candidate.name))
  const keys = new Set(files.filter(({ file }) => names.has(file)).map(({ key }) => key))
  const others = files.map(({ key }) => key).filter((key) => !keys.has(key) && index.get(key))
  index.choose([...keys], others)
}
