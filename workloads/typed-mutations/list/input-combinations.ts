import {
  type CombinationScript,
  cross,
  type Entry,
  type Family,
  listEntries,
  replaceKeywords,
  type SharedTable,
  type Statement,
  sendIn,
  toStatement,
  VOLATILE_COLUMN,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { type Context, selectContexts, sendInContext } from './contexts.js'
import { type HiddenInput, SESSION_INPUTS, VOLATILE_INPUTS } from './hidden-inputs.js'
import { readUnlessStateIsRead } from './table-combinations.js'
import { allowRejection, copyIn, DUCKDB, KEYS, type Write } from './writes.js'

/** A value on its way into a column. The table `t_inputs` has a row with `key`. */
interface Assignment {
  readonly value: string
  readonly column: string
  readonly key: number
}

/** A way into a table. */
interface Route extends Entry {
  readonly write: (assignment: Assignment) => readonly Write[]
  /** It stores the expression in the catalog, where nothing may depend on a session. */
  readonly isStored?: true
  readonly forbidsSubquery?: true
  /** It writes to a new table `t#`. */
  readonly hasOwnTable?: true
}

const INPUTS_TABLE: SharedTable = {
  name: 't_inputs',
  create: [`CREATE TABLE t_inputs (k INTEGER, v VARCHAR, ${VOLATILE_COLUMN} VARCHAR)`],
  columns: 'k',
  read: 'SELECT k, v FROM t_inputs',
}

const IN_TABLE = { isStored: true, forbidsSubquery: true, hasOwnTable: true } as const
const INSERT_DEFAULT = 'INSERT INTO t# (k) VALUES (2)'

const ROUTES = listEntries<Route>({
  'INSERT VALUES': { isCommon: true, write: (one) => [insert(one)] },
  'INSERT SELECT': {
    write: ({ value, column, key }) => [
      `INSERT INTO t_inputs (k, ${column}) SELECT k + 1, ${value} FROM t_inputs WHERE k = ${key}`,
    ],
  },
  UPDATE: {
    write: ({ value, column, key }) => [
      `UPDATE t_inputs SET ${column} = ${value} WHERE k = ${key}`,
    ],
  },
  MERGE: {
    write: ({ value, column, key }) => [
      `MERGE INTO t_inputs USING (SELECT ${key} AS a, ${value} AS b) AS s ON k = a WHEN MATCHED THEN UPDATE SET ${column} = b`,
    ],
  },
  'ON CONFLICT': {
    needs: KEYS,
    forbidsSubquery: true,
    hasOwnTable: true,
    write: ({ value, column }) => [
      `CREATE TABLE t# (k INTEGER PRIMARY KEY, ${column} VARCHAR)`,
      INSERT_DEFAULT,
      `${INSERT_DEFAULT} ON CONFLICT (k) DO UPDATE SET ${column} = ${replaceKeywords(value)}`,
    ],
  },
  'CREATE TABLE AS': {
    hasOwnTable: true,
    write: ({ value, column }) => [`CREATE TABLE t# AS SELECT 1 AS k, ${value} AS ${column}`],
  },
  EXECUTE: { write: (one) => [`PREPARE p# AS ${insert(one)}`, 'EXECUTE p#'] },
  'SET VARIABLE': {
    needs: DUCKDB,
    write: (one) => [`SET VARIABLE x# = ${one.value}`, insert(one, "getvariable('x#')")],
  },
  view: {
    isStored: true,
    write: (one) => [
      `CREATE VIEW o# AS SELECT ${one.value} AS x`,
      insert(one, '(SELECT x FROM o#)'),
    ],
  },
  macro: {
    needs: DUCKDB,
    isStored: true,
    write: (one) => [`CREATE MACRO o#() AS ${one.value}`, insert(one, 'o#()')],
  },
  DEFAULT: { ...IN_TABLE, write: (one) => [createWithDefault(one), INSERT_DEFAULT] },
  'DEFAULT in COPY': {
    ...IN_TABLE,
    needs: ['copy-from-stdin'],
    write: (one) => [createWithDefault(one), copyIn('COPY t# (k) FROM STDIN', '2\n')],
  },
  'SET DEFAULT': {
    ...IN_TABLE,
    write: ({ value, column }) => [
      `CREATE TABLE t# (k INTEGER, ${column} VARCHAR)`,
      `ALTER TABLE t# ALTER COLUMN ${column} SET DEFAULT ${value}`,
      INSERT_DEFAULT,
    ],
  },
  'ADD COLUMN': {
    ...IN_TABLE,
    write: ({ value, column }) => [
      'CREATE TABLE t# AS SELECT 1 AS k',
      `ALTER TABLE t# ADD COLUMN ${column} VARCHAR DEFAULT (${value})`,
    ],
  },
  'ALTER TYPE': {
    ...IN_TABLE,
    write: ({ value, column }) => [
      `CREATE TABLE t# AS SELECT 1 AS k, 0 AS ${column}`,
      `ALTER TABLE t# ALTER COLUMN ${column} TYPE VARCHAR USING ${replaceKeywords(value)}`,
    ],
  },
})

const INPUT_CONTEXTS = selectContexts('autocommit', 'committed transaction')

/** The basics send every expression once, and `now()` and `random()` on every route. */
export function listVolatileValues(subject: WorkloadContext): Family {
  const combinations = cross(VOLATILE_INPUTS, ROUTES, INPUT_CONTEXTS).map((parts) => ({
    parts,
    isBasic: parts[0].isCommon && parts[2].commitsEach,
    write: (key: number) => writeInput(parts, key, subject),
  }))
  return { name: 'clocks and random values', combinations }
}

/** The basics insert a value from each piece of state, and from the common ones also in a transaction. */
export function listSessionValues(subject: WorkloadContext): Family {
  const routes = ROUTES.filter(({ isStored }) => !isStored)
  const combinations = cross(SESSION_INPUTS, routes, INPUT_CONTEXTS).map((parts) => ({
    parts,
    isBasic: parts[1].isCommon && (parts[0].isCommon ?? parts[2].commitsEach),
    write: (key: number) => writeInput(parts, key, subject),
  }))
  return { name: 'session state', combinations, repeatsEntries: true, perCaseMax: 20 }
}

function writeInput(
  [input, route, context]: readonly [HiddenInput, Route, Context],
  key: number,
  subject: WorkloadContext,
): CombinationScript | undefined {
  const { before = [], enter = [], leave = [], after = [], isPredictable, hasDefault } = input
  if (route.forbidsSubquery && input.expression.startsWith('(SELECT')) return undefined
  const column = isPredictable ? 'v' : VOLATILE_COLUMN
  const assignment = { value: `CAST(${input.expression} AS VARCHAR)`, column, key }
  const body = sendInContext(
    context,
    [...enter, ...route.write(assignment), ...leave].map(allowRejection),
  )
  if (!body) return undefined
  const hasWitness = hasDefault && subject.supports('multi-session')
  const elsewhere = hasWitness ? [allowRejection(insert({ ...assignment, key: key + 1 }))] : []
  const query = isPredictable ? 'SELECT k, v FROM t#' : readVolatile('t#')
  const reads = route.hasOwnTable ? readUnlessStateIsRead(query, subject) : []
  const [readShared] = readUnlessStateIsRead(readVolatile(INPUTS_TABLE.name), subject)
  return {
    lines: [
      ...before.map(allowRejection),
      ...body,
      ...sendIn('b', ...elsewhere),
      ...[...after, ...reads].map(allowRejection),
    ],
    shared: { table: { ...INPUTS_TABLE, readVolatile: readShared }, rows: [`(${key})`] },
  }
}

function readVolatile(table: string): Statement {
  const columns = [{ index: 1, rule: 'any' } as const]
  const compare = { rows: 'bag', because: 'the column is volatile', columns } as const
  return { ...toStatement(`SELECT k, ${VOLATILE_COLUMN} FROM ${table}`), compare }
}

function insert({ value, column, key }: Assignment, source = value): string {
  return `INSERT INTO t_inputs (k, ${column}) VALUES (${key + 1}, ${source})`
}

function createWithDefault({ value, column }: Assignment): string {
  return `CREATE TABLE t# (k INTEGER, ${column} VARCHAR DEFAULT (${value}))`
}
