import { z } from 'zod'

const count = z.number().int().nonnegative()

export const CHANGE_KINDS = [
  'regression',
  'fixed',
  'changed',
  'exposed',
  'flaky',
  'version',
  'unrecorded',
  'unstable',
] as const

const changeSchema = z.object({
  kind: z.enum(CHANGE_KINDS),
  /** Example: `step 3 value:2`. */
  check: z.string(),
  sql: z.string().optional(),
  detail: z.string(),
})

export const countsSchema = z.object({
  passed: count,
  failedAsExpected: count,
  regression: count,
  fixed: count,
  changed: count,
  /** Old failures that a fix has uncovered. */
  exposed: count.default(0),
  flaky: count,
  /** Results that are correct for the DuckDB version to which the server has moved. */
  version: count.default(0),
  /** Failures for which an outdated suite has no recorded result. They make the job inconclusive. */
  unrecorded: count.default(0),
  unstable: count,
  /** Recorded checks that could not be evaluated because the reference failed. */
  unverified: count,
  /** Recorded checks that were skipped because the reference disagrees with itself. */
  nondeterministic: count,
})

/** Marks a run whose verdict comes from check results rather than from findings. */
export const checksStarted = z.object({
  type: z.literal('checks-started'),
  mode: z.enum(['check', 'update', 'baseline']),
  /** The folder of the suite, or the name of the baseline. */
  source: z.string(),
  isStrict: z.boolean().optional(),
  /** The user selected some cases of the suite. */
  isPartial: z.boolean().optional(),
  /** The number of cases that this process has to check, if it is fixed. */
  cases: count.optional(),
  shard: count.optional(),
  /** A sentence for each setting of the server that differs from the recorded one. */
  changedSettings: z.array(z.string()).readonly().optional(),
})

export const caseChecked = z.object({
  type: z.literal('case-checked'),
  workload: z.string(),
  index: count,
  name: z.string(),
  counts: countsSchema,
  /** The number of queries that only the server can run, and that have a snapshot. */
  answers: count.optional(),
  /** The first changes of each kind. */
  changes: z.array(changeSchema).readonly(),
})

/** A failure, the name of its case and its statement, which is empty for the final state. */
const failureFields = { name: z.string(), detail: z.string(), sql: z.string() }

/** The first regression of its group, logged before triage. */
export const regressionConfirmed = z.object({
  type: z.literal('regression-confirmed'),
  ...failureFields,
})

/** The failures of a recording, most severe first. Each group shows its smallest example. */
export const failuresAccepted = z.object({
  type: z.literal('failures-accepted'),
  groups: z.array(z.object({ ...failureFields, severity: count, cases: count })).readonly(),
})

/** The subject stopped responding during the checks and did not recover. This counts as a new crash. */
export const subjectDied = z.object({ type: z.literal('subject-died'), reason: z.string() })

export type CheckChange = z.output<typeof changeSchema>
export type CheckCounts = z.output<typeof countsSchema>
