import { z } from 'zod'
import { count, listOf, ofCase } from './common.js'

/** Logged before a case is sent to the subject. An experiment of triage is logged only if it counts. */
export const executionStarted = z.object({
  type: z.literal('execution-started'),
  execution: z.string(),
  ...ofCase,
  purpose: z.enum(['test', 'experiment']),
})

/** Every mismatch of every oracle in one execution. Each fails the command unless it is excused. */
export const executionJudged = z.object({
  type: z.literal('execution-judged'),
  execution: z.string(),
  observations: listOf(
    z.object({
      id: z.string(),
      oracle: z.string(),
      kind: z.string(),
      isFatal: z.boolean().optional(),
      stepIndex: count.optional(),
      /** Hashes of the place and of the wrong result, which an excuse must predict. */
      place: z.string().optional(),
      digest: z.string().optional(),
      /** For a state, a hash of each object that differs. */
      objects: listOf(z.string()).optional(),
    }),
  ),
  /** The number of steps that were not compared, because the run ended first. */
  cutSteps: count.optional(),
})

/** An observation in an event log, with its case. */
export type LoggedObservation = z.infer<typeof executionJudged>['observations'][number] &
  Pick<z.infer<typeof executionStarted>, 'workload' | 'index'>

/** See core/excuse.ts. The reason is any string, so that the logs of later versions can be read. */
export const mismatchExcused = z.object({
  type: z.literal('mismatch-excused'),
  observation: z.string(),
  reason: z.string(),
  evidence: z.string(),
  predicts: z.discriminatedUnion('kind', [
    z.object({
      kind: z.literal('result'),
      place: z.string().optional(),
      digest: z.string().optional(),
    }),
    z.object({
      kind: z.literal('damage'),
      steps: listOf(count).optional(),
      objects: listOf(z.string()).optional(),
    }),
    z.object({ kind: z.literal('unstated') }),
  ]),
  cause: z.string().optional(),
})

export function isLedgerEvent({ type }: { readonly type: string }): boolean {
  return type.startsWith('execution-') || type === 'mismatch-excused'
}
