import { type Dice, type Statement, send, statement } from '../../src/building-blocks.js'
import { ONE_ROW, ORDERED, type PlanState } from '../plan-state.js'

export function addWriteStatement(
  { script }: PlanState,
  sql: string,
  how: Partial<Statement> = {},
) {
  send(script, 'a', statement(sql, { expect: 'ok', ...how }))
}

export function readSums({ script }: PlanState, table: string, dice: Dice): void {
  const sums = 'count(*) AS c, min(k) AS first, max(k) AS last, sum(v) AS total, sum(k * v) AS both'
  const session = dice.chance(2, 3) ? 'b' : 'a'
  send(script, session, statement(`SELECT ${sums} FROM ${table}`, { compare: ONE_ROW }))
}

export function readText({ script }: PlanState, table: string): void {
  const parts = 'k, CAST(length(w) AS INTEGER) AS long, md5(w) AS hash, right(w, 20) AS ends'
  send(script, 'b', statement(`SELECT ${parts} FROM ${table} ORDER BY k`, { compare: ORDERED }))
}
