import * as fc from 'fast-check'
import {
  DAMAGES,
  type Damage,
  defineWorkload,
  diceOf,
  growWithIndex,
  isRepeatable,
  type Plan,
  UsageError,
  type Workload,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { stormClock } from '../attach-storm/at-once/clock.js'
import { ducklakeWriters } from '../ducklake-writers/ducklake-writers.js'
import { transactions } from '../transactions/transactions.js'
import { writeBursts } from '../write-bursts/write-bursts.js'
import { faults } from './faults.js'
import { pinnedWriter } from './pinned-writer.js'
import type { FaultSchedule, WritesBetween } from './routines.js'
import { findSchedule, SCHEDULES } from './schedules.js'
import { drawLeaderSeries, drawSeries, isShortLeaderFault } from './series/rounds.js'
import { schemaWriter } from './series/schema-writer.js'
import { generateSeriesClients } from './series/series-clients.js'

type Writers = readonly [Workload, WritesBetween]

const BURSTS: Writers = [writeBursts, { before: 200, between: 20 }]
const BRIEF_BURSTS: Writers = [writeBursts, { before: 40, between: 10 }]
const SERIES_WRITES: WritesBetween = { before: 40, between: 20 }
const LEADER_SERIES_WRITES: WritesBetween = { before: 20, between: 12 }

/** These restart at most one node, and wait for no timeout. */
const BRIEF_SCHEDULES: readonly string[] = [
  'kill-leader',
  'kill-follower',
  'rebuild-follower',
  'rebuild-leader',
  'cut-connections',
]

/**
 * The workloads whose clients keep writing during the faults. A DuckLake commit has about fifty
 * statements, so fewer are needed.
 */
const WRITERS: readonly Writers[] = [
  BURSTS,
  [transactions, { before: 50, between: 10 }],
  [ducklakeWriters, { before: 6, between: 3 }],
]

const GROWING = growWithIndex((context, scale) => generatePlans(context, scale <= 0.5))

/** Runs the clients of other workloads while nodes or connections fail. */
export const failover = defineWorkload({
  name: 'failover',
  summary: 'Nodes and connections fail while clients write; no acknowledged write may be lost.',
  requires: ['multi-session', 'schemas', 'transactions'],
  features: Object.keys(SCHEDULES),
  programs: [faults, pinnedWriter, schemaWriter],
  isShownOnce: true,
  ...GROWING,
  planAt: (context, turn) =>
    context.faults
      ? generateInTurn(listTurns(context), turn.index)
      : (GROWING.planAt?.(context, turn) ?? GROWING.plan(context)),
})

/** For a run whose sequential cases have every scenario. It starts with what they lack: many faults of the leader under load, and the other scenarios. */
export const failoverFromLeaderSeries: Workload = {
  ...failover,
  planAt: (context, { index }) => generateInTurn(listTurns(context).toReversed(), index),
}

interface Turn {
  readonly generate: () => fc.Arbitrary<Plan>
  /** A user's upgrade command may work only once. */
  readonly isOnce?: boolean
}

function generateInTurn(turns: readonly Turn[], index: number): fc.Arbitrary<Plan> {
  const repeated = turns.filter(({ isOnce }) => !isOnce)
  const later = repeated.length > 0 ? repeated : turns
  const turn = turns[index] ?? (later[(index - turns.length) % later.length] as Turn)
  return turn.generate()
}

/** Lists a series of all named scenarios, those that cannot be a part of it, and a series of leader faults. */
function listTurns(context: WorkloadContext): readonly Turn[] {
  const names = listScenarios(context)
  const [repeatable, ofLeader] = [names.filter(isRepeatable), names.filter(isShortLeaderFault)]
  return [
    ...(repeatable.length > 0 ? [{ generate: () => generateSeries(repeatable, context) }] : []),
    ...names
      .filter((name) => !isRepeatable(name))
      .map((name) => ({
        generate: () => generateSingleFault([name], context),
        isOnce: name === 'rolling-upgrade' && !context.ownsNodes,
      })),
    ...(ofLeader.length > 0 ? [{ generate: () => generateLeaderSeries(ofLeader, context) }] : []),
  ]
}

/** Returns the scenarios that the user named, or else those that fit the target. Throws UsageError. */
function listScenarios(context: WorkloadContext): readonly string[] {
  const { faults: asked, nodeActions, nodeCount, ownsNodes } = context
  const possible = Object.entries<FaultSchedule>(SCHEDULES).filter(([, { needs }]) =>
    needs.every((action) => nodeActions?.has(action)),
  )
  const able = possible.map(([name]) => name)
  const odd = asked?.find((name) => !able.includes(name))
  if (odd !== undefined)
    throw new UsageError(
      `the fault "${odd}" is not available for this target`,
      `${describeMissingCommands(odd, nodeActions)}available faults: ${able.join(', ')}; see docs/reference/faults.md to enable others`,
    )
  // `--faults` may still name the others: the only node that goldeneye controls may be one of many.
  const fitting = possible.flatMap(([name, { needsFollower, isOptIn }]) =>
    (needsFollower && nodeCount === 1) || (isOptIn && !ownsNodes) ? [] : name,
  )
  return asked ?? fitting
}

function generatePlans(context: WorkloadContext, isSmall: boolean): fc.Arbitrary<Plan> {
  const isBrief = isSmall && context.faults === undefined
  const schedules = listScenarios(context).filter(
    (name) => !isBrief || BRIEF_SCHEDULES.includes(name),
  )
  const repeatable = context.faults?.filter(isRepeatable) ?? []
  if (repeatable.length === 0) return generateSingleFault(schedules, context, isBrief)
  return fc
    .constantFrom(...schedules)
    .chain((name) =>
      repeatable.includes(name)
        ? generateSeries(repeatable, context)
        : generateSingleFault([name], context),
    )
}

function generateSeries(names: readonly string[], context: WorkloadContext): fc.Arbitrary<Plan> {
  return fc
    .tuple(generateSeriesClients(context, { hasLake: true }), fc.integer())
    .map(([plan, seed]) => {
      const series = drawSeries(names, context, diceOf(seed))
      return addFaultInjectionClient(plan, { series, ...SERIES_WRITES }, names)
    })
}

/** A DuckLake commit takes longer than a short round. */
function generateLeaderSeries(
  names: readonly string[],
  context: WorkloadContext,
): fc.Arbitrary<Plan> {
  const clients = generateSeriesClients(context, { hasLake: false })
  // A sequential case pauses until the node is back, so only a series shows that it returns under load.
  const rebuild = listScenarios(context).filter((name) => name === 'rebuild-follower')
  return fc.tuple(clients, fc.integer()).map(([plan, seed]) => {
    const series = [...rebuild, drawLeaderSeries(names, diceOf(seed))].join(' ')
    return addFaultInjectionClient(plan, { series, ...LEADER_SERIES_WRITES }, [
      ...rebuild,
      ...names,
    ])
  })
}

/** Generates plans with one of these scenarios and one kind of writer. */
function generateSingleFault(
  schedules: readonly string[],
  context: WorkloadContext,
  isBrief = false,
): fc.Arbitrary<Plan> {
  return fc
    .tuple(fc.constantFrom(...schedules), fc.constantFrom(...(isBrief ? [BRIEF_BURSTS] : WRITERS)))
    .chain(([schedule, writers]) => {
      const { needs, needsBursts, needsPinnedWriter } = findSchedule(schedule) as FaultSchedule
      const [workload, writes] = needsBursts ? BURSTS : writers
      const damages = needs.includes('corrupt')
        ? fc.constantFrom(...DAMAGES)
        : fc.constant(undefined)
      return fc.tuple(workload.plan(context), damages).map(([plan, damage]) => {
        const args = { schedule, ...writes, ...(damage && { damage }) }
        return addFaultInjectionClient(needsPinnedWriter ? addPinnedWriter(plan) : plan, args, [
          schedule,
        ])
      })
    })
}

/** Returns an empty string if no scenario has this name. */
function describeMissingCommands(name: string, defined: ReadonlySet<string> | undefined): string {
  const needs = findSchedule(name)?.needs ?? []
  const missing = needs.filter((action) => !defined?.has(action)).map((action) => `"${action}"`)
  return missing.length === 0 ? '' : `it needs ${missing.join(', ')} in the target's "faults"; `
}

function addPinnedWriter({ sessions, clients = [], ...plan }: Plan): Plan {
  const client = {
    session: 'pinned',
    program: pinnedWriter.name,
    args: {},
    at: clients[0]?.at ?? 0,
  }
  return {
    ...plan,
    sessions: [...sessions, { name: client.session, node: 'any' }],
    clients: [client, ...clients],
  }
}

function addFaultInjectionClient(
  plan: Plan,
  args: WritesBetween & {
    readonly schedule?: string
    readonly series?: string
    readonly damage?: Damage
  },
  features: readonly string[],
): Plan {
  // The fault schedule ends the storm, so the clock client is removed.
  const clients = (plan.clients ?? []).filter(({ program }) => program !== stormClock.name)
  const client = { session: 'f1', program: faults.name, args, at: clients[0]?.at ?? 0 }
  return {
    ...plan,
    sessions: [...plan.sessions, { name: client.session, node: 'any' }],
    clients: [client, ...clients],
    features,
  }
}
