import type { CaseList, WorkloadContext } from '../../core/workload.js'
import { diceOf } from '../dice.js'
import { shuffle } from '../swarm.js'
import type { Combination, Family } from './combination.js'
import { buildListedPlan, nameCombination } from './listed-plan.js'

/** Each case costs a schema and a read of the catalog on every node, but a long one is slow to triage. */
const PER_CASE_MAX = 32

interface Chosen {
  readonly family: Family
  readonly basics: ReadonlySet<Combination>
}

/** A list that also gives its combinations other than the inventory's, so that they can be placed around faults. */
export interface FamilyList extends CaseList {
  readonly chosen: readonly Chosen[]
}

/** Packs the combinations that the subject supports into cases. The families take turns, in the given order. */
export function buildCaseList(families: readonly Family[], context: WorkloadContext): FamilyList {
  const isSupported = (one: Combination): boolean => isSupportedCombination(one, context)
  const chosen = families.map((family) => ({ family, basics: chooseBasics(family, isSupported) }))
  const packBasics = ({ family, basics }: Chosen) =>
    packCases(
      family,
      [...basics].filter(isSupported).map((one) => ({ ...one, isBasic: true })),
    )
  const listOthers = ({ family, basics }: Chosen) =>
    family.combinations.filter((one) => !basics.has(one) && isSupported(one) && fitsTogether(one))
  const inventory = chosen.filter(({ family }) => family.isInventory)
  const main = chosen.filter(({ family }) => !family.isInventory)
  return {
    chosen: main,
    basics: [main, inventory]
      .flatMap((some) => takeInTurn(some.map(packBasics)))
      .map((build) => build()),
    unsupported: chosen.flatMap(({ family, basics }) =>
      [...basics]
        .filter((one) => !isSupported(one))
        .map((one) => ({ family: family.name, name: nameCombination(one) })),
    ),
    listRest: (seed) => {
      const dice = diceOf(seed)
      const cases = chosen.map((one) =>
        shuffle(dice, packCases(one.family, shuffle(dice, listOthers(one)))),
      )
      return takeInTurn(cases)
    },
    listInventory: () =>
      inventory.flatMap((one) => packCases(one.family, listOthers(one))).map((build) => build()),
  }
}

export function isSupportedCombination(
  { parts, needsScratch }: Combination,
  { supports }: WorkloadContext,
): boolean {
  if (needsScratch && !supports('attach-memory')) return false
  return parts.every(({ needs = [] }) => needs.every((one) => supports(one)))
}

function fitsTogether({ write }: Combination): boolean {
  return write(0) !== undefined
}

/**
 * Takes the combinations that are marked as basic, and for each entry that they lack, the first
 * combination that has it. It prefers those that the subject supports.
 */
function chooseBasics(
  { combinations, repeatsEntries }: Family,
  isSupported: (one: Combination) => boolean,
): ReadonlySet<Combination> {
  const basics = new Set(combinations.filter((one) => one.isBasic && fitsTogether(one)))
  if (repeatsEntries) return basics
  for (const isWanted of [isSupported, () => true]) {
    const covered = new Set([...basics].filter(isWanted).flatMap(({ parts }) => parts))
    for (const one of combinations) {
      if (one.parts.every((part) => covered.has(part)) || !isWanted(one) || !fitsTogether(one))
        continue
      basics.add(one)
      for (const part of one.parts) covered.add(part)
    }
  }
  return basics
}

function packCases(
  { name, perCaseMax = PER_CASE_MAX }: Family,
  combinations: readonly Combination[],
): ReturnType<CaseList['listRest']> {
  return [...Map.groupBy(combinations, ({ needsScratch }) => needsScratch === true).values()]
    .flatMap((group) => splitEvenly(group, perCaseMax))
    .map((some) => () => buildListedPlan(name, some))
}

/** Splits a list into as few parts of at most `sizeMax` as possible, all of about the same size. */
export function splitEvenly<T>(all: readonly T[], sizeMax: number): readonly (readonly T[])[] {
  const length = Math.ceil(all.length / sizeMax)
  const findStart = (part: number): number => Math.ceil((part * all.length) / length)
  return Array.from({ length }, (_, part) => all.slice(findStart(part), findStart(part + 1)))
}

/** Takes the first item of each list, then the second of each, and so on. */
export function takeInTurn<T>(lists: readonly (readonly T[])[]): T[] {
  const length = Math.max(0, ...lists.map((list) => list.length))
  return Array.from({ length }, (_, at) => lists.flatMap((list) => list.slice(at, at + 1))).flat()
}
