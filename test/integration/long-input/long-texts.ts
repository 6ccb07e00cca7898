import * as fc from 'fast-check'

/** `head`, then `unit` many times, `middle`, `closer` as many times, and `tail`. */
export type Shape = readonly [
  head: string,
  unit: string,
  middle?: string,
  closer?: string,
  tail?: string,
]

export function buildText(shape: Shape, length: number): string {
  const [head, unit, middle = '', closer = '', tail = ''] = shape
  const count = Math.ceil(length / (unit.length + closer.length))
  return head + unit.repeat(count) + middle + closer.repeat(count) + tail
}

/** Statements with one very long token. A pattern may use stack for each of its characters. */
export const LONG_TOKENS: readonly Shape[] = [
  ["INSERT INTO t VALUES ('", 'a', "');"],
  ["SELECT * FROM t WHERE a = ANY('{", 'é€', "}');"],
  ['UPDATE "', 'a', '" SET a = 1;'],
  ['SELECT 1 /* ', 'a', ' */;'],
]

/** Long statements and scripts, as programs write them. */
export const LONG_SQL: readonly Shape[] = [
  ["SELECT '", 'a/b.', ''],
  ['SELECT ', 'CAST(1 AS ', ''],
  ['SELECT 1;', '\n', 'SELECT 2;'],
  ['SELECT 1', ' ', 'AS a;'],
  ['SELECT 1', ' + 1', ';'],
  ['SELECT 1', ';'],
  ['SELECT ', 'abs(', '1', ')', ';'],
  ['SELECT ', '(', '1', ')', ';'],
  ['SELECT ', 'CAST(', '1', ' AS INT)', ';'],
  ['', 'SELECT * FROM (', 'SELECT 1', ')', ';'],
  ['SELECT 1', ' UNION ALL SELECT 1', ';'],
  ['SELECT a FROM t WHERE a IN (1', ', $1', ');'],
  ['INSERT INTO t VALUES (1)', ", (CAST('1' AS INT))", ';'],
  ["INSERT INTO t VALUES ('", "it''s ", "');"],
  ['CREATE TABLE t (a INT', ', b serial', ');'],
  ['', '-- a\n', 'SELECT 1;'],
  ['', 'SELECT 1;\n'],
  ['TRUNCATE a', ', a', ';'],
  ['', 'EXPLAIN ANALYZE ', 'SELECT 1;'],
  ['WITH a AS ', '(COPY a ', ''],
  ['INSERT INTO t VALUES (1)', ', (random())', ';'],
  ['SELECT 1', ' + random()', ';'],
  ['SELECT 1', ', (SELECT random())', ';'],
  ['SELECT ', '(SELECT ', 'random()', ')', ';'],
  ['SELECT 1 ORDER BY 1', ', random()', ';'],
  ['UPDATE t SET ', 'a', ' = 1;'],
  ['UPDATE t SET a = 1', ' ', 'WHERE b;'],
  ['SELECT ', '1', ';'],
  ['"a" INTEGER', ' COMMENT a, "b" INTEGER'],
  ['WITH ', '/*', '_'],
  ['SELECT 1 ', '/*', ' ', '*/', ';'],
  ['unique=', ' WITH (a)'],
  ['`', ' ', 'a'],
  ['.read a', ' ', 'b'],
  ['', ' ', 'a b'],
]

/** Long values, as servers print them. */
export const LONG_VALUES: readonly Shape[] = [
  ['', '1', 'x'],
  ['1.', '0', '1'],
  ['', ' ', 'x'],
  ['', '[', '1', ']'],
  ['', '{', '1', '}'],
  ['', '{"a":', '1', '}'],
  ['', 'STRUCT(a ', 'INTEGER', ')'],
  ['INTEGER', '[]'],
  ['[', '1, ', '1]'],
  ['{"', '\\"', '"}'],
  ['', 'xyz-'],
  ['', ':'],
  ['', '1.'],
  ['a', '.gz'],
  ['[a', ' ', 'b]'],
  ['', 'a where '],
  ['(', ') became ('],
  ['at snapshot ', '1'],
  ['', "panicked at '"],
]

const HEADS = [
  ...['', 'SELECT ', "SELECT '", 'SELECT a FROM t WHERE ', 'INSERT INTO t VALUES ', 'WITH '],
  ...['CREATE TABLE t (', 'ALTER TABLE t ', 'UPDATE t SET ', 'COPY t ', 'SET a ', 'DROP ', '-- '],
  ...['EXPLAIN ', '\\set a ', 'db=# ', '```sql\n', 'Binder Error: ', '{', '['],
]

const UNITS = [
  ...[
    ' ',
    '\n',
    '\t',
    '\r\n',
    'a',
    'é',
    '_',
    '0',
    '1',
    '.',
    ',',
    ';',
    ':',
    '::',
    '=',
    '+',
    '-',
    '*',
  ],
  ...[
    "'",
    '"',
    '`',
    '\\',
    '(',
    ')',
    '[',
    ']',
    '{',
    '}',
    '$',
    '$1',
    '${',
    '?',
    '--',
    '/*',
    '*/',
    '#',
  ],
  ...['SELECT ', 'FROM ', 'AS ', 'NOT ', 'NULL ', 'CASE ', 'WITH ', 'JOIN t ', 'ORDER BY ', 'AND '],
  ...['CREATE ', 'TABLE ', 'ADD ', 'EXPLAIN ', 'BEGIN;', 'CAST(', 'ERROR: ', 'db=# '],
]

/** Shapes whose units are a few random pieces of SQL. PROPERTY_SEED chooses them. */
export function drawShapes(count: number): Promise<readonly Shape[]> {
  const joinPieces = (minLength: number, maxLength: number) =>
    fc.array(fc.constantFrom(...UNITS), { minLength, maxLength }).map((all) => all.join(''))
  const shape: fc.Arbitrary<Shape> = fc.tuple(
    fc.constantFrom(...HEADS),
    joinPieces(1, 3),
    joinPieces(0, 2),
  )
  return fc.sample(shape, { numRuns: count })
}
