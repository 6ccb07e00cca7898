import {
  cross,
  type Dice,
  listEntries,
  type Named,
  nameAsNext,
  type StagedScript,
  type StoredFamily,
  type StoredTable,
} from '../../../src/building-blocks.js'
import { OwnedRows } from '../list/owned-rows.js'
import { ROW_WRITES, type RowWrite } from '../list/row-writes.js'
import { listFilledColumns, printRows, type Shape } from '../list/shapes.js'
import {
  createOwnedTable,
  insertRow,
  type OwnedTable,
  type TableChange,
} from '../list/table-changes.js'
import { inline, integer, printLiteral, write } from '../list/writes.js'
import type { Arrangement, Change, Pair } from './arrangements.js'

/** These leave the bounds of the statistics, or change more rows than a lake may inline. */
const BOUNDARY_WRITES = listEntries<RowWrite>({
  'update-first-null': {
    print: (r) => write`UPDATE ${r.table} SET n = NULL WHERE ${r.keyIs} ${r.neighbor}`,
  },
  'update-below-minimum': {
    print: (r) => write`UPDATE ${r.table} SET n = -n WHERE ${r.keyIs} ${r.neighbor}`,
  },
  'update-several': { print: (r) => write`UPDATE ${r.table} SET n = n + 20 WHERE n > 2` },
  'delete-several': { print: (r) => write`DELETE FROM ${r.table} WHERE n > 2` },
  // It can invalidate a database, so it is not among the writes to the server's own.
  'delete-matching-twice': {
    print: (r) =>
      r.current &&
      write`DELETE FROM ${r.table} USING (VALUES (${r.current}), (${r.remove()})) AS s(a) WHERE ${r.keyIs} a`,
  },
})

export const STORED_WRITES: readonly Named<RowWrite>[] = [...ROW_WRITES, ...BOUNDARY_WRITES]

/** The entries that a kind of storage supports. */
export interface PairTables<Operation> {
  readonly operations: readonly Named<Operation>[]
  readonly shapes: readonly Named<Shape>[]
  readonly arrangements: readonly Named<Arrangement>[]
}

type Two<T> = readonly [Named<T>, Named<T>]

export function listRowPairs(tables: PairTables<RowWrite>): StoredFamily['combinations'] {
  const { operations, shapes, arrangements } = tables
  return cross(operations, operations, arrangements).flatMap(([first, second, arrangement]) => {
    const fitting = shapes.filter((one) => [first, second].every(({ only }) => !only || one[only]))
    const draw = (dice: Dice): StagedScript | undefined => {
      const shape = dice.pick(fitting)
      const pair = writeRowPair([first, second], shape, arrangement)
      const parts = [first, nameAsNext(second), shape, arrangement]
      return pair && { parts, stages: arrangement.arrange(pair) }
    }
    return fitting.length > 0 ? draw : []
  })
}

export function listTablePairs(tables: PairTables<TableChange>): StoredFamily['combinations'] {
  const { operations, shapes, arrangements } = tables
  return cross(operations, operations, arrangements).map(
    ([first, second, arrangement]) =>
      (dice) => {
        const shape = dice.pick(shapes)
        const pair = writeTablePair([first, second], shape, arrangement)
        const parts = [first, nameAsNext(second), shape, arrangement]
        return pair && { parts, stages: arrangement.arrange(pair) }
      },
  )
}

/** Row writes own the keys from here on, and table changes those from 1. */
const FIRST_ROW_KEY = 100

function writeRowPair(
  [first, second]: Two<RowWrite>,
  shape: Shape,
  { overlaps }: Arrangement,
): Pair | undefined {
  const setup = setUpTable(shape, [FIRST_ROW_KEY, FIRST_ROW_KEY + 1, 7, 6, 5], [8, 9])
  const { table } = setup.fill
  const follow = (): OwnedRows => new OwnedRows(table.name, shape, FIRST_ROW_KEY)
  const rows = follow()
  const [one, other] = [first.print(rows), second.print(overlaps ? follow() : rows)]
  if (!one || !other) return undefined
  return {
    ...setup,
    first: { lines: [inline(one)], table },
    second: { lines: [inline(other)], table },
    // An index that has lost or kept an entry fails here.
    probe: () => [
      inline(write`DELETE FROM ${table.name} WHERE ${rows.keyIs} ${rows.neighbor}`),
      inline(write`INSERT INTO ${table.name} (k, n) VALUES (${rows.neighbor}, 30)`),
    ],
  }
}

function writeTablePair(
  [first, second]: Two<TableChange>,
  shape: Shape,
  { overlaps }: Arrangement,
): Pair | undefined {
  const setup = setUpTable(shape, [1, 2, 3])
  const { name } = setup.fill.table
  const before = createOwnedTable(name, !!shape.key)
  const apply = (change: TableChange, owned: OwnedTable): Change | undefined => {
    const lines = change.apply(owned)
    const [number, key] = setup.fill.table.columns
    const columns = [
      { ...number, name: owned.n },
      { ...key, name: owned.k },
    ]
    return lines && { lines, table: { name: owned.name, columns } }
  }
  const between = { ...before }
  const one = apply(first, between)
  const after = { ...(overlaps ? before : between) }
  const other = apply(second, after)
  if (!one || !other) return undefined
  const probe = (hasChanged: boolean): Change['lines'] =>
    hasChanged ? (second.probe?.(after) ?? [insertRow(after)]) : [insertRow(before)]
  return { ...setup, first: one, second: other, probe }
}

/** Each batch of keys is one INSERT, which in a lake makes a file or some inlined rows. */
function setUpTable(shape: Shape, ...batches: readonly number[][]): Pick<Pair, 'create' | 'fill'> {
  const name = shape.nameTable?.('t#') ?? 't#'
  const { toKey = integer } = shape
  const printKey = (choose: typeof Math.min): string =>
    printLiteral(toKey(choose(...batches.flat())))
  const table: StoredTable = {
    name,
    columns: [
      { name: 'n', bounds: ['1', String(Math.max(...batches.map(({ length }) => length)))] },
      { name: 'k', bounds: [printKey(Math.min), printKey(Math.max)] },
      { name: 'v', bounds: ["'a'", "'a'"] },
    ],
  }
  const lines = batches.map(
    (keys) =>
      `INSERT INTO ${name} (${listFilledColumns(shape)}) VALUES ${printRows(shape, keys).join(', ')}`,
  )
  return { create: shape.create(name, 't#'), fill: { lines, table } }
}
