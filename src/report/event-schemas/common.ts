import * as z from 'zod'
import { GAP_EXTENTS, GAP_REASONS } from '../../core/gap.js'
import { anomalyFields } from '../mismatch-facts.js'
import { stepOutcomesSchema } from './outcomes.js'

export const count = z.number().int().nonnegative()
export const listOf = <T extends z.ZodType>(item: T) => z.array(item).readonly()
export const ofCase = { workload: z.string(), index: count }
export const counted = z.object({
  what: z.string(),
  because: z.string(),
  count,
  /** The type of a gap. Missing in older logs. */
  reason: z.enum(GAP_REASONS).optional().catch('other'),
  extent: z.enum(GAP_EXTENTS).optional(),
  stepIndex: count.optional(),
  /** Replaces `stepIndex` for a streamed file: the first lines at which the gap applies. */
  lines: z.array(count).optional(),
})

/** A mismatch as reported by an oracle (model/verdict.ts). Its kind is any string, so that old logs can be read. */
export const mismatchSchema = z.object({
  kind: z.literal('mismatch'),
  mismatch: z.string(),
  ...anomalyFields,
  stepIndex: count.optional(),
  summary: z.string(),
  reference: z.string(),
  subject: z.string(),
  ignored: listOf(
    counted.omit({ count: true, lines: true }).extend({
      column: count.optional(),
      isWholeState: z.literal(true).optional(),
    }),
  ),
})

export const verdictSchema = z.object({
  oracle: z.string(),
  verdict: z.enum(['agree', 'mismatch', 'inconclusive']),
  because: z.string().optional(),
  /** The verdict is inconclusive because the case's SQL is beyond what the oracle can judge. */
  isOutOfScope: z.boolean().optional(),
})

/** One step of a finding's minimal case, with a short form of each side's result (`ok`, `2 rows`). */
export const stepSchema = z.object({
  session: z.string(),
  /** The driver whose messages the session imitates. */
  driver: z.string().optional(),
  text: z.string(),
  combination: z.string().optional(),
  delivery: z.string().optional(),
  /** As in a case file: `BIGINT '1', VARCHAR NULL`. */
  params: z.string().optional(),
  /** Whether one of its parameters is NULL. */
  hasNull: z.boolean().optional(),
  /** Whether a parameter is sent with OID 0, so that the endpoint must infer its type. */
  hasUndeclared: z.boolean().optional(),
  /** The type OID of the subject's result, if it has exactly one column. */
  oid: z.number().optional(),
  /** The typed form of `reference` and `subject`. */
  outcomes: stepOutcomesSchema,
  reference: z.string(),
  subject: z.string(),
})
