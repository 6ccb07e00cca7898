import { expect, test } from 'vitest'
import { describeOutcome } from '../../../src/compare/describe.js'
import { DIAGNOSES } from '../../../src/core/compat/diagnoses.js'
import { LOST_SINCE } from '../../../src/core/compat/findings.js'
import { FAULTS } from '../../../src/core/compat/symptoms.js'
import { OWN_SESSION } from '../../../src/core/liveness-check.js'
import { lateAnswer } from '../../../src/core/outcome.js'
import { buildHeadline } from '../../../src/report/headline/headline.js'
import type { HeadlineInput } from '../../../src/report/headline/headline-input.js'

function headline(mismatch: Partial<HeadlineInput['mismatch']>, step: object, more: object = {}) {
  const sides = { reference: '', subject: '' }
  return buildHeadline({
    mismatch: { summary: '', stepIndex: 0, ...sides, ...mismatch } as HeadlineInput['mismatch'],
    steps: [{ session: 'a', text: '', ...sides, ...step }],
    ...more,
  })
}

test('a text that clients misread is shown with its value', () => {
  const summary = '(true) became (not BOOLEAN (psycopg reads False): true)'
  const sighting = {
    skeleton: 'SELECT VARCHAR::BOOLEAN',
    types: ['BOOLEAN'],
    shows: 'BOOLEAN: misread by clients',
  }
  expect(headline({ mismatch: 'value', summary }, {}, { sighting })).toBe(
    "Clients misread BOOLEAN values: true is not PostgreSQL's spelling (psycopg reads False)",
  )
  const other = { mismatch: 'value', summary: summary.replace(': true)', ': yes)') }
  expect(headline(other, {}, { sighting })).toBe(
    'Clients misread BOOLEAN values: expected true, got yes (psycopg reads False)',
  )
})

test('a lost connection names the statement and its protocol mode', () => {
  const step = { text: 'SELECT 1', delivery: 'extended results=binary' }
  expect(headline({ mismatch: 'crash' }, step)).toBe(
    'Connection closed at SELECT 1 in the extended protocol with binary results',
  )
})

test('a finding in a driver session names the SQL that the driver sent', () => {
  const step = { driver: 'pgx 5', text: "SELECT 1\n-- in PostgreSQL's words:\nDISCARD ALL" }
  expect(headline({ mismatch: 'outcome', subject: 'error parser' }, step)).toBe(
    'Unexpected error at DISCARD ALL: parser (in a simulated pgx 5 session)',
  )
})

test('a plain table read also names the statement before it', () => {
  const sides = { session: 'a', reference: '', subject: '' }
  const steps = ['SET x = 1', 'SELECT 0 FROM t'].map((text) => ({ ...sides, text }))
  const mismatch = { mismatch: 'order', stepIndex: 1 }
  expect(headline(mismatch, {}, { steps, diagnosis: 'SET has no effect' })).toBe(
    'SET has no effect: wrong row order at SELECT 0 FROM t after SET x = 1',
  )
})

test('the wrong tag of a COMMIT that rolls back is not attributed to ROLLBACK', () => {
  const sighting = { skeleton: 'COMMIT', types: [], shows: 'ROLLBACK became COMMIT' }
  expect(headline({ mismatch: 'tag' }, { text: 'COMMIT' }, { sighting })).toBe(
    'Wrong command tag: expected ROLLBACK, got COMMIT, so clients treat a failed transaction as committed',
  )
})

test('a wrong error class is reported with its statement and message', () => {
  const mismatch = { mismatch: 'error-class', summary: 'constraint became conversion' }
  expect(headline({ ...mismatch, subject: 'error conversion: no' }, { text: 'SELECT 1' })).toBe(
    'Wrong error class at SELECT 1: expected constraint, got conversion: no',
  )
})

test('the empty statement of a driver is named', () => {
  const step = { driver: 'HikariCP 6', text: "SELECT 1\n-- in PostgreSQL's words:\n" }
  expect(headline({ mismatch: 'outcome', subject: 'error other' }, step)).toBe(
    'Unexpected error at an empty statement: other (in a simulated HikariCP 6 session)',
  )
})

test('a type that is only wrong for one function names the function', () => {
  const sighting = { types: ['BIGINT'], shows: 'BIGINT became oid 16' }
  const title = (text: string, uses: readonly string[]) =>
    headline({ mismatch: 'type' }, { text }, { sighting: { ...sighting, uses } })
  expect([title('SELECT xor(0, 0)', ['xor']), title('SELECT NULL::BIGINT', [])]).toEqual([
    'Wrong column type: expected BIGINT, got bool, at SELECT xor(0, 0)',
    'Wrong column type: expected BIGINT, got bool',
  ])
})

test('bytes that only look like a message are not reported as that message', () => {
  const summary = "the endpoint broke the protocol: a message of type '2' cannot have the length 9"
  const mismatch = { mismatch: 'protocol', summary, subject: '(bytes 32)' }
  expect(headline(mismatch, { text: "SELECT '-inf'::DATE", delivery: 'extended' })).toBe(
    "Protocol violation at SELECT '-inf'::DATE in the extended protocol: a message of type '2' cannot have the length 9",
  )
})

test('a protocol message is called by its name', () => {
  const summary = "the endpoint broke the protocol: a message of type 'n' has no place here"
  expect(headline({ mismatch: 'protocol', summary, subject: '(bytes 6e)' }, { text: 'END' })).toBe(
    'Protocol violation at END: the message NoData is not allowed here',
  )
})

test('two sessions are mentioned only if the case is minimal', () => {
  const sides = { reference: '', subject: '' }
  const steps = [
    { ...sides, session: 'a', text: 'USE m' },
    { ...sides, session: 'b', text: 'SELECT 0 FROM t' },
  ]
  const title = (minimal: boolean) =>
    headline({ mismatch: 'crash', stepIndex: 1 }, {}, { steps, reduced: { minimal } })
  expect(title(true)).toBe(`${title(false)} (with 2 sessions)`)
  expect(title(false)).toBe('Connection closed at SELECT 0 FROM t after USE m')
})

