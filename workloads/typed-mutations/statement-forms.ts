import { type Dice, freshNumber, reach, sessionsIn, statement } from '../../src/building-blocks.js'
import { ORDERED, RETURNED } from '../plan-state.js'
import type { Language } from './language.js'
import { beginTransaction, finishTransaction } from './transactions.js'
import { type MutationPlanState, say } from './world.js'

/** Two tables with keys that partly meet, and the session that changes them. */
interface Pair {
  readonly to: string
  readonly from: string
  readonly dice: Dice
  readonly fresh: () => number
  readonly language: Language
}

/** A form of INSERT, UPDATE, DELETE or MERGE whose result is determined. Its name is counted in reports. */
interface Form {
  readonly name: string
  readonly sql: (pair: Pair) => string
  readonly canReturn?: 'in-both' | 'in-duckdb'
  readonly isOnlyDuckDB?: boolean
  readonly needsKey?: boolean
}

const value = (dice: Dice) => 1 + dice.below(12)

/** DuckDB accepts only some forms with RETURNING, so each says whether it may have one. */
const FORMS: readonly Form[] = [
  {
    name: 'insert-select',
    sql: ({ to, from, fresh }) =>
      `INSERT INTO ${to} (k, v, q) SELECT k + ${100 * fresh()}, v, q FROM ${from}`,
    canReturn: 'in-both',
  },
  {
    name: 'insert-by-name',
    sql: ({ to, from, fresh }) =>
      `INSERT INTO ${to} BY NAME SELECT q, k + ${100 * fresh()} AS k FROM ${from}`,
    isOnlyDuckDB: true,
  },
  {
    name: 'insert-or-ignore',
    needsKey: true,
    sql: ({ to, dice, fresh }) =>
      `INSERT OR IGNORE INTO ${to} (k, v) VALUES (${value(dice)}, 'ignored'), (${100 * fresh()}, 'new')`,
    isOnlyDuckDB: true,
  },
  {
    name: 'insert-or-replace',
    needsKey: true,
    sql: ({ to, dice }) =>
      `INSERT OR REPLACE INTO ${to} (k, v, q) VALUES (${value(dice)}, 'replaced', ${value(dice)})`,
    isOnlyDuckDB: true,
  },
  {
    name: 'insert-default',
    sql: ({ to, fresh }) =>
      `INSERT INTO ${to} (k, v, q) VALUES (${100 * fresh()}, DEFAULT, DEFAULT)`,
    canReturn: 'in-both',
  },
  {
    name: 'upsert-select',
    needsKey: true,
    sql: ({ to, from, dice }) =>
      `INSERT INTO ${to} (k, v, q) SELECT k, v, q FROM ${from} ON CONFLICT (k) DO UPDATE SET q = excluded.q + ${to}.q WHERE ${to}.q < ${value(dice)}`,
    canReturn: 'in-both',
  },
  {
    name: 'update-from',
    sql: ({ to, from, dice }) =>
      `UPDATE ${to} SET q = s.q, v = s.v || '!' FROM ${from} AS s WHERE s.k = ${to}.k AND s.q > ${value(dice)}`,
    canReturn: 'in-both',
  },
  {
    name: 'update-subquery',
    sql: ({ to, from }) =>
      `UPDATE ${to} SET q = (SELECT max(s.q) FROM ${from} AS s WHERE s.k <> ${to}.k) WHERE k IN (SELECT k FROM ${from})`,
    canReturn: 'in-both',
  },
  {
    name: 'update-default',
    sql: ({ to, dice }) => `UPDATE ${to} SET q = DEFAULT WHERE k < ${value(dice)}`,
    canReturn: 'in-both',
  },
  {
    name: 'delete-using',
    sql: ({ to, from, dice }) =>
      `DELETE FROM ${to} USING ${from} AS s WHERE s.k = ${to}.k AND s.q < ${value(dice)}`,
  },
  {
    name: 'delete-subquery',
    sql: ({ to, from }) =>
      `DELETE FROM ${to} WHERE q > (SELECT avg(q) + 2 FROM ${from}) AND k NOT IN (SELECT k FROM ${from})`,
    canReturn: 'in-both',
  },
  { name: 'merge', sql: merge, canReturn: 'in-duckdb' },
  {
    name: 'truncate',
    sql: ({ from }) => `TRUNCATE ${from}`,
  },
]

