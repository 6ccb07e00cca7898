import * as z from 'zod'
import { COMBINATION_RESULTS } from '../../core/combination.js'
import { count, listOf, mismatchSchema } from '../event-schemas/common.js'

/** Announces basic combinations with their SQL, or gives the results of some. */
export const basicsUpdated = z.object({
  type: z.literal('basics-updated'),
  basics: listOf(
    z.object({
      name: z.string(),
      family: z.string(),
      steps: count,
      result: z.enum(COMBINATION_RESULTS),
      sql: z.string().optional(),
      /** Its worst mismatch, and the SQL that had it. Absent in older logs. */
      difference: z
        .object({ mismatch: mismatchSchema, statement: z.string().optional() })
        .optional(),
    }),
  ),
  /** How long their case took. */
  elapsedMs: z.number().nonnegative().optional(),
})
