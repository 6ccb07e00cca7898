import * as fc from 'fast-check'
import { beforeAll, describe, expect, test } from 'vitest'
import { tokenize } from '../../../src/sql/lexer.js'
import { type Grammar, readGrammar } from '../../../src/sql/peg/grammar.js'
import { parseText, type SyntaxNode } from '../../../src/sql/peg/parse.js'
import { nodeOf, nodesOf, textOf } from '../../../src/sql/peg/tree.js'
import { readUsableGrammar } from '../../../src/sql/peg/usable.js'
import { duckdbGrammar } from '../../../src/targets/duckdb/grammar.js'

let duckdb: Grammar
beforeAll(async () => {
  const grammar = await duckdbGrammar()
  if (!grammar) throw new Error('the installed DuckDB has no usable grammar')
  duckdb = grammar
})

const rules = (sql: string, ...names: readonly string[]) => {
  const tree = parseText(sql, duckdb)
  return tree?.statements.flatMap((one) => nodesOf(one, ...names).map((node) => textOf(tree, node)))
}

describe('a grammar in DuckDB’s notation', () => {
  const small = readGrammar(`# a comment
    Statement <- 'SAY' List(Word) Parens(Number)? End+ # '/' binds tighter than what stands side by side
    Word <- Identifier
    Number <- NumberLiteral
    End <- 'NOW' / 'SOON' 'PLEASE'
    List(D) <- D (',' D)* ','?
    Parens(D) <- '(' D ')'
    Identifier <- !Reserved <[a-z_]i[a-z0-9_]i*>
    NumberLiteral <- < [+-]?[0-9]*([.][0-9]*)? >
    Reserved <- 'NOW'
    ReservedKeyword <- 'NOW' / 'SOON'`)

  test.each([
    ['say a now please', true],
    ['SAY a, "now", c (3) NOW PLEASE soon please', true],
    ['say a, now please', true], // A comma may end a list.
    ['say a now', false],
    ['say now now please', false],
    ['say a (b) now please', false],
    ['say a now please please', false],
    ['', false],
  ])('%s: %s', (sql, isTaken) => {
    expect(small && parseText(sql, small) !== undefined).toBe(isTaken)
  })

  test('rejects other notations, and a grammar too small to be DuckDB’s', () => {
    expect(readGrammar("Statement ::= 'A' | 'B';")).toBeUndefined()
    expect(readGrammar("Statement <- ('A'")).toBeUndefined()
    expect(readUsableGrammar("Statement <- 'A'")).toBeUndefined()
  })
})

const TAKEN = [
  'SELECT a.b, count(*) FROM t a LEFT JOIN u ON a.x = u.x WHERE NOT a.y IN (1, 2) GROUP BY ALL',
  "FROM 'a.csv' SELECT x LIMIT 10%",
  'INSERT INTO ${schema:x}.t BY NAME SELECT 1 AS a ON CONFLICT DO NOTHING',
  'CREATE OR REPLACE TEMP TABLE "T x" (a STRUCT(b INTEGER[], c MAP(VARCHAR, DATE)), PRIMARY KEY (a))',
  'MERGE INTO t USING u ON t.a = u.a WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (1)',
  "ATTACH '${dir:lake}/x.db' AS ${db:x} (READ_ONLY); USE ${db:x}; DETACH ${db:x}",
  'PREPARE p AS SELECT $1 + ?; EXECUTE p(1, 2)',
  'PIVOT t ON a USING sum(b) GROUP BY c',
  "SELECT list_transform([1], x -> x + 1), [y FOR y IN l IF y > 2], s.f::INT[3], 'a' ~ 'b', -x ** 2",
]

