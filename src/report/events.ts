import * as z from 'zod'
import type { TargetFacts } from '../model/target.js'
import { VALUE_FORMATS } from '../model/value-format.js'
import { caseChecked, checksStarted, subjectDied } from './checks/check-events.js'
import { inputAccounted } from './input/input-event.js'
import { anomalyFields } from './mismatch-facts.js'

/** The major version of the event log. A reader upgrades older events one version at a time, and rejects newer ones. */
export const EVENT_VERSION = 1

const count = z.number().int().nonnegative()
const listOf = <T extends z.ZodType>(item: T) => z.array(item).readonly()
const ofCase = { workload: z.string(), index: count }
const counted = z.object({ what: z.string(), because: z.string(), count })

export const factsSchema = z.object({
  name: z.string(),
  version: z.string(),
  /** The version of the DuckDB that runs there; missing where there is none, and in older logs. */
  duckdb: z.string().optional(),
  profile: z.string(),
  address: z.string(),
  nodes: listOf(z.string()),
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

/** One step of a finding's smallest case, and the answer of each side in a few words (`ok`, `2 rows`). */
const stepSchema = z.object({
  session: z.string(),
  /** Whose messages the session sends. */
  driver: z.string().optional(),
  text: z.string(),
  delivery: z.string().optional(),
  /** As in a case file: `BIGINT '1', VARCHAR NULL`. */
  params: z.string().optional(),
  /** Whether one of its parameters is NULL. */
  hasNull: z.boolean().optional(),
  /** Whether the endpoint gets one of them with the OID 0, and has to infer its type. */
  hasUndeclared: z.boolean().optional(),
  /** The OID of the column in the subject's answer, if that has exactly one column. */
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
  /** How busy goldeneye itself was. The times above are without its pauses. */
  own: z.object({ memoryBytesMax: count, pausedMs: milliseconds, pauseMsMax: milliseconds }),
})

const lostWriteSchema = z.object({ session: z.string(), what: z.string(), atMs: milliseconds })

const caseFinished = z.object({
  type: z.literal('case-finished'),
  ...ofCase,
  verdicts: listOf(verdictSchema),
  notJudgedBy: listOf(z.string()).default([]),
  /** Sent to both targets; then how many of them both executed, and how many both refused. */
  statements: count,
  executedOnBoth: count,
  failedOnBoth: count,
  failures: listOf(counted).default([]),
  elapsedMs: z.number().nonnegative(),
  /** True if no other case may run at the same time, however many workers there are. */
  alone: z.boolean().optional(),
  newFeatures: listOf(z.string()),
  ignored: listOf(counted).default([]),
  skipped: listOf(counted).default([]),
  /** Statements that were sent as a simple query, because the endpoint does not support the planned way. */
  simplified: listOf(counted).default([]),
  clients: listOf(counted).default([]),
  load: clientLoadSchema.optional(),
  /** Acknowledged writes that were not there after faults; missing where there were no faults, or nobody could look. */
  lostWrites: z
    .object({ count, first: lostWriteSchema.optional(), last: lostWriteSchema.optional() })
    .optional(),
  /** The kind of mismatch that the case showed when it was recorded, if it no longer shows it. */
  mended: z.string().optional(),
  /** How often a repeated case was run. The other fields are those of its last run. */
  runs: count.optional(),
  /** What the same seed gives again each time; missing in older logs, and what clients at once have answered. */
  hashes: z
    .object({ plan: z.string(), answers: z.string().optional(), states: listOf(z.string()) })
    .optional(),
})

/** Written as soon as the clients have ended, so that the log has it even if the endpoint is lost before the case ends. */
const clientsWaited = z.object({
  type: z.literal('clients-waited'),
  ...ofCase,
  /** The clients began after this number of steps of the case. */
  at: count,
  load: clientLoadSchema,
  /** Every connection and statement, in the order in which it ended. Of very many, the short ones are not all there. */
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

/** The faults that a client caused, and who could write meanwhile. Times begin with the clients. */
const faultsCaused = z.object({
  type: z.literal('faults-caused'),
  ...ofCase,
  /** The clients began after this number of steps of the case. */
  at: count,
  elapsedMs: milliseconds,
  /** Which node took writes, each time that a client asked; without `node` there was none. */
  leaders: listOf(z.object({ node: z.string().optional(), atMs: milliseconds })),
  faults: listOf(
    z.object({
      action: z.string(),
      node: z.string().optional(),
      atMs: milliseconds,
      ms: milliseconds,
      /** Why it could not be done. */
      because: z.string().optional(),
      /** How many writes were acknowledged before. */
      acknowledged: count,
      /** The longest time without an acknowledged write from the fault to the next one; without `ms` it lasted until the end. */
      silence: z.object({ atMs: milliseconds, ms: milliseconds.optional() }),
    }),
  ),
  /** Writes of a session that follow each other on one node and end in one way are one entry, up to the next pause. */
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
})

/** A mismatch that is not known, written before the case is run again, so that the log has it even if the run stops. */
const mismatchSeen = z.object({
  type: z.literal('mismatch-seen'),
  ...ofCase,
  oracle: z.string(),
  mismatch: mismatchSchema,
  /** The statement that showed it; undefined for a difference in the end state. */
  statement: z.string().optional(),
})

/** `finding` is a provisional name, unique within the run: the fingerprint is known when the finding is closed. */
const findingOpened = z.object({
  type: z.literal('finding-opened'),
  finding: z.string(),
  oracle: z.string(),
  ...ofCase,
  /** Where the case is a file: the line of the statement that showed it. */
  line: count.optional(),
  /** The file of that line, if it is a migration or an included file. */
  file: z.string().optional(),
  mismatch: mismatchSchema,
})

const findingConfirmed = z.object({
  type: z.literal('finding-confirmed'),
  finding: z.string(),
  /** How often the finding was reproduced ... */
  times: count,
  /** ... in this many repetitions. */
  of: count,
})

const findingReduced = z.object({
  type: z.literal('finding-reduced'),
  finding: z.string(),
  stepsBefore: count,
  stepsAfter: count,
  executions: count,
  elapsedMs: z.number().nonnegative(),
  /** False if the reducer's budget ended too early, or the fault showed too seldom. */
  minimal: z.boolean(),
  /** What could not be removed: each failed removal of the last round, and what happened without that part. */
  mattered: listOf(z.object({ what: z.string(), instead: z.string() })).default([]),
})

const findingClosed = z.object({
  type: z.literal('finding-closed'),
  finding: z.string(),
  /** The fingerprint: `GE-` and eight hexadecimal digits. */
  id: z.string().regex(/^GE-[0-9a-f]{8}$/),
  /** The fingerprint of an earlier finding with the same cause; missing where this is the first one. */
  cause: z.string().optional(),
  status: z.enum(['confirmed', 'flaky', 'unconfirmed']),
  /** What was seen, where the endpoint was gone or the time was up. Such a finding counts although it is not confirmed. */
  observed: z.string().optional(),
  case: z.string(),
  originalCase: z.string(),
  /** For a regression: the check that regressed. Its statement may have older failures too. */
  headline: z.string().optional(),
  /** The smallest case as a sqllogictest file with the reference's answers. */
  test: z.string().optional(),
  mismatch: mismatchSchema,
  /** Set where `mismatch.reference` is what an oracle expects, or another answer of the subject. */
  subjectAlone: z.boolean().optional(),
  /** Where the mismatch shows wrong rows in a table: the step of the smallest case that leaves them, and how they differ. */
  write: z.object({ stepIndex: z.number(), table: z.string(), summary: z.string() }).optional(),
  /** The properties by which a known difference recognises the smallest case. */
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
  /** Names the answers that showed the original mismatch, so that they are recognised once the finding is accepted. */
  answers: z.string().optional(),
  signature: listOf(z.string()).default([]),
  steps: listOf(stepSchema).default([]),
  attribution: z.string().optional(),
  /** What the votes say is at fault: engine, optimizer, unstable, node, wire, genuine. */
  blame: z.string().optional(),
  /** What the subject does wrong, where a run has shown it: `an earlier SET has no effect`. */
  diagnosis: z.string().optional(),
  /** The text that the subject's DuckDB gets in place of the statement, where that explains its answer. */
  rewritten: z.string().optional(),
  /** Whether the smallest case, run again in other ways, agrees with the reference's first answer. */
  votes: listOf(voteSchema).default([]),
})

/** A further case that shows a finding. It was recognised without running it again. */
const findingSeen = z.object({
  type: z.literal('finding-seen'),
  id: z.string(),
  ...ofCase,
  /** How it showed there, without names and values: `DATE became oid 25`, `DATE: rounded (binary)`. */
  shows: z.string().optional(),
  /** The kind of the statement that showed it so: `ROLLBACK`. */
  at: z.string().optional(),
  /** The SQL with the mismatch. */
  statement: z.string().optional(),
  /** Names the answers that showed it, as in finding-closed. */
  answers: z.string().optional(),
})

const incident = z.object({
  type: z.literal('incident'),
  kind: z.enum(['target-died', 'target-replaced', 'node-killed', 'node-restarted', 'other']),
  target: z.string(),
  detail: z.string(),
  /** Logged before a fault command runs, and again after its repair. The command is not logged, because it may hold secrets. */
  fault: z.object({ action: z.string(), node: z.string(), isRepaired: z.boolean() }).optional(),
  /** The case whose mismatch ends here. */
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

/** What a run with --guidance has reached, earlier runs included, and what none of them has. */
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
      /** The text of its file, by which it is known again where this run is the baseline of another. */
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

/** Every mismatch before this event was looked into. A run that goes on later need not run those cases again. */
const checkpoint = z.object({
  type: z.literal('checkpoint'),
  /** Only in earlier versions, which wrote one at the end, whatever was left. By workload: the first case that was not run. */
  next: z.record(z.string(), count).optional(),
})

const claimSchema = z.object({
  /** The statement to verify, such as `the candidate returns the same results`. */
  what: z.string(),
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
  /** The part of the run's time that goldeneye's own process has computed; more than 1 with several threads. */
  busy: z.number().nonnegative().optional(),
  /** The part of the time in which the cores of this machine had nothing to do, whoever used them. */
  idle: z.number().min(0).max(1).optional(),
})

const bodySchema = z.discriminatedUnion('type', [
  runStarted,
  targetDescribed,
  clientsWaited,
  faultsCaused,
  caseFinished,
  caseNotRun,
  inputAccounted,
  checksStarted,
  caseChecked,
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

/** An event as a campaign appends it, without number and time. */
export type EventBody = Readonly<z.input<typeof bodySchema>>

/** An event as it is read: numbered from 0, with its time in milliseconds since the run began. */
export type RunEvent = Readonly<z.output<typeof envelopeSchema> & z.output<typeof bodySchema>>

export type EventType = RunEvent['type']

export type EventOf<T extends EventType> = Extract<RunEvent, { readonly type: T }>

/** What an event says, without its type, number and time. */
export type FactsOf<T extends EventType> = Omit<EventOf<T>, 'v' | 'seq' | 't' | 'type'>

export function factsOf<T extends EventType>(event: EventOf<T>): FactsOf<T> {
  const { v: _v, seq: _seq, t: _t, type: _type, ...facts } = event
  return facts
}

export function targetDescription(role: 'reference' | 'subject', facts: TargetFacts): EventBody {
  return { type: 'target-described', role, facts: { ...facts, nodes: [...facts.nodes] } }
}

export type TargetFactsOfRun = z.output<typeof factsSchema>
export type EventMismatch = z.output<typeof mismatchSchema>
export type EventStep = z.output<typeof stepSchema>
export type ClientLoad = z.output<typeof clientLoadSchema>
export type CountedReason = z.output<typeof counted>

/** What a command was asked to verify, and how much of it was verified. */
export type Claim = Readonly<z.output<typeof claimSchema>>
