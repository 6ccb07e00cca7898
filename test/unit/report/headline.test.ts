import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { describeOutcome } from '../../../src/compare/describe.js'
import { DIAGNOSES } from '../../../src/core/diagnosis.js'
import { OWN_SESSION } from '../../../src/core/liveness-check.js'
import { MISMATCH_CODES, type MismatchFacts } from '../../../src/core/mismatch-code.js'
import { lateAnswer } from '../../../src/core/outcome.js'
import { FAULTS } from '../../../src/core/symptom.js'
import { MISMATCH_KINDS } from '../../../src/core/verdict.js'
import type { EventStep } from '../../../src/report/events.js'
import { isPlainRead } from '../../../src/report/headline/behavior.js'
import { buildTitle, HEADLINE_LENGTH_MAX } from '../../../src/report/headline/headline.js'
import type { HeadlineInput } from '../../../src/report/headline/headline-input.js'
import { describeConditions, listNotes, quoteOmitted } from '../../../src/report/headline/notes.js'
import { migrateEvent } from '../../../src/stored/event-log.js'

type Step = string | Partial<EventStep>
type Given = Partial<HeadlineInput['mismatch']>

/** The mismatch is at the last step. The typed facts are read from the texts, which are shorter to write. */
function build(given: Given, steps: readonly Step[], more: object = {}): HeadlineInput {
  const sides = { reference: 'done', subject: 'done' }
  const base = { kind: 'mismatch', mismatch: 'value', summary: '', ignored: [], ...sides } as const
  return migrateEvent({
    type: 'finding-closed',
    mismatch: { ...base, stepIndex: steps.length - 1, ...given },
    steps: steps.map((step) => ({
      session: 'a',
      text: '',
      ...sides,
      ...(typeof step === 'string' ? { text: step } : step),
    })),
    ...more,
  })
}

const MINIMAL = { reduced: { minimal: true } }
const DIED = { observed: 'closed; afterward, gone', isServerLost: true }
const CRASH = { mismatch: 'crash', code: 'connection-closed' }
const HANG = { mismatch: 'hang', code: 'no-response' }
const REJECTED = { reference: 'error constraint: no', subject: 'error constraint: no' }
const TABLE = ['CREATE TABLE t (c INTEGER)', 'INSERT INTO t VALUES (1), (1)']
const LONG_QUERY = `SELECT ${'1, '.repeat(40)}1`

const rowCount = (expected: string, actual: string) => ({
  mismatch: 'row-count',
  code: 'wrong-row-count',
  facts: { expected, actual },
})
const value = (type: string, expected: string | null, actual: string | null) => ({
  code: 'wrong-value',
  facts: { type, cell: { expected, actual } },
})
const failure = (message: string) => ({
  mismatch: 'outcome',
  code: 'unexpected-error',
  subject: `error other: ${message}`,
})
const violation = (detail: string, name?: string) => ({
  mismatch: 'protocol',
  code: 'protocol-violation',
  facts: { detail, name },
})
const state = (facts: MismatchFacts, mismatch = 'state') => ({
  mismatch,
  code: mismatch === 'state' ? 'wrong-final-state' : 'nodes-diverge',
  stepIndex: undefined,
  facts: { variant: 'rows', name: '${schema}.t', nodes: ['n1', 'n2'], ...facts },
})
const ofValue = (type: string, more: object = {}) => ({
  sighting: { skeleton: `SELECT VARCHAR::${type}`, types: [type], shows: '', ...more },
})
const written = (stepIndex: number, more: object) => ({
  write: { stepIndex, table: '${schema}.t', summary: '', ...more },
})

