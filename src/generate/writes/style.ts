import type { Dice } from '../dice.js'
import { drawEnabled, pickWeighted, shuffle } from '../swarm.js'
import type { Language } from './language.js'
import { listSmallTypes, type SmallType } from './small-types.js'
import type { Action, Need } from './world.js'

/** Optional parts of schemas and statements, with the percentage of cases that enable each. */
const TRAITS = {
  'primary-key': { percent: 60, needs: ['keys'] },
  unique: { percent: 35, needs: ['keys'] },
  index: { percent: 25, needs: ['keys'] },
  check: { percent: 25, needs: ['keys'] },
  'foreign-key': { percent: 20, needs: ['keys'] },
  'generated-column': { percent: 20, needs: ['keys', 'duckdb'] },
  'not-null': { percent: 30 },
  'default-value': { percent: 60 },
  returning: { percent: 40 },
  subquery: { percent: 30 },
  'write-many': { percent: 12, lakePercent: 10 },
  'write-dozens': { percent: 15, lakePercent: 80, needs: ['duckdb'] },
  expression: { percent: 35, needs: ['duckdb'] },
  'target-alias': { percent: 20 },
  'write-with-cte': { percent: 20, needs: ['duckdb'] },
  'nested-types': { percent: 25, needs: ['duckdb'] },
  compression: { percent: 15, needs: ['keys', 'duckdb'] },
  'reused-names': { percent: 25, lakePercent: 80, needs: ['duckdb'] },
  'quoted-names': { percent: 0, lakePercent: 10 },
} satisfies Record<string, TraitOdds>

const WANTED_TRAIT_PERCENT = 85

interface TraitOdds {
  readonly percent: number
  readonly lakePercent?: number
  readonly needs?: readonly Need[]
}

export type Trait = keyof typeof TRAITS

/** The features of one case. With only a few enabled, they interact often (swarm testing). */
export interface WriteStyle {
  readonly traits: ReadonlySet<Trait>
  readonly actions: readonly Action[]
  /** Only a few actions are enabled. */
  readonly isNarrow: boolean
  /** Tables start with one or two rows and NULL is common, so a single write decides whether a constraint holds. */
  readonly isSparse?: boolean
  /** Every column has a tiny domain. */
  readonly isSmall: boolean
  readonly smallTypes: readonly SmallType[]
  /** See `printSmallValue`. */
  readonly awkwardFrom: number | undefined
  readonly sessionCount: number
  /** How often a session outside a transaction begins one. */
  readonly beginPercent: number
  readonly stepCount: number
}

/** Whether the subject has every capability that an action or a trait needs. */
export function isAvailable(
  language: Language,
  { needs = [] }: { percent?: number; needs?: readonly Need[] },
): boolean {
  const met = { duckdb: !language.isShared, postgres: language.isShared, keys: language.hasKeys }
  return needs.every((need) => met[need])
}

/** Most cases are short and narrow. The others enable every action, so that a short run covers the common statements. */
export function drawWriteStyle(language: Language, all: readonly Action[], dice: Dice): WriteStyle {
  const actions = all.filter((action) => isAvailable(language, action))
  const traits = (Object.keys(TRAITS) as Trait[]).filter((one) =>
    isAvailable(language, TRAITS[one]),
  )
  const isNarrow = dice.chance(3, 4)
  const otherTypes = shuffle(dice, ['VARCHAR', 'VARCHAR', ...listSmallTypes(language)])
  const enabled = isNarrow ? drawFewActions(actions, dice) : actions
  return {
    traits: drawEnabled(dice, traits, (trait) => {
      if (isNarrow && enabled.some((action) => action.trait === trait)) return WANTED_TRAIT_PERCENT
      const { percent, lakePercent = percent }: TraitOdds = TRAITS[trait]
      return language.isLake ? lakePercent : (isNarrow ? 1 : 1.7) * percent
    }),
    actions: enabled,
    isNarrow,
    isSmall: dice.chance(isNarrow ? 4 : 1, 5),
    smallTypes: ['INTEGER', ...otherTypes.slice(0, dice.below(4))].map((type) => ({ type })),
    awkwardFrom:
      !language.isShared && dice.chance(language.isLake ? 3 : 1, 4) ? dice.below(8) : undefined,
    sessionCount: 1 + dice.below(3),
    beginPercent: dice.pick(isNarrow ? [0, 25, 60] : [5, 20]),
    stepCount: isNarrow ? 24 + dice.below(21) : 80,
  }
}

function drawFewActions(actions: readonly Action[], dice: Dice): readonly Action[] {
  const counts = { insert: 1, change: 1 + dice.below(2), ddl: dice.below(4), read: dice.below(2) }
  return Object.entries(counts).flatMap(([kind, length]) => {
    const ofKind = actions.filter((action) => action.kind === kind)
    if (ofKind.length === 0) return []
    return Array.from({ length }, () => ({
      ...pickWeighted(dice, ofKind),
      weight: kind === 'ddl' ? 2 : 3,
    }))
  })
}
