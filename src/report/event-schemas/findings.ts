import * as z from 'zod'
import { LOSS_EXTENTS } from '../../core/known.js'
import { DATA_EFFECTS } from '../../core/mismatch-code.js'
import { VALUE_FORMATS } from '../../core/value-format.js'
import { anomalyFields } from '../mismatch-facts.js'
import { count, listOf, mismatchSchema, ofCase, stepSchema } from './common.js'
import { symptomSchema } from './symptoms.js'

const voteSchema = z.object({
  voter: z.string(),
  /** Set for the run on the reference that changes nothing, and so is the control of the others. */
  isControl: z.boolean().optional(),
  /** For a run on the reference with other settings: `with its optimizers off`. */
  settings: z.string().optional(),
  says: z.enum(['agrees', 'differs', 'unclear']),
  detail: z.string(),
})

/**
 * A mismatch that no known difference covers. It is logged before triage, so that it survives if
 * the run stops.
 */
export const mismatchSeen = z.object({
  type: z.literal('mismatch-seen'),
  ...ofCase,
  oracle: z.string(),
  mismatch: mismatchSchema,
  /** The statement with the mismatch. Undefined for a difference in the final state. */
  statement: z.string().optional(),
})

/** `finding` is a provisional name, unique within the run: the fingerprint is known when the finding is closed. */
export const findingOpened = z.object({
  type: z.literal('finding-opened'),
  finding: z.string(),
  oracle: z.string(),
  ...ofCase,
  /** If the case is a file: the line of the statement with the mismatch. */
  line: count.optional(),
  /** The file of that line, if it is a migration or an included file. Without a line, the corpus file that was mutated. */
  file: z.string().optional(),
  mismatch: mismatchSchema,
})

export const findingConfirmed = z.object({
  type: z.literal('finding-confirmed'),
  finding: z.string(),
  /** The number of attempts that reproduced the finding. */
  times: count,
  /** The total number of attempts. */
  of: count,
})

export const findingReduced = z.object({
  type: z.literal('finding-reduced'),
  finding: z.string(),
  stepsBefore: count,
  stepsAfter: count,
  executions: count,
  elapsedMs: z.number().nonnegative(),
  /** False if the reducer ran out of budget, or the bug reproduced too rarely. */
  minimal: z.boolean(),
  /** What could not be removed: each failed removal of the last round, and what happened without that part. */
  mattered: listOf(z.object({ what: z.string(), instead: z.string() })).default([]),
})

const textFile = z.string().regex(/^[a-z]+-[0-9a-f]+\.txt$/)

