import { findWrongCell } from '../../compare/rows/differing-cells.js'
import type { Evidence } from '../../core/history.js'
import type { Cell } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import type { Mismatch } from '../../core/verdict.js'

/** Classes of values that servers often handle separately. Known differences store these names in `edge=`. */
const EDGES: readonly (readonly [name: string, pattern: RegExp])[] = [
  ['BC', /\d \(?BC\b|(?<!\d)(?:-\d{4,}|0000)-\d\d-\d\d/],
  ['year>9999', /\d{5}-\d\d-\d\d\b/],
  ['infinite', /\binf(?:inity)?\b/i],
  ['NaN', /\bnan\b/i],
  ['24:00', /(?<![\d:])24:00:00/],
  ['empty', /^(?:|\[\]|\{\})$/],
  ['non-ASCII', /\P{ASCII}/u],
]

/** Returns the edge class of a canonical value, or undefined for an ordinary value. */
function classifyValue(cell: Cell): string | undefined {
  return cell === null ? 'NULL' : EDGES.find(([, pattern]) => pattern.test(cell))?.[0]
}

/** Returns the edge class of the expected value of a value mismatch, so that accepting it does not accept ordinary values. */
export function findEdge(
  mismatch: Mismatch,
  evidence: Evidence,
  types: Profile['types'],
): { readonly edge?: string } {
  if (mismatch.mismatch !== 'value' || mismatch.stepIndex === undefined) return {}
  const first = findWrongCell(evidence, mismatch, types)
  const edge = first && classifyValue(first.reference)
  return edge === undefined ? {} : { edge }
}
