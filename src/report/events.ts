import * as z from 'zod'
import type { TargetFacts } from '../model/target.js'
import { VALUE_FORMATS } from '../model/value-format.js'
import {
  caseChecked,
  checksStarted,
  failuresAccepted,
  regressionConfirmed,
  subjectDied,
} from './checks/check-events.js'
import { caseNodeSchema, topologySchema } from './cluster/cluster-events.js'
import { inputAccounted } from './input/input-event.js'
import { anomalyFields } from './mismatch-facts.js'
import { resolvedServerFactsSchema } from './server-facts.js'

/** The major version of the event log. A reader upgrades older events one version at a time, and rejects newer ones. */
export const EVENT_VERSION = 1

const count = z.number().int().nonnegative()
const listOf = <T extends z.ZodType>(item: T) => z.array(item).readonly()
const ofCase = { workload: z.string(), index: count }
const counted = z.object({ what: z.string(), because: z.string(), count })

export const factsSchema = z.object({
  name: z.string(),
  version: z.string(),
  /** The target's DuckDB version. Missing if it does not run DuckDB, and in older logs. */
  duckdb: z.string().optional(),
  profile: z.string(),
  address: z.string(),
  nodes: listOf(z.string()),
  topology: topologySchema.optional(),
  server: resolvedServerFactsSchema.optional(),
})

/** A mismatch as reported by an oracle (model/verdict.ts). Its kind is any string, so that old logs can be read. */
export const mismatchSchema = z.object({
  kind: z.literal('mismatch'),
  mismatch: z.string(),
  ...anomalyFields,
  stepIndex: count.optional(),
  summary: z.string(),
  reference: z.string(),
  subject: z.string(),
  ignored: listOf(z.object({ what: z.string(), because: z.string() })),
})

const verdictSchema = z.object({
  oracle: z.string(),
  verdict: z.enum(['agree', 'mismatch', 'inconclusive']),
  because: z.string().optional(),
})

/** One step of a finding's minimal case, with a short form of each side's result (`ok`, `2 rows`). */
const stepSchema = z.object({
  session: z.string(),
  /** The driver whose messages the session imitates. */
  driver: z.string().optional(),
  text: z.string(),
  delivery: z.string().optional(),
  /** As in a case file: `BIGINT '1', VARCHAR NULL`. */
  params: z.string().optional(),
  /** Whether one of its parameters is NULL. */
  hasNull: z.boolean().optional(),
  /** Whether a parameter is sent with OID 0, so that the endpoint must infer its type. */
  hasUndeclared: z.boolean().optional(),
  /** The type OID of the subject's result, if it has exactly one column. */
  oid: z.number().optional(),
  reference: z.string(),
  subject: z.string(),
})

const voteSchema = z.object({
  voter: z.string(),
  says: z.enum(['agrees', 'differs', 'unclear']),
  detail: z.string(),
})

const runStarted = z.object({
  type: z.literal('run-started'),
  run: z.string(),
  name: z.string(),
  /** ISO 8601, in UTC. */
  startedAt: z.string(),
  tool: z.string(),
  gitSha: z.string().optional(),
  node: z.string(),
  platform: z.string(),
  config: z.record(z.string(), z.unknown()),
  /** An unsigned 64-bit integer as decimal text. */
  seed: z.string().regex(/^\d+$/),
  workloads: listOf(z.string()),
  oracles: listOf(z.string()),
  budget: z.object({
    durationMs: count.optional(),
    cases: count.optional(),
    maxFindings: count.optional(),
  }),
  /** The flags that make a replay use the same targets and time limit (`--subject`, `lab:mutant=x`), without secrets. */
  targetFlags: listOf(z.string()).default([]),
})

const targetDescribed = z.object({
  type: z.literal('target-described'),
  role: z.enum(['reference', 'subject']),
  facts: factsSchema,
  /** The id in the names of everything that this process creates on the target. */
  owner: z.string().optional(),
})

const milliseconds = z.number().nonnegative()

