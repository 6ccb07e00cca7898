import * as z from 'zod'
import type { OutcomeSummary } from '../../core/symptom.js'

const message = z.string()

export const outcomeSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('error'),
    errorClass: z.string(),
    sqlstate: z.string().optional(),
    message,
  }),
  z.object({ kind: z.literal('error-row'), message }),
  z.object({ kind: z.literal('not-sent'), message }),
  z.object({ kind: z.literal('unknown'), reason: z.string(), message, isUnfinished: z.boolean() }),
  z.object({ kind: z.literal('done') }),
  z.object({ kind: z.literal('other'), text: z.string() }),
]) satisfies z.ZodType<OutcomeSummary>

export const bothOf = <T extends z.ZodType>(side: T) => z.object({ expected: side, actual: side })

/** The outcome of each statement of a step. Empty for a side that did not reach it, or has a kind from a later version. */
export const stepOutcomesSchema = bothOf(z.array(outcomeSchema).readonly().catch([])).optional()
