import type { Cell } from '../../core/outcome.js'
import type { CellRule } from '../../core/statement.js'

/** NULL, NaN, infinities and -0 only match themselves. Nested values are compared number by number. */
export function isWithinTolerance(one: Cell, other: Cell, tolerance: Tolerance): boolean {
  if (one === other) return true
  if (one === null || other === null) return false
  if (!/^[[{]/.test(one) || !/^[[{]/.test(other)) return isNearNumber(one, other, tolerance)
  const [left, right] = [splitNested(one), splitNested(other)]
  const isNearPart = (part: string, at: number) => isSamePart(part, right[at] ?? '', tolerance)
  return left.length === right.length && left.every(isNearPart)
}

function isSamePart(one: string, other: string, tolerance: Tolerance): boolean {
  if (one === other) return true
  const areIntegers = /^-?\d+$/.test(one) && /^-?\d+$/.test(other)
  return !areIntegers && isNearNumber(one, other, tolerance)
}

/** Splits a nested value into its numbers and the text between them; numbers in quotes count as text. */
function splitNested(nested: string): readonly string[] {
  return nested.match(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d+(?:\.\d+)?(?:e[+-]?\d+)?|[^"\d-]+|-/g) ?? []
}

function isNearNumber(one: string, other: string, tolerance: Tolerance): boolean {
  const [left, right] = [parseFiniteNumber(one), parseFiniteNumber(other)]
  if (left === undefined || right === undefined) return false
  if ('absolute' in tolerance) return Math.abs(left - right) <= tolerance.absolute
  return ulpsBetween(left, right) <= BigInt(Math.floor(tolerance.ulps))
}

const NUMBER = /^-?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i

function parseFiniteNumber(cell: string): number | undefined {
  if (!NUMBER.test(cell)) return undefined
  const value = Number(cell)
  return Number.isFinite(value) && !Object.is(value, -0) ? value : undefined
}

/** The distance between two doubles in units in the last place (ULP): 0 if equal, 1 if adjacent. */
function ulpsBetween(one: number, other: number): bigint {
  const distance = getDoubleOrdinal(one) - getDoubleOrdinal(other)
  return distance < 0n ? -distance : distance
}

const view = new DataView(new ArrayBuffer(8))

/** The position of a double among all doubles in ascending order, counted from zero. */
function getDoubleOrdinal(value: number): bigint {
  view.setFloat64(0, value)
  const bits = view.getBigInt64(0)
  return bits < 0n ? -(bits & 0x7fff_ffff_ffff_ffffn) : bits
}

export type Tolerance = Extract<CellRule, { ulps: number } | { absolute: number }>