describe('a headline says what the server did', () => {
  test.each<[string, Given, readonly Step[], object?]>([
    // A query is blamed for its own result, unless an experiment has found the write.
    [
      'SELECT DISTINCT c FROM t returns 2 rows instead of 1',
      rowCount('1', '2'),
      [...TABLE, 'SELECT DISTINCT c FROM t'],
      MINIMAL,
    ],
    [
      'SELECT c FROM t returns 1 row instead of 0',
      rowCount('0', '1'),
      [...TABLE, 'DELETE FROM t', 'SELECT c FROM t'],
    ],
    [
      'SELECT c FROM t returns 1 row instead of 0 after DELETE FROM t',
      rowCount('0', '1'),
      [...TABLE, 'DELETE FROM t', 'SELECT c FROM t'],
      MINIMAL,
    ],
    ['A query returns 0 rows instead of 1', rowCount('1', '0'), [LONG_QUERY]],
    [
      'select c from t returns 0 rows instead of 1',
      rowCount('1', '0'),
      ['select c from ${schema}.t'],
    ],
    [
      'UPDATE t SET c = c + 1 stores 3 instead of 2',
      value('INTEGER', '2', '3'),
      ['UPDATE t SET c = c + 1', 'SELECT max(c) FROM t'],
      written(0, value('INTEGER', '2', '3')),
    ],
    [
      'ROLLBACK after an error leaves 1 row in the table instead of 0',
      state({}),
      ['BEGIN', { text: 'SELECT x', ...REJECTED }, 'INSERT INTO t VALUES (1)', 'ROLLBACK'],
      written(3, rowCount('0', '1')),
    ],
    [
      'A failed INSERT leaves 1 row in the table instead of 0',
      state({}),
      [{ text: 'INSERT INTO t VALUES (1), (1)', ...REJECTED }],
      written(0, rowCount('0', '1')),
    ],
    [
      'DROP TABLE t leaves table t behind',
      state({}),
      ['DROP TABLE t'],
      written(0, { summary: 'the table should not exist' }),
    ],
    [
      'A batch silently loses the writes after its first statement',
      { mismatch: 'outcome', code: 'missing-results' },
      ['BEGIN; INSERT INTO t VALUES (0)'],
      written(0, {}),
    ],
    [
      'An INSERT with random() leaves different values on the nodes',
      state({}, 'nodes'),
      ['INSERT INTO t DEFAULT VALUES'],
      written(0, { kind: 'INSERT with random()', effect: 'changed' }),
    ],
    [
      'The nodes differ in the rows of t',
      state({ expected: '1 row', actual: '2 rows' }, 'nodes'),
      TABLE,
    ],
    ['A node lacks the view t', state({ variant: 'view', actual: 'absent' }, 'nodes'), TABLE],
    [
      'Table t ends with 1 row instead of 2 rows',
      state({ expected: '2 rows', actual: '1 row' }),
      TABLE,
    ],
    ["The query for a table's digest returns a wrong result", state({ isQueryOnly: true }), TABLE],
    [
      'Table t ends with wrong column definitions',
      state({ variant: 'columns', expected: 'a, b', actual: 'a' }),
      TABLE,
    ],
    [
      'An INSERT after an error survives ROLLBACK',
      state({}),
      [
        'BEGIN',
        { text: 'SELECT x', ...REJECTED },
        { text: 'INSERT INTO t VALUES (1)', reference: 'error transaction: aborted' },
        'ROLLBACK',
      ],
      written(2, rowCount('0', '1')),
    ],
    [
      'An INSERT after an error is stored without a COMMIT',
      state({}),
      [
        'BEGIN',
        { text: 'SELECT x', ...REJECTED },
        { text: 'INSERT INTO t VALUES (1)', reference: 'error transaction: aborted' },
      ],
      written(2, rowCount('0', '1')),
    ],
    [
      'An INSERT leaves 1 row in the table instead of 0',
      state({}),
      [
        'BEGIN',
        { text: 'SELECT x', ...REJECTED },
        { text: `INSERT INTO t ${LONG_QUERY}`, reference: 'error transaction: aborted' },
        'COMMIT',
      ],
      written(2, rowCount('0', '1')),
    ],
    // Values.
    [
      'DATE: infinity arrives as 5881580-07-11',
      value('DATE', 'infinity', '5881580-07-11'),
      ['SELECT k, x FROM t'],
    ],
    [
      'Values of type ENUM, DATE arrive as NULL',
      value("ENUM('a')", 'a', null),
      ["SELECT 'a'::ENUM('a')"],
      { ...ofValue('ENUM'), scope: { types: ['DATE'], statements: [] } },
    ],
    [
      'SELECT c FROM t returns NULL instead of a',
      value('VARCHAR', 'a', null),
      [{ text: 'INSERT INTO t VALUES ($1)', params: "VARCHAR 'a'" }, 'SELECT c FROM t'],
    ],
    [
      'INTEGER[]: [NULL] arrives as []',
      value('INTEGER[]', '[NULL]', '[]'),
      [LONG_QUERY],
      ofValue('INTEGER[]'),
    ],
    [
      'Some values of type VARCHAR arrive truncated',
      value('VARCHAR', 'a'.repeat(99), 'a'.repeat(70)),
      [LONG_QUERY],
      ofValue('VARCHAR'),
    ],
    [
      'SELECT xor(0, 0) returns false instead of 0',
      value('INTEGER', '0', 'not INTEGER: false'),
      ['SELECT xor(0, 0)'],
      ofValue('INTEGER', { uses: ['xor'] }),
    ],
    [
      'The VARCHAR parameter 007 comes back as 7',
      value('VARCHAR', '007', '7'),
      [{ text: 'SELECT $1', params: "VARCHAR '007'" }],
    ],
    [
      'Clients misread values of type BOOLEAN, such as true',
      value('BOOLEAN', 'true', 'not BOOLEAN (psycopg reads False): true'),
      ['SELECT true'],
    ],
    [
      'Values of type UUID arrive as raw bytes instead of text',
      value('UUID', 'a', 'b'),
      ['SELECT u'],
      ofValue('UUID', { fault: FAULTS.rawBytes }),
    ],
    [
      'FROM t gives different results in two protocol modes',
      { code: 'wrong-value', facts: { modes: ['simple', 'extended'] } },
      ['FROM t'],
    ],
    [
      'FROM t sorts NULLs first instead of last',
      { mismatch: 'order', reference: 'i\n1\nNULL', subject: 'i\nNULL\n1' },
      ['FROM t'],
    ],
    [
      'FROM t returns its rows in the wrong order',
      { mismatch: 'order', reference: 'i\n1\n2\nNULL', subject: 'i\nNULL\n2\n1' },
      ['FROM t'],
    ],
    [
      'Columns of type UUID are described as varchar',
      {
        mismatch: 'type',
        code: 'wrong-column-type',
        facts: { type: 'UUID', expected: 'UUID', actual: 'oid 1043 modifier 0' },
      },
      ['FROM t'],
    ],
    [
      'FROM t returns a wrong value',
      { summary: 'the results differ', reference: 'sha256:1' },
      ['FROM t'],
    ],
    // Errors.
    ['COMMIT fails: it is aborted', failure('it is aborted'), ['COMMIT']],
    [
      'ROLLBACK fails after an error: no',
      failure('no'),
      [{ text: 'SELECT x', ...REJECTED }, 'ROLLBACK'],
      MINIMAL,
    ],
    ['SELECT 1 fails with an IO Error', failure(`IO Error: ${'no '.repeat(40)}`), ['SELECT 1']],
    ['A query fails, although it is valid', failure('no '.repeat(40)), [LONG_QUERY]],
    [
      'DISCARD ALL fails: no',
      failure('no'),
      [{ driver: 'pgx 5', text: "SELECT 1\n-- in PostgreSQL's words:\nDISCARD ALL" }],
    ],
    ['An empty statement fails: no', failure('no'), [';']],
    [
      'A query returns 2048 rows instead of a Conversion Error',
      {
        mismatch: 'outcome',
        code: 'missing-error',
        reference: 'error conversion: Conversion Error: no',
      },
      [{ text: LONG_QUERY, subject: '2048 rows' }],
    ],
    [
      'A cancel request does not stop a statement',
      { mismatch: 'outcome', reference: 'error interrupt: x' },
      ['SELECT 1'],
    ],
    [
      'A parser error has the wrong SQLSTATE, 42000',
      {
        mismatch: 'error-class',
        code: 'wrong-error-class',
        facts: { expected: 'parser', actual: 'binder or catalog' },
        subject: 'error parser 42000: Parser Error: no',
      },
      ['SELEC 1'],
    ],
    // Crashes and hangs.
    ['The server closes the connection at COMMIT', CRASH, ['DROP TABLE t', 'COMMIT']],
    ['The server crashes at COMMIT after DROP TABLE t', CRASH, ['DROP TABLE t', 'COMMIT'], DIED],
    [
      'The server crashes after DROP TABLE t',
      CRASH,
      ['DROP TABLE t', { session: OWN_SESSION, text: 'DROP SCHEMA s' }],
      DIED,
    ],
    [
      'The server crashes soon after it fails on COPY t TO STDOUT',
      CRASH,
      [{ text: 'COPY t TO STDOUT', subject: 'error io: pipe' }, 'SELECT 1'],
      DIED,
    ],
    [
      'The server closes the connection on values of type BIT, DATE',
      CRASH,
      ['SELECT b'],
      {
        ...ofValue('BIT'),
        symptoms: ['DATE', 'BIT[]'].map((type) => ({ type, description: 'lost' })),
      },
    ],
    [
      'The server closes the connection at SELECT b',
      CRASH,
      ['SELECT b'],
      { ...ofValue('BIT'), shows: ['DATE: lost'], status: 'unconfirmed' },
    ],
    [
      'The server closes the connection on parameters of type BLOB',
      CRASH,
      ['SELECT $1'],
      ofValue('BLOB', { skeleton: 'SELECT ?' }),
    ],
    ["The server does not answer SELECT 'a\\tb  c'", HANG, ["SELECT\n  'a\tb  c'"]],
    [
      'The server never finishes its response to SELECT 1',
      { ...HANG, subject: describeOutcome(lateAnswer({ timeoutMs: 5 }, true)) },
      ['SELECT 1'],
    ],
    [
      'The response to FROM t violates the protocol',
      { ...CRASH, subject: 'unknown (connection-lost): the endpoint broke the protocol: no' },
      ['FROM t'],
    ],
    // The protocol.
    [
      'COMMIT reports success for a transaction that has failed',
      { mismatch: 'tag', code: 'wrong-tag', facts: { expected: 'ROLLBACK', actual: 'COMMIT' } },
      ['COMMIT'],
    ],
    [
      'RETURNING sends no rows',
      { mismatch: 'outcome', code: 'missing-result-set' },
      ['DELETE FROM t RETURNING c'],
    ],
    [
      'The server sends an unexpected NoData for END',
      violation("a message of type 'n' has no place here"),
      ['END'],
    ],
    [
      'The server does not answer Describe',
      violation("a message of type 'C' has no place here", 'Describe'),
      ['END'],
    ],
    [
      'COPY FROM STDIN in the csv format ends before any row is sent',
      violation("a message of type 'Z' has no place here"),
      ['COPY t FROM STDIN (FORMAT CSV)'],
    ],
    [
      'A statement in a pipeline gets no response to its Execute',
      violation("a message of type '1' has no place here"),
      [{ text: 'SELECT 1; SELECT 2', delivery: 'pipeline' }],
    ],
    [
      'The server sends an unexpected ParameterDescription for END',
      violation("a message of type 't' has no place here", 'Describe'),
      ['END'],
    ],
    [
      'ParameterDescription has type 0 for a parameter of type 23',
      violation("a message of type 't' expects type 0 where parameters of type 23 are"),
      ['END'],
    ],
    [
      'A client that waits after Flush hangs at a BEGIN',
      HANG,
      [{ text: '-- a comment\nBEGIN', delivery: 'extended messages=PBDHE' }],
    ],
    [
      'Some values of type VARCHAR[] are unreadable in binary results',
      value('VARCHAR[]', '["a,b"]', 'not VARCHAR[] (oid 25): bytes 5b612c625d'),
      [{ text: 'FROM t', delivery: 'extended results=binary' }],
    ],
    [
      "SELECT 'ab' ~ 'a' returns true instead of false",
      value('BOOLEAN', 'false', 'not BOOLEAN (psycopg reads False): true'),
      ["SELECT 'ab' ~ 'a'"],
    ],
    [
      'A statement returns an error, but takes effect',
      state({ despite: 'failed-statement' }),
      TABLE,
    ],
    [
      'The table t should not exist',
      state({ variant: 'columns', expected: 'absent', actual: '"c" INTEGER' }),
      TABLE,
    ],
    // Causes that an experiment has confirmed.
    [
      'DETACH has no effect after a ROLLBACK',
      rowCount('0', '1'),
      ['BEGIN', 'DETACH d', 'ROLLBACK', 'FROM duckdb_databases()'],
      { diagnosis: 'an earlier DETACH has no effect' },
    ],
    [
      'SET TimeZone has no effect',
      rowCount('1', '2'),
      ["\n /* a */ SET TimeZone = 'UTC'", 'FROM t'],
      { diagnosis: 'an earlier SET has no effect' },
    ],
    [
      'An error does not abort its transaction',
      rowCount('1', '2'),
      [{ text: 'DROP TABLE u', ...REJECTED }, 'FROM t'],
      { diagnosis: 'an earlier DROP TABLE has no effect' },
    ],
    [
      'Sessions do not have a dedicated connection',
      failure('no'),
      ['ROLLBACK'],
      { diagnosis: DIAGNOSES.sharedConnection },
    ],
    // Oracles of guarantees, and custom oracles.
    [
      'Nobody has won snapshot 5',
      { ...failure('no'), summary: 'nobody has won snapshot 5' },
      ['COMMIT'],
      { oracle: 'commit-protocol' },
    ],
    [
      'An acknowledged commit is lost under injected faults',
      { mismatch: 'lost-commit', code: 'lost-update' },
      [],
      ofValue('', { shows: 'lost-commit after kill' }),
    ],
    ['The data violates an invariant', { mismatch: 'invariant', summary: LONG_QUERY }, []],
  ])('%s', (expected, given, steps, more) => {
    expect(buildTitle(build(given, steps, more))).toBe(expected)
  })
})

