import fc from 'fast-check'
import {
  type ClientSpec,
  defineWorkload,
  type Plan,
  type SessionSpec,
  type Step,
  statement,
} from '../../../src/building-blocks.js'
import { stormClock } from './clock.js'
import { stormGauge } from './gauge.js'
import { stormLooker } from './looker.js'
import { stormSession } from './session.js'
import type { PlaceKind } from './texts.js'
import { stormWriter } from './writer.js'

const SESSIONS = 20
/** Numbers of sessions above this belong to other parts. As `--sessions` allows no more, none is used twice. */
const SESSIONS_MAX = 500
/** The storm begins nothing new after this time. */
const STORM_MS = 20_000
const WRITERS = 2
const LOOKERS = 3
/** A session alone does this often what each session of the storm does, before the storm and after it. */
const CALM_CYCLES = 4
const CALM_COMMITS = 4
/** Before the storm and after it, and for whatever else two or three clients do. */
const QUIET_MS = 10_000
/** After the storm, this number of sessions connects and leaves several times, to see whether anything stays behind. */
const REPEATED_SESSIONS = 10
const REPETITIONS = 4
/** Every fourth session leaves a database behind, so that there is something to list. */
const KEEPS_EVERY = 4
/** With more sessions than this, each connects only twice. */
const FEW = 100

/** When the session with this number comes, of so many, and what it waits for before it comes again. */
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

/** Sessions that come all at once, each with a database of its own. It takes the place of `attach-storm` with `--sessions`. */
export const attachStormAtOnce = defineWorkload({
  name: 'attach-storm',
  summary: 'Up to 500 sessions connect at once, attach databases, use them and leave.',
  requires: ['multi-session', 'schemas', 'transactions'],
  features: Object.keys(SHAPES),
  programs: [stormSession, stormWriter, stormClock, stormLooker, stormGauge],
  plan: ({ supports, clients }) =>
    fc.constantFrom(...Object.keys(SHAPES)).map((shape) =>
      planOf({
        shape,
        sessions: clients?.sessions ?? SESSIONS,
        kind: {
          schemas: !(supports('attach-memory') && supports('duckdb-catalog')),
          files: supports('attach-file'),
        },
      }),
    ),
})

/** Few enough sessions for a server with a small connection limit. */
const DEFAULT_RUN_SESSIONS = 10

/** The storm of a default run. Its own name keeps the cases of `attach-storm` independent of the other selected workloads. */
export const attachStormConcurrent = defineWorkload({
  ...attachStormAtOnce,
  name: 'attach-storm-concurrent',
  summary: 'Ten sessions connect concurrently, attach databases, use them and disconnect.',
  isShownOnce: true,
  plan: (context) =>
    attachStormAtOnce.plan({
      ...context,
      clients: { writers: undefined, commits: undefined, sessions: DEFAULT_RUN_SESSIONS },
    }),
})

/** A step between clients makes them run one after the other. This one leaves no connection that a storm could end. */
export const LEAVE: Step = { kind: 'close', session: 'home' }

type Part = (at: number, asked: Crowd) => readonly ClientSpec[]

const PARTS: readonly Part[] = [
  calm(1),
  storm,
  calm(2),
  gauge(0),
  ...numbers(REPETITIONS).flatMap((number) => [repetition(number), gauge(number)]),
  lookers,
]

function planOf(asked: Crowd): Plan {
  const texts = ['CREATE TABLE ${schema}.home (i INTEGER)', "SELECT 'before the storm' AS moment"]
  const steps = [...texts.map(inHome), ...PARTS.map(() => LEAVE)]
  const clients = PARTS.flatMap((part, index) => part(texts.length + 1 + index, asked))
  return { sessions: [HOME, ...clients.map(sessionOf)], steps, clients, features: [asked.shape] }
}

export const HOME: SessionSpec = { name: 'home', node: 'leader' }

export function inHome(sql: string): Step {
  return { kind: 'statement', session: HOME.name, statement: statement(sql, { expect: 'ok' }) }
}

function sessionOf({ session, program }: ClientSpec): SessionSpec {
  if (program === stormGauge.name) return { name: session, node: 'leader' }
  return { name: session, node: program === stormLooker.name ? lookerNode(session) : 'any' }
}

function lookerNode(session: string): SessionSpec['node'] {
  return session === 'l1' ? 'leader' : 'reader'
}

function clock(at: number, args: { readonly sessions: number; readonly timeMs: number }) {
  return { session: `clock${at}`, program: stormClock.name, args, at }
}

/** What the storm does, by two clients alone: how long it takes when nobody else is there. */
function calm(number: number): Part {
  return (at, { kind }) => [
    clock(at, { sessions: 2, timeMs: QUIET_MS }),
    {
      session: `c${number}`,
      program: stormSession.name,
      args: { number: SESSIONS_MAX + number, cycles: CALM_CYCLES, patient: true, ...kind },
      at,
    },
    {
      session: `d${number}`,
      program: stormWriter.name,
      args: { number: WRITERS + number, commits: CALM_COMMITS },
      at,
    },
  ]
}

/** A small storm, after which everything must be as before it. */
function repetition(repeated: number): Part {
  return (at, { sessions, kind }) => {
    const count = Math.min(sessions, REPEATED_SESSIONS)
    return [
      clock(at, { sessions: count, timeMs: QUIET_MS }),
      ...numbers(count).map((number) => ({
        session: `r${repeated}_${number}`,
        program: stormSession.name,
        args: { number: (repeated + 1) * SESSIONS_MAX + number, ...kind },
        at,
      })),
    ]
  }
}

function gauge(number: number): Part {
  return (at, { kind }) => [
    clock(at, { sessions: 1, timeMs: QUIET_MS }),
    { session: `g${number}`, program: stormGauge.name, args: { ...kind }, at },
  ]
}

interface Crowd {
  readonly shape: string
  readonly sessions: number
  readonly kind: PlaceKind
}

function storm(at: number, { shape, sessions, kind }: Crowd): readonly ClientSpec[] {
  const cycles = sessions > FEW ? 2 : 4
  const times = SHAPES[shape] as LoadShape
  return [
    clock(at, { sessions, timeMs: STORM_MS }),
    ...numbers(WRITERS).map((number) => ({
      session: `w${number}`,
      program: stormWriter.name,
      args: { number, commits: 1_000 },
      at,
    })),
    ...numbers(sessions).map((number) => ({
      session: `s${number}`,
      program: stormSession.name,
      args: {
        number,
        cycles,
        ...times(number, sessions),
        keeps: number % KEEPS_EVERY === 0,
        ...kind,
      },
      at,
    })),
  ]
}

function lookers(at: number, { kind }: Crowd): readonly ClientSpec[] {
  return [
    clock(at, { sessions: LOOKERS, timeMs: QUIET_MS }),
    ...numbers(LOOKERS).map((number) => ({
      session: `l${number}`,
      program: stormLooker.name,
      args: { ...kind },
      at,
    })),
  ]
}

export function numbers(count: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => index + 1)
}
