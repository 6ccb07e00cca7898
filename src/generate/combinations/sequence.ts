import { hasFaultSteps } from '../../core/fault-step.js'
import { mapStatements, type Plan } from '../../core/plan.js'
import type { CaseList, CaseTurn, Workload, WorkloadContext } from '../../core/workload.js'
import { deriveSeed } from '../seed.js'

interface CachedList {
  readonly list: CaseList
  readonly restBySeed: Map<bigint, ReturnType<CaseList['listRest']>>
}

const EMPTY_LIST: CaseList = { basics: [], unsupported: [], listRest: () => [] }

const lists = new WeakMap<WorkloadContext, Map<Workload['list'], CachedList>>()

function getCachedList({ list }: Workload, context: WorkloadContext): CachedList {
  const known = lists.get(context) ?? new Map<Workload['list'], CachedList>()
  const cached = known.get(list) ?? { list: list?.(context) ?? EMPTY_LIST, restBySeed: new Map() }
  lists.set(context, known.set(list, cached))
  return cached
}

export function getCaseList(workload: Workload, context: WorkloadContext): CaseList {
  return getCachedList(workload, context).list
}

/** After the basics, the cases take turns in this order. A source that has no case leaves its turn to `random`. */
const TURNS = ['random', 'rest', 'random', 'longer', 'again'] as const

/** Whether the case at an index of a workload's sequence is a walk. */
export function isWalkTurn(workload: Workload, context: WorkloadContext, index: number): boolean {
  const list = getCaseList(workload, context)
  return list.drawLonger !== undefined && findTurn(list, index).turn === 'longer'
}

/** Says which source has the case at an index, and how many cases of that source precede it. */
function findTurn(
  { basics, stored }: CaseList,
  index: number,
): { readonly turn: (typeof TURNS)[number] | 'basic' | 'stored'; readonly count: number } {
  const later = index - basics.length
  if (later < 0) return { turn: 'basic', count: index }
  const period = stored?.period ?? Infinity
  const storedCount = Math.floor(later / period)
  if (later % period === period - 1) return { turn: 'stored', count: storedCount }
  const position = later - storedCount
  const turn = TURNS[position % TURNS.length] as (typeof TURNS)[number]
  return { turn, count: Math.floor(position / TURNS.length) }
}

/** Returns the case at an index of a workload's sequence, or undefined if its random generator supplies that case. */
export function findListedPlan(
  workload: Workload,
  context: WorkloadContext,
  { seed, index }: CaseTurn,
): Plan | undefined {
  const { list, restBySeed } = getCachedList(workload, context)
  const { turn, count } = findTurn(list, index)
  if (turn === 'basic') return list.basics[index]
  if (turn === 'stored') return list.stored?.build(seed, count)
  if (turn === 'random') return undefined
  if (turn === 'again') return repeatBasics(list, count)
  const derive = (purpose: string | number): number =>
    Number(BigInt.asIntN(32, deriveSeed(seed, workload.name, purpose)))
  if (turn === 'longer') return list.drawLonger?.(derive(index), count)
  const rest = restBySeed.getOrInsertComputed(seed, () => list.listRest(derive('rest')))
  return rest[count]?.()
}

/** A later round gets other variations. It does not count towards the basics, because some variations change their effect. */
function repeatBasics({ basics }: CaseList, position: number): Plan | undefined {
  const sequential = basics.filter((plan) => !plan.clients && !hasFaultSteps(plan))
  const plan = sequential[position % sequential.length]
  return (
    plan &&
    mapStatements(plan, (one) => {
      if (!one.combination) return undefined
      const { isBasic: _, ...combination } = one.combination
      return { ...one, combination }
    })
  )
}

/**
 * Removes the lists that would add nothing: one that is a part of another selected workload's list,
 * and those whose results neither a reference nor the model of a lake predicts.
 */
export function dropUselessLists(
  workloads: readonly Workload[],
  hasReference = true,
): readonly Workload[] {
  return workloads.map((one) => {
    const isRepeated = workloads.some(({ name }) => name === one.partOf)
    const isJudged = hasReference || one.requires.includes('ducklake-client')
    return one.list && (isRepeated || !isJudged) ? { ...one, list: undefined } : one
  })
}
