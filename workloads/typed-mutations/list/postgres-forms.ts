import {
  cross,
  type Entry,
  type Family,
  listEntries,
  type Named,
  type Statement,
  toStatement,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { selectContexts, sendInContext } from './contexts.js'
import { readUnlessStateIsRead } from './table-combinations.js'
import type { Write } from './writes.js'

/** PostgreSQL's syntax that a server may add to DuckDB. */
interface Form extends Entry {
  readonly setup: readonly string[]
  readonly writes: readonly Write[]
  /** It has a transaction of its own, so no context suits it. */
  readonly isWhole?: true
}

const ROWS = "(VALUES (1, 'a'), (2, NULL), (3, 'c'), (4, '')) AS s(k, v)"
const TABLE = `CREATE TABLE t# AS SELECT * FROM ${ROWS}`
const OF_VALUES = `SELECT k, v FROM ${ROWS} ORDER BY k`
const OF_TABLE = 'SELECT k, v FROM t# ORDER BY k'
const CLOSE = translate('CLOSE c#', 'SELECT 1')

const BASIC_FORMS = listEntries<Form>({
  cursor: withCursor(
    [],
    declare(OF_VALUES),
    fetchRows(OF_VALUES, 3, 0),
    fetchRows(OF_VALUES, 3, 3),
  ),
  'added and dropped column': alter('ADD COLUMN a INTEGER DEFAULT 7', 'DROP COLUMN v'),
  'UPDATE in WITH': inWith(
    "WITH changed AS (UPDATE t# SET v = 'x' WHERE k = 1 RETURNING k, v) SELECT k, v FROM changed",
    "UPDATE t# SET v = 'x' WHERE k = 1",
    'SELECT k, v FROM t# WHERE k = 1',
  ),
})

const FURTHER_FORMS = listEntries<Form>({
  'cursor with MOVE and FETCH ALL': withCursor(
    [TABLE],
    declare(OF_TABLE),
    translate('FETCH NEXT FROM c#', `${OF_TABLE} LIMIT 1`),
    translate('MOVE FORWARD 1 IN c#', 'SELECT 1'),
    translate('FETCH ALL FROM c#', `${OF_TABLE} OFFSET 2`),
    fetchRows(OF_TABLE, 1, 4),
  ),
  'cursor after a write of its transaction': withCursor(
    [TABLE],
    "UPDATE t# SET v = 'x' WHERE k = 2",
    declare(OF_TABLE),
    fetchRows(OF_TABLE, 9, 0),
  ),
  'cursor that reuses a name': withCursor(
    [TABLE],
    declare(OF_TABLE),
    fetchRows(OF_TABLE, 1, 0),
    CLOSE,
    declare(OF_TABLE),
    fetchRows(OF_TABLE, 2, 0),
  ),
  'two added columns': alter('ADD COLUMN a INTEGER', 'ADD COLUMN b VARCHAR'),
  'new type and NOT NULL': alter('ALTER COLUMN k TYPE BIGINT', 'ALTER COLUMN k SET NOT NULL'),
  'unread INSERT in WITH': inWith(
    "WITH added AS (INSERT INTO t# VALUES (5, 'e') RETURNING k) SELECT 1 AS i",
    "INSERT INTO t# VALUES (5, 'e')",
    'SELECT 1 AS i',
  ),
  'DELETE after an INSERT in WITH': inWith(
    'WITH copied AS (INSERT INTO t# SELECT k + 10, v FROM t# WHERE k = 1 RETURNING k) DELETE FROM t# WHERE k + 10 IN (SELECT k FROM copied)',
    'INSERT INTO t# SELECT k + 10, v FROM t# WHERE k = 1',
    'DELETE FROM t# WHERE k = 1',
  ),
})

export function listPostgresForms(subject: WorkloadContext): Family {
  return buildFamily('PostgreSQL forms', BASIC_FORMS, subject)
}

/** Few servers have this syntax, so the basics have only one form of each kind. */
export function listFurtherPostgresForms(subject: WorkloadContext): Family {
  return buildFamily('further PostgreSQL forms', FURTHER_FORMS, subject)
}

function buildFamily(
  name: string,
  forms: readonly Named<Form>[],
  subject: WorkloadContext,
): Family {
  const contexts = selectContexts('autocommit', 'committed transaction', 'rollback', 'another node')
  const combinations = cross(forms, contexts).map(([form, context]) => ({
    parts: [form, context],
    isBasic: context.name === 'autocommit' && BASIC_FORMS.includes(form),
    write: () => {
      const fits = !form.isWhole || context.name === 'autocommit'
      const body = fits ? sendInContext(context, form.writes) : undefined
      const read = form.isWhole ? [] : readUnlessStateIsRead('SELECT * FROM t#', subject)
      return body && { lines: [...form.setup, ...body, ...read] }
    },
  }))
  return { name, combinations, repeatsEntries: true }
}

/** The translation must be right for any rows, because reduction changes them. */
function translate(original: string, ...translation: readonly string[]): Statement {
  return { ...toStatement(translation.join(';\n')), postgres: original, isOriginal: true }
}

function declare(query: string): Statement {
  return translate(`DECLARE c# CURSOR FOR ${query}`, `${query} LIMIT 0`)
}

function fetchRows(query: string, count: number, offset: number): Statement {
  return translate(`FETCH ${count} FROM c#`, `${query} LIMIT ${count} OFFSET ${offset}`)
}

function withCursor(setup: readonly string[], ...uses: readonly Write[]): Form {
  const writes = ['BEGIN', ...uses, 'COMMIT']
  return { needs: ['cursors', 'transactions'], isWhole: true, setup, writes }
}

function alter(...actions: readonly string[]): Form {
  const separate = actions.map((action) => `ALTER TABLE t# ${action}`)
  const writes = [translate(`ALTER TABLE t# ${actions.join(', ')}`, ...separate)]
  return { needs: ['several-alter-actions'], setup: [TABLE], writes }
}

function inWith(original: string, ...translation: readonly string[]): Form {
  return { needs: ['write-in-with'], setup: [TABLE], writes: [translate(original, ...translation)] }
}
