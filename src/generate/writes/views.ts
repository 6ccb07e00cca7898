import { sql } from 'kysely'
import { ANY_ORDER } from '../comparisons.js'
import { pickSome } from '../swarm.js'
import { joinClauses, ref } from './compile.js'
import { drawFilter, drawScalar } from './expressions.js'
import { printTable } from './names.js'
import { type Action, type Actor, sendDdl, sendQuery, type Turn, usesTrait } from './world.js'
/** The view outlives later changes of its table, which PostgreSQL would reject. */
export const CREATE_VIEW: Action = {
  name: 'create-view',
  kind: 'ddl',
  weight: 1,
  needs: ['duckdb'],
  run: createView,
}

function createView(turn: Turn): void {
  const { world, table, dice } = turn
  // A view that no longer binds can break the catalog queries of the database's other clients.
  if (!world.isScratch) return
  const name = printTable({ schema: table.schema, name: `view${dice.below(2)}` })
  const items = pickSome(dice, table.columns, 3).map(
    (column, at) => sql`${drawScalar(turn, column, table.columns)} AS ${ref(`v${at}`)}`,
  )
  const query = sql`SELECT ${dice.chance(1, 3) ? sql`*` : sql.join(items)} FROM ${sql.raw(printTable(table))}`
  sendDdl(
    turn,
    joinClauses(
      'CREATE OR REPLACE',
      usesTrait(turn, 'secure-view') && 'SECURE',
      'VIEW',
      name,
      dice.chance(1, 4) && '(renamed)',
      'AS',
      query,
      dice.chance(1, 2) && sql`WHERE ${drawFilter(turn)}`,
    ),
  )
  world.views.add(name)
  readViews(turn)
}

export function readViews(actor: Actor): void {
  for (const view of actor.world.views)
    sendQuery(actor, sql.raw(`SELECT * FROM ${view}`), { compare: ANY_ORDER })
}
