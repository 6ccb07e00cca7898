import { sql } from 'kysely'
import { freshNumber, reach } from '../plan-state.js'
import { pickAny, pickSome, pickWeighted } from '../swarm.js'
import { ROW_WRITES } from './actions.js'
import { type Clause, joinClauses, joinNames } from './compile.js'
import { drawFilter } from './expressions.js'
import { tryAction } from './moves.js'
import { printTable } from './names.js'
import { isAvailable } from './style.js'
import { type Action, listNames, listStored, listTables, sendDdl, type Turn } from './world.js'
import { drawSet } from './write-clauses.js'

export const TRIGGER_ACTIONS: readonly Action[] = [
  { name: 'trigger', kind: 'ddl', weight: 5, needs: ['trigger'], run: createAndFireTrigger },
  { name: 'drop-trigger', kind: 'ddl', weight: 1, needs: ['trigger'], run: dropTrigger },
]

/** For each event, the rows that a trigger can read and the actions that fire it. */
const EVENTS = [
  { verb: 'INSERT', images: ['NEW'], firedBy: /^(?:insert|on-conflict)/ },
  { verb: 'UPDATE', images: ['NEW', 'OLD'], firedBy: /update/ },
  { verb: 'DELETE', images: ['OLD'], firedBy: /^(?:delete|truncate)/ },
] as const

type TriggerEvent = (typeof EVENTS)[number]

/**
 * Outside a scratch database, a trigger never meets a transaction or other DDL, because a broken
 * dependency could leave a schema that cannot be dropped.
 */
function createAndFireTrigger(turn: Turn): void {
  const { world, table, dice } = turn
  if (!world.isScratch && world.open.size > 0) return
  const name = `g${dice.below(3)}`
  const event = dice.pick(EVENTS)
  const definition = (dice.chance(1, 2) && drawCascade(turn, event)) || drawAudit(turn, event)
  const verb = dice.pick(['TRIGGER', 'OR REPLACE TRIGGER', 'TRIGGER IF NOT EXISTS'])
  sendDdl(turn, joinClauses('CREATE', verb, name, definition))
  world.triggers.add(`${name} ON ${printTable(table)}`)
  const writes = ROW_WRITES.filter(
    (one) => event.firedBy.test(one.name) && isAvailable(world.language, one),
  )
  tryAction(turn, pickWeighted(dice, writes))
  if (!world.isScratch) dropTrigger(turn)
}

/** Copies the changed rows into a table without keys, which shows a trigger that fires twice or never. */
function drawAudit(turn: Turn, { verb, images }: TriggerEvent): Clause {
  const { world, table, dice } = turn
  const audit = printTable({ schema: table.schema, name: `audit${freshNumber(world)}` })
  const names = listNames(pickSome(dice, listStored(table), 3))
  sendDdl(
    turn,
    joinClauses(
      'CREATE TABLE',
      audit,
      'AS SELECT',
      joinNames(names),
      'FROM',
      printTable(table),
      'WITH NO DATA',
    ),
  )
  const head = `AFTER ${verb} ON ${printTable(table)}`
  const image = dice.pick(images)
  // DuckDB 2.0 has no row triggers for UPDATE.
  if (verb !== 'UPDATE' && dice.chance(1, 3)) {
    reach(world, 'row-trigger')
    const values = joinNames(names.map((name) => `${image}.${name}`))
    return joinClauses(head, 'FOR EACH ROW INSERT INTO', audit, sql`VALUES (${values})`)
  }
  return joinClauses(
    `${head} REFERENCING ${image} TABLE AS changed FOR EACH STATEMENT INSERT INTO ${audit}`,
    sql`SELECT ${joinNames(names)} FROM changed`,
  )
}

/** Changes another table once for each statement. Undefined if the case has only one. */
function drawCascade(turn: Turn, { verb }: TriggerEvent): Clause {
  const { world, table, dice } = turn
  const other = pickAny(
    dice,
    listTables(turn).filter(({ id }) => id !== table.id),
  )
  if (!other) return undefined
  const body = { ...turn, table: other }
  const set = dice.chance(2, 3) && drawSet(body)
  world.deletedFrom.add(other.id)
  return joinClauses(
    dice.pick(['BEFORE', 'AFTER']),
    verb,
    verb === 'UPDATE' &&
      dice.chance(1, 3) &&
      sql`OF ${joinNames(listNames(pickSome(dice, listStored(table), 2)))}`,
    `ON ${printTable(table)} ${set ? 'UPDATE' : 'DELETE FROM'} ${printTable(other)}`,
    set,
    sql`WHERE ${drawFilter(body)}`,
  )
}

function dropTrigger(turn: Turn): void {
  const { world, dice } = turn
  const trigger = pickAny(dice, [...world.triggers])
  if (trigger === undefined) return
  sendDdl(turn, joinClauses('DROP TRIGGER', dice.chance(1, 3) && 'IF EXISTS', trigger))
  world.triggers.delete(trigger)
}
