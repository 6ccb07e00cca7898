import type { WorkloadContext } from '../../model/workload.js'
import type { Dice } from '../dice.js'
import { getSharedVocabulary, type Vocabulary } from './functions/forms.js'

const CONSTRUCTS = [
  ...(['inner-join', 'left-join', 'right-join', 'full-join', 'semi-join', 'cross-join'] as const),
  ...(['asof-join', 'lateral-join', 'nested-join', 'self-join', 'newer-join'] as const),
  ...(['subquery', 'set-operation', 'cte', 'recursion', 'pivot', 'unnest', 'values'] as const),
  ...(['group', 'grouping-sets', 'window', 'distinct', 'limit', 'empty', 'functions'] as const),
]

export type Construct = (typeof CONSTRUCTS)[number]

/**
 * The settings of one case. Each case enables a random subset of constructs, so that those few
 * are combined often (Groce et al., "Swarm Testing", ISSTA 2012).
 */
export interface QuerySwarm {
  /** Dense cases have tiny tables with few types and values, so that rows collide. */
  readonly isDense: boolean
  readonly constructs: ReadonlySet<Construct>
  readonly vocabulary: Vocabulary
  readonly sql: WorkloadContext['sql']
}

export function drawQuerySwarm({ sql }: Pick<WorkloadContext, 'sql'>, dice: Dice): QuerySwarm {
  const isDense = dice.chance(2, 3)
  const tenths = isDense ? 2 + dice.below(4) : 8
  const constructs = new Set(CONSTRUCTS.filter(() => dice.chance(tenths, 10)))
  return { isDense, constructs, vocabulary: getSharedVocabulary(sql), sql }
}

/** Draws up to `count` different items, in random order. */
export function drawSome<T>(items: readonly T[], count: number, dice: Dice): readonly T[] {
  const rest = [...items]
  const length = Math.min(count, rest.length)
  return Array.from({ length }).flatMap(() => rest.splice(dice.below(rest.length), 1))
}
