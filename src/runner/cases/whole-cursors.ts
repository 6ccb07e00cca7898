import type { SourceStatement } from '../../core/input.js'
import type { Step } from '../../core/plan.js'
import { parseCursorStatement } from '../../sql/cursor-statement.js'
import { splitStatements } from '../../sql/split.js'

type Sources = readonly (SourceStatement | undefined)[]

/**
 * A server gets all statements of a cursor as written, or none. Otherwise it would get a FETCH without its
 * DECLARE, or at another position. Returns the sources without the originals of the other cursors.
 */
export function keepWholeCursors(
  steps: readonly Step[],
  sources: Sources | undefined,
  mustTranslate: (step: Step) => boolean,
): Sources | undefined {
  const latest = new Map<string, { isWhole: boolean }>()
  const cursors = steps.map((step, at) => {
    const { written = '', recorded = written, original } = sources?.[at] ?? {}
    if (!/\b(?:declare|fetch|move|close)\b/i.test(recorded)) return []
    return splitStatements(recorded).flatMap(({ text }) => {
      const { kind, name } = parseCursorStatement(text) ?? {}
      const key = `${step.session} ${name}`
      if (kind === 'DECLARE') latest.set(key, { isWhole: true })
      const cursor = name === undefined ? undefined : latest.get(key)
      if (cursor) cursor.isWhole &&= original !== undefined && !mustTranslate(step)
      return cursor ?? []
    })
  })
  return sources?.map((source, at) =>
    source && cursors[at]?.some(({ isWhole }) => !isWhole)
      ? { ...source, original: undefined }
      : source,
  )
}