test('a text that no client is known to misread is reported as a format error', () => {
  const summary = '(0.00) became (not DECIMAL(4,2): 0E-2)'
  const sighting = { types: ['DECIMAL(4,2)'], shows: 'DECIMAL: a value became no value' }
  expect(headline({ mismatch: 'value', summary }, {}, { sighting })).toBe(
    "DECIMAL value is not in PostgreSQL's text format: expected 0.00, got 0E-2",
  )
})

test('binary bytes that do not fit the described type are not blamed on the text format', () => {
  const summary =
    '([1]) became (not INTEGER[] (oid 25): bytes 000000010000000000000017000000010000)'
  const sighting = { types: ['INTEGER[]'], shows: 'INTEGER in LIST: a value became no value' }
  expect(headline({ mismatch: 'value', summary }, {}, { sighting })).toBe(
    'Wrong binary format for INTEGER[] described as text: expected [1], got bytes 000000010000000000000017000000010000',
  )
})

test('an unreadable MAP is not named after its value type', () => {
  const summary = '({"a" => 1}) became (not MAP(VARCHAR, INTEGER): OrderedMap{a: 1})'
  const how = 'a value became no value'
  const sighting = { types: ['MAP(VARCHAR, INTEGER)'], shows: `INTEGER in MAP: ${how}` }
  const shows = [`DATE in MAP: ${how}`, `VARCHAR in MAP in LIST: ${how}`]
  expect(headline({ mismatch: 'value', summary }, {}, { sighting, shows })).toMatch(
    /^Unparsable MAP, MAP\[\] value: /,
  )
})

test('an unknown ENUM label is a wrong value, not a format error', () => {
  const summary = "(ok) became (not ENUM('ok'): OK)"
  const sighting = { types: ["ENUM('ok')"], shows: 'ENUM: a value became no value' }
  expect(headline({ mismatch: 'value', summary }, {}, { sighting })).toBe(
    'Wrong ENUM value: expected ok, got OK',
  )
})

test('a wrong value comes before its statement, which may be clipped', () => {
  const sighting = { skeleton: 'SELECT a', types: [], shows: 'INTEGER: another number' }
  const mismatch = { mismatch: 'value', summary: '(1) became (2)' }
  expect(headline(mismatch, { text: 'SELECT abs(1)' }, { sighting })).toBe(
    'Wrong INTEGER value: expected 1, got 2, at SELECT abs(1)',
  )
})

test('an empty statement is named without a driver, too', () => {
  expect(headline({ mismatch: 'hang' }, {})).toBe('No response at an empty statement')
})

test('a query in a newly opened session lists the steps before it', () => {
  const steps = [
    ...['CREATE TABLE t (c INTEGER)', 'BEGIN', 'INSERT INTO t VALUES (0)'],
    ...['-- close session a', '-- open session a', 'SELECT 0 FROM t'],
  ].map((text) => ({ session: 'a', reference: '', subject: '', text }))
  expect(headline({ mismatch: 'order', stepIndex: 5 }, {}, { steps })).toBe(
    'Wrong row order at SELECT 0 FROM t after BEGIN, INSERT, close session a, open session a',
  )
})

test('a wrong format names the statement and its protocol mode', () => {
  const mismatch = { mismatch: 'protocol', summary: 'results come as text', subject: 'text' }
  expect(headline(mismatch, { text: 'SELECT 1.50', delivery: 'extended results=binary' })).toBe(
    'Results come as text at SELECT 1.50 in the extended protocol with binary results',
  )
})

const UPDATE = { text: 'UPDATE t SET c = c + 1' }

test('a query that only reads wrong rows is not blamed for them', () => {
  const sides = { session: 'a', reference: '', subject: '' }
  const steps = [UPDATE.text, 'SELECT max(c) FROM t'].map((text) => ({ ...sides, text }))
  const write = { stepIndex: 0, table: '${schema}.t', summary: '(1) became (2)' }
  expect(headline({ mismatch: 'value', stepIndex: 1 }, {}, { steps, write })).toBe(
    'Wrong rows in t after UPDATE t SET c = c + 1: expected (1), got (2)',
  )
  const left = { stepIndex: 0, table: '${db:m2}.main.t', summary: 'the table is missing' }
  expect(headline({ mismatch: 'state', stepIndex: undefined }, UPDATE, { write: left })).toBe(
    'Table m2.main.t is missing after UPDATE t SET c = c + 1',
  )
})

test.each([
  ['state', 'rows', '2 rows 1:2', '1 rows 3:4', 'the rows of t: expected 2 rows, got 1 row'],
  ['state', 'rows', '1 rows 1:2', '1 rows 3:4', 'the rows of t: different values'],
  ['state', 'view', 'absent', 'SELECT 1', 'the view t: expected absent, got SELECT 1'],
  [
    'nodes',
    'rows',
    '2 rows 1:2',
    '0 rows ',
    'n1 and n2 differ in the rows of t: 2 rows vs. 0 rows',
  ],
] as const)(
  'a final state is reported without digests: %s, %s, %s, %s',
  (kind, of, left, right, end) => {
    const name = `${of}:\${schema}.t`
    const mismatch = {
      mismatch: kind,
      stepIndex: undefined,
      summary: `${name} differs between n1 and n2`,
      reference: `n1\n${name}: ${left}`,
      subject: `n2\n${name}: ${right}`,
    }
    expect(headline(mismatch, UPDATE).slice(-end.length)).toBe(end)
    expect(headline(mismatch, UPDATE, { reduced: { minimal: true } })).toContain(
      ' t after UPDATE t SET c = c + 1: ',
    )
  },
)

test('a wrong column name is reported with both names and its statement', () => {
  const names = { summary: 'column 2 has another name', reference: 'a', subject: 'a_1' }
  expect(headline({ mismatch: 'column-names', ...names }, { text: 'SELECT 0 a, 1 a' })).toBe(
    'Wrong column name: expected a, got a_1, at SELECT 0 a, 1 a',
  )
})