export const findingClosed = z.object({
  type: z.literal('finding-closed'),
  finding: z.string(),
  /** The fingerprint: `GE-` and eight hexadecimal digits. */
  id: z.string().regex(/^GE-[0-9a-f]{8}$/),
  /** The id under which the same case was logged before it was reduced. Reports use only the later one. */
  replaces: z.string().optional(),
  /** The id of the example of this finding's group. Only older logs have it; reports compute it. */
  cause: z.string().optional(),
  status: z.enum(['confirmed', 'flaky', 'unconfirmed']),
  /**
   * What was observed, if the endpoint was lost or time ran out before confirmation. Such a finding
   * still counts.
   */
  observed: z.string().optional(),
  /** Set if the server never responded again after what was observed. */
  isServerLost: z.boolean().optional(),
  /** Set if it was observed several times. */
  isRecurring: z.boolean().optional(),
  case: z.string(),
  originalCase: z.string(),
  /** The files in the finding's folder with the whole texts, where the log has only excerpts. */
  files: z
    .object({ expected: textFile, actual: textFile, case: textFile, originalCase: textFile })
    .partial()
    .optional(),
  /** The listed combinations that have the mismatch, starting with that of the reduced case. */
  combinations: listOf(z.string()).optional(),
  /** The variations without which the case passes, each with the kinds of statement that had it. */
  variations: listOf(
    z.object({ name: z.string(), phrase: z.string(), kinds: listOf(z.string()) }),
  ).optional(),
  /** Set if any statement fails in this form of request, which is a `@delivery` line. */
  request: z.object({ form: z.string(), response: z.string() }).optional(),
  /** Only in older logs: the title of a regression. */
  headline: z.string().optional(),
  /** For a regression: the arguments of `check` that run its case again. */
  recheck: z.array(z.string()).readonly().optional(),
  /** The minimal case as a sqllogictest file with the reference's results. */
  test: z.string().optional(),
  mismatch: mismatchSchema,
  /** Set if `mismatch.reference` holds an oracle's expectation or a second result of the subject. */
  subjectAlone: z.boolean().optional(),
  /** If a table has wrong rows: the step of the minimal case that wrote them, and how they differ. */
  write: z
    .object({
      stepIndex: z.number(),
      table: z.string(),
      ...anomalyFields,
      summary: z.string(),
      /** Findings with the same kind of write and the same effect are one group. Absent in older logs. */
      kind: z.string().optional(),
      effect: z.enum(DATA_EFFECTS).optional(),
      /** On a cluster, the address to which it was sent. */
      node: z.string().optional(),
    })
    .optional(),
  /** The match key: the properties by which a known difference recognizes the minimal case. */
  sighting: z
    .object({
      skeleton: z.string(),
      types: listOf(z.string()),
      symptom: symptomSchema,
      /** The symptom as known differences store it. */
      shows: z.string(),
      code: z.string().optional(),
      format: z.enum(VALUE_FORMATS).optional(),
      limit: z.string().optional(),
      fault: z.string().optional(),
      edge: z.string().optional(),
      effect: z.enum(DATA_EFFECTS).optional(),
      change: z.string().optional(),
      uses: listOf(z.string()).optional(),
      lost: z.enum(LOSS_EXTENTS).optional(),
      running: listOf(z.string()).optional(),
    })
    .optional(),
  /**
   * A digest of the original mismatching results, used to recognize them once the finding is marked
   * as known.
   */
  answers: z.string().optional(),
  signature: listOf(z.string()).default([]),
  steps: listOf(stepSchema).default([]),
  attribution: z.string().optional(),
  /**
   * The component at fault, according to the attribution runs: engine, optimizer, unstable, node,
   * wire, genuine.
   */
  blame: z.string().optional(),
  /** The subject's bug, if an experiment has identified it: `an earlier SET has no effect`. */
  diagnosis: z.string().optional(),
  noEffect: z.object({ kind: z.string(), isRepeated: z.boolean() }).optional(),
  /** The subject's result would be correct before the case's last write. */
  missesLastWrite: z.boolean().optional(),
  /** The SQL to which the server rewrites the statement, if that explains its result. */
  rewritten: z.string().optional(),
  /** For an upstream bug that the reference alone does not reproduce: the two targets that do. */
  targets: z.object({ reference: z.string(), subject: z.string() }).optional(),
  /**
   * The attribution runs: whether each variant of the minimal case agrees with the reference's
   * first result.
   */
  votes: listOf(voteSchema).default([]),
})

/** A further occurrence of a finding, recognized without a rerun. */
export const findingSeen = z.object({
  type: z.literal('finding-seen'),
  id: z.string(),
  ...ofCase,
  /** Its symptom, without names or values: `DATE became oid 25`, `DATE: rounded (binary)`. */
  shows: z.string().optional(),
  symptom: symptomSchema.optional(),
  /** The kind of statement with that symptom: `ROLLBACK`. */
  at: z.string().optional(),
  combinations: listOf(z.string()).optional(),
  /** The SQL with the mismatch. */
  statement: z.string().optional(),
  /** A digest of the mismatching results, as in finding-closed. */
  answers: z.string().optional(),
})

export const knownListed = z.object({
  type: z.literal('known-listed'),
  folder: z.string(),
  known: listOf(
    z.object({
      name: z.string(),
      issue: z.string(),
      reason: z.string(),
      owner: z.string().optional(),
      expires: z.string().optional(),
      isExpired: z.boolean(),
      notHere: z.string().optional(),
      /** The text of its case file, which identifies it when this run is used as a baseline. */
      case: z.string().optional(),
    }),
  ),
})

export const knownMatched = z.object({
  type: z.literal('known-matched'),
  name: z.string(),
  issue: z.string(),
  ...ofCase,
  oracle: z.string(),
  mismatch: z.string(),
  shows: z.string(),
  isReduced: z.boolean(),
})
