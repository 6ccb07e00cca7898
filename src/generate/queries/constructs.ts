import type { WorkloadContext } from '../../core/workload.js'
import type { Dice } from '../dice.js'
import { drawEnabled, shuffle } from '../swarm.js'
import { getSharedVocabulary, type Vocabulary } from './functions/forms.js'

const CONSTRUCTS = [
  ...(['inner-join', 'left-join', 'right-join', 'full-join', 'semi-join', 'cross-join'] as const),
  ...(['asof-join', 'lateral-join', 'nested-join', 'self-join', 'newer-join'] as const),
  ...(['subquery', 'set-operation', 'cte', 'recursion', 'pivot', 'unnest', 'values'] as const),
  ...(['group', 'grouping-sets', 'window', 'distinct', 'limit', 'empty', 'functions'] as const),
  ...([
    'conversion',
    'computed-column',
    'twin',
    'using-join',
    'top-per-group',
    'lookup-join',
  ] as const),
]

export type Construct = (typeof CONSTRUCTS)[number]

/** The settings of one case. */
export interface QuerySwarm {
  /** Dense cases have tables with few types and values, so that rows collide. */
  readonly isDense: boolean
  readonly constructs: ReadonlySet<Construct>
  readonly vocabulary: Vocabulary
  readonly sql: WorkloadContext['sql']
}

export function drawQuerySwarm({ sql }: Pick<WorkloadContext, 'sql'>, dice: Dice): QuerySwarm {
  const isDense = dice.chance(3, 4)

  const constructs = drawEnabled(dice, CONSTRUCTS, isDense ? 20 + dice.below(40) : 70)
  return { isDense, constructs, vocabulary: getSharedVocabulary(sql), sql }
}

/** Draws exactly `count` different items in random order, or all of them if there are fewer. */
export function drawSome<T>(items: readonly T[], count: number, dice: Dice): readonly T[] {
  return shuffle(dice, items).slice(0, count)
}