test('an oracle that checks a guarantee keeps its own summary', () => {
  const mismatch = { mismatch: 'outcome', summary: 'nobody has won snapshot 5', subject: 'error x' }
  const step = { text: 'COMMIT' }
  expect(headline(mismatch, step, { oracle: 'commit-protocol' })).toBe('Nobody has won snapshot 5')
  expect(headline(mismatch, step, { oracle: 'differential' })).toBe('Unexpected error at COMMIT: x')
})

test('two long definitions are clipped around their difference', () => {
  const view = (join: string) =>
    `node\nview:\${schema}.v: CREATE VIEW v AS SELECT ${'0, '.repeat(80)}0 FROM t ${join} JOIN u ON (0);`
  const summary = 'view:${schema}.v differs between reference and node'
  const sides = { reference: view('LEFT'), subject: view('INNER') }
  expect(headline({ mismatch: 'state', summary, ...sides }, {})).toBe(
    'Wrong final state of the view v: expected … 0 FROM t LEFT JOIN u ON (0);, got … 0 FROM t INNER JOIN u ON (0);',
  )
})

test('a wrong write is named with its protocol mode', () => {
  const write = { stepIndex: 0, table: 't', summary: '1 row became 2' }
  const step = { text: 'DELETE FROM t', delivery: 'extended' }
  expect(headline({ mismatch: 'row-count', stepIndex: 1 }, step, { write })).toBe(
    'Wrong rows in t after DELETE FROM t in the extended protocol: expected 1 row, got 2',
  )
})

test('in a batch, the write to the affected table is named', () => {
  const write = { stepIndex: 0, table: 's.file', summary: '1 row became 2' }
  const step = {
    text: 'CREATE TABLE s.file (i INT); INSERT INTO s.file_stats VALUES (4); DELETE FROM s.file',
  }
  expect(headline({ mismatch: 'row-count', stepIndex: 1 }, step, { write })).toBe(
    'Wrong rows in s.file after …; DELETE FROM s.file: expected 1 row, got 2',
  )
})

test('a wrong column count is reported with its statement', () => {
  const mismatch = { mismatch: 'type', summary: 'the number of columns differs' }
  expect(headline(mismatch, { text: 'SELECT * EXCLUDE (c) FROM (SELECT 0 c, 1)' })).toBe(
    'The number of columns differs at SELECT * EXCLUDE (c) FROM (SELECT 0 c, 1)',
  )
})

test('long column names are clipped around their difference', () => {
  const [reference, subject] = [70, 63].map((length) => `${'a'.repeat(length - 1)}z`)
  const mismatch = { mismatch: 'column-names', summary: 'column 1', reference, subject }
  expect(headline(mismatch, { text: 'SELECT 0' })).toBe(
    'Wrong column name: expected …aaaaaaaaaaaaaaaaaz, got …aaaaaaaaaaz, at SELECT 0',
  )
})

test('many long types leave room for the wrong value', () => {
  const how = 'a value became no value'
  const summary = '({"a" => 1}) became (not MAP(VARCHAR, INTEGER): OrderedMap{a: 1})'
  const sighting = {
    skeleton: 'SELECT VARCHAR::MAP',
    types: ['MAP(VARCHAR, INTEGER)'],
    shows: `INTEGER in MAP: ${how}`,
  }
  const shows = ['VARCHAR', 'STRUCT', 'DATE'].map(
    (type) => `${type} in LIST in MAP in LIST: ${how}`,
  )
  expect(headline({ mismatch: 'value', summary }, {}, { sighting, shows })).toMatch(
    /, got OrderedMap\{a: 1\}$/,
  )
})

test('an extra ReadyForQuery names the paged query before it', () => {
  const summary = "a message of type 'Z' has no place here"
  const steps = [{ text: 'FROM t', delivery: 'extended fetch=2' }, { text: 'SELECT 1' }]
  expect(
    headline({ mismatch: 'protocol', summary, subject: 'bytes 5a', stepIndex: 1 }, {}, { steps }),
  ).toBe(
    'Unexpected message after FROM t in the extended protocol with a row limit of 2: expected the next response, got ReadyForQuery',
  )
})

test.each([
  [
    { mismatch: 'crash' },
    { text: 'SELECT $1', delivery: 'extended', hasNull: true },
    {},
    'extended protocol with a NULL parameter',
  ],
  [
    { mismatch: 'crash' },
    { text: 'SELECT $1', delivery: 'extended declared=0', hasUndeclared: true },
    {},
    'extended protocol with a parameter of undeclared type (OID 0)',
  ],
  [
    { mismatch: 'value', summary: '(0) became (not INTEGER: false)' },
    { text: 'SELECT xor(0, 0)' },
    { sighting: { types: ['INTEGER'], shows: 'INTEGER: a value became no value', uses: ['xor'] } },
    'expected 0, got false, at SELECT xor(0, 0)',
  ],
  [
    {
      mismatch: 'error-class',
      summary: 'constraint became an internal error of the endpoint',
      subject: 'error internal XX000: unknown type',
    },
    { text: 'COPY t FROM STDIN' },
    {},
    'at COPY t FROM STDIN: expected constraint, got internal XX000: unknown type',
  ],
  [
    { mismatch: 'protocol', subject: '(bytes 43); Describe is not answered' },
    { text: 'SELECT 1' },
    {},
    '; no response to Describe',
  ],
] as const)(
  'the headline of %j names what its minimal case needs',
  (mismatch, step, more, expected) => {
    expect(headline(mismatch, step, more)).toContain(expected)
  },
)

test('a rejected COPY FROM STDIN option is attributed to PostgreSQL, not DuckDB', () => {
  const mismatch = { mismatch: 'outcome', subject: 'error parser: no' } as const
  expect(headline(mismatch, { text: 'COPY t FROM STDIN CSV FORCE NULL c' })).toBe(
    'Unexpected error at COPY t FROM STDIN CSV FORCE NULL c (PostgreSQL options): no',
  )
})

