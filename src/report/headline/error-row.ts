import type { EventStep } from '../events.js'

/** The kinds of mismatch that a comparison of an error row with the expected rows gives. */
const RESULT_KINDS = ['value', 'row-count', 'affected-rows', 'column-names', 'type', 'tag']

interface Finding {
  readonly mismatch: { readonly mismatch?: string; readonly stepIndex?: number }
  readonly steps?: readonly Pick<EventStep, 'outcomes'>[]
  readonly write?: unknown
}

/**
 * Returns the message if a valid statement failed and its error arrived as a result row. The wrong
 * columns, types and values of that row are then only a consequence.
 */
export function findErrorRow({ mismatch, steps = [], write }: Finding): string | undefined {
  const outcomes = steps[mismatch.stepIndex ?? -1]?.outcomes
  if (!outcomes || write || !RESULT_KINDS.includes(mismatch.mismatch ?? '')) return undefined
  const { expected, actual } = outcomes
  const [only, ...more] = actual
  if (only?.kind !== 'error-row' || more.length > 0) return undefined
  return expected.every(({ kind }) => kind === 'other' || kind === 'done')
    ? only.message
    : undefined
}
