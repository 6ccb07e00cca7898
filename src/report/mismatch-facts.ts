import * as z from 'zod'
import {
  DATA_EFFECTS,
  type MismatchFacts,
  POSTGRES_RULES,
  RESPONSE_CLAIMS,
} from '../core/mismatch-code.js'
import { VIOLATION_CODES } from '../core/outcome.js'
import { bothOf, outcomeSchema } from './event-schemas/outcomes.js'

const texts = z.array(z.string()).readonly()

const objectSchema = z.object({
  kind: z.string(),
  name: z.string(),
  description: z.string(),
  extraCount: z.number(),
  extraRows: texts,
  columns: texts,
})

const factsSchema = z
  .object({
    variant: z.string(),
    name: z.string(),
    detail: z.string(),
    expected: z.string(),
    actual: z.string(),
    type: z.string(),
    cell: z.object({ expected: z.string().nullable(), actual: z.string().nullable() }),
    outcomes: bothOf(outcomeSchema).partial(),
    objects: bothOf(z.array(objectSchema).readonly()),
    violation: z
      .object({
        code: z.enum(VIOLATION_CODES),
        messageType: z.string(),
        omitted: z.string(),
        text: z.string(),
      })
      .partial(),
    tablePresence: z.enum(['missing', 'unexpected']),
    previous: z.string(),
    inFlight: texts,
    expectedRow: texts,
    actualRow: texts,
    sides: texts,
    counts: texts,
    operations: texts,
    nodes: texts,
    alikeNodes: z.array(texts).readonly(),
    effect: z.enum(DATA_EFFECTS),
    isQueryOnly: z.boolean(),
    despite: z.enum(RESPONSE_CLAIMS),
    suspectSteps: z.array(z.number()).readonly(),
    missedStep: z.number(),
    touches: texts,
    round: z.string(),
    modes: texts,
    divergence: z.object({
      snapshot: z.number(),
      writer: z.string().optional(),
      summary: z.string(),
    }),
    postgresRule: z.enum(POSTGRES_RULES).optional().catch(undefined),
  } satisfies Record<keyof MismatchFacts, z.ZodType>)
  .partial()

/** The code and facts of a logged mismatch. A custom oracle may use these property names for other data, which is dropped. */
export const anomalyFields = {
  code: z.string().optional().catch(undefined).optional(),
  facts: factsSchema.optional().catch(undefined).optional(),
}