test.each(['BEGIN', 'CHECKPOINT'])('an error after %s names the failure before it', (first) => {
  const steps = [first, 'INSERT INTO t VALUES (NULL)', 'ROLLBACK'].map((text, at) => ({
    session: 'a',
    text,
    reference: at === 1 ? 'error constraint' : 'done',
  }))
  const mismatch = { mismatch: 'outcome', subject: 'error transaction', stepIndex: 2 } as const
  expect(headline(mismatch, {}, { steps, reduced: { minimal: true } })).toBe(
    'Unexpected error at ROLLBACK after a failed INSERT: transaction',
  )
})

const SMALLEST = { reduced: { minimal: true } }

test.each([
  ['(1 | a) became (1 | b)', 'expected a, got b'],
  ['(?"[{\\"a\\":1}]") became (?"{1}")', 'expected [{"a":1}], got {1}'],
  ['(?"NULL") became (NULL)', "expected the string 'NULL', got NULL"],
  ['(a | b) became (a)', 'expected (a | b), got a'],
])('for %s, a minimal case shows %s', (summary, shown) => {
  expect(headline({ mismatch: 'value', summary }, { text: 'FROM t' }, SMALLEST)).toBe(
    `Wrong value: ${shown}, at FROM t`,
  )
})

test('a wrong status mentions that its statement failed', () => {
  const step = { text: 'COMMIT', subject: 'error constraint' }
  expect(headline({ mismatch: 'status', summary: 'the transaction is open' }, step)).toBe(
    'Wrong transaction status after an error: got open, at COMMIT',
  )
})

test('a query that is wrong only when repeated names the statement in between', () => {
  const steps = ['SELECT max(c) FROM t', 'DELETE FROM t', 'SELECT max(c) FROM t'].map((text) => ({
    session: 'a',
    reference: '',
    subject: '',
    text,
  }))
  expect(headline({ mismatch: 'hang', stepIndex: 2 }, {}, { steps, ...SMALLEST })).toBe(
    'No response at a repeated SELECT max(c) FROM t after DELETE FROM t',
  )
})

test('a clipped batch still shows its number of statements', () => {
  const text = `SELECT ${'1, '.repeat(30)}1; SELECT 2`
  expect(headline({ mismatch: 'hang' }, { text }, SMALLEST)).toContain(
    'at 2 statements in one batch: ',
  )
})

test('a wrong tag does not list differences of other kinds as statements', () => {
  const sighting = { skeleton: '', types: [], shows: 'CREATE TABLE became BEGIN' }
  const shows = ['UPDATE n became BEGIN', 'I (idle) became T (open)', 'BIGINT: another value']
  expect(headline({ mismatch: 'tag' }, {}, { sighting, shows })).toBe(
    'Wrong command tag: expected CREATE TABLE, UPDATE, got BEGIN',
  )
})

test.each([
  ['value', FAULTS.rawBytes, 'Wrong UUID format: expected text, got raw bytes'],
  ['value', FAULTS.unquotedElements, 'Missing quotes around an array element'],
  ['protocol', FAULTS.continuesAfterError, 'Extra messages after an error'],
])('a %s mismatch describes the bug pattern "%s"', (mismatch, fault, words) => {
  const sighting = { skeleton: '', types: ['UUID'], shows: 'UUID: another text', fault }
  expect(headline({ mismatch, subject: 'bytes 31' }, {}, { sighting })).toContain(words)
})

test.each([
  ['SELECT VARCHAR::BIT', '; also with values of type DATE, DECIMAL'],
  ['SELECT ?', '; with parameters of type BIT, DATE, DECIMAL'],
  ['SELECT INTEGER UNION ALL SELECT INTEGER', ''],
])('other types are listed only for a single-value query: %s', (skeleton, reach) => {
  const shows = ['BIT', 'DATE', 'DECIMAL(4,1)', 'DECIMAL(9,4)'].map((type) => `${type}: fewer rows`)
  const more = { sighting: { skeleton, types: ['BIT'], shows: 'fewer rows' }, shows }
  const mismatch = { mismatch: 'row-count', summary: 'the reference has 1 row, the subject 0' }
  expect(headline(mismatch, { text: skeleton }, more)).toBe(
    `Wrong row count: expected 1 row, got 0, at ${skeleton}${reach}`,
  )
})

test.each([
  ['copy', ' through COPY TO STDOUT'],
  ['prepared params=binary', ' as a prepared statement with binary parameters'],
  ['pipeline sync=each', ' in a pipeline with a Sync after each statement'],
  ['simple cancel=50', ' with a cancel request'],
  ['extended messages=PBE', ' in the extended protocol with the messages Parse, Bind, Execute'],
])('the protocol mode %s is spelled out', (delivery, words) => {
  expect(headline({ mismatch: 'hang' }, { text: 'SELECT 1', delivery })).toBe(
    `No response at SELECT 1${words}`,
  )
})

test("the server's error message is quoted, even before a closed connection", () => {
  const error = 'error other without SQLSTATE: index: out of range'
  expect(headline({ mismatch: 'outcome', subject: error }, { text: ';' })).toBe(
    'Unexpected error at an empty statement: index: out of range',
  )
  const step = { text: 'SELECT 1', subject: `${error}; unknown (connection-lost): closed` }
  expect(headline({ mismatch: 'crash' }, step)).toBe(
    'Connection closed at SELECT 1, after the error: index: out of range',
  )
})

test('a statement that fails and still leaves rows is called failed', () => {
  const write = { stepIndex: 0, table: 't', summary: 'the reference has 0 rows, the subject 1' }
  const step = { text: 'INSERT INTO t VALUES (1), (1)', reference: 'error constraint' }
  expect(headline({ mismatch: 'row-count', stepIndex: 1 }, step, { write })).toBe(
    'Wrong rows in t after a failed INSERT INTO t VALUES (1), (1): expected 0 rows, got 1',
  )
})

test('a minimal statement at the end of a headline is not clipped', () => {
  const text =
    'SELECT sum(1) OVER (ORDER BY i RANGE BETWEEN 0 PRECEDING AND 1 FOLLOWING) FROM (VALUES (1)) x(i)'
  const mismatch = { mismatch: 'value', summary: '(2) became (1)' } as const
  expect(headline(mismatch, { text }, { reduced: { minimal: true } })).toContain(text)
  expect(headline(mismatch, { text })).not.toContain(text)
})

