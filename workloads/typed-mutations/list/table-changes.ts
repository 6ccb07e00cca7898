import { type Entry, listEntries } from '../../../src/building-blocks.js'
import { DUCKDB, expectError, KEYS, type Write } from './writes.js'

/** A table that starts with the keys 1 to 3. A change updates these fields. */
export interface OwnedTable {
  name: string
  /** The current names of the columns `k` and `n`. */
  k: string
  n: string
  hasKey: boolean
  /** The column `v` is gone. */
  lacksText?: boolean
  /** A CREATE has made this table, which has no constraints. */
  isRecreated?: boolean
  /** Returns a number for a key or a name. */
  readonly next: () => number
  /** Returns a free table name, for this table or for its copy. */
  readonly takeName: (purpose: 'renamed' | 'old' | 'copy') => string
}

/** A statement that changes a table's definition or many of its rows. */
export interface TableChange extends Entry {
  /** Returns undefined if the change does not suit the table. */
  readonly apply: (table: OwnedTable) => readonly Write[] | undefined
  /** Uses what the change made possible, or tries what it forbids. By default, a row is inserted. */
  readonly probe?: (table: OwnedTable) => readonly Write[]
  readonly changesRows?: true
  /** It scans the rows to build an index, validate a constraint or convert a column. */
  readonly scansRows?: true
  /** It creates a table, or gives one a new name. */
  readonly namesTable?: true
  /** DuckDB cannot alter a table that has an index. */
  readonly leavesIndex?: true
  /** In PostgreSQL, a later copy of the column has no scale, so its numbers print differently. */
  readonly leavesDecimal?: true
}

export const TABLE_CHANGES = listEntries<TableChange>({
  'insert-row': { isCommon: true, changesRows: true, apply: (t) => [insertRow(t)] },
  'update-all': {
    isCommon: true,
    changesRows: true,
    apply: (t) => [`UPDATE ${t.name} SET ${t.n} = ${t.n} * 3`],
  },
  'update-none': {
    changesRows: true,
    apply: (t) => [`UPDATE ${t.name} SET ${t.n} = 1 WHERE ${t.k} < 0`],
  },
  'delete-last': {
    changesRows: true,
    apply: (t) => [`DELETE FROM ${t.name} WHERE ${t.k} = (SELECT max(${t.k}) FROM ${t.name})`],
  },
  'delete-all': { changesRows: true, apply: (t) => [`DELETE FROM ${t.name}`, ...refill(t)] },
  truncate: { changesRows: true, apply: (t) => [`TRUNCATE ${t.name}`, ...refill(t)] },
  'add-column': {
    isCommon: true,
    apply: (t) => [alter(t, 'ADD COLUMN IF NOT EXISTS added DECIMAL(9,3) DEFAULT 1.5')],
    probe: (t) => [`UPDATE ${t.name} SET added = added + 0.125 WHERE ${t.k} = 1`],
  },
  'drop-column': { apply: (t) => [dropText(t)] },
  'rejected-alter': { apply: (t) => [expectError('binder', alter(t, 'DROP COLUMN missing'))] },
  'drop-and-add-column': {
    apply: (t) => [alter(t, `DROP COLUMN ${t.n}`), alter(t, `ADD COLUMN ${t.n} INTEGER DEFAULT 8`)],
  },
  'rename-column': { apply: (t) => [renameColumn(t, 'n')] },
  'rename-key': {
    apply: (t) => [renameColumn(t, 'k')],
    probe: (t) => [`DELETE FROM ${t.name} WHERE ${t.k} = 1`],
  },
  'widen-column': {
    scansRows: true,
    apply: (t) => [alter(t, `ALTER COLUMN ${t.n} SET DATA TYPE BIGINT`)],
    probe: (t) => [insertRow(t, '9007199254740993')],
  },
  'convert-column': {
    scansRows: true,
    leavesDecimal: true,
    apply: (t) => [alter(t, `ALTER COLUMN ${t.n} TYPE DECIMAL(9,2) USING ${t.n} + 0.25`)],
    probe: (t) => [insertRow(t, '0.75')],
  },
  'set-default': {
    apply: (t) => [alter(t, `ALTER COLUMN ${t.n} SET DEFAULT 42`)],
    probe: (t) => [insertRow(t, 'DEFAULT')],
  },
  'drop-default': {
    apply: (t) =>
      ['SET DEFAULT 42', 'DROP DEFAULT'].map((one) => alter(t, `ALTER COLUMN ${t.n} ${one}`)),
    probe: (t) => [insertRow(t, 'DEFAULT')],
  },
  'set-not-null': {
    scansRows: true,
    apply: (t) => [alter(t, `ALTER COLUMN ${t.n} SET NOT NULL`)],
    probe: (t) => [expectError('constraint', insertRow(t, 'NULL'))],
  },
  'drop-not-null': {
    scansRows: true,
    apply: (t) => ['SET', 'DROP'].map((verb) => alter(t, `ALTER COLUMN ${t.n} ${verb} NOT NULL`)),
    probe: (t) => [insertRow(t, 'NULL')],
  },
  'add-primary-key': {
    needs: KEYS,
    scansRows: true,
    apply: addPrimaryKey,
    probe: (t) => [expectError('constraint', insertFirstKey(t))],
  },
  'create-index': {
    needs: KEYS,
    scansRows: true,
    leavesIndex: true,
    apply: (t) => [`CREATE UNIQUE INDEX i${t.next()}# ON ${t.name} ((${t.k} % 1000))`],
    probe: (t) => [expectError('constraint', insertRow(t, '5', 1001))],
  },
  'drop-index': {
    needs: KEYS,
    scansRows: true,
    leavesIndex: true,
    apply: (t) => [`CREATE UNIQUE INDEX i# ON ${t.name} ((${t.k} % 1000))`, 'DROP INDEX i#'],
    probe: (t) => [insertRow(t, '5', 1001)],
  },
  comment: {
    apply: (t) => [
      `COMMENT ON TABLE ${t.name} IS 'it''s'`,
      `COMMENT ON COLUMN ${t.name}.${t.n} IS 'a number'`,
    ],
  },
  'rename-table': {
    isCommon: true,
    namesTable: true,
    apply: (t) => [`ALTER TABLE ${t.name} RENAME TO ${rename(t)}`],
  },
  'rename-and-create': {
    namesTable: true,
    apply: (t) => [alter(t, `RENAME TO ${t.takeName('old')}`), ...recreate(t, 'CREATE')],
  },
  'drop-and-create': {
    namesTable: true,
    apply: (t) => [`DROP TABLE ${t.name}`, ...recreate(t, 'CREATE')],
  },
  'create-or-replace': {
    needs: DUCKDB,
    namesTable: true,
    apply: (t) => recreate(t, 'CREATE OR REPLACE'),
  },
  'replace-from-itself': {
    needs: DUCKDB,
    namesTable: true,
    apply: (t) => [copyTable(t, 'CREATE OR REPLACE', t.name)],
  },
  'create-as': { namesTable: true, apply: (t) => [copyTable(t, 'CREATE', t.takeName('copy'))] },
  'create-if-not-exists': {
    namesTable: true,
    apply: (t) => [`CREATE TABLE IF NOT EXISTS ${t.name} (other DATE)`],
  },
})

