import * as z from 'zod'
import type { CombinationLabel } from '../core/combination.js'

const NONE = 'none'

const detailsSchema = z.strictObject({
  family: z.string(),
  number: z.int().nonnegative(),
  steps: z.int().nonnegative(),
  rows: z.tuple([z.string(), z.int(), z.int()]).optional(),
  table: z.string().optional(),
  isBasic: z.literal(true).optional(),
})

/** Parses the value of `@combination`: a name and its details as JSON, or `none`. Returns undefined if it is malformed. */
export function readCombination(
  value: string,
): { readonly combination?: CombinationLabel } | undefined {
  if (value === NONE) return {}
  const at = value.indexOf(' {')
  try {
    const details = detailsSchema.parse(JSON.parse(value.slice(at)))
    return { combination: { name: value.slice(0, at), ...details } }
  } catch {
    return undefined // The caller reports the expected syntax.
  }
}

export function printCombination(label: CombinationLabel | undefined): string {
  if (!label) return NONE
  const { name, family, number, steps, rows, table, isBasic } = label
  return `${name} ${JSON.stringify({ family, number, steps, rows, table, isBasic })}`
}