describe('the circumstances go below the headline', () => {
  const BINARY = { text: 'SELECT 1', delivery: 'extended results=binary' }
  const votes = [{ voter: 'the reference with its optimizers off', says: 'differs', detail: '' }]

  test.each<[string, readonly Step[], object]>([
    ['in the extended protocol with binary results', [BINARY], MINIMAL],
    ['seen in the extended protocol with binary results', [BINARY], {}],
    ['through COPY TO STDOUT', [{ text: 'SELECT 1', delivery: 'copy' }], MINIMAL],
    [
      'in the extended protocol with the messages Parse, Bind, Execute',
      [{ text: 'SELECT 1', delivery: 'extended messages=PBE' }],
      MINIMAL,
    ],
    [
      'as a prepared statement with a NULL parameter',
      [{ text: 'SELECT 1', delivery: 'prepared', hasNull: true }],
      MINIMAL,
    ],
    [
      'intermittent; in a simulated pgx 5 session',
      [{ text: 'SELECT 1', driver: 'pgx 5' }],
      { status: 'flaky' },
    ],
    ['with 2 sessions', [{ text: 'SELECT 0', session: 'b' }, 'SELECT 1'], MINIMAL],
    ['', [{ text: 'SELECT 0', session: 'b' }, 'SELECT 1'], {}],
    ['DuckDB itself returns a different result with its optimizers off', ['SELECT 1'], { votes }],
    [
      '',
      ['SELECT 1'],
      { votes: [{ voter: 'the reference again', says: 'differs', detail: 'x' }, ...votes] },
    ],
  ])('"%s"', (expected, steps, more) => {
    const finding = build(HANG, steps, more)
    expect([buildTitle(finding), describeConditions(finding)]).toEqual([
      'The server does not answer SELECT 1',
      expected,
    ])
  })

  test('a crash has the protocol mode of its statement, not of the one that noticed it', () => {
    const finding = build(CRASH, [BINARY, { text: 'SELECT 2', session: OWN_SESSION }])
    expect(describeConditions(finding)).toBe('seen in the extended protocol with binary results')
  })

  test.each<[string, Given, object]>([
    [
      'the server rewrites the statement to DETACH AS a',
      failure('no'),
      { rewritten: 'DETACH AS ${db:a}' },
    ],
    ['also at ROLLBACK', failure('no'), { seenAt: ['COMMIT', 'ROLLBACK'] }],
    [
      'cause: a prepared statement is executed twice',
      CRASH,
      { diagnosis: DIAGNOSES.executedTwice },
    ],
    [
      'psycopg reads False',
      value('BOOLEAN', 'true', 'not BOOLEAN (psycopg reads False): true'),
      {},
    ],
    [
      'n2 reports ready but is down',
      { mismatch: 'hang', code: 'ready-node-unavailable', summary: 'n2 reports ready but is down' },
      {},
    ],
    [LONG_QUERY, { mismatch: 'invariant', summary: LONG_QUERY }, {}],
  ])('%s', (expected, given, more) => {
    expect(listNotes(build(given, ['COMMIT'], more))).toEqual([expected])
  })
})

