/**
 * DuckLake collects the tables, views and macros that a transaction creates in sets that are hashed
 * by memory address. Two runs of one transaction can therefore list them in different orders.
 */

import type { Cell, Column, Row } from '../../core/outcome.js'

const CREATED = /created_(?:table|view|scalar_macro|table_macro):(?:"[^"]*"|\.)+/g
const STRING = /"[^"\\]*(?:\\.[^"\\]*)*"/gs

interface ChangesColumn {
  readonly name: string
  readonly type: string
  /** Matches two or more consecutive items. */
  readonly list: RegExp
  readonly item: RegExp
  readonly separator: string
}

/** The column of `ducklake_snapshot_changes`, and the column of `snapshots()` in canonical text. */
const COLUMNS: readonly ChangesColumn[] = [
  {
    name: 'changes_made',
    type: 'VARCHAR',
    list: new RegExp(`${CREATED.source}(?:,${CREATED.source})+`, 'g'),
    item: CREATED,
    separator: ',',
  },
  {
    name: 'changes',
    type: 'MAP(VARCHAR, VARCHAR[])',
    list: new RegExp(
      String.raw`(?<=(?:tables|views|macros)_created" => \[)${STRING.source}(?:, ${STRING.source})+`,
      'gs',
    ),
    item: STRING,
    separator: ', ',
  },
]

/**
 * Returns a function that sorts the created objects in a cell of the column at `index`. Returns
 * undefined unless the column lists the changes of snapshots, and one of them created several objects.
 */
export function createChangesSorter(
  { name, type }: Column,
  rows: readonly Row[],
  index: number,
): ((cell: Cell) => Cell) | undefined {
  const column = COLUMNS.find(
    (one) => one.name === name && type.kind === 'duckdb' && one.type === type.name,
  )
  if (!column || !rows.some((row) => row[index]?.match(column.list))) return undefined
  const sort = (list: string): string =>
    (list.match(column.item) ?? []).toSorted().join(column.separator)
  return (cell) => cell?.replace(column.list, sort) ?? null
}
