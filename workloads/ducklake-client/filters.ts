import type { Dice } from '../../src/building-blocks.js'
import { drawPresentLiteral, listPaths } from './column-types.js'
import type { LakeTable } from './state.js'

/** Small keys are in most inserts. Larger ones are only in those that go to a data file. */
export function drawKey(dice: Dice): number {
  return dice.below(dice.pick([4, 6, 40]))
}

/** Selects one key or many, so that deletes fall on both sides of the inlining limit. */
export function drawKeyFilter(dice: Dice): string {
  const [key, divisor] = [drawKey(dice), 2 + dice.below(3)]
  return dice.pick([
    `k = ${key}`,
    `k = ${key}`,
    `k IN (${key}, ${drawKey(dice)})`,
    `k % ${divisor} = ${dice.below(divisor)}`,
    `k % ${divisor} = ${dice.below(divisor)}`,
    `k BETWEEN ${key} AND ${key + dice.pick([1, 15])}`,
    `k ${dice.pick(['<', '>'])} ${dice.below(40)}`,
  ])
}

/** A condition that the client can use to skip files and partitions. */
export function drawFilter(table: LakeTable, dice: Dice): string {
  const first = drawComparison(table, dice)
  if (dice.chance(3, 4)) return first
  return `${first} ${dice.pick(['AND', 'OR'])} ${drawComparison(table, dice)}`
}

function drawComparison({ columns }: LakeTable, dice: Dice): string {
  const { name, type } = dice.pick(listPaths(columns))
  if (!('name' in type) || dice.chance(1, 4)) return `${name} IS ${dice.pick(['', 'NOT '])}NULL`
  const value = drawPresentLiteral(type, dice)
  if (dice.chance(1, 6)) return `${name} IN (${value}, ${drawPresentLiteral(type, dice)})`
  return `${name} ${dice.pick(['=', '=', '<', '<=', '>', '>=', '<>', 'IS DISTINCT FROM'])} ${value}`
}