test('a hang instead of an error names its protocol mode, and that the response began', () => {
  const subject = describeOutcome(lateAnswer({ timeoutMs: 5 }, true))
  const hang = { mismatch: 'hang', reference: 'error catalog', subject }
  expect(headline(hang, { delivery: 'extended fetch=2' })).toBe(
    'Incomplete response instead of an error in the extended protocol with a row limit of 2',
  )
})

test('an error that needs a setting names it as the driver sent it', () => {
  const texts = ["SET VARIABLE a = 1\n-- in PostgreSQL's words:\nSET ROLE NONE", 'ROLLBACK']
  const steps = texts.map((text) => ({ reference: '', subject: '', driver: 'pgx 5', text }))
  const error = { mismatch: 'error-class', summary: 'transaction became internal', stepIndex: 1 }
  expect(headline(error, {}, { steps, ...SMALLEST })).toContain('at ROLLBACK after SET ROLE NONE:')
})

test('a DECIMAL with the right OID reports its lost precision', () => {
  const lost = { mismatch: 'type', summary: 'column a has another type: it has lost its precision' }
  expect(headline(lost, {}, { sighting: { shows: 'DECIMAL(9,4) became oid 1700' } })).toBe(
    'Missing precision in the column type: expected DECIMAL(9,4)',
  )
})

test('a hang instead of an error names the statement unless it is a query', () => {
  const hang = { mismatch: 'hang', reference: 'error catalog', subject: '' } as const
  expect(headline(hang, { text: 'COPY t FROM STDIN' })).toBe(
    'No response instead of an error at COPY t FROM STDIN',
  )
})

test('a flaky finding is marked as intermittent', () => {
  expect(headline({ mismatch: 'hang' }, { text: 'SELECT 1' }, { status: 'flaky' })).toBe(
    'No response at SELECT 1 (intermittent)',
  )
})

test('a tab in a string is escaped, and a line break between words becomes a space', () => {
  expect(headline({ mismatch: 'hang' }, { text: "SELECT\n  'a\tb  c'" })).toBe(
    "No response at SELECT 'a\\tb  c'",
  )
})

test('a long commit name does not crowd out the mismatch of concurrent writers', () => {
  const summary =
    'at snapshot 2 (create-table-as {"op":"w2.2"} by w2) it parts from its serial replay: the reference has 4 rows, the subject 5'
  expect(headline({ mismatch: 'row-count', summary }, { text: 'SELECT a FROM t' })).toBe(
    'Wrong row count: expected 4 rows, got 5, at SELECT a FROM t (with concurrent writers, from snapshot 2 on)',
  )
})

test('a skipped pipeline statement is not reported as a stray message', () => {
  const summary = "the endpoint broke the protocol: a message of type '1' has no place here"
  const step = { text: 'SELECT 1; SELECT 2; SELECT 3', delivery: 'pipeline' }
  const title = (subject: string) => headline({ mismatch: 'protocol', summary, subject }, step)
  expect(title('(bytes 31)')).toMatch(/^Missing response to Execute: .* in a pipeline$/)
  expect(title('(bytes 31); Bind is not answered')).toMatch(/; no response to Bind$/)
})

test('an error that needs an earlier cancel request names it', () => {
  const sides = { session: 'a', reference: '', subject: '' }
  const steps = ['-- cancel session a', 'SELECT 0'].map((text) => ({ ...sides, text }))
  const mismatch = { mismatch: 'outcome', subject: 'error interrupt: canceled', stepIndex: 1 }
  expect(headline(mismatch, {}, { steps, reduced: { minimal: true } })).toBe(
    'Unexpected error at SELECT 0 after cancel session a: canceled',
  )
})

test('a statement after a line comment does not look like part of it', () => {
  expect(headline({ mismatch: 'crash' }, { text: '-- web\nBEGIN' })).toBe(
    'Connection closed at -- web\\n BEGIN',
  )
})

test('rows that survive a ROLLBACK only after an error mention that error', () => {
  const title = (reference: string) => {
    const sides = { session: 'a', reference: 'done', subject: '' }
    const steps = [
      { ...sides, text: 'INSERT INTO t VALUES (0)', reference },
      { ...sides, text: 'ROLLBACK' },
    ]
    const write = { stepIndex: 1, table: 't', summary: 'the reference has 0 rows, the subject 1' }
    return headline({ mismatch: 'state', stepIndex: undefined }, {}, { steps, write })
  }
  expect([title('error constraint: no'), title('1 row changed')]).toEqual([
    'Wrong rows in t after an error and ROLLBACK: expected 0 rows, got 1',
    'Wrong rows in t after ROLLBACK: expected 0 rows, got 1',
  ])
})

test('an ignored cancel request is reported with its protocol mode', () => {
  const mismatch = { mismatch: 'outcome', reference: 'error interrupt: x', subject: '9 rows' }
  expect(headline(mismatch, { text: 'SELECT 1', delivery: 'extended cancel=50' })).toBe(
    'A cancel request does not stop a statement in the extended protocol',
  )
})

test('an unconfirmed crash lists no other types', () => {
  const sighting = { skeleton: 'SELECT VARCHAR::BIT', types: ['BIT'], shows: 'lost' }
  const reach = (status: string) =>
    headline({ mismatch: 'crash' }, {}, { sighting, status, shows: ['DATE: lost'] })
  expect(reach('confirmed')).toContain('also with values of type DATE')
  expect(reach('unconfirmed')).not.toContain('DATE')
})

const ofValue = (type: string, more: object) => ({
  skeleton: `SELECT VARCHAR::${type}`,
  types: [type],
  ...more,
})

