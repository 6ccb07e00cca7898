import * as z from 'zod'
import { parseDuration } from '../../../config/duration.js'
import { UsageError } from '../../../core/errors.js'
import { findNearestWord } from '../../../core/nearest.js'

/** A user's own command in a gate. */
export interface ShellCommand {
  readonly kind: 'shell'
  readonly script: string
  readonly junitFile: string | undefined
  readonly timeoutMs: number
  /** The names of environment variables whose values are always masked. */
  readonly secretNames: readonly string[]
}

const text = z
  .string()
  .trim()
  .min(1, 'must not be empty')
  .refine((value) => !value.includes('\0'), 'must not contain a NUL character')

const schema = z.strictObject({
  shell: text,
  junit: text.optional(),
  timeout: z.union([z.string(), z.number()]).default('1h'),
  secrets: z
    .array(z.string().regex(/^[A-Za-z_]\w*$/, 'must be the name of an environment variable'))
    .default([]),
})

/** Validates a `{ "shell": ... }` entry of a group. Throws UsageError. */
export function parseShellCommand(entry: object, group: string): ShellCommand {
  const parsed = schema.safeParse(entry)
  if (!parsed.success) throw buildInvalidEntryError(parsed.error.issues, group)
  const { shell, junit, timeout, secrets } = parsed.data
  const timeoutMs = parseDuration(String(timeout), `gates.${group}: timeout`, 1)
  return { kind: 'shell', script: shell, junitFile: junit, timeoutMs, secretNames: secrets }
}

function buildInvalidEntryError(issues: readonly z.core.$ZodIssue[], group: string): UsageError {
  const problems = issues.map(({ path, message }) =>
    path.length === 0 ? message : `${path.join('.')}: ${message}`,
  )
  const [unknownKey] = issues.flatMap((issue) =>
    issue.code === 'unrecognized_keys' ? issue.keys : [],
  )
  const nearest = unknownKey && findNearestWord(unknownKey, Object.keys(schema.shape))
  return new UsageError(
    `the group ${group} has an invalid shell command: ${problems.join('; ')}`,
    nearest
      ? `did you mean ${nearest}?`
      : 'write it like { "shell": "make test", "junit": "results.xml", "timeout": "10m" }',
  )
}
