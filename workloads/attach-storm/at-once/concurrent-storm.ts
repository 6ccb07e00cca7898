import * as fc from 'fast-check'
import {
  type ClientSpec,
  defineWorkload,
  growWithIndex,
  type Plan,
  type SessionSpec,
  type Step,
  statement,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { stormClock } from './clock.js'
import { ddlClient } from './ddl-client.js'
import { stormGauge } from './gauge.js'
import { stormLooker } from './looker.js'
import { poolConnection } from './pool-connection.js'
import { stormSession } from './session.js'
import type { PlaceKind } from './texts.js'
import { stormWriter } from './writer.js'

const SESSIONS = 20
/**
 * The maximum that `--sessions` allows. The other phases number their sessions above it, so that
 * all numbers are unique.
 */
const SESSIONS_MAX = 500
/** The storm starts no new work after this time. */
const STORM_MS = 20_000
const WRITERS = 2
const LISTING_SESSIONS = 3
/** The cycles and commits of the uncontended baseline that runs before and after the storm. */
const BASELINE_CYCLES = 4
const BASELINE_COMMITS = 4
/** The time limit for each phase other than the storm. */
const QUIET_MS = 10_000
/** After the storm, this many sessions connect and disconnect repeatedly, to reveal leaks. */
const REPEATED_SESSIONS = 10
const REPETITIONS = 4
/** Every fourth session leaves its database attached, so that there is something to list. */
const KEEPS_EVERY = 4
/** With more sessions than this, each connects only twice. */
const MANY_SESSIONS_THRESHOLD = 100

/**
 * For session `number` out of `sessions`, returns when it first connects and what it waits for
 * before it reconnects.
 */
type LoadShape = (
  number: number,
  sessions: number,
) => { readonly startMs: number; readonly pauseMs: number; readonly meets?: number }

const RAMP_MS = 3_000
const TEETH = 4
const TOOTH_MS = 800

const SHAPES: Readonly<Record<string, LoadShape>> = {
  ramp: (number, sessions) => ({ startMs: Math.floor((number * RAMP_MS) / sessions), pauseMs: 0 }),
  burst: () => ({ startMs: 0, pauseMs: 0 }),
  sawtooth: (number) => ({ startMs: (number % TEETH) * TOOTH_MS, pauseMs: TOOTH_MS }),
  'reconnect-all': (_, sessions) => ({ startMs: 0, pauseMs: 0, meets: sessions }),
}

/**
 * Many concurrent sessions, each with its own database. This replaces `attach-storm` if
 * `--sessions` is set.
 */
export const attachStormWithSessions = defineWorkload({
  name: 'attach-storm',
  summary: 'Up to 500 sessions connect concurrently, attach databases, use them and disconnect.',
  requires: ['multi-session', 'schemas', 'transactions'],
  features: Object.keys(SHAPES),
  programs: [
    stormSession,
    stormWriter,
    stormClock,
    stormLooker,
    stormGauge,
    poolConnection,
    ddlClient,
  ],
  plan: ({ supports, clients }) =>
    fc.constantFrom(...Object.keys(SHAPES)).map((shape) =>
      planOf({
        shape,
        sessions: clients?.sessions ?? SESSIONS,
        kind: choosePlaceKind(supports),
      }),
    ),
})

function choosePlaceKind(supports: WorkloadContext['supports']): PlaceKind {
  return {
    schemas: !(supports('attach-memory') && supports('duckdb-catalog')),
    files: supports('attach-file'),
  }
}

/** The shapes in which no session waits for a fixed time. */
const BRIEF_SHAPES = ['burst', 'reconnect-all']
const BRIEF_REPEATED_SESSIONS = 3
const BRIEF_PAUSE_MS = 20

/** Few enough sessions for a server with a small connection limit. */
const DEFAULT_RUN_SESSIONS = 10

/** The storm of a default run. Its own name keeps the cases of `attach-storm` independent of the other selected workloads. */
export const attachStormConcurrent = defineWorkload({
  ...attachStormWithSessions,
  name: 'attach-storm-concurrent',
  summary: 'Ten sessions connect concurrently, attach databases, use them and disconnect.',
  isShownOnce: true,
  ...growWithIndex(({ supports }, scale) => {
    const isBrief = scale <= 0.5
    const kind = choosePlaceKind(supports)
    return fc
      .constantFrom(...(isBrief ? BRIEF_SHAPES : Object.keys(SHAPES)))
      .map((shape) =>
        planOf({ shape, sessions: DEFAULT_RUN_SESSIONS, kind, isBrief, yields: true }),
      )
  }),
})

/**
 * A step that separates client groups so that they run in sequence. It also closes the idle
 * connection, which a storm could break.
 */
export const LEAVE: Step = { kind: 'close', session: 'home' }

type Phase = (at: number, options: StormOptions) => readonly ClientSpec[]

const PHASES: readonly Phase[] = [
  buildBaselinePhase(1),
  buildStormPhase,
  buildBaselinePhase(2),
  buildGaugePhase(0),
  ...listNumbersFromOne(REPETITIONS).flatMap((number) => [
    buildRepetitionPhase(number),
    buildGaugePhase(number),
  ]),
  buildListingPhase,
]

function planOf(asked: StormOptions): Plan {
  const texts = ['CREATE TABLE ${schema}.home (i INTEGER)', "SELECT 'before the storm' AS moment"]
  const steps = [...texts.map(buildHomeSessionStep), ...PHASES.map(() => LEAVE)]
  const clients = PHASES.flatMap((part, index) => part(texts.length + 1 + index, asked))
  return {
    sessions: [HOME, ...clients.map(buildSessionSpec)],
    steps,
    clients,
    features: [asked.shape],
  }
}

export const HOME: SessionSpec = { name: 'home', node: 'leader' }

export function buildHomeSessionStep(sql: string): Step {
  return { kind: 'statement', session: HOME.name, statement: statement(sql, { expect: 'ok' }) }
}

export function buildSessionSpec({ session, program }: ClientSpec): SessionSpec {
  if (program === stormGauge.name) return { name: session, node: 'leader' }
  return { name: session, node: program === stormLooker.name ? chooseListingNode(session) : 'any' }
}

function chooseListingNode(session: string): SessionSpec['node'] {
  return session === 'l1' ? 'leader' : 'reader'
}

function buildClockClient(
  at: number,
  args: { readonly sessions: number; readonly timeMs: number },
) {
  return { session: `clock${at}`, program: stormClock.name, args, at }
}

/** The baseline phase: two clients do the storm's work without contention, to measure normal latency. */
function buildBaselinePhase(number: number): Phase {
  return (at, { kind, isBrief }) => [
    buildClockClient(at, { sessions: 2, timeMs: QUIET_MS }),
    {
      session: `c${number}`,
      program: stormSession.name,
      args: { number: SESSIONS_MAX + number, cycles: BASELINE_CYCLES, patient: true, ...kind },
      at,
    },
    {
      session: `d${number}`,
      program: stormWriter.name,
      args: {
        number: WRITERS + number,
        commits: BASELINE_COMMITS,
        ...(isBrief && { pauseMs: BRIEF_PAUSE_MS }),
      },
      at,
    },
  ]
}

/** A small storm, after which all resources must return to their previous levels. */
function buildRepetitionPhase(repeated: number): Phase {
  return (at, { sessions, kind, isBrief, yields }) => {
    const count = Math.min(sessions, isBrief ? BRIEF_REPEATED_SESSIONS : REPEATED_SESSIONS)
    return [
      buildClockClient(at, { sessions: count, timeMs: QUIET_MS }),
      ...listNumbersFromOne(count).map((number) => ({
        session: `r${repeated}_${number}`,
        program: stormSession.name,
        args: {
          number: (repeated + 1) * SESSIONS_MAX + number,
          ...(yields && { yields }),
          ...kind,
        },
        at,
      })),
    ]
  }
}

function buildGaugePhase(number: number): Phase {
  return (at, { kind }) => [
    buildClockClient(at, { sessions: 1, timeMs: QUIET_MS }),
    { session: `g${number}`, program: stormGauge.name, args: { ...kind }, at },
  ]
}

interface StormOptions {
  readonly shape: string
  readonly sessions: number
  readonly kind: PlaceKind
  /** Keeps every phase, but makes each as short as it can be. */
  readonly isBrief?: boolean
  /** The user has not asked for many sessions, so they stop if the server is full. */
  readonly yields?: true
}

function buildStormPhase(
  at: number,
  { shape, sessions, kind, isBrief, yields }: StormOptions,
): readonly ClientSpec[] {
  const cycles = isBrief || sessions > MANY_SESSIONS_THRESHOLD ? 2 : 4
  const times = SHAPES[shape] as LoadShape
  return [
    buildClockClient(at, { sessions, timeMs: STORM_MS }),
    ...listNumbersFromOne(WRITERS).map((number) => ({
      session: `w${number}`,
      program: stormWriter.name,
      args: { number, commits: 1_000 },
      at,
    })),
    ...listNumbersFromOne(sessions).map((number) => ({
      session: `s${number}`,
      program: stormSession.name,
      args: {
        number,
        cycles,
        ...times(number, sessions),
        keeps: number % KEEPS_EVERY === 0,
        ...(yields && { yields }),
        ...kind,
      },
      at,
    })),
  ]
}

export function buildListingPhase(
  at: number,
  { kind }: Pick<StormOptions, 'kind'>,
): readonly ClientSpec[] {
  return [
    buildClockClient(at, { sessions: LISTING_SESSIONS, timeMs: QUIET_MS }),
    ...listNumbersFromOne(LISTING_SESSIONS).map((number) => ({
      session: `l${number}`,
      program: stormLooker.name,
      args: { ...kind },
      at,
    })),
  ]
}

export function listNumbersFromOne(count: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => index + 1)
}