describe('DuckDB’s own grammar', () => {
  test('has hundreds of rules', () => {
    expect(duckdb.ruleNames.length).toBeGreaterThan(500)
  })

  test.each(TAKEN)('accepts %s', (sql) => {
    expect(parseText(sql, duckdb)).toBeDefined()
  })

  test.each([
    ['SELECT', 'SELECT FROM WHERE'],
    ['PostgreSQL', 'LISTEN channel'],
    ['half a bracket', 'SELECT (1'],
    ['an open string', "SELECT 'a"],
    ['a second statement that is none', 'SELECT 1; SELEC 2'],
  ])('rejects invalid input: %s', (_, sql) => {
    expect(parseText(sql, duckdb)).toBeUndefined()
  })

  test('labels the parts of a statement with their rules', () => {
    const sql = 'INSERT INTO main.t (a, b) VALUES (1, -2), ($1, now())'
    expect(rules(sql, 'InsertTarget')).toEqual(['main.t'])
    expect(rules(sql, 'ValuesExpressions')).toEqual(['(1, -2)', '($1, now())'])
    expect(rules('SELECT "Left", left(x, 1) FROM y', 'ColumnReference')).toEqual(['"Left"', 'x'])
    const tree = parseText('SELECT 1; SELECT 2', duckdb)
    expect(tree?.statements.map((one) => textOf(tree, one))).toEqual(['SELECT 1', 'SELECT 2'])
    expect(tree?.statements[0] && nodeOf(tree.statements[0], 'InsertStatement')).toBeUndefined()
  })

  test('children lie inside their parents, in order', () => {
    const sql =
      "CREATE VIEW v AS SELECT a, CASE WHEN b THEN 'c' END FROM (VALUES (1, 2)) w(a, b) ORDER BY a"
    const check = ({ start, end, children }: SyntaxNode) => {
      let at = start
      for (const child of children) {
        expect(child.start).toBeGreaterThanOrEqual(at)
        at = child.end
        check(child)
      }
      expect(at).toBeLessThanOrEqual(end)
    }
    const [statement] = parseText(sql, duckdb)?.statements ?? []
    expect(statement).toBeDefined()
    if (statement) check(statement)
    expect(statement?.end).toBe(tokenize(sql).filter(({ kind }) => kind !== 'whitespace').length)
  })

  test.each(TAKEN)('a filtered tree of %s has only the nodes of the requested rules', (sql) => {
    const wanted = ['BaseTableName', 'ColumnReference', 'MergeMatch']
    const whole = parseText(sql, duckdb)?.statements.flatMap((one) => nodesOf(one, ...wanted))
    const outline = parseText(sql, duckdb, new Set(wanted))?.statements
    const below = (node: SyntaxNode): readonly SyntaxNode[] => [
      node,
      ...node.children.flatMap(below),
    ]
    const placeOf = ({ rule, start, end }: SyntaxNode) => ({ rule, start, end })
    const found = outline?.flatMap((one) => one.children.flatMap(below))
    expect(found?.map(placeOf)).toEqual(whole?.map(placeOf))
  })

  test('rows with the same shape reuse the tree of the previous row', async () => {
    const values = [
      '1',
      "'a'",
      '-1',
      'x',
      'f(1, 2)',
      'NULL',
      '(SELECT 1)',
      '1 + 2',
      'a.b',
      '[1, 2]',
    ]
    const row = fc.array(fc.constantFrom(...values), { minLength: 1, maxLength: 3 })
    const rows = fc.array(fc.tuple(row, fc.integer({ min: 1, max: 4 })), { minLength: 1 })
    await fc.assert(
      fc.property(rows, (drawn) => {
        const all = drawn.flatMap(([one, times]) => Array.from({ length: times }, () => one))
        const into = (texts: readonly string[]) => `INSERT INTO t VALUES ${texts.join(', ')}`
        const texts = all.map((one) => `(${one.join(', ')})`)
        const alone = texts.flatMap((text) => rules(into([text]), 'Expression'))
        expect(rules(into(texts), 'Expression')).toEqual(alone)
      }),
      { numRuns: 50 },
    )
    const attempts = (count: number) => {
      let read = 0
      const counted = new Proxy(duckdb.bodies, {
        get: (bodies, key) => {
          read += 1
          return Reflect.get(bodies, key)
        },
      })
      const sql = `INSERT INTO t VALUES ${Array.from({ length: count }, (_, n) => `(${n}, 'x')`).join()}`
      expect(parseText(sql, { ...duckdb, bodies: counted })).toBeDefined()
      return read
    }
    expect(attempts(1_000)).toBe(attempts(10))
  })

  test('survives deeply nested, long and random input', async () => {
    const deep = (open: string, close: string) =>
      `SELECT ${open.repeat(3_000)}1${close.repeat(3_000)}`
    expect(parseText(deep('(', ')'), duckdb)).toBeUndefined()
    expect(parseText(deep('[', ']'), duckdb)).toBeUndefined()
    const long = `INSERT INTO t VALUES ${Array.from({ length: 300 }, (_, n) => `(${n}, '${n}')`).join()}`
    expect(parseText(long, duckdb)).toBeDefined()
    const words = fc.constantFrom(
      'SELECT',
      'FROM',
      't',
      '(',
      ')',
      ',',
      '*',
      "'a'",
      '1',
      'WHERE',
      'AND',
      ';',
      '+',
    )
    await fc.assert(
      fc.property(fc.array(words, { maxLength: 30 }), (texts) => {
        parseText(texts.join(' '), duckdb)
      }),
      { numRuns: 50 },
    )
  })
})
