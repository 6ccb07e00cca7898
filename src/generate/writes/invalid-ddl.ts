import { freshNumber } from '../plan-state.js'
import { shuffle } from '../swarm.js'
import { joinClauses, printName } from './compile.js'
import { canValidate } from './indexes.js'
import { printTable } from './names.js'
import { type Action, listNames, listTables, sendDdl, type Turn } from './world.js'
/** DDL that must fail or do nothing. Either way, the table has to stay usable and unchanged. */
export const INVALID_DDL: Action = {
  name: 'invalid-ddl',
  kind: 'ddl',
  weight: 2,
  needs: ['duckdb'],
  run: sendInvalidDdl,
}

function sendInvalidDdl(turn: Turn): void {
  const { world, table, dice } = turn
  const name = printTable(table)
  const [column, other] = listNames(shuffle(dice, table.columns)).map(printName)
  const sibling = listTables(turn).find(
    ({ id, schema }) => id !== table.id && schema === table.schema,
  )
  const missing = printTable({ schema: table.schema, name: 'no_such_table' })
  const canAddKey = world.language.hasKeys && canValidate(turn)
  const alters = [
    `ADD COLUMN ${column} INTEGER`,
    `DROP COLUMN ${dice.pick(['', 'IF EXISTS '])}no_such_column`,
    `DROP COLUMN ${column}.no_such_field`,
    `RENAME COLUMN no_such_column TO ${column}`,
    `ALTER COLUMN no_such_column ${dice.pick(['SET NOT NULL', 'DROP DEFAULT', 'TYPE BIGINT'])}`,
    `ALTER COLUMN ${column} TYPE no_such_type`,
    `ALTER COLUMN ${column} SET DEFAULT ${dice.pick(['(SELECT 1)', 'sum(1)'])}`,
    other && `RENAME COLUMN ${column} TO ${other}`,
    sibling && `RENAME TO ${printName(sibling.name)}`,
    canAddKey && 'ADD PRIMARY KEY (no_such_column)',
  ]
  const statements = [
    ...alters.map((action) => action && `ALTER TABLE ${name} ${action}`),
    `ALTER TABLE ${dice.pick(['', 'IF EXISTS '])}${missing} DROP COLUMN ${column}`,
    `CREATE TABLE ${dice.pick(['', 'IF NOT EXISTS '])}${name} ${dice.pick(['(other INTEGER)', 'AS SELECT 1 AS other'])}`,
    `CREATE OR REPLACE TABLE ${name} (twice INTEGER, twice INTEGER)`,
    `CREATE OR REPLACE TABLE ${name} AS SELECT ('x' || i)::INTEGER AS other FROM range(3) AS r(i)`,
    `CREATE ${dice.pick(['', 'OR REPLACE '])}VIEW ${name} AS SELECT 1 AS other`,
    `DROP VIEW ${name}`,
    canAddKey && `CREATE INDEX i${freshNumber(world)} ON ${name} (${column}, no_such_column)`,
  ]
  sendDdl(turn, joinClauses(dice.pick(statements.filter(Boolean))))
}
