import type { Dice } from '../../src/building-blocks.js'
import { type Catalog, listLiveRows } from '../ducklake-metadata/catalog/catalog.js'
import type { Operation, OperationMaker } from '../ducklake-metadata/operation.js'
import { OPERATIONS } from '../ducklake-metadata/operations/all.js'
import { createSchema, createTable } from '../ducklake-metadata/operations/create.js'
import { insertFiles } from '../ducklake-metadata/operations/data.js'
import type { ClientQuery } from '../ducklake-metadata/read.js'
import { READERS } from '../ducklake-metadata/reads/all.js'

/** With fewer tables, a writer creates one first. */
const TABLES_MIN = 2

const NUMBER_MAX = 10_000
const WEIGHTS = OPERATIONS.reduce((sum, { weight }) => sum + weight, 0)

/**
 * Draws an operation. No table is added beyond `tablesMax`, because every retry reads the
 * statistics of all tables.
 */
export function chooseOperation(catalog: Catalog, dice: Dice, tablesMax: number): Operation {
  const pick = {
    target: dice.below(NUMBER_MAX),
    value: dice.below(NUMBER_MAX),
    flag: dice.chance(1, 2),
  }
  const make = drawOperationForTableCount(
    listLiveRows(catalog, 'ducklake_table').length,
    dice,
    tablesMax,
  )
  const operation = make(catalog, pick) ?? insertFiles(catalog, pick) ?? createTable(catalog, pick)
  // This is never undefined: the schema main is never dropped, so a table can always be created.
  return operation as Operation
}

function drawOperationForTableCount(tables: number, dice: Dice, tablesMax: number): OperationMaker {
  const drawn = drawWeightedOperation(dice)
  if (tables < TABLES_MIN) return createTable
  const isGrowing = drawn === createTable || drawn === createSchema
  return tables >= tablesMax && isGrowing ? insertFiles : drawn
}

function drawWeightedOperation(dice: Dice): OperationMaker {
  let at = dice.below(WEIGHTS)
  for (const { weight, make } of OPERATIONS) {
    at -= weight
    if (at < 0) return make
  }
  return insertFiles
}

/**
 * Draws extra reads. Reads that fail on purpose are excluded, because an error aborts the
 * transaction on some endpoints.
 */
export function drawExtraReads(
  catalog: Catalog,
  { dice, reads }: { readonly dice: Dice; readonly reads: number },
): readonly ClientQuery[] {
  return Array.from({ length: reads }, () => {
    const reader = dice.pick(READERS)
    return reader(catalog, { target: dice.below(NUMBER_MAX), value: dice.below(NUMBER_MAX) })
  })
    .flat()
    .filter(({ expect }) => expect === undefined || expect === 'ok')
}
