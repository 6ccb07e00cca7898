import type { Plan, Step } from '../../core/plan.js'
import type { StoredCases } from '../../core/workload.js'
import { type Dice, diceOf } from '../dice.js'
import { deriveSeed } from '../seed.js'
import { shuffle } from '../swarm.js'
import { takeInTurn } from './case-list.js'
import { type Entry, type Line, type Named, toStep } from './combination.js'
import { labelSteps, nameCombination, nameOwnObjects, toListedPlan } from './listed-plan.js'

/** A combination whose statements are split into stages, so that storage steps can come between them. */
export interface StagedScript {
  readonly parts: readonly Named<Entry>[]
  readonly stages: Readonly<Record<StageName, Stage>>
}

/** `first` and `second` are the changes that are tested. `probe` writes once more, to use their result. */
export type StageName = 'create' | 'fill' | 'first' | 'second' | 'probe'

export interface Stage {
  readonly lines: readonly Line[]
  /** The combination's table after these lines, if it has one. */
  readonly table?: StoredTable
}

export interface StoredTable {
  readonly name: string
  readonly columns: readonly StoredColumn[]
  /** The reference cannot predict some of its values. */
  readonly isVolatile?: true
}

export interface StoredColumn {
  readonly name: string
  /** Its least and greatest value before the changes, as SQL. Absent if its type has no order. */
  readonly bounds?: readonly [low: string, high: string]
  /** Equal values can differ in their text, so its least and greatest value are not determined. */
  readonly isInexact?: boolean
}

export interface StoredFamily {
  readonly name: string
  /** Each draws what is not listed, such as a shape. It returns undefined if its entries do not fit together. */
  readonly combinations: readonly ((dice: Dice) => StagedScript | undefined)[]
  /** Its share of the cases, relative to the other families. */
  readonly turns: number
  readonly perCaseMax: number
}

/** Lines that the case sends once, or a function that gives those of each combination. */
export type Round = readonly Line[] | ((script: StagedScript) => readonly Line[])

/** Where a case keeps its tables, and what it does with that storage between the stages. */
export interface Storage {
  /** Their names end the name of each combination. */
  readonly parts: readonly Named<Entry>[]
  readonly rounds: readonly Round[]
  readonly features: readonly string[]
}

/**
 * Each family goes through all its combinations in an order that the seed decides, and then starts
 * again. Each case draws its storage, because the full cross would take days.
 */
export function listStoredCases(
  families: readonly StoredFamily[],
  drawStorage: (dice: Dice, scripts: readonly StagedScript[]) => Storage,
): StoredCases['build'] {
  const order = takeInTurn(families.map((one) => Array<StoredFamily>(one.turns).fill(one)))
  return (seed, position) => {
    const place = position % order.length
    const family = order[place] as StoredFamily
    const earlierTurns = order.slice(0, place).filter((one) => one === family).length
    const turn = Math.floor(position / order.length) * family.turns + earlierTurns
    const dice = deriveDice(seed, 'stored', position)
    const scripts = selectCombinations(family, seed, turn).flatMap((draw) => draw(dice) ?? [])
    return scripts.length > 0
      ? buildStoredPlan(family.name, scripts, drawStorage(dice, scripts))
      : undefined
  }
}

function deriveDice(seed: bigint, purpose: string, number: number): Dice {
  return diceOf(Number(BigInt.asIntN(32, deriveSeed(seed, purpose, number))))
}

function selectCombinations(
  { name, combinations, perCaseMax }: StoredFamily,
  seed: bigint,
  turn: number,
): StoredFamily['combinations'] {
  const caseCount = Math.ceil(combinations.length / perCaseMax)
  const start = (turn % caseCount) * perCaseMax
  const dice = deriveDice(seed, name, Math.floor(turn / caseCount))
  return shuffle(dice, combinations).slice(start, start + perCaseMax)
}

export function buildStoredPlan(
  family: string,
  scripts: readonly StagedScript[],
  { parts, rounds, features }: Storage,
): Plan {
  const owned = scripts.map((script, at) => {
    const name = nameCombination({ parts: [...script.parts, ...parts] })
    const byRound = rounds.map((round) => (typeof round === 'function' ? round(script) : []))
    const steps = byRound.flat().map((line) => nameOwnObjects(toUnpredictedStep(line), at + 1))
    const labelled = labelSteps(steps, { name, family, number: at + 1 })
    return byRound.map(({ length }) => labelled.splice(0, length))
  })
  const steps = rounds.flatMap((round, at) =>
    typeof round === 'function'
      ? owned.flatMap((byRound) => byRound[at] ?? [])
      : round.map(toUnpredictedStep),
  )
  return toListedPlan(steps, features)
}

/** Some pairs conflict or meet a limit of the storage, so only the reference or a model knows their outcome. */
function toUnpredictedStep(line: Line): Step {
  const step = toStep(line)
  if (step.kind !== 'statement') return step
  const { expect: _, ...statement } = step.statement
  return { ...step, statement }
}