const clientLoadSchema = z.object({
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

const caseFinished = z.object({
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
const clientsWaited = z.object({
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
const faultsCaused = z.object({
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

const caseNotRun = z.object({
  type: z.literal('case-not-run'),
  ...ofCase,
  line: count.optional(),
  because: z.string(),
  /** Whether the case is meant for other endpoints, so that this is not a failure. */
  isLeftOut: z.boolean().default(false),
  /** Set if the workload needs optional configuration, such as a second login. */
  isOptional: z.boolean().optional(),
})

/**
 * A mismatch that no known difference covers. It is logged before triage, so that it survives if
 * the run stops.
 */
const mismatchSeen = z.object({
  type: z.literal('mismatch-seen'),
  ...ofCase,
  oracle: z.string(),
  mismatch: mismatchSchema,
  /** The statement with the mismatch. Undefined for a difference in the final state. */
  statement: z.string().optional(),
})

/** `finding` is a provisional name, unique within the run: the fingerprint is known when the finding is closed. */
const findingOpened = z.object({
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

const findingConfirmed = z.object({
  type: z.literal('finding-confirmed'),
  finding: z.string(),
  /** The number of attempts that reproduced the finding. */
  times: count,
  /** The total number of attempts. */
  of: count,
})

const findingReduced = z.object({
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

const findingClosed = z.object({
  type: z.literal('finding-closed'),
  finding: z.string(),
  /** The fingerprint: `GE-` and eight hexadecimal digits. */
  id: z.string().regex(/^GE-[0-9a-f]{8}$/),
  /** The id of the example of this finding's group. Only older logs have it; reports compute it. */
  cause: z.string().optional(),
  status: z.enum(['confirmed', 'flaky', 'unconfirmed']),
  /**
   * What was observed, if the endpoint was lost or time ran out before confirmation. Such a finding
   * still counts.
   */
  observed: z.string().optional(),
  case: z.string(),
  originalCase: z.string(),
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
    .object({ stepIndex: z.number(), table: z.string(), ...anomalyFields, summary: z.string() })
    .optional(),
  /** The match key: the properties by which a known difference recognizes the minimal case. */
  sighting: z
    .object({
      skeleton: z.string(),
      types: listOf(z.string()),
      shows: z.string(),
      format: z.enum(VALUE_FORMATS).optional(),
      limit: z.string().optional(),
      fault: z.string().optional(),
      edge: z.string().optional(),
      change: z.string().optional(),
      uses: listOf(z.string()).optional(),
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
const findingSeen = z.object({
  type: z.literal('finding-seen'),
  id: z.string(),
  ...ofCase,
  /** Its symptom, without names or values: `DATE became oid 25`, `DATE: rounded (binary)`. */
  shows: z.string().optional(),
  /** The kind of statement with that symptom: `ROLLBACK`. */
  at: z.string().optional(),
  /** The SQL with the mismatch. */
  statement: z.string().optional(),
  /** A digest of the mismatching results, as in finding-closed. */
  answers: z.string().optional(),
})

const incident = z.object({
  type: z.literal('incident'),
  /** The DuckDB version that could not be installed as the reference. */
  unavailableDuckDB: z.string().optional(),
  kind: z.enum(['target-died', 'target-replaced', 'node-killed', 'node-restarted', 'other']),
  target: z.string(),
  detail: z.string(),
  /** Logged before a fault command runs, and again after its repair. The command is not logged, because it may hold secrets. */
  fault: z.object({ action: z.string(), node: z.string(), isRepaired: z.boolean() }).optional(),
  /** Set if work is skipped because it needs optional configuration. */
  isOptional: z.boolean().optional(),
  /** The case whose pending mismatch this incident closes. */
  workload: z.string().optional(),
  index: count.optional(),
})

const versionChange = counted.extend({ type: z.literal('version-change') })

const targetLost = z.object({
  type: z.literal('target-lost'),
  target: z.string(),
  reason: z.string(),
})

/** One outcome was corrupted on purpose in a copy of a real case's evidence. Says whether an oracle reported it. */
const canary = z.object({
  type: z.literal('canary'),
  ...ofCase,
  caught: z.boolean(),
})

/** The coverage of a run with --guidance, including earlier runs, and what no run has reached. */
const coverage = z.object({
  type: z.literal('coverage'),
  plans: count,
  newPlans: count,
  never: listOf(z.object({ what: z.string(), of: count, names: listOf(z.string()) })),
})

const knownListed = z.object({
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

const knownMatched = z.object({
  type: z.literal('known-matched'),
  name: z.string(),
  issue: z.string(),
  ...ofCase,
  oracle: z.string(),
  mismatch: z.string(),
  shows: z.string(),
  isReduced: z.boolean(),
})

/** All mismatches before this event have been triaged, so a resumed run need not rerun their cases. */
const checkpoint = z.object({
  type: z.literal('checkpoint'),
  /**
   * The first case of each workload that did not run. Only older versions wrote this, at the end of
   * a run, even with triage pending.
   */
  next: z.record(z.string(), count).optional(),
})

const claimSchema = z.object({
  /** The statement to verify, such as `the candidate returns the same results`. */
  what: z.string(),
  /** What was done to the verified units, such as `recorded`. The evidence line shows it in place of `what`. */
  verb: z.string().optional(),
  /** What `asked` and `verified` count, in the singular: `result`, `case`. */
  unit: z.string(),
  asked: count,
  /** How many were tested to a definite result, whether right or wrong. */
  verified: count,
  /** The share of `asked` that exit code 0 requires. At least one must always be verified. */
  shareMin: z.number().min(0).max(1).optional(),
  /** An optional claim is reported, but does not affect the exit code. */
  isOptional: z.boolean().optional(),
  /** Why the rest was not verified. */
  because: z.string().optional(),
  /** What the user can do about it. */
  next: z.string().optional(),
})

/** The counts of events with the same `what` are added up. */
const claim = claimSchema.extend({ type: z.literal('claim') })

const runFinished = z.object({
  type: z.literal('run-finished'),
  exitCode: count,
  reason: z.string(),
  /** Only in logs of earlier versions: goldeneye's CPU time and the machine's idle time, as fractions of the elapsed time. */
  busy: z.number().nonnegative().optional(),
  idle: z.number().min(0).max(1).optional(),
})

/** The most cases that ran at once, if goldeneye chose the number and it exceeded one. */
const workersChosen = z.object({ type: z.literal('workers-chosen'), count })

const bodySchema = z.discriminatedUnion('type', [
  runStarted,
  workersChosen,
  targetDescribed,
  clientsWaited,
  faultsCaused,
  caseFinished,
  caseNotRun,
  inputAccounted,
  checksStarted,
  caseChecked,
  regressionConfirmed,
  failuresAccepted,
  subjectDied,
  mismatchSeen,
  findingOpened,
  findingConfirmed,
  findingReduced,
  findingClosed,
  findingSeen,
  incident,
  versionChange,
  targetLost,
  canary,
  coverage,
  knownListed,
  knownMatched,
  checkpoint,
  claim,
  runFinished,
])

const envelopeSchema = z.object({
  v: z.literal(EVENT_VERSION),
  seq: count,
  /** Milliseconds since the run began. */
  t: z.number().nonnegative(),
})

export const eventSchema = z.intersection(envelopeSchema, bodySchema)

export const EVENT_TYPES: ReadonlySet<string> = new Set(
  bodySchema.options.map((option) => option.shape.type.value),
)

/** An event as a campaign appends it, without sequence number and time. */
export type EventBody = Readonly<z.input<typeof bodySchema>>

/** An event as it is read: numbered from 0, with its time in milliseconds since the run began. */
export type RunEvent = Readonly<z.output<typeof envelopeSchema> & z.output<typeof bodySchema>>

export type EventType = RunEvent['type']

export type EventOf<T extends EventType> = Extract<RunEvent, { readonly type: T }>

/** An event's payload, without its type, sequence number and time. */
export type FactsOf<T extends EventType> = Omit<EventOf<T>, 'v' | 'seq' | 't' | 'type'>

export function stripEventEnvelope<T extends EventType>(event: EventOf<T>): FactsOf<T> {
  const { v: _v, seq: _seq, t: _t, type: _type, ...facts } = event
  return facts
}

export function buildTargetDescribedEvent(
  role: 'reference' | 'subject',
  facts: TargetFacts,
): EventBody {
  return { type: 'target-described', role, facts: { ...facts, nodes: [...facts.nodes] } }
}

export type TargetFactsOfRun = z.output<typeof factsSchema>
export type EventMismatch = z.output<typeof mismatchSchema>
export type EventStep = z.output<typeof stepSchema>
export type ClientLoad = z.output<typeof clientLoadSchema>
export type CountedReason = z.output<typeof counted>

/** What a command was asked to verify, and how much of it was verified. */
export type Claim = Readonly<z.output<typeof claimSchema>>