/** Describes a table whose new keys and names no other table or row of its combination has. */
export function createOwnedTable(name: string, hasKey: boolean): OwnedTable {
  let counter = 3
  const next = (): number => ++counter
  return { name, k: 'k', n: 'n', hasKey, next, takeName: (purpose) => `${purpose}${next()}#` }
}

export function insertRow(t: OwnedTable, value = '5', key = t.next()): string {
  return `INSERT INTO ${t.name} (${t.k}, ${t.n}) VALUES (${key}, ${value})`
}

function insertFirstKey(t: OwnedTable): string {
  return insertRow(t, '6', 1)
}

/** Reuses two of the keys that the table had, so that later changes match rows. */
function refill(t: OwnedTable): readonly string[] {
  return [`${insertFirstKey(t)}, (2, ${t.next()})`]
}

function alter({ name }: OwnedTable, action: string): string {
  return `ALTER TABLE ${name} ${action}`
}

function dropText(t: OwnedTable): string {
  t.lacksText = true
  return alter(t, 'DROP COLUMN IF EXISTS v RESTRICT')
}

function rename(t: OwnedTable): string {
  t.name = t.takeName('renamed')
  return t.name
}

function renameColumn(t: OwnedTable, column: 'k' | 'n'): string {
  const old = t[column]
  t[column] = `${column}${t.next()}`
  return alter(t, `RENAME COLUMN ${old} TO ${t[column]}`)
}

function addPrimaryKey(t: OwnedTable): readonly string[] | undefined {
  if (t.hasKey) return undefined
  t.hasKey = true
  return [alter(t, `ADD PRIMARY KEY (${t.k})`)]
}

/** The new table has the old name and other columns, so a replica must forget what it knew about it. */
function recreate(t: OwnedTable, verb: string): readonly string[] {
  Object.assign(t, { hasKey: false, lacksText: false, isRecreated: true })
  return [
    `${verb} TABLE ${t.name} (${t.k} BIGINT, ${t.n} INTEGER, v VARCHAR DEFAULT 'new')`,
    ...refill(t),
  ]
}

function copyTable(t: OwnedTable, verb: string, name: string): string {
  const query = `SELECT ${t.k}, ${t.n} + 1 AS ${t.n} FROM ${t.name}`
  Object.assign(t, { name, hasKey: false, lacksText: true, isRecreated: true })
  return `${verb} TABLE ${name} AS ${query}`
}
