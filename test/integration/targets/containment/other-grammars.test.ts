import { expect, test } from 'vitest'
import { addDuckDB2Syntax, addPostgresSyntax } from '../../../../src/sql/dialect-grammar.js'
import { readGrammar } from '../../../../src/sql/peg/grammar.js'
import { Containment } from '../../../../src/targets/containment/containment.js'
import {
  createStatementReader,
  getSyntaxFingerprint,
} from '../../../../src/targets/containment/reader.js'
import { REVIEWED_SYNTAX } from '../../../../src/targets/containment/reviewed-syntax.js'
import { NEW_SESSION } from '../../../../src/targets/containment/session-namespace.js'
import {
  extractDuckDBGrammarText,
  extractGrammarFrom,
} from '../../../../src/targets/duckdb/grammar-text.js'
import { installDuckDB2 } from '../../../duckdb-2.js'
import { installDuckDB } from '../../../install-duckdb.js'

const BUNDLED = (await extractDuckDBGrammarText()) ?? ''

/** Returns a function that gives the SQL that the guard sends with this grammar, or why it sends none. */
function guardWith(grammar: string | undefined, isOwnServer = false) {
  const reader = createStatementReader(grammar)
  return (sql: string) => {
    const containment = new Containment(reader, { isOwnServer, hasFiles: false })
    const contained = containment.contain(sql, NEW_SESSION, 'temp')
    return contained.kind === 'refuse' ? `not sent: ${contained.because}` : contained.sql
  }
}

test('exactly the syntax of the bundled grammar is reviewed: see `npm run review-grammar`', () => {
  const fingerprints: string[] = []
  readGrammar(addPostgresSyntax(BUNDLED), (one) => fingerprints.push(getSyntaxFingerprint(one)) < 0)
  expect(REVIEWED_SYNTAX.trim().split(/\s/)).toEqual(fingerprints)
})

test.for([
  [
    'a new rule',
    "InsertValues <- Purge / SelectStatementInternal\nPurge <- 'PURGE' Identifier",
    'INSERT INTO t PURGE sales',
    'InsertValues',
  ],
  [
    'known rules in a new place',
    "DropSchema <- 'SCHEMA' List(QualifiedName)",
    'DROP SCHEMA sales CASCADE',
    'DropSchema',
  ],
  [
    'a new keyword',
    "DropBehavior <- 'CASCADE' / 'EVERYWHERE'",
    'DROP TABLE t EVERYWHERE',
    'DropBehavior',
  ],
  [
    'a change deep in a query',
    "WhereClause <- 'WHERE' Expression ('ERASING' Identifier)?",
    'EXPLAIN SELECT (SELECT 1 WHERE true ERASING sales)',
    'WhereClause',
  ],
])('a grammar with %s sends nothing that uses it, to any server', ([, rules, sql = '', rule]) => {
  for (const isOwnServer of [false, true]) {
    const send = guardWith(`${BUNDLED}\n${rules}`, isOwnServer)
    expect(send(sql)).toContain(`not sent: the effects of ${rule} are unknown`)
    expect(send('INSERT INTO t SELECT 1')).toBe('INSERT INTO ${schema}.t SELECT 1')
  }
})

const REACH_FOR_OTHERS = [
  'DROP SCHEMA sales CASCADE',
  'DROP MACRO TABLE sales.report',
  'DROP TABLE sales.orders',
  'TRUNCATE sales.orders',
  'ALTER SCHEMA sales RENAME TO old',
  "ALTER SCHEMA sales SET (owner = 'me')",
  "COMMENT ON TABLE 'orders' IS 'mine'",
  'WITH gone AS (DELETE FROM sales.orders RETURNING *) SELECT 1',
  "ATTACH '/data/' || 'sales.db' AS sales",
  'COPY FROM DATABASE mine TO sales',
  'CONNECT sales',
]

test("with DuckDB 2.0's grammar, a statement is sent in the same way or not at all", async ({
  skip,
}) => {
  const text = await extractGrammarFrom((await installDuckDB2(skip)) ?? '')
  const [send, sendAsReviewed] = [guardWith(addDuckDB2Syntax(text ?? '')), guardWith(BUNDLED)]
  const sent = REACH_FOR_OTHERS.filter((sql) => !send(sql).startsWith('not sent'))
  expect(sent.map(send)).toEqual(sent.map(sendAsReviewed))
  expect(send('DROP SCHEMA sales CASCADE')).toMatch(/the effects of \w+ are unknown/)
})

test("with DuckDB 1.4's library, whose grammar has another notation, nothing is sent", async ({
  skip,
}) => {
  const text = await extractGrammarFrom((await installDuckDB('1.4.4', skip)) ?? '')
  expect(() => guardWith(text)).toThrow('does not include its SQL grammar')
})
