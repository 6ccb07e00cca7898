import * as z from 'zod'
import { count } from '../event-schemas/common.js'

/** The files of `run --mutate`. Each process of a resumed or sharded run may log them again. */
export const corpusListed = z.object({
  type: z.literal('corpus-listed'),
  files: z.array(
    z.object({
      file: z.string(),
      /** The line of each statement that can be evidence. A schema has none. */
      lines: z.array(count),
      /** The statements that were dropped when the file was read. */
      skipped: count,
      /** It is a test file or a saved case, whose statements may fail on purpose. */
      isTest: z.boolean(),
    }),
  ),
})

/** What one case did with its file's statements, which are given as indexes into `lines`. */
export const corpusExercised = z.object({
  type: z.literal('corpus-exercised'),
  file: z.string(),
  tried: z.array(count),
  /** They succeeded on both sides. */
  ran: z.array(count),
  /** They also returned or changed rows. */
  matched: z.array(count),
  errors: z.array(z.object({ index: count, message: z.string() })),
})
