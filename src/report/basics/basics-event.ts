import * as z from 'zod'
import { COMBINATION_RESULTS } from '../../core/combination.js'
import { count, listOf } from '../event-schemas/common.js'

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
    }),
  ),
  /** How long their case took. */
  elapsedMs: z.number().nonnegative().optional(),
})
