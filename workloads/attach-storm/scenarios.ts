import { type Dice, type ErrorClass, reach, statement } from '../../src/building-blocks.js'
import { listInEveryCatalog } from './catalog-reads.js'
import {
  type AttachPlanState,
  addStatement,
  buildSucceedingStatement,
  pickUsableSession,
} from './world.js'

/** A self-contained scenario. It uses its own databases and detaches them at the end. */
type AttachScenario = (world: AttachPlanState, session: string, dice: Dice) => void

export function addAttachScenario(world: AttachPlanState, dice: Dice): void {
  const session = pickUsableSession(world, dice)
  if (!session) return
  const forms = [
    addAttachWithOptions,
    addAttachWithUnusualName,
    addDetachInTransaction,
    copyDatabase,
    addCrossDatabaseTransaction,
  ]
  const all: readonly AttachScenario[] = world.context.supports('attach-file')
    ? [...forms, attachByTwoPaths]
    : forms
  dice.pick(all)(world, session, dice)
}

const OPTIONS = ['READ_WRITE', 'TYPE duckdb', 'BLOCK_SIZE 16384', 'ROW_GROUP_SIZE 4096'] as const
const WRONG_OPTIONS = [
  ['NO_SUCH_OPTION 1', 'binder'],
  ['READ_ONLY', 'catalog'],
] as const satisfies readonly (readonly [string, ErrorClass])[]

function addAttachWithOptions(world: AttachPlanState, session: string, dice: Dice): void {
  const attach = (options: string) => `ATTACH ':memory:' AS \${db:options} (${options})`
  if (dice.chance(1, 3)) {
    const [option, expect] = dice.pick(WRONG_OPTIONS)
    reach(world, 'attach-wrong-option')
    addStatement(world, session, statement(attach(option), { expect }))
    return
  }
  reach(world, 'attach-options')
  addStatement(world, session, buildSucceedingStatement(attach(dice.pick(OPTIONS))))
  listInEveryCatalog(world)
  addStatement(world, session, buildSucceedingStatement('DETACH ${db:options}'))
}

/** Names that need quoting. A server gets them only with `--unprotected`, because the guard encodes them as plain names. */
const UNUSUAL = ['"${db:odd} ö"', '"${db:odd}.main"', '"${db:odd}""q"""', '"${db:odd}_SELECT"']

function addAttachWithUnusualName(world: AttachPlanState, session: string, dice: Dice): void {
  const name = dice.pick(UNUSUAL)
  reach(world, 'attach-unusual-name')
  addStatement(world, session, buildSucceedingStatement(`ATTACH ':memory:' AS ${name}`))
  addStatement(
    world,
    session,
    buildSucceedingStatement(`CREATE TABLE ${name}.main.t AS SELECT 1 AS i`),
  )
  addStatement(
    world,
    pickUsableSession(world, dice) ?? session,
    buildSucceedingStatement(`SELECT i FROM ${name}.main.t`),
  )
  listInEveryCatalog(world)
  addStatement(world, session, buildSucceedingStatement(`DETACH ${name}`))
}

/** Neither COMMIT nor ROLLBACK brings the database back. */
function addDetachInTransaction(world: AttachPlanState, session: string, dice: Dice): void {
  const end = dice.pick(['COMMIT', 'ROLLBACK'])
  reach(world, 'detach-in-transaction')
  for (const sql of ["ATTACH ':memory:' AS ${db:brief}", 'BEGIN', 'DETACH ${db:brief}', end])
    addStatement(world, session, buildSucceedingStatement(sql))
  listInEveryCatalog(world)
}