test('a statement or message that is too long for its headline is quoted below it', () => {
  const quote = (sql: string) => quoteOmitted(build(rowCount('1', '0'), [sql]))
  expect([quote(LONG_QUERY), quote('SELECT 1')]).toEqual([LONG_QUERY, ''])
  expect(quoteOmitted(build(failure(LONG_QUERY), ['COMMIT']))).toBe(LONG_QUERY)
})

describe('a headline is never clipped', () => {
  test.each(MISMATCH_CODES)(
    '%s has a sentence for any kind, and for texts of any length',
    (code) => {
      const long = 'long '.repeat(50)
      const texts = {
        variant: long,
        name: long,
        detail: long,
        expected: long,
        actual: long,
        type: long,
      }
      for (const mismatch of MISMATCH_KINDS)
        for (const facts of [{}, texts]) {
          const title = buildTitle(build({ mismatch, code, facts, summary: long }, [long]))
          expect(title).toMatch(/^[A-Z][^…]{15,79}$/)
          expect(title).not.toMatch(/undefined|long long|fails a check/)
        }
    },
  )

  test('whatever the server and the case contain', async () => {
    const text = fc.oneof(
      fc.string({ unit: 'binary' }),
      fc.lorem({ maxCount: 30 }),
      fc.constantFrom('1', 'a…', 'DATE', 'absent', 'rows'),
    )
    const sql = fc.oneof(text, fc.constantFrom(...TABLE, LONG_QUERY, 'BEGIN', 'SET a = 1; COMMIT'))
    const cell = fc.record({ expected: fc.option(text), actual: fc.option(text) })
    const facts = fc.record(
      { variant: text, name: text, detail: text, expected: text, actual: text, type: text, cell },
      { requiredKeys: [] },
    )
    const given = fc.record({
      mismatch: fc.oneof(fc.constantFrom(...MISMATCH_KINDS), text),
      code: fc.constantFrom(undefined, ...MISMATCH_CODES),
      summary: text,
      facts,
    })
    const more = fc.record(
      {
        headline: text,
        diagnosis: fc.constantFrom(...Object.values(DIAGNOSES)),
        reduced: fc.constant(MINIMAL.reduced),
        scope: fc.record({ types: fc.array(text), statements: fc.array(text) }),
        write: fc.record({ stepIndex: fc.nat(2), table: text, summary: text, kind: text, facts }),
      },
      { requiredKeys: [] },
    )
    await fc.assert(
      fc.property(given, fc.array(sql, { maxLength: 3 }), more, (one, texts, rest) => {
        const title = buildTitle(build(one, texts, rest))
        expect(title.length).toBeLessThanOrEqual(HEADLINE_LENGTH_MAX)
        expect(title).toMatch(/^[^…\p{Cc}]+$/u)
      }),
      { numRuns: 1000 },
    )
  })
})

test.each([
  ['SELECT * FROM t', true],
  ['SELECT k, t.v AS "a b" FROM ${schema}.t ORDER BY k DESC, v', true],
  ['SELECT DISTINCT c FROM t', false],
  ['SELECT c + 1 FROM t', false],
  ['SELECT c FROM t ORDER BY c LIMIT 1', false],
  ['SELECT * FROM range(3)', false],
])('whether %s only reads a table: %s', (sql, expected) => {
  expect(isPlainRead(sql)).toBe(expected)
})

test.each([
  ['COPY staged FROM STDIN', 'Table "temp.staged" not found', 'sent with the name temp.staged'],
  ['COPY temp.staged FROM STDIN', 'Table "temp.staged" not found', ''],
  ['COPY staged FROM STDIN', 'cannot open temp.db', ''],
])('the conditions of %s with the error %s name what the guard added', (sql, error, expected) => {
  expect(describeConditions(build(failure(error), [sql]))).toBe(expected)
})
