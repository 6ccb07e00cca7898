import type { Dice } from '../../src/generate/dice.js'

/** The names of an application's parent table, child table and the column that joins them. */
interface Domain {
  readonly parent: string
  readonly child: string
  readonly key: string
}

interface Application extends Domain {
  readonly dice: Dice
}

type Action = (application: Application) => string | readonly string[]

const DOMAINS: readonly Domain[] = [
  { parent: 'customers', child: 'orders', key: 'customer_id' },
  { parent: 'accounts', child: 'payments', key: 'account_id' },
  { parent: 'projects', child: 'invoices', key: 'project_id' },
]
const NAMES = ['Ada', 'Björn', 'Chen', "D''Arcy", 'Eve', 'Farid']
const STATUSES = ['open', 'paid', 'late']
const PARENT_COUNT = 4

const drawId = ({ dice }: Application): number => 1 + dice.below(PARENT_COUNT)
const drawAmount = ({ dice }: Application): string =>
  `${1 + dice.below(200)}.${10 + dice.below(90)}`
const drawStatus = ({ dice }: Application): string => `'${dice.pick(STATUSES)}'`
const drawChild = (app: Application): string =>
  `(${drawId(app)}, ${drawAmount(app)}, ${drawStatus(app)})`

const WRITES: readonly Action[] = [
  (app) => `INSERT INTO ${app.child} (${app.key}, amount, status) VALUES ${drawChild(app)}`,
  (app) =>
    `INSERT INTO ${app.child} (${app.key}, amount, status) VALUES ${drawChild(app)} RETURNING id, amount`,
  (app) =>
    `UPDATE ${app.parent} SET balance = balance + ${drawAmount(app)} WHERE id = ${drawId(app)}`,
  (app) =>
    `UPDATE ${app.parent} SET balance = balance - ${drawAmount(app)}, updated_at = now() WHERE id = ${drawId(app)}`,
  (app) => `UPDATE ${app.parent} SET updated_at = now() WHERE id = ${drawId(app)}`,
  (app) => `UPDATE ${app.child} SET status = ${drawStatus(app)} WHERE ${app.key} = ${drawId(app)}`,
  (app) => `UPDATE ${app.child} SET amount = amount * 1.1 WHERE status = ${drawStatus(app)}`,
  (app) => `DELETE FROM ${app.child} WHERE id = ${drawId(app)}`,
  (app) =>
    `INSERT INTO ${app.parent} (id, name, balance) VALUES (${drawId(app) + 2}, 'Guest', ${drawAmount(app)}) ` +
    'ON CONFLICT (id) DO UPDATE SET balance = balance + excluded.balance',
  (app) => `INSERT INTO audit_log VALUES (uuid(), now(), 'login', ${drawId(app)})`,
  (app) =>
    `INSERT INTO audit_log (action, ref) SELECT 'reminder', id FROM ${app.child} WHERE status = ${drawStatus(app)}`,
]

/** Each of these triggers one of the recorded bugs, and is an ordinary write on a healthy server. */
const PROFILE_WRITES: readonly Action[] = [
  (app) => `UPDATE ${app.parent} SET note = '' WHERE id = ${drawId(app)}`,
  (app) => `UPDATE ${app.parent} SET note = upper(name) WHERE id = ${drawId(app)}`,
  (app) => `UPDATE ${app.parent} SET token = md5(name) WHERE id = ${drawId(app)}`,
]

const READS: readonly Action[] = [
  (app) => `SELECT * FROM ${app.parent} ORDER BY id`,
  (app) => `SELECT id, name, note, balance FROM ${app.parent} WHERE id = ${drawId(app)}`,
  (app) => `SELECT * FROM ${app.child} WHERE ${app.key} = ${drawId(app)}`,
  (app) => `SELECT id, amount FROM ${app.child} ORDER BY amount DESC LIMIT 3`,
  (app) => `SELECT id, status FROM ${app.child} ORDER BY created_at DESC LIMIT 2`,
  (app) => `SELECT status, count(*), sum(amount), avg(amount) FROM ${app.child} GROUP BY status`,
  (app) => `SELECT count(*) FROM ${app.child} WHERE status = ${drawStatus(app)}`,
  (app) => `SELECT id, name FROM ${app.parent} WHERE updated_at > now() - INTERVAL 1 DAY`,
  (app) =>
    `SELECT id, sum(amount) OVER (PARTITION BY ${app.key} ORDER BY id) AS running FROM ${app.child}`,
  (app) =>
    `SELECT p.name, c.amount FROM ${app.parent} p JOIN ${app.child} c ON c.${app.key} = p.id ORDER BY c.id`,
  () => 'SELECT * FROM totals ORDER BY id',
  () => 'SELECT action, ref, logged_at FROM audit_log',
]