test('infinity sent as an unparsable year is a wrong value, listed with all affected types', () => {
  const summary = '(infinity) became (not TIMESTAMP_MS: 292278994-08-17 07:12:55.807)'
  const shown = 'TIMESTAMP_MS: infinity became no value'
  const sighting = ofValue('TIMESTAMP_MS', { shows: shown, fault: FAULTS.finiteInfinity })
  const shows = ['DATE: infinity became a moment', 'TIME: a value became no value']
  expect(headline({ mismatch: 'value', summary }, {}, { sighting, shows })).toBe(
    'Wrong TIMESTAMP_MS, DATE value (infinity sent as a finite value): expected infinity, got 292278994-08-17 07:12:55.807',
  )
})

test('a misspelled infinity is a format error', () => {
  const summary = '(inf) became (not DOUBLE: +Inf)'
  const sighting = ofValue('DOUBLE', { shows: 'DOUBLE: infinity became no value', fault: '+Inf' })
  const shows = ['FLOAT: infinity became no value']
  expect(headline({ mismatch: 'value', summary }, {}, { sighting, shows })).toBe(
    "DOUBLE, FLOAT value is not in PostgreSQL's text format: expected inf, got +Inf",
  )
})

test('a value that matches its reported type is not a format error', () => {
  const summary = '(0) became (not BIT: \\x07fe)'
  const sighting = ofValue('BIT', { shows: 'BIT: a value became no value' })
  const shows = ['BIT became oid 17']
  expect(headline({ mismatch: 'value', summary }, {}, { sighting, shows })).toBe(
    'BIT is described and sent as bytea: expected 0, got \\x07fe',
  )
})

test('raw bytes that were first seen in a list name the plain type, too', () => {
  const shown = { shows: 'UUID in LIST: a value became no value', fault: FAULTS.rawBytes }
  const shows = ['UUID: results are described as text and come as binary']
  const more = { sighting: ofValue('UUID[]', shown), shows }
  expect(headline({ mismatch: 'value' }, { text: 'SELECT x' }, more)).toBe(
    'Wrong UUID[], UUID format: expected text, got raw bytes, at SELECT x',
  )
})

test('a list or struct of an affected type is not listed as a further type', () => {
  const sighting = ofValue('UHUGEINT', { shows: 'fewer rows' })
  const types = ['UHUGEINT[]', 'BIT[]', 'STRUCT("a" BIT)', 'BIT', 'DATE[]']
  const shows = types.map((type) => `${type}: fewer rows`)
  expect(headline({ mismatch: 'row-count' }, {}, { sighting, shows })).toMatch(
    /; also with values of type BIT, DATE\[\]$/,
  )
})

test('an error lists the other statement kinds that had it', () => {
  const sighting = {
    skeleton: 'COMMIT',
    types: [],
    shows: 'error transaction where done was right',
  }
  const mismatch = { mismatch: 'outcome', subject: 'error transaction XX000: it is aborted' }
  const more = { sighting, seenAt: ['COMMIT', 'ROLLBACK'] }
  expect(headline(mismatch, { text: 'COMMIT' }, more)).toBe(
    'Unexpected error at COMMIT: it is aborted; also in some statements: ROLLBACK',
  )
})

test('a setting without effect is named, and no placeholder is shown', () => {
  const sides = { session: 'a', reference: '', subject: '' }
  const texts = ["SET TimeZone = 'Asia/Tokyo'", 'SELECT count(*) FROM ${db:crm}.t']
  const steps = texts.map((text) => ({ ...sides, text }))
  const more = { steps, diagnosis: 'an earlier SET has no effect' }
  expect(headline({ mismatch: 'order', stepIndex: 1 }, {}, more)).toBe(
    'An earlier SET TimeZone has no effect: wrong row order at SELECT count(*) FROM crm.t',
  )
})

test('a headline that applies to all statements lists none of them', () => {
  const sighting = { skeleton: 'SELECT i1', types: [], shows: 'unknown where error any was right' }
  const mismatch = { mismatch: 'crash', reference: 'error catalog' }
  expect(headline(mismatch, { text: 'SELECT nothing' }, { sighting, seenAt: ['INSERT'] })).toBe(
    'Connection closed instead of an error',
  )
})

test('a prepared statement that breaks after any simple query mentions that', () => {
  const sides = { session: 'a', reference: '', subject: '' }
  const prepared = { ...sides, text: 'SELECT 1', delivery: 'prepared' }
  const more = {
    steps: [prepared, { ...sides, text: 'SELECT 0' }, prepared],
    reduced: { minimal: true },
  }
  expect(headline({ mismatch: 'outcome', subject: 'error closed', stepIndex: 2 }, {}, more)).toBe(
    'Unexpected error at a repeated SELECT 1 as a prepared statement after a simple query: closed',
  )
})

test.each([
  ['COPY csv FROM STDIN', 'text'],
  ['COPY t FROM STDIN (FORMAT CSV)', 'csv'],
])('%s that the server ends immediately names its format', (text, format) => {
  const summary = "the endpoint broke the protocol: a message of type 'Z' has no place here"
  expect(headline({ mismatch: 'protocol', summary, subject: 'bytes 5a' }, { text })).toContain(
    `COPY FROM STDIN loads nothing in the ${format} format`,
  )
})

test('a type from a server that sends no modifiers is still named', () => {
  const sighting = { skeleton: '', types: [], shows: 'UUID became oid 1043 modifier 0' }
  expect(headline({ mismatch: 'type' }, {}, { sighting })).toBe(
    'Wrong column type: expected UUID, got varchar',
  )
})

test.each([
  ['c INTEGER []', 'COPY t FROM STDIN', [], ', with type INTEGER[]'],
  ['c INTEGER', 'INSERT INTO t VALUES ($1)', ['BOOLEAN'], ', with type BOOLEAN'],
  ['c INTEGER', 'COPY t FROM STDIN', [], ''],
  ['c INTEGER UNIQUE', 'COPY t FROM STDIN', [], ''],
])('a failed write names the type that it depends on: %s, %s', (column, text, types, expected) => {
  const sides = { session: 'a', reference: '', subject: '' }
  const steps = [`CREATE TABLE t (${column})`, text].map((one) => ({ ...sides, text: one }))
  const sighting = { skeleton: text.replace('$1', '?'), types, shows: '' }
  const more = { steps, sighting, reduced: { minimal: true } }
  expect(headline({ mismatch: 'outcome', subject: 'error no', stepIndex: 1 }, {}, more)).toBe(
    `Unexpected error at ${text}${expected}: no`,
  )
})

