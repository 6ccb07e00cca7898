import { type Dice, type ErrorClass, reach, statement } from '../../src/building-blocks.js'
import { lookEverywhere } from './looking.js'
import { type AttachPlanState, say, someSession, surely } from './world.js'

/** A self-contained scenario. It uses its own databases and detaches them at the end. */
type Form = (world: AttachPlanState, session: string, dice: Dice) => void

export function tellForm(world: AttachPlanState, dice: Dice): void {
  const session = someSession(world, dice)
  if (!session) return
  const forms = [withOptions, withUnusualName, detachedInTransaction, copied, acrossDatabases]
  const all: readonly Form[] = world.context.supports('attach-file')
    ? [...forms, underTwoSpellings]
    : forms
  dice.pick(all)(world, session, dice)
}

const OPTIONS = ['READ_WRITE', 'TYPE duckdb', 'BLOCK_SIZE 16384', 'ROW_GROUP_SIZE 4096'] as const
const WRONG_OPTIONS = [
  ['NO_SUCH_OPTION 1', 'binder'],
  ['READ_ONLY', 'catalog'],
] as const satisfies readonly (readonly [string, ErrorClass])[]

function withOptions(world: AttachPlanState, session: string, dice: Dice): void {
  const attach = (options: string) => `ATTACH ':memory:' AS \${db:options} (${options})`
  if (dice.chance(1, 3)) {
    const [option, expect] = dice.pick(WRONG_OPTIONS)
    reach(world, 'attach-wrong-option')
    say(world, session, statement(attach(option), { expect }))
    return
  }
  reach(world, 'attach-options')
  say(world, session, surely(attach(dice.pick(OPTIONS))))
  lookEverywhere(world)
  say(world, session, surely('DETACH ${db:options}'))
}

/** Names that need quoting. They are still case-insensitive. */
const UNUSUAL = ['"${db:odd} ö"', '"${db:odd}.main"', '"${db:odd}""q"""', '"${db:odd}_SELECT"']

function withUnusualName(world: AttachPlanState, session: string, dice: Dice): void {
  const name = dice.pick(UNUSUAL)
  reach(world, 'attach-unusual-name')
  say(world, session, surely(`ATTACH ':memory:' AS ${name}`))
  say(world, session, surely(`CREATE TABLE ${name}.main.t AS SELECT 1 AS i`))
  say(world, someSession(world, dice) ?? session, surely(`SELECT i FROM ${name}.main.t`))
  lookEverywhere(world)
  say(world, session, surely(`DETACH ${name}`))
}

/** Neither COMMIT nor ROLLBACK brings the database back. */
function detachedInTransaction(world: AttachPlanState, session: string, dice: Dice): void {
  const end = dice.pick(['COMMIT', 'ROLLBACK'])
  reach(world, 'detach-in-transaction')
  for (const sql of ["ATTACH ':memory:' AS ${db:brief}", 'BEGIN', 'DETACH ${db:brief}', end])
    say(world, session, surely(sql))
  lookEverywhere(world)
}

function copied(world: AttachPlanState, session: string, dice: Dice): void {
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
    say(world, session, surely(sql))
  if (dice.chance(1, 2)) say(world, session, statement(copy, { expect: 'catalog' }))
  lookEverywhere(world)
  for (const name of ['source', 'copy']) say(world, session, surely(`DETACH \${db:${name}}`))
}

/** Statements that fail in a transaction that has read from `${db:read}` and written to `${db:written}`. */
const TOO_MUCH = [
  ['write-two-databases', 'INSERT INTO ${db:read}.t VALUES (2)'],
  ['write-two-databases', 'CREATE TABLE ${db:read}.other (i INTEGER)'],
  ['detach-own-work', 'DETACH ${db:read}'],
  ['detach-own-work', 'DETACH ${db:written}'],
] as const

function acrossDatabases(world: AttachPlanState, session: string, dice: Dice): void {
  reach(world, 'transaction-across-databases')
  for (const sql of [
    "ATTACH ':memory:' AS ${db:read}",
    "ATTACH ':memory:' AS ${db:written}",
    'CREATE TABLE ${db:read}.t AS SELECT 1 AS i',
    'CREATE TABLE ${db:written}.t (i INTEGER PRIMARY KEY)',
    'BEGIN',
    'INSERT INTO ${db:written}.t SELECT i + 10 FROM ${db:read}.t',
  ])
    say(world, session, surely(sql))
  if (dice.chance(1, 2)) {
    const [feature, sql] = dice.pick(TOO_MUCH)
    reach(world, feature)
    say(world, session, statement(sql, { expect: 'transaction' }))
    say(world, session, surely('ROLLBACK'))
  } else say(world, session, surely(dice.pick(['COMMIT', 'ROLLBACK'])))
  const both = 'SELECT i FROM ${db:read}.t UNION ALL SELECT i FROM ${db:written}.t ORDER BY i'
  say(world, someSession(world, dice) ?? session, surely(both))
  for (const name of ['read', 'written']) say(world, session, surely(`DETACH \${db:${name}}`))
}

const SPELLINGS = ['./spelled.duckdb', '/spelled.duckdb'] as const

/** A file has one writer or any number of readers, however its path is written. */
function underTwoSpellings(world: AttachPlanState, session: string, dice: Dice): void {
  const attach = (path: string, alias: string, options = '') =>
    `ATTACH '\${dir:files}/${path}' AS \${db:${alias}}${options}`
  const other = dice.pick(SPELLINGS)
  const another = someSession(world, dice) ?? session
  reach(world, 'two-spellings')
  say(world, session, surely(attach('spelled.duckdb', 'spelled')))
  say(world, another, statement(attach(other, 'respelled'), { expect: 'binder' }))
  say(world, session, surely('DETACH ${db:spelled}'))
  say(world, session, surely(attach('spelled.duckdb', 'spelled', ' (READ_ONLY)')))
  say(world, another, surely(attach(other, 'respelled', ' (READ_ONLY)')))
  lookEverywhere(world)
  say(world, session, surely('DETACH ${db:spelled}'))
  say(world, another, surely('DETACH ${db:respelled}'))
}
