import {
  chooseSqlDialect,
  cross,
  type Entry,
  type Family,
  formatTextLiteral,
  type Language,
  type Line,
  listEntries,
  type ScalarType,
  statement,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { readUnlessStateIsRead } from './table-combinations.js'
import { KEYS } from './writes.js'

/** A type and its edge values, in the subject's dialect. */
interface TypedValues {
  readonly type: ScalarType
  /** The type as it is written in CREATE TABLE. */
  readonly column: string
  readonly cast: (sql: string) => string
  /** The edge values as rows of `k` and `x`, where `k` counts from 0. */
  readonly rows: string
}

/** A way for the values of a type to get into a table, or to identify its rows. */
interface Role extends Entry {
  /** Returns undefined if the type cannot have this role. */
  readonly write: (values: TypedValues) => readonly Line[] | undefined
  readonly isBasicFor: (type: ScalarType) => boolean
  /** A query shows how the server sends the values. The smoke checks do that for nested types. */
  readonly readsValues?: true
}

const READ = 'SELECT k, x FROM t#'

/** Values of these types are the hardest to find again by their text. */
const HARD_TO_MATCH = ['DOUBLE', 'VARCHAR', 'BLOB', 'TIMESTAMP']

const ROLES = listEntries<Role>({
  // A replica may get a new table's rows in another way than later ones.
  'CREATE TABLE AS and INSERT': {
    isBasicFor: (type) => !hasOwnParameterType(type),
    readsValues: true,
    write: ({ rows }) => [
      `CREATE TABLE t# AS SELECT * FROM (VALUES ${rows}, (-1, NULL)) AS s(k, x)`,
      'INSERT INTO t# SELECT k + 100, x FROM t#',
    ],
  },
  parameters: {
    isBasicFor: hasOwnParameterType,
    readsValues: true,
    write: (values) => [
      `CREATE TABLE t# (k INTEGER, x ${values.column})`,
      insertParameters(values),
    ],
  },
  'row without a key': {
    isBasicFor: ({ name }) => HARD_TO_MATCH.includes(name),
    write: ({ column, rows }) => changeEveryRow(column, rows),
  },
  'primary key': {
    needs: KEYS,
    isBasicFor: ({ name }) => name === 'UUID',
    write: ({ type, column, rows }) =>
      canBeKey(type) ? changeEveryRow(`${column} PRIMARY KEY`, rows) : undefined,
  },
  'updated value': {
    isBasicFor: ({ name }) => name === 'VARCHAR[]',
    // Each value replaces NULL, because DuckDB skips an update to an equal value, such as '30 days' for '1 month'.
    write: ({ column, rows }) => [
      `CREATE TABLE t# (k INTEGER, x ${column}, y ${column})`,
      `INSERT INTO t# (k, y) VALUES ${rows}`,
      'UPDATE t# SET x = y, y = NULL',
    ],
  },
})

export function listTypes(subject: WorkloadContext): Family {
  const language = chooseSqlDialect(subject)
  const combinations = cross(ROLES, language.types).map(([role, type]) => ({
    parts: [type, role],
    isBasic: role.isBasicFor(type),
    write: () => {
      const lines = role.write(printValues(type, language))
      const isRead = role.readsValues && !type.nested
      return (
        lines && { lines: [...lines, ...(isRead ? [READ] : readUnlessStateIsRead(READ, subject))] }
      )
    },
  }))
  return { name: 'types', combinations }
}

function hasOwnParameterType({ parameter, nested }: ScalarType): boolean {
  return parameter === 'typed' && !nested
}

function printValues(type: ScalarType, language: Language): TypedValues {
  const cast = (sql: string): string => language.cast(`${sql}::${type.name}`)
  const rows = type.edges.map((edge, at) => `(${at}, ${cast(formatTextLiteral(edge))})`).join(', ')
  return { type, column: language.inColumn(type.name), cast, rows }
}

function fillTable(column: string, rows: string): readonly Line[] {
  return [`CREATE TABLE t# (k INTEGER, x ${column})`, `INSERT INTO t# VALUES ${rows}`]
}

/** A replica has to find each row by its value. */
function changeEveryRow(column: string, rows: string): readonly Line[] {
  return [...fillTable(column, rows), 'UPDATE t# SET k = k + 100', 'DELETE FROM t# WHERE k = 101']
}

function insertParameters({ type, cast }: TypedValues): Line {
  const sent = type.parameter === 'typed' ? type.name : 'VARCHAR'
  const params = type.edges.map((text) => ({ type: sent, text }))
  const rows = params.map((_, at) => `(${at}, ${cast(`$${at + 1}`)})`).join(', ')
  return statement(`INSERT INTO t# VALUES ${rows}`, { params, delivery: 'extended', expect: 'ok' })
}

/** The edge values of an inexact type include equal ones, such as 0.0 and -0.0. */
function canBeKey({ name, exact, nested }: ScalarType): boolean {
  return exact === true && !nested && !['JSON', 'VARIANT', 'GEOMETRY'].includes(name)
}