test('the list of affected types starts with one of each family', () => {
  const sighting = ofValue('DATE', { shows: 'fewer rows' })
  const types = ['TIME_NS', 'TIMESTAMP', 'TIMESTAMP_S', 'STRUCT("" BLOB)', 'INTEGER[]']
  const shows = types.map((type) => `${type}: fewer rows`)
  expect(headline({ mismatch: 'row-count' }, {}, { sighting, shows })).toMatch(
    /of type TIME_NS, unnamed STRUCT, INTEGER\[\], TIMESTAMP and 1 other$/,
  )
})

test('a bug in fixed-size arrays is not claimed for lists, which look the same in the log', () => {
  const summary = '(["", ""]) became (not VARCHAR[2]: [, ])'
  const sighting = ofValue('VARCHAR[2]', { shows: 'VARCHAR in LIST: a value became no value' })
  const shows = ['VARCHAR in LIST in LIST: a value became no value']
  expect(headline({ mismatch: 'value', summary }, {}, { sighting, shows })).toMatch(
    /^Unparsable VARCHAR\[2\] value: /,
  )
})

test('misplaced NULLs are named, unless other rows are out of order too', () => {
  const order = (reference: string, subject: string) =>
    headline(
      { mismatch: 'order', reference: `i\n${reference}`, subject: `i\n${subject}` },
      { text: 'FROM t' },
    )
  expect(order('1\n2\nNULL', 'NULL\n1\n2')).toBe(
    'Wrong NULL order: expected NULLs last, got NULLs first, at FROM t',
  )
  expect(order('NULL\n1', '1\nNULL')).toBe(
    'Wrong NULL order: expected NULLs first, got NULLs last, at FROM t',
  )
  expect(order('1\n2\nNULL', 'NULL\n2\n1')).toBe('Wrong row order at FROM t')
})

test("NULLs that sort first under DESC are described as PostgreSQL's behavior", () => {
  const mismatch = { mismatch: 'order', reference: 'i\n1\nNULL', subject: 'i\nNULL\n1' }
  expect(headline(mismatch, { text: 'FROM t ORDER BY 1 DESC' })).toBe(
    "Wrong NULL order: expected NULLs last, got NULLs first (PostgreSQL's default), at FROM t ORDER BY 1 DESC",
  )
})

test('a server crash right after an unexpected error is not blamed on the next statement', () => {
  const steps = [
    { session: 'a', text: 'COPY t TO STDOUT', reference: '1 row', subject: 'error io 58000: pipe' },
    { session: 'a', text: 'SELECT 1', reference: '1 row', subject: 'unknown' },
  ]
  const lost = (observed?: string) =>
    headline({ mismatch: 'crash', stepIndex: 1 }, {}, { steps, observed })
  expect(lost(`closed${LOST_SINCE}nothing listens`)).toBe(
    'Server went down one statement after an error at COPY t TO STDOUT: pipe',
  )
  expect(lost()).toBe('Connection closed at SELECT 1')
})

test('a type that PostgreSQL lacks is not blamed for its format', () => {
  const sent = (oid: number) =>
    headline(
      { mismatch: 'value', summary: '([1]) became (not INTERVAL[1]: [[0, 1]])' },
      { oid },
      {
        sighting: ofValue('INTERVAL[1]', {
          shows: 'INTERVAL in LIST: a value became no value',
          fault: 'JSON',
        }),
      },
    )
  expect([sent(25), sent(114)]).toEqual([
    'Unparsable INTERVAL[1] value: expected [1], got [[0, 1]]',
    'INTERVAL[1] is described and sent as json: expected [1], got [[0, 1]]',
  ])
})

test('a diagnosis claims only what its experiment showed, and no placeholder is printed', () => {
  const mismatch = { mismatch: 'outcome', subject: 'error catalog: no ${schema}' }
  expect(headline(mismatch, { text: 'ROLLBACK' }, { diagnosis: DIAGNOSES.sharedConnection })).toBe(
    'Sessions do not have a dedicated connection: unexpected error at ROLLBACK: no goldeneye_…',
  )
})

test("the server's rewrite of a statement follows even a long error", () => {
  const mismatch = { mismatch: 'outcome', subject: `error parser: ${'no '.repeat(100)}` }
  expect(headline(mismatch, { text: 'DETACH a' }, { rewritten: 'DETACH AS ${db:a}' })).toMatch(
    /^Unexpected error at DETACH a: no .*…; the server rewrites the statement to DETACH AS a$/,
  )
})

test('a driver is not claimed to send the messages of the minimal case', () => {
  const step = { driver: 'pgx 5', text: 'SELECT 1', delivery: 'extended messages=PHBE' }
  expect(headline({ mismatch: 'hang' }, step)).toBe(
    'No response at SELECT 1 in the extended protocol with the messages Parse, Flush, Bind, Execute (in a simulated pgx 5 session)',
  )
})

test('a difference that standalone DuckDB also has is not blamed on the server', () => {
  const votes = [
    { voter: 'the reference with its optimizers off', says: 'differs', detail: '' },
    { voter: 'the subject with every result in binary', says: 'differs', detail: '' },
  ]
  const order = (more: object) => headline({ mismatch: 'order' }, { text: 'FROM t' }, more)
  expect([order({ votes }), order({ votes: votes.slice(1) })]).toEqual([
    'DuckDB itself returns a different result with its optimizers off: wrong row order at FROM t',
    'Wrong row order at FROM t',
  ])
})

test('a server bug is not blamed on the driver that hit it', () => {
  const step = { driver: 'pgx 5', text: 'FROM t' }
  expect(headline({ mismatch: 'order' }, step, { diagnosis: DIAGNOSES.inherited })).toMatch(
    /^A new session/,
  )
})