/** MERGE has more branches than any other has forms. */
const CHOICES: readonly Form[] = [...FORMS, ...FORMS.filter(({ name }) => name === 'merge')]

function listForms({ isShared, hasKeys }: Language): readonly Form[] {
  return CHOICES.filter((form) => !(isShared && form.isOnlyDuckDB) && (hasKeys || !form.needsKey))
}

function defineColumns({ hasKeys }: Language, quantity: number): string {
  return `(k INTEGER${hasKeys ? ' PRIMARY KEY' : ''}, v VARCHAR DEFAULT 'none', q INTEGER DEFAULT ${quantity})`
}

const MATCHED = [
  'WHEN MATCHED AND s.q > 5 THEN DELETE',
  'WHEN MATCHED AND s.q > 3 THEN UPDATE SET q = s.q, v = s.v',
  'WHEN MATCHED AND t.q < 3 THEN DO NOTHING',
  'WHEN MATCHED THEN UPDATE SET q = t.q + 1',
]
const MISSING = [
  'WHEN NOT MATCHED AND s.q > 3 THEN INSERT (k, v, q) VALUES (s.k, s.v, s.q)',
  'WHEN NOT MATCHED THEN INSERT (k, v) VALUES (s.k, upper(s.v))',
]
/** PostgreSQL has these, and RETURNING for a MERGE, from version 17 on. */
const LEFT = [
  "WHEN NOT MATCHED BY SOURCE AND t.q > 6 THEN UPDATE SET v = 'gone'",
  'WHEN NOT MATCHED BY SOURCE AND t.q < 3 THEN DELETE',
]

/** Such rows come back as memory that was never written: https://github.com/duckdb/duckdb/issues/24666 */
const RETURNS_GARBAGE = /NOT MATCHED BY SOURCE.* THEN UPDATE/

/** The first branch whose condition holds counts, so their order matters. */
function merge({ to, from, dice, language }: Pair): string {
  const some = (branches: readonly string[]) => {
    const first = dice.chance(1, 2) ? 0 : dice.below(branches.length)
    return branches.slice(first, first + 1 + dice.below(branches.length - first))
  }
  const branches = [
    ...some(MATCHED),
    ...some(MISSING),
    ...(!language.isShared && dice.chance(1, 3) ? some(LEFT) : []),
  ]
  return `MERGE INTO ${to} AS t USING ${from} AS s ON t.k = s.k ${branches.join(' ')}`
}

const ROWS = 8
const LARGE = 3000
const FORMS_MIN = 2
const FORMS_SPREAD = 3

export function changeByForms(world: MutationPlanState, dice: Dice): void {
  const idle = sessionsIn(world.script, 'idle')
  if (idle.length === 0) return
  const session = dice.pick(idle).name
  const { language } = world
  const number = freshNumber(world)
  const [to, from] = [`w${number}`, `s${number}`]
  fill(world, session, { to, from, dice })
  const isTransaction = dice.chance(1, 4)
  if (isTransaction) beginTransaction(world, session)
  for (let left = FORMS_MIN + dice.below(FORMS_SPREAD); left > 0; left -= 1) {
    const form = dice.pick(listForms(language))
    reach(world, form.name)
    const sql = form.sql({ to, from, dice, fresh: () => freshNumber(world), language })
    const isReturning = canReturn(form, language) && dice.chance(1, 3) && !RETURNS_GARBAGE.test(sql)
    if (isReturning) reach(world, 'returning')
    const sent = isReturning ? `${sql} RETURNING ${returned(to, language)}` : sql
    say(world, session, statement(sent, isReturning ? { compare: RETURNED } : {}))
    if (dice.chance(2, 3)) read(world, session, to)
  }
  if (isTransaction) {
    world.script.transactions.set(session, 'unsure')
    finishTransaction(world, session, dice.chance(2, 3) ? 'COMMIT' : 'ROLLBACK')
  }
  read(world, session, to)
}

function canReturn({ canReturn: where }: Form, { isShared, hasReturning }: Language): boolean {
  return hasReturning && (where === 'in-both' || (where === 'in-duckdb' && !isShared))
}

/** PostgreSQL does not guess which table's column is meant. */
function returned(table: string, { isShared }: Language): string {
  return ['k', 'v', 'q'].map((name) => (isShared ? `${table}.${name}` : name)).join(', ')
}