function copyDatabase(world: AttachPlanState, session: string, dice: Dice): void {
  const isWhole = dice.chance(2, 3)
  const copy = `COPY FROM DATABASE \${db:source} TO \${db:copy}${isWhole ? '' : ' (SCHEMA)'}`
  reach(world, 'copy-database')
  for (const sql of [
    "ATTACH ':memory:' AS ${db:source}",
    "ATTACH ':memory:' AS ${db:copy}",
    'CREATE TABLE ${db:source}.t (i INTEGER PRIMARY KEY, v VARCHAR)',
    "INSERT INTO ${db:source}.t VALUES (1, 'one'), (2, NULL)",
    copy,
    'SELECT count(*) AS row_count, max(v) AS v_max FROM ${db:copy}.t',
  ])
    addStatement(world, session, buildSucceedingStatement(sql))
  if (dice.chance(1, 2)) addStatement(world, session, statement(copy, { expect: 'catalog' }))
  listInEveryCatalog(world)
  for (const name of ['source', 'copy'])
    addStatement(world, session, buildSucceedingStatement(`DETACH \${db:${name}}`))
}

/** Statements that fail in a transaction that has read from `${db:read}` and written to `${db:written}`. */
const FORBIDDEN_IN_TRANSACTION = [
  ['write-two-databases', 'INSERT INTO ${db:read}.t VALUES (2)'],
  ['write-two-databases', 'CREATE TABLE ${db:read}.other (i INTEGER)'],
  ['detach-own-work', 'DETACH ${db:read}'],
  ['detach-own-work', 'DETACH ${db:written}'],
] as const

function addCrossDatabaseTransaction(world: AttachPlanState, session: string, dice: Dice): void {
  reach(world, 'transaction-across-databases')
  for (const sql of [
    "ATTACH ':memory:' AS ${db:read}",
    "ATTACH ':memory:' AS ${db:written}",
    'CREATE TABLE ${db:read}.t AS SELECT 1 AS i',
    'CREATE TABLE ${db:written}.t (i INTEGER PRIMARY KEY)',
    'BEGIN',
    'INSERT INTO ${db:written}.t SELECT i + 10 FROM ${db:read}.t',
  ])
    addStatement(world, session, buildSucceedingStatement(sql))
  if (dice.chance(1, 2)) {
    const [feature, sql] = dice.pick(FORBIDDEN_IN_TRANSACTION)
    reach(world, feature)
    addStatement(world, session, statement(sql, { expect: 'transaction' }))
    addStatement(world, session, buildSucceedingStatement('ROLLBACK'))
  } else addStatement(world, session, buildSucceedingStatement(dice.pick(['COMMIT', 'ROLLBACK'])))
  const both = 'SELECT i FROM ${db:read}.t UNION ALL SELECT i FROM ${db:written}.t ORDER BY i'
  addStatement(world, pickUsableSession(world, dice) ?? session, buildSucceedingStatement(both))
  for (const name of ['read', 'written'])
    addStatement(world, session, buildSucceedingStatement(`DETACH \${db:${name}}`))
}

const SPELLINGS = ['./spelled.duckdb', '/spelled.duckdb'] as const

/** A file has one writer or any number of readers, however its path is written. */
function attachByTwoPaths(world: AttachPlanState, session: string, dice: Dice): void {
  const attach = (path: string, alias: string, options = '') =>
    `ATTACH '\${dir:files}/${path}' AS \${db:${alias}}${options}`
  const other = dice.pick(SPELLINGS)
  const another = pickUsableSession(world, dice) ?? session
  reach(world, 'two-spellings')
  addStatement(world, session, buildSucceedingStatement(attach('spelled.duckdb', 'spelled')))
  addStatement(world, another, statement(attach(other, 'respelled'), { expect: 'binder' }))
  addStatement(world, session, buildSucceedingStatement('DETACH ${db:spelled}'))
  addStatement(
    world,
    session,
    buildSucceedingStatement(attach('spelled.duckdb', 'spelled', ' (READ_ONLY)')),
  )
  addStatement(world, another, buildSucceedingStatement(attach(other, 'respelled', ' (READ_ONLY)')))
  listInEveryCatalog(world)
  addStatement(world, session, buildSucceedingStatement('DETACH ${db:spelled}'))
  addStatement(world, another, buildSucceedingStatement('DETACH ${db:respelled}'))
}
