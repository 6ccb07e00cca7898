import type { Plan } from '../../core/plan.js'
import type { CaseList, WorkloadContext } from '../../core/workload.js'
import { type FamilyList, splitEvenly } from '../combinations/case-list.js'
import { cross, type Family } from '../combinations/combination.js'
import { diceOf } from '../dice.js'
import { shuffle } from '../swarm.js'
import { filterBasics, listCarried, removeRepeats } from './choose-carried.js'
import { insertFaults } from './insert-faults.js'
import { buildListedFaultPlan, type ScenarioPair } from './listed-fault-plan.js'
import { spreadPositions } from './positions.js'
import { isRepeatable, resolveScenario } from './scenarios.js'

/**
 * Each of these is paired with the next. A rebuild follows an outage, because it copies whatever
 * came before it. Two faults of the leader in a row let a former leader return.
 */
const PAIR_ORDER: readonly string[] = [
  'kill-follower',
  'rebuild-follower',
  'pause-leader',
  'kill-leader',
  'rebuild-leader',
  'kill-all',
  'isolate-leader',
  'rolling-restart',
  'pause-follower',
  'kill-majority',
  'isolate-follower',
]

const REST_PER_CASE = 200

export interface FaultListOptions {
  readonly names: readonly string[]
  readonly context: WorkloadContext
  /** Every case carries these too. */
  readonly lasting: readonly Family[]
}

/** Sends the combinations of some lists through faults. Each basic case carries all of their basics. */
export function buildFaultList(lists: readonly CaseList[], options: FaultListOptions): CaseList {
  const { names, context } = options
  const chosen = lists.flatMap((list) => (hasFamilies(list) ? list.chosen : []))
  if (chosen.length === 0) return interruptCases(lists, options)
  const lasting = listCarried(options.lasting, context)
  const basics = removeRepeats([...listCarried(filterBasics(chosen), context), ...lasting]).map(
    (one) => ({ ...one, isBasic: true }),
  )
  return {
    basics: listBasicPairs(names).map((pair) => buildListedFaultPlan(basics, pair, context)),
    unsupported: [],
    listRest: (seed) => {
      const dice = diceOf(seed)
      const pairs = shuffle(dice, listAllPairs(names))
      const families = chosen.map(({ family }) => family)
      return splitEvenly(shuffle(dice, listCarried(families, context)), REST_PER_CASE).map(
        (some, at) => () =>
          buildListedFaultPlan(
            removeRepeats([...lasting, ...some]),
            pairs[at % pairs.length] as ScenarioPair,
            context,
          ),
      )
    },
  }
}

function hasFamilies(list: CaseList): list is FamilyList {
  return 'chosen' in list
}

/** The operations of a DuckLake catalog build on each other, so the faults go between them. */
function interruptCases(
  lists: readonly CaseList[],
  { names, context }: FaultListOptions,
): CaseList {
  const interrupt = (plan: Plan, pair: ScenarioPair): Plan => {
    const faults = pair.flatMap((name) => (name ? resolveScenario(name, context) : []))
    return insertFaults(plan, faults, spreadPositions(plan, faults.length))
  }
  const plans = lists.flatMap(({ basics }) => basics).filter(({ clients }) => !clients)
  return {
    basics: cross(listBasicPairs(names), plans).map(([pair, plan]) => interrupt(plan, pair)),
    unsupported: [],
    listRest: () => [],
  }
}

/** Each repeatable scenario is the first of one pair, and the second of another. The earliest pairs share none. */
function listBasicPairs(names: readonly string[]): readonly ScenarioPair[] {
  const pairs = PAIR_ORDER.filter((name) => names.includes(name)).map(
    (name, at, all): ScenarioPair => [name, all[(at + 1) % all.length]],
  )
  return [
    ...pairs.filter((_, at) => at % 2 === 0),
    ...listSingles(names),
    ...pairs.filter((_, at) => at % 2 === 1),
  ]
}

function listAllPairs(names: readonly string[]): readonly ScenarioPair[] {
  const repeatable = names.filter(isRepeatable)
  return [...cross(repeatable, repeatable), ...listSingles(names)]
}

function listSingles(names: readonly string[]): readonly ScenarioPair[] {
  return names.filter((name) => !isRepeatable(name)).map((name) => [name])
}
