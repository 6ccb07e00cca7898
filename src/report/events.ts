import * as z from 'zod'
import type { TargetFacts } from '../core/target.js'
import { basicsUpdated } from './basics/basics-event.js'
import {
  caseChecked,
  checksStarted,
  failuresAccepted,
  regressionConfirmed,
  subjectDied,
} from './checks/check-events.js'
import { topologySchema } from './cluster/cluster-events.js'
import { corpusExercised, corpusListed } from './corpus/corpus-events.js'
import {
  caseFinished,
  caseNotRun,
  type clientLoadSchema,
  clientsWaited,
  faultsCaused,
} from './event-schemas/cases.js'
import {
  count,
  counted,
  listOf,
  type mismatchSchema,
  ofCase,
  type stepSchema,
} from './event-schemas/common.js'
import {
  findingClosed,
  findingConfirmed,
  findingOpened,
  findingReduced,
  findingSeen,
  knownListed,
  knownMatched,
  mismatchSeen,
} from './event-schemas/findings.js'
import { executionJudged, executionStarted, mismatchExcused } from './event-schemas/ledger.js'
import { inputAccounted } from './input/input-event.js'
import { resolvedServerFactsSchema } from './server-facts.js'

/** The major version of the event log. A reader upgrades older events one version at a time, and rejects newer ones. */
export const EVENT_VERSION = 2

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

const incident = z.object({
  type: z.literal('incident'),
  /** The DuckDB version that could not be installed as the reference. */
  unavailableDuckDB: z.string().optional(),
  kind: z.enum([
    'target-died',
    'target-replaced',
    'node-killed',
    'node-restarted',
    'crashed',
    'other',
  ]),
  target: z.string(),
  detail: z.string(),
  /** Logged before a fault command runs, and again after its repair. The command is not logged, because it may hold secrets. */
  fault: z.object({ action: z.string(), node: z.string(), isRepaired: z.boolean() }).optional(),
  /** Whether a note is about something that is not tested. */
  isSkip: z.boolean().optional(),
  /** Set if work is skipped because it needs optional configuration. */
  isOptional: z.boolean().optional(),
  /** The case whose pending mismatch this incident closes. */
  workload: z.string().optional(),
  index: count.optional(),
})

/** The oracles that the user named, and that the targets support. */
const oraclesRequired = z.object({ type: z.literal('oracles-required'), names: listOf(z.string()) })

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
  /** Set if the reason is a number of findings that today's groups may contradict. */
  countsFindings: z.boolean().optional(),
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
  executionStarted,
  executionJudged,
  mismatchExcused,
  caseFinished,
  caseNotRun,
  basicsUpdated,
  inputAccounted,
  corpusListed,
  corpusExercised,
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
  oraclesRequired,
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
  const { isDisposable: _, isUtc: __, ...logged } = facts
  return { type: 'target-described', role, facts: { ...logged, nodes: [...facts.nodes] } }
}

export type TargetFactsOfRun = z.output<typeof factsSchema>
export type EventMismatch = z.output<typeof mismatchSchema>
export type EventStep = z.output<typeof stepSchema>
export type ClientLoad = z.output<typeof clientLoadSchema>
export type CountedReason = z.output<typeof counted>

/** What a command was asked to verify, and how much of it was verified. */
export type Claim = Readonly<z.output<typeof claimSchema>>