function fill(
  world: MutationPlanState,
  session: string,
  { to, from, dice }: Pick<Pair, 'to' | 'from' | 'dice'>,
): void {
  const columns = defineColumns(world.language, 7)
  const some = (first: number) =>
    Array.from({ length: ROWS }, (_, at) => `(${first + at}, 'v${at}', ${value(dice)})`).join(', ')
  const isLarge = dice.chance(1, 6)
  for (const name of [to, from])
    say(world, session, statement(`CREATE TABLE ${name} ${columns}`, { expect: 'ok' }))
  say(world, session, statement(`INSERT INTO ${to} VALUES ${some(1)}`, { expect: 'ok' }))
  say(world, session, statement(`INSERT INTO ${from} VALUES ${some(5)}`, { expect: 'ok' }))
  if (!isLarge) return
  reach(world, 'write-many')
  const many = `SELECT -i, 'r' || i, i % 13 FROM ${world.language.numbers(1, LARGE)}`
  say(world, session, statement(`INSERT INTO ${from} ${many}`, { expect: 'ok' }))
}

function read(world: MutationPlanState, session: string, table: string): void {
  // Without a key, k may have duplicates and does not determine the order.
  const order = world.language.hasKeys ? 'k DESC' : 'k DESC, v, q'
  const shown = `SELECT k, v, q FROM ${table} ORDER BY ${order} LIMIT 40`
  say(world, session, statement(shown, { compare: ORDERED }))
  say(world, session, `SELECT count(*), sum(k), sum(q), count(DISTINCT v) FROM ${table}`)
}

/** How many statements `changeInCommonWays` sends. */
const STATEMENTS = 13

/** A run of one minute has few cases, so its first one changes a table in all the ways that clients use most. */
export function changeInCommonWays(world: MutationPlanState, dice: Dice): void {
  const { script, context, language } = world
  if (script.steps.length + STATEMENTS > context.maxSteps) return
  const number = freshNumber(world)
  const [to, from] = [`a${number}`, `b${number}`]
  const some = () => 1 + dice.below(12)
  const rows = (first: number) =>
    Array.from({ length: ROWS }, (_, at) => `(${first + at}, 'v${at}', ${some()})`).join(', ')
  const columns = defineColumns(language, 20)
  const change = (sql: string) => say(world, 'a', statement(sql, { expect: 'ok' }))
  const read = () =>
    say(world, 'a', statement(`SELECT k, v, q FROM ${to} ORDER BY k`, { compare: ORDERED }))
  for (const name of [to, from]) change(`CREATE TABLE ${name} ${columns}`)
  change(`INSERT INTO ${to} VALUES ${rows(1)}`)
  change(`INSERT INTO ${from} VALUES ${rows(1 + ROWS / 2)}`)
  change(`INSERT INTO ${to} (k, v, q) VALUES (30, DEFAULT, DEFAULT), (31, 'new', ${some()})`)
  const replaced = `INTO ${to} (k, v, q) VALUES (1, 'replaced', ${some()})`
  const action = 'ON CONFLICT (k) DO UPDATE SET v = excluded.v, q = excluded.q'
  if (language.hasKeys)
    change(language.isShared ? `INSERT ${replaced} ${action}` : `INSERT OR REPLACE ${replaced}`)
  const sum = `UPDATE ${to} SET q = q + ${some()}, v = v || '!' WHERE k > 2`
  if (language.hasReturning)
    say(world, 'a', statement(`${sum} RETURNING k, v, q`, { compare: RETURNED }))
  else change(sum)
  change(`UPDATE ${to} SET q = DEFAULT WHERE k IN (2, 3)`)
  read()
  if (language.hasKeys)
    change(
      `INSERT INTO ${to} SELECT k, v, q FROM ${from} ON CONFLICT (k) DO UPDATE SET q = excluded.q WHERE ${to}.q > ${some()}`,
    )
  change(
    `MERGE INTO ${to} AS t USING ${from} AS s ON t.k = s.k - 1 WHEN MATCHED AND s.q > 6 THEN DELETE WHEN MATCHED AND s.q > 2 THEN UPDATE SET q = s.q + 100 WHEN NOT MATCHED THEN INSERT (k, v) VALUES (s.k + 100, s.v)`,
  )
  change(`DELETE FROM ${to} USING ${from} AS s WHERE s.k = ${to}.k AND s.q < ${some()}`)
  read()
}
