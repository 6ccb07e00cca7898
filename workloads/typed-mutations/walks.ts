import {
  CHECKED_WRITES,
  type Dice,
  diceOf,
  drawWalk,
  FAMILIES,
  type OperationFamily,
  type Plan,
  type Privacy,
  STORAGE,
  WALK,
  type WalkOptions,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { COPY_IN } from './copies.js'
import { WAITING_WRITER } from './waiting-writers.js'

/** The next walk starts with new tables, so a difference spoils at most this many statements. */
const LONG_STEPS = 200

const STEPS_PER_FAULT = 26

/** These make the integrity oracles send their queries, which take too long for a long walk. */
export const CHECK_FEATURES: readonly string[] = ['integrity-checks', CHECKED_WRITES]

export const WRITES: OperationFamily = {
  ...FAMILIES.writes,
  operations: [...FAMILIES.writes.operations, COPY_IN, WAITING_WRITER],
}

/** Every operation. In a scratch database, all sessions stay where they are. */
function listFamilies(privacy: Privacy): readonly OperationFamily[] {
  const { writes: _, databases, ...others } = FAMILIES
  const operations = [...(privacy === 'scratch' ? [] : databases.operations), STORAGE]
  return [WRITES, ...Object.values(others), { ...databases, operations }]
}

/** Draws a walk of the usual length of a case. */
export function drawShortWalk(
  context: WorkloadContext,
  dice: Dice,
  options: Partial<WalkOptions> = {},
): Plan {
  const privacy =
    options.privacy ??
    (context.supports('attach-memory') && dice.chance(1, 2) ? 'scratch' : 'shared')
  const plan = drawWalk(context, dice, {
    families: listFamilies(privacy),
    stepCount: context.maxSteps,
    ...options,
    privacy,
  })
  return { ...plan, features: [...plan.features, ...CHECK_FEATURES] }
}

/** Consecutive numbers give each kind of walk in turn, so that a short run has all of them. */
export function drawLongWalk(
  seed: number,
  context: WorkloadContext,
  number = seed >>> 0,
  options: Partial<WalkOptions> = {},
): Plan {
  const home = context.isDisposable ? 'disposable' : 'shared'
  const privacy = number % 2 === 1 && context.supports('attach-memory') ? 'scratch' : home
  // PostgreSQL rejects a write that has one key twice.
  const allowsTies =
    number % 3 === 2 && context.supports('replicas') && context.supports('duckdb-types')
  const families = listFamilies(privacy)
  const plan = drawWalk(context, diceOf(seed), {
    privacy,
    families,
    allowsTies,
    stepCount: LONG_STEPS + STEPS_PER_FAULT * (options.faults?.length ?? 0),
    ...options,
  })
  return { ...plan, features: [WALK, ...plan.features] }
}

/** A suite has one walk in the server's own database, and one in a scratch database. Both have every operation, and no seed changes them. */
export function listSuiteWalks(context: WorkloadContext): readonly Plan[] {
  return (['shared', context.supports('attach-memory') ? 'scratch' : 'shared'] as const).map(
    (privacy, at) =>
      drawLongWalk(at, context, 0, {
        privacy,
        families: listFamilies(privacy).map((family) => ({ ...family, isFixed: true })),
      }),
  )
}
