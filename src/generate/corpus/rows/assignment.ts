import type { Dice } from '../../dice.js'
import type { Comparison, Operator, Requirement, Slot } from '../patterns/pattern.js'
import { classifyValues, getElementType, listNeighbors, printNthValue } from './values.js'

type Value = string | null

/** Slots that must be equal. */
interface Variable {
  readonly slots: Slot[]
  /** For each filter, the values that pass it. */
  readonly filters: (readonly Value[])[]
  value?: Value
}

/** Few values make groups and ties. */
const COMMON_VALUES = [1, 2, 3]

const HOLDS: Readonly<Record<Operator, (order: number) => boolean>> = {
  '=': (order) => order === 0,
  '<>': (order) => order !== 0,
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
}

/** Gives slots their values one at a time, and meets as many requirements as it can without backtracking. */
export class Assignment {
  private readonly variables = new Map<Slot, Variable>()
  private readonly comparisons: Comparison[] = []

  constructor(
    private readonly dice: Dice,
    private readonly takeNumber: () => number,
    private readonly isSparse = false,
  ) {}

  require(one: Requirement): void {
    if (one.kind === 'row' || one.kind === 'group') return
    if (one.kind !== 'comparison') {
      if (one.matches.length > 0) this.find(one.slot).filters.push(one.matches)
      return
    }
    const families = [one.left, one.right].map((slot) => classifyValues(getType(slot)))
    if (one.operator !== '=') {
      if (families[0] === families[1]) this.comparisons.push(one)
    } else if (families[0] === families[1] || [one.left, one.right].some(isText))
      this.equate(one.left, one.right)
  }

  equate(left: Slot, right: Slot): void {
    const [kept, merged] = [this.find(left), this.find(right)]
    if (kept === merged) return
    kept.slots.push(...merged.slots)
    kept.filters.push(...merged.filters)
    if (kept.value === undefined) kept.value = merged.value
    for (const slot of merged.slots) this.variables.set(slot, kept)
  }

  areEqual(left: Slot, right: Slot): boolean {
    return this.find(left) === this.find(right)
  }

  isFiltered(slot: Slot): boolean {
    return this.find(slot).filters.length > 0
  }

  /** Whether nothing depends on the slot's value. */
  isFree(slot: Slot): boolean {
    const isCompared = this.comparisons.some(({ left, right }) => left === slot || right === slot)
    return this.find(slot).slots.length === 1 && !this.isFiltered(slot) && !isCompared
  }

  get(slot: Slot): Value | undefined {
    return this.find(slot).value
  }

  /** Does nothing if the slot has a value. */
  offer(slot: Slot, value: Value | undefined): void {
    if (this.get(slot) === undefined) this.find(slot).value = value
  }

  /** Returns the slot's value, and chooses one if necessary. */
  choose(slot: Slot, isKey = false): Value {
    const variable = this.find(slot)
    if (variable.value !== undefined) return variable.value
    const type = getType(variable.slots.find((one) => !isText(one)) ?? slot)
    const bounds = this.listBounds(slot, type)
    // A value that joins rows is new, so that it joins no others.
    const isNew =
      isKey || variable.slots.filter(({ column }) => column).length > (this.isSparse ? 0 : 1)
    const numbers = isNew ? [this.takeNumber()] : COMMON_VALUES
    const ordinary = numbers.map((n) => printNthValue(type, n))
    const near = bounds.flatMap(({ value }) => [value, ...listNeighbors(type, value)])
    const valid = variable.slots.find(({ column }) => column?.allowed?.length)?.column?.allowed
    const candidates =
      variable.filters.length > 0 ? variable.filters.flat() : (valid ?? [...ordinary, ...near])
    const needsValue =
      variable.slots.some(({ column }) => column?.isRequired) || isKey || variable.slots.length > 1
    const scores = candidates.map(
      (value) =>
        variable.filters.filter((matches) => matches.includes(value)).length +
        bounds.filter(({ allows }) => value !== null && allows(value)).length +
        (isKey && ordinary.includes(value) ? 0.5 : 0) -
        (needsValue && value === null ? 0.5 : 0),
    )
    const best = scores.reduce((a, b) => Math.max(a, b))
    variable.value = this.dice.pick(candidates.filter((_, at) => scores[at] === best))
    return variable.value
  }

  /** The comparisons of a slot with those that have a value already. */
  private listBounds(slot: Slot, type: string): readonly Bound[] {
    return this.comparisons.flatMap(({ left, operator, right }) => {
      const isLeft = this.areEqual(left, slot)
      const value = this.get(isLeft ? right : left)
      if (typeof value !== 'string' || (!isLeft && !this.areEqual(right, slot))) return []
      const allows = (own: string): boolean =>
        HOLDS[operator](compareValues(type, own, value) * (isLeft ? 1 : -1))
      return { value, allows }
    })
  }

  private find(slot: Slot): Variable {
    return this.variables.getOrInsert(slot, { slots: [slot], filters: [] })
  }
}

interface Bound {
  readonly value: string
  readonly allows: (own: string) => boolean
}

function getType({ valueType = { type: 'VARCHAR' } }: Slot): string {
  return getElementType(valueType).type
}

/** Text can hold the value of any other type. */
function isText(slot: Slot): boolean {
  return getType(slot) === 'VARCHAR'
}

function compareValues(type: string, left: string, right: string): number {
  if (classifyValues(type) === 'number') return Number(left) - Number(right)
  return Number(left > right) - Number(left < right)
}