test("DuckDB's own ARRAY text is identified as such", () => {
  const summary = '(["{", ""]) became (not VARCHAR[2]: [{, ])'
  const sighting = ofValue('VARCHAR[2]', {
    shows: 'VARCHAR in LIST: a value became no value',
    fault: 'JSON',
  })
  expect(headline({ mismatch: 'value', summary }, {}, { sighting })).toMatch(
    /^Unparsable VARCHAR\[2\] value \(DuckDB's text format/,
  )
})

test('a list that comes in two notations is not called a wrong value', () => {
  const mismatch = { mismatch: 'value', summary: 'sent in two ways, ({}) became ([])' }
  const sighting = { skeleton: '', types: [], shows: 'another value', fault: 'JSON' }
  expect(headline(mismatch, { text: 'FROM t' }, { sighting })).toBe(
    'Lists are sent in both PostgreSQL and DuckDB syntax: between protocol modes, expected ({}), got ([]), at FROM t',
  )
})

test('says so if an error is not delivered after a Flush', () => {
  const step = { text: 'FROM none', delivery: 'extended messages=PDHBE' }
  expect(headline({ mismatch: 'hang', reference: 'error catalog: no' }, step)).toBe(
    'Error is not sent after a Flush in the extended protocol with the messages Parse, Describe, Flush, Bind, Execute',
  )
})

/** Builds steps from lines such as `session: SQL -> result`. Both sides get the same result. */
function history(...lines: readonly string[]) {
  const steps = lines.map((line) => {
    const [, session = '', text = '', answer = 'done'] =
      /^(\w+): (.*?)(?: -> (.*))?$/.exec(line) ?? []
    return { session, text, reference: answer, subject: answer }
  })
  return { steps, stepIndex: steps.length - 1 }
}

test.each([
  [
    'Server went down after INSERT INTO t VALUES (1)',
    ['a: INSERT INTO t VALUES (1)', `${OWN_SESSION}: DROP SCHEMA s`],
    { observed: `closed${LOST_SINCE}gone` },
  ],
  [
    'Connection closed at SELECT 0 after a failed SELECT x',
    ['a: SELECT x -> error binder: no', 'a: SELECT 0'],
    { reduced: { minimal: true } },
  ],
  ['Connection closed at COMMIT', ['a: DROP TABLE t', 'a: COMMIT'], {}],
  [
    'Server went down at COMMIT after DROP TABLE t',
    ['a: DROP TABLE t', 'a: COMMIT'],
    { observed: `closed${LOST_SINCE}gone` },
  ],
])('describes a crash as: %s', (expected, lines, more) => {
  const { steps, stepIndex } = history(...lines)
  expect(headline({ mismatch: 'crash', stepIndex }, {}, { steps, ...more })).toBe(expected)
})

test('reports a failed statement without effect as a transaction that was not aborted', () => {
  const title = (answer: string) => {
    const { steps, stepIndex } = history('a: BEGIN', `a: DROP TABLE u -> ${answer}`, 'a: FROM t')
    const diagnosis = 'an earlier DROP TABLE has no effect'
    return headline({ mismatch: 'order', stepIndex }, {}, { steps, diagnosis }).split(': ')[0]
  }
  expect([title('error catalog: no'), title('done')]).toEqual([
    'An error does not abort its transaction',
    'An earlier DROP TABLE has no effect',
  ])
})

test('names the statement before a plain query with its protocol mode', () => {
  const { steps, stepIndex } = history('a: CREATE TABLE t (c INT)', 'a: SELECT 0 FROM t')
  const sent = steps.map((one, at) => (at === 0 ? { ...one, delivery: 'extended' } : one))
  const mismatch = { mismatch: 'outcome', stepIndex, subject: 'error internal XX000: ' }
  expect(headline(mismatch, {}, { steps: sent })).toBe(
    'Unexpected error at SELECT 0 FROM t after CREATE TABLE t (c INT) in the extended protocol: (no message)',
  )
})

test('blames neither protocol mode if a value differs between two', () => {
  const mismatch = {
    mismatch: 'value',
    summary: 'sent in two ways, (0) became (0.00)',
    reference: 'simple, step 1, session a on any\n0',
    subject: 'extended results=binary, step 2, session a on any\n0.00',
  }
  expect(headline(mismatch, { text: 'FROM t' })).toBe(
    'Value depends on the protocol mode: 0 in a simple query, 0.00 in the extended protocol with binary results, at FROM t',
  )
})

test('does not describe a UNION with a NULL member as text', () => {
  const mismatch = { mismatch: 'value', summary: '(?"NULL") became (NULL)' }
  const sighting = { skeleton: '', types: [], shows: 'UNION: a value became NULL' }
  expect(headline(mismatch, { text: 'FROM t' }, { sighting, ...SMALLEST })).toBe(
    'Wrong UNION value: expected a UNION with a NULL member, got NULL, at FROM t',
  )
})

test("adds the protocol mode that the minimal case needs to an oracle's own summary", () => {
  const title = (delivery: string | undefined, more: object) =>
    headline(
      { mismatch: 'tag', summary: 'it lies' },
      { text: 'COMMIT', delivery },
      { oracle: 'commit-protocol', ...more },
    )
  expect(title('prepared', SMALLEST)).toBe('It lies, at COMMIT as a prepared statement')
  expect([title('prepared', {}), title(undefined, SMALLEST)]).toEqual(['It lies', 'It lies'])
})

test.each(['lost-update', undefined])(
  'a commit that is lost in a failover is called data loss (code %s)',
  (code) => {
    const summary =
      'one of two transactions is overwritten by the other, which has not seen it: a and b'
    const mismatch = { mismatch: 'lost-commit', code, summary }
    const showing = (shows: string) =>
      headline(mismatch, {}, { oracle: 'isolation', sighting: { skeleton: '', types: [], shows } })
    expect(showing('lost-commit after stop-replication, kill')).toBe(
      'Data loss under injected faults (stop-replication, kill): an acknowledged commit is lost, and a later transaction uses the old value',
    )
    expect(showing('lost-commit')).toBe(summary.replace('one', 'One'))
  },
)
