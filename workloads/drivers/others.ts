import { freshNumber, reach, statement } from '../../src/building-blocks.js'
import { addDriverStatement, type DriverPlanState, reconnectDriver } from './world.js'

/** Two consecutive connections each create a temporary table with the same name. */
export function addTemporaryTableScenario(world: DriverPlanState): void {
  if (!world.context.supports('multi-session')) return
  reach(world, 'temporary-tables')
  const name = `basket_${freshNumber(world)}`
  for (const client of [1, 2]) {
    addDriverStatement(
      world,
      statement(`CREATE TEMPORARY TABLE ${name} AS SELECT ${client} AS client`),
    )
    addDriverStatement(world, statement(`SELECT client FROM ${name}`))
    reconnectDriver(world)
  }
}

const LONG = 'a_name_of_which_only_the_end_behind_sixty_three_bytes_says_what_it_is_'

/**
 * Creates tables whose names differ only after 63 bytes. PostgreSQL truncates such names, but
 * DuckDB does not.
 */
export function addLongNameScenario(world: DriverPlanState): void {
  if (!world.context.supports('duckdb-types')) return
  reach(world, 'long-names')
  const tables = [freshNumber(world), freshNumber(world)].map((number) => LONG + number)
  for (const name of tables)
    addDriverStatement(world, statement(`CREATE TABLE ${name} AS SELECT 1 AS ${name}`))
  for (const name of tables) addDriverStatement(world, statement(`SELECT * FROM ${name}`))
}
