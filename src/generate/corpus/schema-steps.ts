import type { WorkloadContext } from '../../core/workload.js'
import { significantTokens } from '../../sql/lexer.js'
import type { Dice } from '../dice.js'
import { createQueryGenerator } from '../queries/given-tables.js'
import { pickSome } from '../swarm.js'
import { createWriteGenerator } from '../writes/given-tables.js'
import { mayDeleteRows, scansRows } from './indexes.js'
import type { CorpusSchema } from './source.js'
import { getSql, type Steps, toStep } from './steps.js'
import { toLowerName } from './tables.js'

const TABLES_MAX = 3
const ROUNDS = 16
/** New keys of a child table need parent rows too. */
const PARENT_FILLS = 3
const GENERATED_ROWS = 40

interface SchemaStepOptions {
  readonly context: WorkloadContext
  readonly dice: Dice
  readonly isScratch: boolean
  /** The user's statements that follow. The tables that they name get rows. */
  readonly later: Steps
}

/** Fills some tables of a schema and their parents, then draws writes and queries for them. */
export function drawSchemaSteps(
  { steps, tables }: CorpusSchema,
  { context, dice, later, isScratch }: SchemaStepOptions,
): Steps {
  const words = new Set(later.flatMap((step) => significantTokens(getSql(step)).map(toLowerName)))
  const chosen = new Set([
    ...pickSome(dice, tables, TABLES_MAX),
    ...tables.filter(({ bareName }) => words.has(bareName)),
  ])
  for (const { parents } of chosen)
    for (const table of tables) if (parents.includes(table.name)) chosen.add(table)
  const filled = tables.filter((table) => chosen.has(table))
  // Most changes to a referenced row violate a foreign key, so parents get fewer writes.
  const leaves = filled.filter(
    ({ name }) => !filled.some((one) => one.name !== name && one.parents.includes(name)),
  )
  const ofParents = createWriteGenerator(
    filled.filter((one) => !leaves.includes(one)),
    { context, dice },
  )
  const ofLeaves = createWriteGenerator(leaves, { context, dice })
  const drawQuery = createQueryGenerator(context, dice)
  const readable = filled.map(({ name, columns, rowCount }) => ({
    name,
    columns: columns.map((column) => ({ name: column.name, type: column.queryType })),
    rows: rowCount + GENERATED_ROWS,
  }))
  const statements = [
    ...Array.from({ length: PARENT_FILLS }, ofParents.fill).flat(),
    ...ofLeaves.fill(),
  ]
  for (let round = 0; round < ROUNDS; round += 1) {
    statements.push(...(dice.chance(1, 4) ? ofParents : ofLeaves).next())
    if (context.supports('duckdb-types') && dice.chance(1, 3))
      statements.push(drawQuery(readable, dice))
  }
  // As in `addIndex`, no index may be built over deleted rows in a shared database.
  const mayDelete = isScratch || !later.some(scansRows)
  return statements
    .map((one) => toStep(steps.at(-1)?.session ?? 'a', one))
    .filter((step) => mayDelete || !mayDeleteRows(step))
}
