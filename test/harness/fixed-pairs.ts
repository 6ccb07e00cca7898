import type { StagedScript } from '../../src/generate/combinations/stored-cases.js'
import { buildDice, type Dice } from '../../src/generate/dice.js'
import { SHAPES } from '../../workloads/typed-mutations/list/shapes.js'
import { TABLE_CHANGES } from '../../workloads/typed-mutations/list/table-changes.js'
import { ARRANGEMENTS } from '../../workloads/typed-mutations/stored/arrangements.js'
import {
  listRowPairs,
  listTablePairs,
  STORED_WRITES,
} from '../../workloads/typed-mutations/stored/pairs.js'

/** Always takes the first choice. */
export const FIRST_CHOICE: Dice = buildDice(() => 0)

export function findEntry<T extends { readonly name: string }>(all: readonly T[], name = ''): T {
  const found = all.find((one) => one.name === name)
  if (!found) throw new Error(`there is no entry "${name}"`)
  return found
}

/** Builds the pair with a name such as `insert / delete / no key / rollback`. */
export function buildPair(name: string): StagedScript {
  const [first, second, shape, arrangement] = name.split(' / ')
  const tables = {
    shapes: [findEntry(SHAPES, shape)],
    arrangements: [findEntry(ARRANGEMENTS, arrangement)],
  }
  const select = <T extends { readonly name: string }>(all: readonly T[]) => ({
    ...tables,
    operations: [findEntry(all, first), findEntry(all, second)],
  })
  const [, draw] = STORED_WRITES.some((one) => one.name === first)
    ? listRowPairs(select(STORED_WRITES))
    : listTablePairs(select(TABLE_CHANGES))
  const script = draw?.(FIRST_CHOICE)
  if (!script) throw new Error(`the entries of "${name}" do not fit together`)
  return script
}
