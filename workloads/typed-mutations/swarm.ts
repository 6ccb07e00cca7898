import fc from 'fast-check'
import type { Language } from './language.js'
import { listSmallTypes } from './values.js'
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
  'write-many': { percent: 8 },
} satisfies Record<string, { percent: number; needs?: readonly Need[] }>

export type Trait = keyof typeof TRAITS

/** The features of one case. With only a few enabled, they interact often (swarm testing). */
export interface Swarm {
  readonly traits: ReadonlySet<Trait>
  readonly actions: readonly Action[]
  /** Only a few actions are enabled. */
  readonly isNarrow: boolean
  /** Tables start with one or two rows and NULL is common, so a single write decides whether a constraint holds. */
  readonly isSparse?: boolean
  /** Every column has a tiny domain. */
  readonly isSmall: boolean
  readonly smallTypes: readonly string[]
  readonly sessionCount: number
  /** How often a session outside a transaction begins one. */
  readonly beginPercent: number
  readonly stepCount: number
}

export interface ColumnBlueprint {
  readonly type: string
  readonly isSmall: boolean
  readonly traits: ReadonlySet<Trait>
}

/** A table without names. Keys are lists of column positions. */
export interface Blueprint {
  readonly columns: readonly ColumnBlueprint[]
  readonly primaryKey: readonly number[]
  readonly uniqueKeys: readonly (readonly number[])[]
}

export function meetsDialectRequirements(
  language: Language,
  { needs = [] }: { percent?: number; needs?: readonly Need[] },
) {
  const met = { duckdb: !language.isShared, postgres: language.isShared, keys: language.hasKeys }
  return needs.every((need) => met[need])
}

export function generateWeightedBoolean(percent: number): fc.Arbitrary<boolean> {
  return fc.nat(99).map((roll) => roll >= 100 - percent)
}

export function anyAction(actions: readonly Action[]): fc.Arbitrary<Action> {
  return fc.constantFrom(...actions.flatMap((action) => Array<Action>(action.weight).fill(action)))
}

function anyTraits(
  traits: readonly Trait[],
  percentOf: (trait: Trait) => number,
): fc.Arbitrary<ReadonlySet<Trait>> {
  return fc
    .tuple(...traits.map((trait) => generateWeightedBoolean(percentOf(trait))))
    .map((enabled) => new Set(traits.filter((_, index) => enabled[index])))
}

/** Most cases are short and narrow. The others enable every action, so that a short run covers the common statements. */
export function anySwarm(language: Language, all: readonly Action[]): fc.Arbitrary<Swarm> {
  const actions = all.filter((action) => meetsDialectRequirements(language, action))
  const traits = (Object.keys(TRAITS) as Trait[]).filter((one) =>
    meetsDialectRequirements(language, TRAITS[one]),
  )
  const some = (kinds: readonly Action['kind'][], minLength: number, maxLength: number) =>
    fc.array(anyAction(actions.filter(({ kind }) => kinds.includes(kind))), {
      minLength,
      maxLength,
    })
  const common = {
    smallTypes: fc
      .subarray(['VARCHAR', 'VARCHAR', ...listSmallTypes(language)], { maxLength: 2 })
      .map((types) => ['INTEGER', ...types]),
    sessionCount: fc.integer({ min: 1, max: 3 }),
  }
  const narrow = fc.record({
    ...common,
    traits: anyTraits(traits, (trait) => TRAITS[trait].percent),
    actions: fc
      .tuple(
        some(['insert'], 1, 1),
        some(['change'], 1, 2),
        some(['ddl'], 0, 3),
        some(['read'], 0, 1),
      )
      .map((groups) =>
        groups.flat().map((action) => ({ ...action, weight: action.kind === 'ddl' ? 2 : 3 })),
      ),
    isNarrow: fc.constant(true),
    isSmall: generateWeightedBoolean(80),
    beginPercent: fc.constantFrom(0, 25, 60),
    stepCount: fc.integer({ min: 16, max: 36 }),
  })
  const broad = fc.record({
    ...common,
    traits: anyTraits(traits, (trait) => 1.7 * TRAITS[trait].percent),
    actions: fc.constant(actions),
    isNarrow: fc.constant(false),
    isSmall: generateWeightedBoolean(20),
    beginPercent: fc.constantFrom(5, 20),
    stepCount: fc.constant(80),
  })
  return fc.oneof({ weight: 2, arbitrary: narrow }, { weight: 1, arbitrary: broad })
}

export function anyBlueprint(language: Language, swarm: Swarm): fc.Arbitrary<Blueprint> {
  const traits = anyTraits([...swarm.traits], (trait) => (trait === 'default-value' ? 65 : 35))
  const column = (types: readonly string[], isSmall: boolean) =>
    fc.record({ type: fc.constantFrom(...types), isSmall: fc.constant(isSmall), traits })
  const small = column(swarm.smallTypes, true)
  const wide = column(
    language.types.map(({ name }) => name),
    false,
  )
  const rest = swarm.isSmall
    ? fc.array(small, { maxLength: 2 })
    : fc.array(wide, { minLength: 3, maxLength: 7 })
  const key = fc.shuffledSubarray([0, 1, 2, 3], { minLength: 1, maxLength: 2 })
  const none = fc.constant([])
  return fc.record({
    columns: fc.tuple(small, small, column(['INTEGER'], true), rest).map((all) => all.flat()),
    primaryKey: swarm.traits.has('primary-key')
      ? fc.oneof({ weight: 4, arbitrary: fc.constant([0]) }, { weight: 2, arbitrary: key }, none)
      : none,
    uniqueKeys: swarm.traits.has('unique') ? fc.array(key, { maxLength: 2 }) : none,
  })
}
