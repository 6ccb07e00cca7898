import * as z from 'zod'
import { UsageError } from '../../core/errors.js'
import {
  formatSchemaIssue,
  type GoldeneyeFile,
  printByLine,
  readGoldeneyeJson,
} from '../../core/files/goldeneye-json.js'
import { LAUNCHER } from '../../core/launcher.js'
import { findNearestWord } from '../../core/nearest.js'

const GUIDANCE: GoldeneyeFile = {
  kind: 'guidance',
  format: 1,
  writtenBy: `${LAUNCHER} run --guidance none`,
}

const count = z.number().int().nonnegative()

const schema = z.strictObject({
  goldeneye: z.string(),
  weights: z.record(z.string(), z.number().nonnegative()).default({}),
  words: z.record(z.string(), z.tuple([count, count, count])).default({}),
  plans: z.array(z.string()).default([]),
  features: z.array(z.string()).default([]),
  errors: z.array(z.string()).default([]),
})

export type WordCounts = readonly [sent: number, failed: number, news: number]

export interface Guidance {
  /** User-defined relative frequencies for statements that contain a word. A run never changes them. */
  readonly weights: Readonly<Record<string, number>>
  readonly words: Readonly<Record<string, WordCounts>>
  readonly plans: readonly string[]
  readonly features: readonly string[]
  readonly errors: readonly string[]
}

export const NO_GUIDANCE: Guidance = { weights: {}, words: {}, plans: [], features: [], errors: [] }

export function readGuidance(path: string): Guidance {
  const read = schema.safeParse(readGoldeneyeJson(path, GUIDANCE))
  if (read.success) return read.data
  const [issue] = read.error.issues
  const close =
    issue?.code === 'unrecognized_keys'
      ? findNearestWord(issue.keys[0] ?? '', Object.keys(schema.shape))
      : undefined
  throw new UsageError(
    `${path} is not a valid guidance file${issue ? `: ${formatSchemaIssue(issue)}` : ''}`,
    close ? `did you mean ${close}?` : `fix the file, or generate one with ${GUIDANCE.writtenBy}`,
  )
}

/** Prints one word per line, to keep diffs readable. */
export function printGuidance(guidance: Guidance): string {
  const head = { goldeneye: `${GUIDANCE.kind} ${GUIDANCE.format}` }
  return `${printByLine({ ...head, ...guidance }, 2)}\n`
}
