import { type Entry, listEntries, type Parameter, SCRATCH } from '../../../src/building-blocks.js'
import { DUCKDB, integer, KEYS, printLiteral, text } from './writes.js'

/** A kind of table. Each has a column `k` that identifies a row, a text `v` and a number `n`. */
export interface Shape extends Entry {
  /** Returns the statements that create the table. `base` is a plain name for any related objects. */
  readonly create: (table: string, base: string) => readonly string[]
  readonly nameTable?: (base: string) => string
  /** The columns of a unique key that includes `k`. */
  readonly key?: string
  /** Each row exists twice. */
  readonly hasDuplicates?: true
  /** Each row has a twin that differs only in the key column `p`, and that no write may touch. */
  readonly hasTwins?: true
  readonly hasDefaults?: true
  readonly toKey?: (key: number) => Parameter
  /** Every schema change works on it. */
  readonly allowsDdl?: true
  /** Its name is sent without a schema, and the session has switched to the scratch database. */
  readonly isUnqualified?: true
  /** A rollback may or may not use up values of its sequence, so its writes always commit. */
  readonly hasSequence?: true
}

const PLAIN = 'k INTEGER, v VARCHAR, n INTEGER'
const KEYED = 'k INTEGER PRIMARY KEY, v VARCHAR, n INTEGER'
const WITH_KEY = { needs: KEYS, key: 'k' }

export const SHAPES = listEntries<Shape>({
  'primary key': { ...WITH_KEY, isCommon: true, allowsDdl: true, create: define(KEYED) },
  // A replica has to find these rows by all of their values, one of which is NULL.
  'no key': { isCommon: true, allowsDdl: true, create: define(`${PLAIN}, unset DATE`) },
  'duplicate rows': { hasDuplicates: true, create: define(PLAIN) },
  'composite key': {
    needs: KEYS,
    key: 'k, p',
    hasTwins: true,
    create: define('p INTEGER DEFAULT 1, v VARCHAR, k INTEGER, n INTEGER, PRIMARY KEY (k, p)'),
  },
  'text key': {
    ...WITH_KEY,
    toKey: (key) => text(`${key}'É `),
    create: define('n INTEGER, v VARCHAR, k VARCHAR PRIMARY KEY'),
  },
  'unique key': {
    ...WITH_KEY,
    create: define('k INTEGER UNIQUE, v VARCHAR, n INTEGER'),
  },
  'generated column': {
    key: 'k',
    needs: [...KEYS, ...DUCKDB],
    create: define(
      'k INTEGER PRIMARY KEY, g INTEGER GENERATED ALWAYS AS (k * 2) VIRTUAL, v VARCHAR, n INTEGER',
    ),
  },
  'defaults and checks': {
    hasDefaults: true,
    ...WITH_KEY,
    create: define(
      "k INTEGER PRIMARY KEY, v VARCHAR DEFAULT 'it''s', n INTEGER NOT NULL DEFAULT 7 CHECK (n > 0)",
    ),
  },
  'sequence key': {
    needs: KEYS,
    hasSequence: true,
    create: (table, base) => [
      `CREATE SEQUENCE ${base}_ids`,
      `CREATE TABLE ${table} (vol BIGINT PRIMARY KEY DEFAULT nextval('${base}_ids'), ${PLAIN})`,
    ],
  },
  'quoted names': {
    allowsDdl: true,
    nameTable: (base) => `"${base} É;""x"`,
    create: define(`"select" INTEGER DEFAULT 1, ${PLAIN}, "A ""b"".c" VARCHAR DEFAULT 'x'`),
  },
  indexes: {
    ...WITH_KEY,
    create: (table, base) => [
      `CREATE TABLE ${table} (${PLAIN})`,
      `CREATE UNIQUE INDEX ${base}_k ON ${table} (k)`,
      `CREATE INDEX ${base}_v ON ${table} (v)`,
    ],
  },
  'same name in two schemas': {
    nameTable: (base) => `\${schema:other}.${base}`,
    create: (table, base) => [
      'CREATE SCHEMA ${schema:other}',
      `CREATE TABLE ${base} (${PLAIN})`,
      `CREATE TABLE ${table} (${PLAIN})`,
    ],
  },
  'foreign key': {
    ...WITH_KEY,
    create: (table, base) => [
      `CREATE TABLE ${base}_parent (id INTEGER PRIMARY KEY)`,
      `INSERT INTO ${base}_parent VALUES (1)`,
      `CREATE TABLE ${table} (${KEYED}, parent INTEGER DEFAULT 1 REFERENCES ${base}_parent (id))`,
    ],
  },
  'dropped column': {
    create: (table) => [
      `CREATE TABLE ${table} (gone INTEGER, ${PLAIN})`,
      `ALTER TABLE ${table} DROP COLUMN gone`,
    ],
  },
  // The guard leaves this name unqualified, because it is unique to the run.
  'default database': {
    allowsDdl: true,
    isUnqualified: true,
    nameTable: (base) => `\${schema:${base}}`,
    create: (table) => [`CREATE TABLE ${SCRATCH}.main.${table} (${PLAIN})`],
  },
})

export const COMMON_SHAPES = SHAPES.filter(({ isCommon }) => isCommon)

function define(columns: string): Shape['create'] {
  return (table) => [`CREATE TABLE ${table} (${columns})`]
}

export function listFilledColumns({ hasTwins }: Shape): string {
  return hasTwins ? 'k, v, n, p' : 'k, v, n'
}

/** Prints the first rows for these keys. Every second one has no text, and the others have the SQL `value`. */
export function printRows(shape: Shape, keys: readonly number[], value = "'a'"): readonly string[] {
  const { toKey = integer, hasTwins, hasDuplicates } = shape
  return keys.flatMap((key, at) => {
    const row = `${printLiteral(toKey(key))}, ${at % 2 === 0 ? value : 'NULL'}, ${at + 1}`
    if (hasTwins) return [`(${row}, 1)`, `(${row}, 2)`]
    return Array<string>(hasDuplicates ? 2 : 1).fill(`(${row})`)
  })
}
