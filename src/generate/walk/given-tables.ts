import type { Statement } from '../../core/statement.js'
import type { WorkloadContext } from '../../core/workload.js'
import type { Dice } from '../dice.js'
import { pickAny, pickWeighted } from '../swarm.js'
import { chooseSqlDialect } from './language.js'
import type { DrawnWrite } from './operation.js'
import { drawRows } from './operations/rows.js'
import { WRITES } from './operations/writes.js'
import { printStatement } from './print-statement.js'
import { type Column, createPools, listNames, listStored, type Scene, type Table } from './scene.js'
import { q } from './sql.js'

export type GivenColumn = Omit<Column, 'texts'>

/** A table that is not in a model, so the generator knows only the rows that it has filled in itself. */
export interface GivenTable extends Pick<Table, 'name'>, Partial<Pick<Table, 'keys'>> {
  readonly columns: readonly GivenColumn[]
}

/** Draws statements for one session. They may fail, but their outcome is deterministic. */
export interface WriteGenerator {
  /** Inserts a few rows into each table. */
  readonly fill: () => readonly Statement[]
  /** Undefined if there is no table. */
  readonly draw: () => DrawnWrite | undefined
  readonly next: () => Statement | undefined
}

const FILLED_ROWS = 6

/** Draws the walk's writes for existing tables. */
export function createWriteGenerator(
  given: readonly GivenTable[],
  context: WorkloadContext,
  dice: Dice,
): WriteGenerator {
  const pools = createPools(chooseSqlDialect(context), dice)
  const filled = new Map<string, readonly string[]>()
  const tables = given
    .map(
      ({ name, columns, keys = [] }): Table => ({
        ...{ name, keys, prefix: '', definition: '', countRows: () => FILLED_ROWS },
        columns: columns.map((one) => ({
          ...one,
          texts: () => filled.get(`${name} ${one.name}`) ?? one.allowed ?? [],
        })),
      }),
    )
    .filter((table) => listStored(table).length > 0)
  const toScene = (table: Table): Scene => ({ ...pools, table, tables, objects: [] })
  const writes = WRITES.filter(
    ({ name, needs = [] }) => name !== 'write-many' && needs.every(pools.language.has),
  )
  const draw = (): DrawnWrite | undefined => {
    const table = pickAny(dice, tables)
    return table && (pickWeighted(dice, writes).draw(toScene(table)) ?? draw())
  }
  const print = ({ sql, compare }: DrawnWrite): Statement => ({
    ...printStatement(sql, pools, pools.uses('parameter', 2)),
    ...(compare && { compare }),
  })
  const fill = (table: Table): Statement => {
    const columns = listStored(table)
    const rows = drawRows(toScene(table), columns, { count: FILLED_ROWS })
    for (const [at, { name }] of columns.entries())
      filled.set(
        `${table.name} ${name}`,
        rows.flatMap((row) => row[at]?.text ?? []),
      )
    return print({
      sql: q`INSERT INTO ${table.name} (${listNames(columns)}) VALUES ${rows.map((row) => q`(${row})`)}`,
    })
  }
  return {
    draw,
    fill: () => tables.map(fill),
    next: () => {
      const write = draw()
      return write && print(write)
    },
  }
}
