import {
  type Client,
  defineProgram,
  readArguments,
  statement,
  USES_OWN_OBJECT,
} from '../../../src/building-blocks.js'
import { isDone } from './client-routines.js'

const NAME = 'ddl-client'
const DEFAULTS = { number: 0 }

export const ddlClient = defineProgram({
  name: NAME,
  summary: 'Creates a database and tables while other clients do, and uses each one at once.',
  // The oracle session-isolation judges missing objects.
  expects: ['catalog', 'binder'],
  read: (args) => readArguments(NAME, args, DEFAULTS),
  start: createAndUseObjects,
})

function* createAndUseObjects({ number }: typeof DEFAULTS): Client {
  const database = `\${db:own${number}}`
  const tables = [`\${schema}.own${number}`, `${database}.main.own`]
  // Half of the clients start in their database, so that an ATTACH overlaps with DDL as well.
  for (const table of number % 2 === 0 ? tables : tables.toReversed()) {
    const all = [
      ...(table.startsWith(database) ? [`ATTACH ':memory:' AS ${database}`] : []),
      `CREATE TABLE ${table} (i INTEGER)`,
      `INSERT INTO ${table} VALUES (${number})`,
      `ALTER TABLE ${table} ADD COLUMN added INTEGER`,
      `UPDATE ${table} SET added = i + 1`,
      `SELECT i, added FROM ${table}`,
    ]
    for (const sql of all) {
      const row = sql === all.at(-1) ? [`${number}`, `${number + 1}`] : undefined
      yield { kind: 'note', note: { kind: 'asks', about: USES_OWN_OBJECT, row } }
      if (!isDone(yield { kind: 'send', statement: statement(sql, { expect: 'ok' }) })) return
    }
  }
}
