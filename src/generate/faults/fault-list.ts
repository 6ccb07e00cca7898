import { isRepeatable, resolveScenario, SERIES_FAULTS } from '../../core/fault-scenarios.js'
import type { Plan } from '../../core/plan.js'
import type { CaseList, WorkloadContext } from '../../core/workload.js'
import { type FamilyList, splitEvenly } from '../combinations/case-list.js'
import { cross, type Family } from '../combinations/combination.js'
import { diceOf } from '../dice.js'
import { shuffle } from '../swarm.js'
import type { Carried } from './cargo.js'
import { filterBasics, listCarried, removeRepeats } from './choose-carried.js'
import { insertFaults } from './insert-faults.js'
import { buildListedFaultPlan } from './listed-fault-plan.js'
import { spreadPositions } from './positions.js'
import { drawWalkFaults } from './walk-faults.js'

/** The first of these that the user has named carries the basics. A rebuild copies every kind of object. */
const REBUILDS: readonly string[] = ['rebuild-follower', 'rebuild-leader']

/**
 * Each case takes the next three. Its first outage is long, and a second fault of the leader lets a
 * former leader return.
 */
const SERIES_ORDER: readonly string[] = [
  'kill-follower',
  'pause-leader',
  'kill-leader',
  'rebuild-leader',
  'kill-all',
  'isolate-leader',
  'pause-follower',
  'rolling-restart',
  'kill-majority',
  'isolate-follower',
  'rebuild-follower',
]

const REST_PER_CASE = 200

export interface FaultListOptions {
  readonly names: readonly string[]
  readonly context: WorkloadContext
  /** Every case carries these too. */
  readonly lasting: readonly Family[]
}

/**
 * Sends the combinations of some lists through faults. The first case carries all of their basics
 * through one rebuild. The other repeatable scenarios get only the lasting objects, so that they are short.
 */
export function buildFaultList(lists: readonly CaseList[], options: FaultListOptions): CaseList {
  const { names, context } = options
  const chosen = lists.flatMap((list) => (hasFamilies(list) ? list.chosen : []))
  if (chosen.length === 0) return interruptCases(lists, options)
  const lasting = listCarried(options.lasting, context)
  const markBasic = (some: readonly Carried[]): readonly Carried[] =>
    removeRepeats(some).map((one) => ({ ...one, isBasic: true }))
  const basics = markBasic([...listCarried(filterBasics(chosen), context), ...lasting])
  const carry = (carried: readonly Carried[], scenarios: readonly string[]): Plan =>
    buildListedFaultPlan({ carried, open: basics }, scenarios, context)
  return {
    basics: [
      ...listCarrier(names).map((scenarios) => carry(basics, scenarios)),
      ...listSeries(names).map((scenarios) => carry(markBasic(lasting), scenarios)),
      ...listSingles(names).map((scenarios) => carry(basics, scenarios)),
    ],
    unsupported: [],
    drawLonger: interruptWalks(lists, options),
    listRest: (seed) => {
      const dice = diceOf(seed)
      const pairs = shuffle(dice, listAllPairs(names))
      const families = chosen.map(({ family }) => family)
      return splitEvenly(shuffle(dice, listCarried(families, context)), REST_PER_CASE).map(
        (some, at) => () => {
          const carried = removeRepeats([...lasting, ...some])
          return buildListedFaultPlan(
            { carried, open: carried },
            pairs[at % pairs.length] ?? [],
            context,
          )
        },
      )
    },
  }
}

function interruptWalks(
  lists: readonly CaseList[],
  options: FaultListOptions,
): CaseList['drawLonger'] {
  const draw = lists.find(({ drawLonger }) => drawLonger)?.drawLonger
  const carrier = findCarrier(options.names)
  if (!draw || !carrier) return undefined
  return (seed, number) => draw(seed, number, drawWalkFaults(carrier, options, diceOf(~seed)))
}

function hasFamilies(list: CaseList): list is FamilyList {
  return 'chosen' in list
}

/** The operations of a DuckLake catalog build on each other, so the faults go between them. */
function interruptCases(
  lists: readonly CaseList[],
  { names, context }: FaultListOptions,
): CaseList {
  const interrupt = (plan: Plan, scenarios: readonly string[]): Plan => {
    const faults = scenarios.flatMap((name) => resolveScenario(name, context))
    return insertFaults(plan, faults, spreadPositions(plan, faults.length))
  }
  const plans = lists.flatMap(({ basics }) => basics).filter(({ clients }) => !clients)
  return {
    basics: cross([...listCarrier(names), ...listSingles(names)], plans).map(([scenarios, plan]) =>
      interrupt(plan, scenarios),
    ),
    unsupported: [],
    listRest: () =>
      cross(plans, listSeries(names)).map(
        ([plan, scenarios]) =>
          () =>
            interrupt(plan, scenarios),
      ),
  }
}

/** The scenarios of each case. */
type Cases = readonly (readonly string[])[]

/** Returns the repeatable scenario that all basics go through. */
export function findCarrier(names: readonly string[]): string | undefined {
  return [...REBUILDS, ...SERIES_ORDER].find((name) => names.includes(name))
}

function listCarrier(names: readonly string[]): Cases {
  const carrier = findCarrier(names)
  return carrier ? [[carrier]] : []
}

/** Has each repeatable scenario, and starts again from the first to fill the last case. */
function listSeries(names: readonly string[]): Cases {
  const all = SERIES_ORDER.filter((name) => names.includes(name))
  return Array.from({ length: Math.ceil(all.length / SERIES_FAULTS) }, (_, at) =>
    Array.from(
      { length: SERIES_FAULTS },
      (_, place) => all[(at * SERIES_FAULTS + place) % all.length] as string,
    ),
  )
}

function listAllPairs(names: readonly string[]): Cases {
  const repeatable = names.filter(isRepeatable)
  return [...cross(repeatable, repeatable), ...listSingles(names)]
}

function listSingles(names: readonly string[]): Cases {
  return names.filter((name) => !isRepeatable(name)).map((name) => [name])
}
