import * as z from 'zod'
import { caseNodeSchema } from '../cluster/cluster-events.js'
import { count, counted, listOf, ofCase, verdictSchema } from './common.js'

const milliseconds = z.number().nonnegative()

export const clientLoadSchema = z.object({
  sessions: count,
  elapsedMs: milliseconds,
  connections: count,
  statements: count,
  /** How long clients waited for a connection (`connect`) and for each kind of statement. */
  waits: listOf(
    z.object({
      what: z.string(),
      count,
      failed: count,
      p50Ms: milliseconds,
      p90Ms: milliseconds,
      p99Ms: milliseconds,
      maxMs: milliseconds,
    }),
  ),
  /** goldeneye's own load. Its pauses are subtracted from the times above. */
  own: z.object({ memoryBytesMax: count, pausedMs: milliseconds, pauseMsMax: milliseconds }),
})

const lostWriteSchema = z.object({ session: z.string(), what: z.string(), atMs: milliseconds })

const faultDetails = {
  damage: z.string().optional(),
  /** Set if a corrupted node refused to start or to serve. */
  isRefused: z.boolean().optional(),
  /** What the node ran before and after an upgrade. */
  versions: z.object({ before: z.string(), after: z.string().optional() }).optional(),
}

export const caseFinished = z.object({
  type: z.literal('case-finished'),
  ...ofCase,
  verdicts: listOf(verdictSchema),
  notJudgedBy: listOf(z.string()).default([]),
  /** Statements sent to both targets. The next two count those that succeeded and failed on both. */
  statements: count,
  executedOnBoth: count,
  failedOnBoth: count,
  failures: listOf(counted).default([]),
  elapsedMs: z.number().nonnegative(),
  /** True if no other case of this run may run at the same time. */
  alone: z.boolean().optional(),
  newFeatures: listOf(z.string()),
  ignored: listOf(counted).default([]),
  skipped: listOf(counted).default([]),
  /** Statements sent as a simple query, because the endpoint does not support the planned protocol mode. */
  simplified: listOf(counted).default([]),
  /** For a generated case: its queries and writes by kind, and whether the subject rejected any of its statements. */
  statementKinds: listOf(
    z.object({ kind: z.string(), planned: count, succeeded: count, hasRejections: z.boolean() }),
  ).optional(),
  clients: listOf(counted).default([]),
  load: clientLoadSchema.optional(),
  /**
   * Acknowledged writes that were lost after injected faults. Missing if there were no faults, or
   * the data could not be read.
   */
  lostWrites: z
    .object({ count, first: lostWriteSchema.optional(), last: lostWriteSchema.optional() })
    .optional(),
  /** The faults that the case's steps injected. `because` says why one proves nothing. */
  faultSteps: listOf(
    z.object({
      action: z.string(),
      nodes: listOf(z.string()),
      because: z.string().optional(),
      /** How many writes of the case were acknowledged while the node was on its way back. */
      writesInRecovery: count.optional(),
      /** The types of older objects, such as `view`, that the case used between this fault and the next. */
      usedAfter: listOf(z.string()).optional(),
      ...faultDetails,
    }),
  ).optional(),
  /** Set beside `lostWrites` if an oracle found missing or wrong data, which that count may not cover. */
  hasWrongData: z.boolean().optional(),
  /** Names an oracle that the faults of concurrent clients need, but that did not judge the case. */
  unjudgedFaults: z.string().optional(),
  /** If a recorded case no longer reproduces its mismatch: the kind of that mismatch. */
  mended: z.string().optional(),
  nodes: listOf(caseNodeSchema).optional(),
  /** How often a cluster's retryable errors were retried. */
  retries: count.optional(),
  /** How often a repeated case was run. The other fields are those of its last run. */
  runs: count.optional(),
  /**
   * Hashes that are stable for a given seed. Missing in older logs. Results of concurrent clients
   * are not hashed.
   */
  hashes: z
    .object({ plan: z.string(), answers: z.string().optional(), states: listOf(z.string()) })
    .optional(),
})

/**
 * Logged as soon as the clients finish, so that it survives even if the endpoint is lost before the
 * case ends.
 */
export const clientsWaited = z.object({
  type: z.literal('clients-waited'),
  ...ofCase,
  /** The number of steps that ran before the clients started. */
  at: count,
  load: clientLoadSchema,
  /**
   * The wait for each connection and statement, in order of completion. If there are very many,
   * some short ones are dropped.
   */
  waits: listOf(
    z.object({
      session: z.string(),
      what: z.string(),
      atMs: milliseconds,
      ms: milliseconds,
      because: z.string().optional(),
    }),
  ),
})

/**
 * The faults that a client injected, and the write availability during them. Times are relative to
 * the start of the clients.
 */
export const faultsCaused = z.object({
  type: z.literal('faults-caused'),
  ...ofCase,
  /** The number of steps that ran before the clients started. */
  at: count,
  elapsedMs: milliseconds,
  /** The leader at each time that a client checked. `node` is missing if there was no leader. */
  leaders: listOf(z.object({ node: z.string().optional(), atMs: milliseconds })),
  /** The guarantee that the `cluster-guarantees` oracle checks in this case. */
  guarantee: z.string().optional(),
  /** Readiness checks and direct reads. Only a change of a node's result is listed. */
  checks: listOf(z.object({ node: z.string(), result: z.string(), atMs: milliseconds })).optional(),
  faults: listOf(
    z.object({
      action: z.string(),
      node: z.string().optional(),
      ...faultDetails,
      atMs: milliseconds,
      ms: milliseconds,
      /** Why the fault could not be injected. */
      because: z.string().optional(),
      /** The number of writes acknowledged before the fault. */
      acknowledged: count,
      /**
       * The longest gap without an acknowledged write between this fault and the next. `ms` is
       * missing if it lasted until the end.
       */
      silence: z.object({ atMs: milliseconds, ms: milliseconds.optional() }),
    }),
  ),
  /**
   * Each session's writes. Consecutive writes with the same node and outcome are merged into one
   * entry, up to a pause.
   */
  sessions: listOf(
    z.object({
      session: z.string(),
      writes: listOf(
        z.object({
          node: z.string().optional(),
          end: z.enum(['acknowledged', 'refused', 'unknown']),
          count,
          atMs: milliseconds,
          ms: milliseconds,
        }),
      ),
    }),
  ),
})

export const caseNotRun = z.object({
  type: z.literal('case-not-run'),
  ...ofCase,
  line: count.optional(),
  because: z.string(),
  /** Whether the case is meant for other endpoints, so that this is not a failure. */
  isLeftOut: z.boolean().default(false),
  /** Set if the workload needs optional configuration, such as a second login. */
  isOptional: z.boolean().optional(),
})