/** A script may have each of these only once. */
const MIGRATIONS: readonly Action[] = [
  (app) => `ALTER TABLE ${app.child} ADD COLUMN currency VARCHAR DEFAULT 'EUR'`,
  (app) => `CREATE INDEX ${app.child}_by_parent ON ${app.child} (${app.key})`,
  () => 'CREATE TABLE report AS SELECT *, now() AS built_at FROM totals',
  (app) => [
    'CREATE TABLE staging (id INTEGER, credit DECIMAL(12,2))',
    `INSERT INTO staging VALUES (1, ${drawAmount(app)}), (3, ${drawAmount(app)})`,
    `UPDATE ${app.parent} SET balance = balance + credit FROM staging WHERE staging.id = ${app.parent}.id`,
    'DROP TABLE staging',
  ],
]

/** Draws the statements of a small application: its schema, its data, some requests and often a cleanup. */
export function drawApplicationScript(dice: Dice): readonly string[] {
  const app = { ...dice.pick(DOMAINS), dice }
  const actions = Array.from({ length: 4 + dice.below(4) }, () =>
    dice.pick([...READS, ...WRITES, runTransaction, runTransaction, runTransaction]),
  )
  for (const more of [PROFILE_WRITES, MIGRATIONS, READS])
    actions.splice(dice.below(actions.length + 1), 0, dice.pick(more))
  return [
    ...createSchema(app),
    ...loadData(app),
    ...actions.flatMap((action) => action(app)),
    ...(dice.chance(1, 2) ? dropSchema(app) : []),
  ]
}

function runTransaction(app: Application): readonly string[] {
  const { dice } = app
  const body = [dice.pick(WRITES), dice.pick([...WRITES, ...READS])].flatMap((one) => one(app))
  return ['BEGIN', ...body, dice.chance(3, 4) ? 'COMMIT' : 'ROLLBACK']
}

function createSchema({ parent, child, key, dice }: Application): readonly string[] {
  const clock = dice.pick(['TIMESTAMP DEFAULT now()', 'TIMESTAMPTZ DEFAULT current_timestamp'])
  const publicId = dice.chance(1, 2) ? ', public_id UUID DEFAULT gen_random_uuid()' : ''
  return [
    `CREATE SEQUENCE ${child}_ids`,
    `CREATE TABLE ${parent} (id INTEGER PRIMARY KEY, name VARCHAR NOT NULL, note VARCHAR, token VARCHAR, ` +
      `balance DECIMAL(12,2) NOT NULL, created_at ${clock}, updated_at TIMESTAMP${publicId})`,
    `CREATE TABLE ${child} (id INTEGER PRIMARY KEY DEFAULT nextval('${child}_ids'), ${key} INTEGER NOT NULL, ` +
      `amount DECIMAL(12,2) CHECK (amount > 0), status VARCHAR, created_at ${clock})`,
    `CREATE TABLE audit_log (id UUID DEFAULT uuid(), logged_at ${clock}, action VARCHAR, ref INTEGER)`,
    `CREATE VIEW totals AS SELECT p.id, p.name, p.note, count(c.id) AS items, sum(c.amount) AS total ` +
      `FROM ${parent} p LEFT JOIN ${child} c ON c.${key} = p.id GROUP BY ALL`,
  ]
}

function loadData(app: Application): readonly string[] {
  const { parent, child, key, dice } = app
  const updatedAt = dice.pick(['now()', 'NULL', 'NULL'])
  const parents = Array.from(
    { length: PARENT_COUNT },
    (_, at) => `(${at + 1}, '${dice.pick(NAMES)}', ${drawAmount(app)}, ${updatedAt})`,
  )
  const children = Array.from({ length: 5 }, () => drawChild(app))
  return [
    `INSERT INTO ${parent} (id, name, balance, updated_at) VALUES ${parents.join(', ')}`,
    `INSERT INTO ${child} (${key}, amount, status) VALUES ${children.join(', ')}`,
  ]
}

function dropSchema({ parent, child }: Application): readonly string[] {
  return [
    'DROP VIEW IF EXISTS totals',
    ...['audit_log', child, parent].map((table) => `DROP TABLE ${table}`),
    `DROP SEQUENCE ${child}_ids`,
  ]
}
