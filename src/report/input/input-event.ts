import * as z from 'zod'
import { INPUT_STATUSES, INPUT_UNITS } from '../../core/input.js'

const count = z.number().int().nonnegative()

/** Input with the same result and reason. A very large group lists fewer lines than it counts. */
const inputGroup = z.object({
  status: z.enum(INPUT_STATUSES),
  unit: z.enum(INPUT_UNITS),
  reason: z.string(),
  count,
  places: z.array(z.object({ file: z.string(), lines: z.array(count) })),
})

const inputFailure = z.object({ file: z.string(), line: count, sql: z.string(), error: z.string() })

/** A statement without which the pass of its input has no evidence. input-gaps.ts explains each kind. */
const inputGap = inputFailure.extend({
  kind: z.enum([
    'load',
    'attach',
    'definition',
    'rewrite',
    'withheld',
    'rejected',
    'failed',
    'setting',
    'empty',
    'queries',
    'dependency',
    'result',
    'invalid',
    'unread',
    'prose',
    'session',
    'storage',
  ]),
  /** The affected statements, including this one. */
  statements: count,
  /** It is in a sqllogictest file. */
  isTest: z.boolean().optional(),
})

/** The result of everything in one replayed input. The groups of statements add up to `found`. */
export const inputAccounted = z.object({
  type: z.literal('input-accounted'),
  /** The name of the case. Missing in older logs. */
  name: z.string().optional(),
  found: count,
  groups: z.array(inputGroup),
  /** The compared statements for which the subject got another text than the input has. */
  translated: z.array(inputGroup).optional(),
  /** The compared statements that only begin or end a transaction. */
  transactionControl: count.optional(),
  /** The first statement that failed on both sides although the input does not expect it. */
  firstFailure: inputFailure.optional(),
  gaps: z.array(inputGap).optional(),
  /** The records of a test file whose expected result both sides contradict. */
  contradictions: z.array(inputFailure).optional(),
})

export type InputAccount = z.output<typeof inputAccounted>
export type InputGap = z.output<typeof inputGap>
export type InputGroup = z.output<typeof inputGroup>
export type InputFailure = z.output<typeof inputFailure>
