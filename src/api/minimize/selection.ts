import { type CorpusSelection, chooseCases } from '../../corpus/minimize/choose.js'
import { pinDependencies } from './dependencies.js'
import type { MinimizedFile } from './minimize-files.js'
import { buildCandidates, type ObservedCorpus } from './minimize-observe.js'

/**
 * Repeats the selection with more files pinned, until no kept case depends on a file that would be
 * dropped.
 */
export function chooseWithDependencies(
  files: readonly MinimizedFile[],
  observed: ObservedCorpus,
): { readonly choice: CorpusSelection; readonly files: readonly MinimizedFile[] } {
  const choice = chooseCases(
    buildCandidates(files, observed.index, ({ pinned }) => pinned !== undefined),
  )
  const next = pinDependencies(files, new Set(choice.gone.map(({ name }) => name)))
  return next.every((one, at) => one === files[at])
    ? { choice, files }
    : chooseWithDependencies(next, observed)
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
