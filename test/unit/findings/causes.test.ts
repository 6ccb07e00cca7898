import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import { Causes } from '../../../src/findings/causes.js'
import type { CaseDifference } from '../../../src/findings/differences.js'
import {
  type DifferenceKey,
  differenceKeyOf,
} from '../../../src/findings/identity/difference-key.js'
import { NO_RESULT } from '../../../src/findings/identity/difference-pattern.js'
import type { Finding } from '../../../src/findings/investigate/finding.js'
import { RIGHT_ROWS } from '../../../src/findings/investigate/wrong-write.js'
import { unanswered } from '../../../src/findings/unanswered.js'
import { DIAGNOSES, RAW_BYTES } from '../../../src/model/diagnoses.js'
import type { Evidence } from '../../../src/model/history.js'
import type { Outcome } from '../../../src/model/outcome.js'
import { statementsOf } from '../../../src/model/plan.js'
import { statement } from '../../../src/model/statement.js'
import type { Mismatch } from '../../../src/model/verdict.js'
import { isOfOneValue } from '../../../src/sql/one-value.js'
import { skeleton } from '../../../src/sql/skeleton.js'

/** A query that the reference answers with a column of this type, and the subject never. */
function hang(sql: string, type: string, answer?: Outcome): CaseDifference {
  const target = { name: '', version: '', profile: '', address: '', nodes: [] }
  const at = { stepIndex: 0, session: 'a', invokedNs: 0n, completedNs: 0n, status: undefined }
  const history = (outcome: Outcome) => ({
    target,
    records: [{ ...at, outcomes: [outcome] }],
    state: [],
  })
  const columns = [{ name: 'v', type: { kind: 'duckdb', name: type } }] as const
  const evidence: Evidence = {
    plan: {
      sessions: [],
      steps: [{ kind: 'statement', session: 'a', statement: statement(sql) }],
      features: [],
    },
    reference: history({ kind: 'rows', columns, rows: [['1']] }),
    subject: history(answer ?? { kind: 'unknown', reason: 'timeout', detail: '' }),
  }
  const mismatch: Mismatch = {
    kind: 'mismatch',
    mismatch: 'hang',
    stepIndex: 0,
    summary: 'no answer',
    reference: '',
    subject: '',
    ignored: [],
  }
  const key = differenceKeyOf('differential', mismatch, { evidence, types: new Map() })
  return { oracle: unanswered, mismatch, evidence, key, known: undefined, match: undefined }
}

test('values of several types that are never answered are one finding', () => {
  const causes = new Causes()
  const ids = ['TIME', 'DATE[]'].map((type) => {
    const { key, evidence } = hang(`SELECT 'x'::${type}`, type)
    const { plan } = evidence
    const finding = { id: `GE-${type}`, status: 'confirmed', case: { header: {}, plan } } as Finding
    return causes.add(finding, key, key)
  })
  expect(ids).toEqual(['GE-TIME', 'GE-TIME'])
})

test('a value that is never answered explains every query with a column of its type', () => {
  const causes = new Causes()
  const first = hang("SELECT CAST('infinity' AS TIMESTAMP_S)", 'TIMESTAMP_S')
  const { plan } = first.evidence
  const finding = { id: 'GE-1', status: 'confirmed', case: { header: {}, plan } } as Finding
  causes.add(finding, first.key, first.key)
  expect(causes.explaining(hang('SELECT c FROM t', 'TIMESTAMP_S'))).toBe('GE-1')
  expect(causes.explaining(hang('SELECT c FROM t', 'INTEGER'))).toBeUndefined()
})

test('a fault that looks like an earlier one only in its smallest case has the same cause', () => {
  const causes = new Causes()
  const ids = ['INTEGER', 'VARCHAR'].map((type) => {
    const { key, evidence } = hang(`SELECT c${type} FROM t`, type)
    const { plan } = evidence
    const finding = { id: `GE-${type}`, status: 'confirmed', case: { header: {}, plan } } as Finding
    const smallest = { ...key, kind: 'protocol', shows: 'binary where text was asked' } as const
    return causes.add(finding, { ...key, shows: type }, smallest)
  })
  expect(ids).toEqual(['GE-INTEGER', 'GE-INTEGER'])
})

test('another type that is never answered is new beside a baseline, and else has the same cause', () => {
  const causes = new Causes()
  const first = hang("SELECT 'x'::TIME", 'TIME')
  const { plan } = first.evidence
  const finding = { id: 'GE-1', status: 'confirmed', case: { header: {}, plan } } as Finding
  causes.add(finding, first.key, first.key)
  const other = hang("SELECT 'x'::UUID", 'UUID')
  expect(causes.explaining(other, true)).toBeUndefined()
  expect(causes.explaining(other)).toBe('GE-1')
})

test('beside a baseline, a broken invariant explains the same in any case, and a lost commit does not', () => {
  const isExplained = (kind: 'invariant' | 'lost-commit') => {
    const [first, other] = ['SELECT a', 'SELECT max(b) FROM t'].map((sql) => {
      const seen = hang(sql, 'INTEGER')
      return { ...seen, key: { ...seen.key, kind, shows: kind } }
    }) as [CaseDifference, CaseDifference]
    const causes = new Causes()
    const small = { header: {}, plan: first.evidence.plan }
    causes.add({ id: 'GE-1', status: 'confirmed', case: small }, first.key, first.key)
    return [true, false].map((isNarrow) => causes.explaining(other, isNarrow) !== undefined)
  }
  expect(isExplained('invariant')).toEqual([true, true])
  expect(isExplained('lost-commit')).toEqual([false, true])
})

/** The cause of each of these findings, which are added in turn: the text of its case, and how it differs. */
function causesOf(
  ...all: readonly (readonly [string, Partial<DifferenceKey>, minimal?: boolean])[]
) {
  const causes = new Causes()
  return all.map(([text, how, minimal = true], at) => {
    const small = parseCase(text, 'a.sql')
    const { sql } = statementsOf(small.plan).at(-1) ?? statement('')
    const plain = {
      oracle: 'differential',
      kind: 'value',
      shows: `shown ${at}`,
      types: [],
    } as const
    const key = { ...plain, skeleton: skeleton(sql), ...how }
    const finding = {
      id: `${at}`,
      status: 'confirmed',
      case: small,
      reduction: { minimal },
    } as const
    return Number(causes.add(finding, key, key))
  })
}

const TABLE = 'CREATE TABLE t (c INTEGER);'

test('a case that was not reduced is not explained by a type that it has by chance', () => {
  const large = `${TABLE} INSERT INTO t SELECT true::BOOLEAN UNION SELECT 1; SELECT max(c) FROM t;`
  const lost = [large, { kind: 'row-count' }, false] as const
  expect(causesOf(['SELECT 1::BOOLEAN;', {}], lost)).toEqual([0, 1])
  expect(causesOf(['SELECT 0 UNION SELECT 0;', {}], lost)).toEqual([0, 0])
})

test('a case that was not reduced goes with the last finding that looked alike, and proves nothing of others', () => {
  const error = { kind: 'outcome', shows: 'error internal where rows was right' } as const
  const large = (call: string) => [`SELECT ${call}(0), 1 + 1;`, error, false] as const
  const small = (call: string) => [`SELECT ${call}(0);`, error] as const
  const all = [small('max'), large('abs'), large('sign'), large('avg'), small('min')]
  expect(causesOf(...all)).toEqual([0, 0, 0, 0, 4])
  const other = ['SELECT abs(0), 1 + 1;', { kind: 'outcome' }, false] as const
  expect(causesOf(small('max'), other)).toEqual([0, 1])
})

test("a statement that is never answered looks the same where the reference's rows cannot be read", () => {
  const late = (right: string) =>
    ({ kind: 'hang', shows: `unknown timeout where ${right} was right` }) as const
  const large = [`${TABLE} SELECT c FROM t;`, late('error not-sent'), false] as const
  expect(causesOf(["SELECT 'infinity'::TIMESTAMP_S;", late('rows')], large)).toEqual([0, 0])
})

test('a fault of COPY does not explain another statement on the same table', () => {
  const error = { kind: 'outcome' } as const
  const texts = [`${TABLE} COPY t TO STDOUT;`, `${TABLE} BEGIN; COMMIT;`]
  expect(causesOf(...texts.map((text) => [text, error] as const))).toEqual([0, 1])
})

test('a way of sending is the same cause in a prepared statement, and in whichever order', () => {
  const wide = '-- @delivery prepared results=binary\nSELECT sum(0);'
  const narrow = '-- @delivery extended results=binary\nSELECT 0;'
  expect(causesOf([narrow, {}], [wide, {}])).toEqual([0, 0])
  expect(causesOf([wide, {}], [narrow, {}])).toEqual([0, 0])
  expect(causesOf([wide, {}], ['-- @delivery extended\nSELECT 0;', {}])).toEqual([0, 1])
})

test('values that cannot be read in binary or in COPY are one cause, and in text one for each type', () => {
  const both = (way: string) =>
    causesOf(
      ...['DATE', 'UUID'].map(
        (type) =>
          [`${way}SELECT NULL::${type};`, { shows: `${type}: a value became no value` }] as const,
      ),
    )
  expect(['-- @delivery extended results=binary\n', '-- @delivery copy\n', ''].map(both)).toEqual([
    [0, 0],
    [0, 0],
    [0, 1],
  ])
})

test('an endpoint that closes the connection at errors does so at its own, and may still fail at a result', () => {
  const closed = (right: string) =>
    ({ kind: 'crash', shows: `unknown connection-lost where ${right} was right` }) as const
  expect(
    causesOf(
      ['SELECT 0 FROM none;', closed('error catalog')],
      [`${TABLE} COPY t TO STDOUT;`, closed('done')],
      ['SELECT 1::HUGEINT;', closed('rows')],
    ),
  ).toEqual([0, 0, 2])
})

test('an endpoint that holds errors back does so at its own, and may still hang where no Flush is sent', () => {
  const silent = (right: string) =>
    ({ kind: 'hang', shows: `unknown timeout where ${right} was right` }) as const
  expect(
    causesOf(
      ['-- @delivery extended messages=PDHBE\nSELECT 0 FROM none;', silent('error catalog')],
      ["-- @delivery extended fetch=2\nSELECT '0'::BIT;", silent('rows')],
      [`${TABLE}\n-- @delivery extended\nCOPY t FROM STDIN;`, silent('done')],
      [`${TABLE}\n-- @delivery extended\nCHECKPOINT;`, silent('done')],
    ),
  ).toEqual([0, 0, 0, 3])
})

test('an error without a name in it is one cause, in place of rows and of another error', () => {
  const undue = ['COMMIT;', { kind: 'outcome', change: 'an error: it is aborted' }] as const
  const other = (message: string) =>
    ['DROP TABLE t;', { kind: 'error-class', change: `another error: ${message}` }] as const
  expect(causesOf(undue, other('it is aborted'), other('it is full'))).toEqual([0, 0, 2])
})

test('errors with other messages are other causes, although they need the same way of sending or the same operator', () => {
  const failed = (text: string, message: string) =>
    [text, { kind: 'outcome', change: `an error: ${message}` }] as const
  const prepared = (sql: string) => `-- @delivery prepared\n${sql};`
  expect(
    causesOf(
      failed(prepared('SELECT 0 FROM range(0)'), 'no table functions'),
      failed(prepared("SELECT 'a' FROM range(0)"), 'cannot bind ...'),
      failed(prepared("SELECT 'b', 0 FROM range(0)"), 'cannot bind ...'),
      failed('SELECT 0 % 1;', 'no modulo'),
      failed('SELECT abs(0) % 1;', 'no abs'),
    ),
  ).toEqual([0, 1, 1, 3, 4])
})

test('a refused statement does not explain another error of the same class after it has succeeded', () => {
  const shows = 'error internal where done was right'
  const failed = (text: string, message: string) =>
    [text, { kind: 'outcome', shows, change: `an error: ${message}` }] as const
  expect(
    causesOf(failed('SET a = 0;', 'invalid SET'), failed('SET b = 0; BEGIN;', 'nil pointer')),
  ).toEqual([0, 1])
})

test('a fault at an empty statement says nothing of other statements that are sent in the same way', () => {
  const extended = (sql: string) =>
    [`-- @delivery extended\n-- @batch\n${sql}\n-- @end\n`, { kind: 'hang' }] as const
  expect(causesOf(extended(';'), extended('CHECKPOINT'), extended(';;'))).toEqual([0, 1, 0])
})

test('a way of sending that fails for an INTEGER does not explain a type that cannot be sent', () => {
  const refused = (way: string, value: string, type: string) =>
    [
      `-- @delivery extended ${way}\nSELECT ${value};`,
      { kind: 'outcome', shows: 'error internal where rows was right', types: [type] },
    ] as const
  const unsent = (type: string) => refused('results=binary', `'0'::${type}`, type)
  expect(
    causesOf(refused('messages=PDHBE', '0', 'INTEGER'), unsent('BIT'), unsent('UHUGEINT')),
  ).toEqual([0, 1, 1])
})

test('a failed transaction that is answered as committed is one cause in the words of any oracle', () => {
  const tag = (shows: string) => ['SELECT 0 + 1;', { kind: 'tag', shows, uses: ['+'] }] as const
  const all = [
    'ROLLBACK, behind error x became COMMIT',
    'ROLLBACK became COMMIT',
    'SELECT became SET',
  ]
  expect(causesOf(...all.map(tag))).toEqual([0, 0, 2])
})

test('a statement that fails does not explain an error after it has succeeded', () => {
  const error = { kind: 'outcome' } as const
  const texts = ['SET a = 0;', `${TABLE} SET b = 0;`, 'SET c = 0; BEGIN;']
  expect(causesOf(...texts.map((text) => [text, error] as const))).toEqual([0, 0, 2])
})

test('a wrong type in a case that was not reduced goes with a wrong function of its last statement', () => {
  const wide = (call: string) =>
    [`${TABLE} SELECT xor(1, 1); SELECT ${call}, abs(c) FROM t;`, { kind: 'type' }, false] as const
  const wrong = ['SELECT xor(0, 0);', { uses: ['xor'] }] as const
  expect(causesOf(wrong, wide('xor(c, c)'))).toEqual([0, 0])
  expect(causesOf(wrong, wide('sign(c)'))).toEqual([0, 1])
})

test('a text whose last statement fails closes the connection as any error does, although statements are left out, too', () => {
  const batch = (text: string) => `-- @batch\n${text}\n-- @end\n;`
  const shows = 'unknown connection-lost where rows was right'
  expect(
    causesOf(
      [batch('SELECT 0; SELECT 0'), { kind: 'outcome', shows: 'nothing where rows was right' }],
      ['SELECT 0 FROM none;', { kind: 'crash', shows: shows.replace('rows', 'error catalog') }],
      [
        batch('SELECT 0; SELECT 0 FROM t'),
        { kind: 'crash', shows, change: 'no error any more: no t' },
      ],
    ),
  ).toEqual([0, 1, 1])
})

test('what needs several statements in one text follows from those that are left out', () => {
  const batch = (text: string) => `-- @batch\n${text}\n-- @end\n;`
  expect(
    causesOf(
      [batch('SELECT 0; SELECT 0'), { kind: 'outcome', shows: 'nothing where rows was right' }],
      [`BEGIN;\n${batch('SELECT 0; COMMIT')}`, { kind: 'status' }],
      ['BEGIN; BEGIN;', { kind: 'status' }],
    ),
  ).toEqual([0, 0, 2])
})

test('a fault of UPDATE is one cause on any columns, with RETURNING or without', () => {
  const update = (types: string, end: string) =>
    [`CREATE TABLE t (${types}); UPDATE t SET c = 0, d = 0 ${end};`, {}] as const
  expect(
    causesOf(
      update('c VARCHAR, d INTEGER', 'RETURNING c'),
      update('c INTEGER, d INTEGER', '; SELECT c FROM t'),
      update('c BIGINT, d BIGINT', '; SELECT c FROM t'),
    ),
  ).toEqual([0, 0, 0])
})

test('a fault of an operator is one cause in whichever statement, and that of another operator a second', () => {
  const rows = { kind: 'affected-rows' } as const
  expect(
    causesOf(
      ['CREATE TABLE t (c INTEGER CHECK (0 > 0));', { kind: 'state' }],
      [`${TABLE} DELETE FROM t WHERE c > 0;`, rows],
      [`${TABLE} UPDATE t SET c = 0 WHERE c > 0;`, rows],
      [`${TABLE} DELETE FROM t WHERE c <= 0;`, rows],
    ),
  ).toEqual([0, 0, 0, 3])
})

test('an operator that is a word is one cause in a query, a join and an UPDATE', () => {
  const texts = [
    'SELECT 0 WHERE NOT EXISTS (SELECT 0 WHERE NULL IS NULL);',
    `${TABLE} UPDATE t SET c = 0 WHERE NULL IS NULL;`,
    `${TABLE} SELECT x.c FROM t LEFT JOIN t x ON NULL IS NULL;`,
    "SELECT 0 WHERE 'a' LIKE 'a';",
  ]
  expect(causesOf(...texts.map((text) => [text, {}] as const))).toEqual([0, 0, 0, 3])
})

test('what only makes rows and shows them does not tell two causes apart', () => {
  const paged = (from: string) =>
    [`-- @delivery extended fetch=2\nSELECT ${from};`, { kind: 'row-count' }] as const
  expect(
    causesOf(
      paged('0 FROM range(3)'),
      paged('sum(0) FROM generate_series(2)'),
      paged('0 FROM (VALUES (0)) x(c)'),
    ),
  ).toEqual([0, 0, 0])
})

/** A wrong value in the only column of a query. */
function wrong(type: string, how: string, way = '') {
  const text = `${way && `-- @delivery ${way}\n`}SELECT '1'::${type};`
  return [text, { types: [type], shows: `${type}: ${how}` }] as const
}

test('a wrong spelling of a type explains neither its binary form, nor another column, nor lost rows', () => {
  const both = "SELECT '1'::FLOAT, '1'::UUID;"
  expect(
    causesOf(
      wrong('FLOAT', 'misread by clients'),
      wrong('FLOAT', 'a value became no value'),
      wrong('FLOAT', 'another number', 'extended results=binary'),
      [both, { types: ['FLOAT', 'UUID'], shows: 'UUID: another text' }],
      ["SELECT '1'::FLOAT UNION SELECT 2;", { kind: 'row-count' }],
    ),
  ).toEqual([0, 0, 2, 3, 4])
})

test('an unsigned number with a sign has wrapped, and a signed one has not', () => {
  const all = [wrong('UHUGEINT', 'wrapped'), wrong('UBIGINT', 'sign'), wrong('BIGINT', 'sign')]
  expect(causesOf(...all)).toEqual([0, 0, 2])
})

test('a number that is only wrong in COPY does not explain the wrong numbers of other queries', () => {
  const copied = wrong('INTEGER', 'another number', 'copy')
  const shows = { shows: 'INTEGER: another number' }
  expect(
    causesOf(copied, ['SELECT 7 // 2;', shows], ['-- @delivery copy\nSELECT 1 + 1;', shows]),
  ).toEqual([0, 1, 0])
})

test('a row with a wrong length is one cause, however its bytes are read', () => {
  const broken = (shows: string) => ["SELECT 'é';", { kind: 'protocol', shows }] as const
  expect(
    causesOf(
      broken('a row is longer than what it holds'),
      broken('a row has a cell of n bytes'),
      broken("a message of type 'C' has no place here"),
    ),
  ).toEqual([0, 0, 2])
})

test('a commit that is lost without a fault explains one that is lost after a kill, and not the other way', () => {
  const lost = (shows: string) => ['SELECT 0;', { kind: 'lost-commit', shows }] as const
  const [plain, killed] = [lost('lost-commit'), lost('lost-commit after kill')]
  const other = ['SELECT 1, 2;', killed[1]] as const
  expect(causesOf(plain, other)).toEqual([0, 0])
  expect(causesOf(other, plain)).toEqual([0, 1])
})

test('wrong rows that come and go are one cause, whatever is left of their cases', () => {
  const causes = new Causes()
  const ids = ['SELECT max(1);', 'SELECT 1 UNION SELECT 2;'].map((text, at) => {
    const { key } = hang(text, 'INTEGER')
    const how = { ...key, kind: 'value', shows: `INTEGER: another ${at}` } as const
    const reduction = at === 0 ? { minimal: false } : undefined
    const small = parseCase(text, 'a.sql')
    return causes.add({ id: `${at}`, status: 'flaky', case: small, reduction }, how, how)
  })
  expect(ids).toEqual(['0', '0'])
  const { key } = hang('SELECT 1', 'INTEGER')
  const order = { ...key, kind: 'order' } as const
  expect([causes.fleeting(order), causes.fleeting(key)]).toEqual(['0', undefined])
  const always = (id: string, minimal: boolean) => {
    const small = parseCase(`SELECT ${id}(1);`, 'a.sql')
    const how = { ...order, skeleton: id, shows: id }
    return causes.add({ id, status: 'confirmed', case: small, reduction: { minimal } }, how, how)
  }
  expect([always('abs', false), always('sign', true)]).toEqual(['0', 'sign'])
})

/** The causes of smallest cases whose last step only reads what the one before it has left. */
function causesOfWrites(causes: Causes, kind: DifferenceKey['kind'], ...texts: readonly string[]) {
  return texts.map((text, at) => {
    const small = parseCase(text, 'a.sql')
    const key = { oracle: 'state', kind, shows: `shown ${at}`, types: [], skeleton: skeleton(text) }
    const write = { stepIndex: small.plan.steps.length - 2 }
    const found = { id: `${at}`, case: small, reduction: { minimal: true }, write }
    return Number(causes.add({ ...found, status: 'confirmed' }, key, key))
  })
}

const INSERT = `${TABLE} INSERT INTO t VALUES (0);`
const MORE = 'INSERT INTO t VALUES (0);'.repeat(2)

test('a wrong write is one cause, whichever query reads its rows', () => {
  const [afterUpdate, counted, summed, deleted] = [
    `${TABLE} UPDATE t SET c = 0; INSERT INTO t VALUES (0); SELECT 0 FROM t;`,
    `${INSERT} ${MORE} SELECT count() FROM t;`,
    `${INSERT} ${MORE} SELECT sum(1) FROM t;`,
    `${INSERT} DELETE FROM t; SELECT 0 FROM t;`,
  ] as const
  const of = (...texts: string[]) => causesOfWrites(new Causes(), 'value', ...texts)
  expect(of(afterUpdate, counted, summed, deleted)).toEqual([0, 0, 0, 0])
  expect(of(deleted, counted)).toEqual([0, 1])
  const empty = "CREATE TABLE t (c VARCHAR); INSERT INTO t VALUES (''); SELECT c FROM t;"
  expect(of(empty, deleted)).toEqual([0, 1])
})

test('the delivery of a wrong write says nothing where its case was not reduced', () => {
  const causes = new Causes()
  const large = parseCase(`${INSERT} BEGIN;\n-- @delivery extended\nCOMMIT;`, 'a.sql')
  const key = { oracle: 'state', kind: 'invariant', shows: '', types: [], skeleton: '' } as const
  const found = { id: '7', case: large, reduction: { minimal: false }, write: { stepIndex: 3 } }
  causes.add({ ...found, status: 'confirmed' }, key, key)
  expect(causesOfWrites(causes, 'value', `${INSERT} BEGIN; COMMIT; SELECT c FROM t;`)).toEqual([7])
})

test('nodes that differ after a plain write are not looked into again, and after a certain function they are', () => {
  const explains = (text: string) => {
    const causes = new Causes()
    causesOfWrites(causes, 'nodes', `${text} SELECT 0;`)
    const other = hang('MERGE INTO u USING v ON true WHEN MATCHED THEN DELETE', 'INTEGER')
    const seen = (kind: DifferenceKey['kind'], isBaseline = false) =>
      causes.explaining({ ...other, key: { ...other.key, kind, shows: 'shown 0' } }, isBaseline)
    expect(seen('nodes', true)).toBeUndefined()
    return [seen('nodes'), seen('state')]
  }
  expect(explains(INSERT)).toEqual(['0', undefined])
  expect(explains(`${TABLE} INSERT INTO t SELECT txid_current();`)).toEqual([undefined, undefined])
})

test('an unexpected NoData and an unexpected RowDescription are one cause', () => {
  const broken = (type: string) =>
    [
      'SELECT 0;',
      { kind: 'protocol', shows: `a message of type '${type}' has no place here` },
    ] as const
  expect(causesOf(broken('T'), broken('n'), broken('C'))).toEqual([0, 0, 2])
})

test('a type that is described as another one and cannot be read in binary is one cause', () => {
  const described = [
    '-- @delivery extended\nSELECT NULL::DATE;',
    { kind: 'type', types: ['DATE'], shows: 'DATE became oid 1114' },
  ] as const
  const unreadable = wrong('DATE', 'a value became no value', 'extended results=binary')
  expect(causesOf(unreadable, described)).toEqual([0, 0])
})

test('an error that aborts its transaction is one cause in the words of any oracle', () => {
  const status = (text: string, change: string) => [text, { kind: 'status', change }] as const
  const aborts = 'an error now aborts its transaction'
  expect(
    causesOf(
      status('BEGIN; SELECT 0 FROM none LIMIT 1;', aborts),
      status('BEGIN; SELECT none();', aborts),
      status('SAVEPOINT s;', 'another state of the transaction'),
    ),
  ).toEqual([0, 0, 2])
})

test('a wrong SQLSTATE is one cause, whatever else differs in its text', () => {
  const wrongCode = (text: string) =>
    [text, { kind: 'error-class', fault: 'SQLSTATE XX000' }] as const
  expect(causesOf(wrongCode('SELECT 0 FROM none;'), wrongCode('BEGIN; COMMIT;'))).toEqual([0, 0])
})

test('a list that was not reduced has the cause of any special value in it', () => {
  const value = (text: string, type: string) =>
    [`SELECT '${text}'::${type};`, { types: [type] }] as const
  expect(causesOf(value('inf', 'DOUBLE'), value('[nan, inf]', 'FLOAT[]'))).toEqual([0, 0])
})

test('an error behind a wrong definition follows from it, unless it is one of the parser', () => {
  const keyed = 'CREATE TABLE t (c INTEGER PRIMARY KEY);'
  const replace = 'INSERT OR REPLACE INTO t VALUES (0);'
  const after = (text: string, errorClass: string, minimal = true) => {
    const shows = `error ${errorClass} where done was right`
    return causesOf([keyed, { kind: 'state' }], [text, { kind: 'outcome', shows }, minimal])
  }
  expect(after(`${keyed} ${replace}`, 'binder')).toEqual([0, 0])
  expect(after(`${keyed} ${replace}`, 'parser')).toEqual([0, 1])
  expect(after(`${keyed} ${replace}`, 'binder', false)).toEqual([0, 1])
  expect(after(`${TABLE} ${replace}`, 'binder')).toEqual([0, 1])
  expect(after(keyed, 'binder')).toEqual([0, 1])
})

test('an error does not follow from a wrong query, nor from rows that any table loses', () => {
  const error = { kind: 'outcome', shows: 'error catalog where done was right' } as const
  const plain = `${TABLE} INSERT INTO t VALUES (0);`
  expect(causesOf([plain, { kind: 'state' }], [`${plain} DROP TABLE t;`, error])).toEqual([0, 1])
  const query = 'SELECT 0 UNION SELECT 0;'
  const view = `CREATE VIEW w AS ${query} DROP VIEW w;`
  expect(causesOf([query, { kind: 'row-count' }], [view, error])).toEqual([0, 1])
})

test('raw bytes in place of text are one cause in every type, however they are noticed', () => {
  const raw = (type: string, how: Partial<DifferenceKey>) =>
    [`SELECT 'x'::${type};`, { types: [type], ...how }] as const
  const all = [
    raw('BLOB[]', { fault: RAW_BYTES }),
    raw('UUID', { fault: RAW_BYTES }),
    raw('BLOB', { kind: 'protocol', shows: 'a row has text in column n that is not UTF-8' }),
    raw('BLOB', { kind: 'protocol', shows: 'results are described as text and come as binary' }),
    raw('DATE', { fault: 'nTn:n:nZ' }),
  ]
  expect(causesOf(...all)).toEqual([0, 0, 0, 0, 4])
})

test('24:00:00 is one cause in every type of time', () => {
  const at = (type: string, value: string) =>
    [`SELECT '${value}'::${type};`, { types: [type] }] as const
  expect(
    causesOf(at('TIMETZ', '24:00:00'), at('TIME', '24:00:00'), at('TIME_NS', '01:00:00')),
  ).toEqual([0, 0, 2])
})

test.each([
  ['two sessions', 'lost-commit', 'lost-commit', 'turns'],
  ['one session', 'lost-commit', 'lost-commit', 'at once'],
  ['two sessions', 'lost-commit', 'lost-commit after kill', 'at once'],
  ['two sessions', 'crash', 'crash', 'at once'],
] as const)(
  'behind wrong rows with %s, the %s "%s" of clients has the cause "%s"',
  (sessions, kind, shows, cause) => {
    const other = sessions === 'one session' ? '' : '-- @session b\n'
    const small = parseCase(`${TABLE} BEGIN;\n${other}SELECT 0 FROM t;`, 'a.sql')
    const key = {
      oracle: 'differential',
      kind: 'row-count',
      shows: 'more rows',
      skeleton: '',
      types: [],
    } as const
    const causes = new Causes()
    causes.add(
      { id: 'turns', status: 'confirmed', case: small, reduction: { minimal: true } },
      key,
      key,
    )
    const clients = [{ session: 'a', program: 'writer', args: {}, at: 0 }]
    const atOnce = { ...small, plan: { ...small.plan, steps: [], clients } }
    const seen = { ...key, kind, shows }
    expect(causes.add({ id: 'at once', status: 'flaky', case: atOnce }, seen, seen)).toBe(cause)
  },
)

test.each([
  ['type', 'UUID became oid 25', 'UUID[] became oid 1009'],
  [
    'protocol',
    'results are described as binary and come as text',
    'results come in binary where the client has asked for text',
  ],
] as const)('a finding of the kind %s, "%s", explains "%s"', (kind, first, later) => {
  const causes = new Causes()
  const one = hang('SELECT NULL', 'UUID')
  const key = { ...one.key, kind, shows: first }
  const { plan } = one.evidence
  causes.add({ id: 'GE-1', status: 'confirmed', case: { header: {}, plan } }, key, key)
  expect(causes.explaining({ ...one, key: { ...key, shows: later } })).toBe('GE-1')
})

test('a wrong operator is one cause, whether the case that needs more comes first or last', () => {
  const more = ['SELECT 0 WHERE 0 + 0 < 0;', { kind: 'row-count' }] as const
  const less = ['SELECT 0 WHERE 0 < 0;', { kind: 'row-count' }] as const
  expect([causesOf(more, less), causesOf(less, more)]).toEqual([
    [0, 0],
    [0, 0],
  ])
})

test('an answer that is skipped in a pipeline has the cause of a hang at the same type', () => {
  const shows = "a message of type '1' has no place here"
  const piped = (type: string) =>
    [`-- @delivery pipeline\nSELECT 'x'::${type};`, { kind: 'protocol', shows }] as const
  const hung = ["SELECT 'x'::TIME;", { kind: 'hang' }] as const
  expect([causesOf(hung, piped('TIME')), causesOf(hung, piped('DATE'))]).toEqual([
    [0, 0],
    [0, 1],
  ])
})

test.each([
  ['SELECT 0 IS NULL;', 'computed'],
  ['SELECT abs(0);', 'digest'],
])('behind a wrong %s a wrong digest of right rows has the cause "%s"', (text, cause) => {
  const causes = new Causes()
  const added = (id: string, sql: string, kind: DifferenceKey['kind'], diagnosis?: string) => {
    const key = { ...hang(sql, 'BOOLEAN').key, kind, shows: id }
    const found = { id, case: parseCase(sql, 'a.sql'), reduction: { minimal: true } }
    return causes.add({ ...found, status: 'confirmed', attribution: { diagnosis } }, key, key)
  }
  added('computed', text, 'value')
  expect(added('digest', 'CREATE TABLE t AS SELECT [0];', 'state', RIGHT_ROWS)).toBe(cause)
})

test.each([DIAGNOSES.earlySnapshot, 'an earlier BEGIN has no effect'])(
  '"%s" explains no other wrong rows in a transaction',
  (known) => {
    const causes = new Causes()
    const small = parseCase(`${TABLE} BEGIN;\n-- @session b\nSELECT 0 FROM t;`, 'a.sql')
    const key = { ...hang('SELECT 0 FROM t', 'INTEGER').key, kind: 'row-count' } as const
    const ids = [known, undefined, known].map((diagnosis, at) => {
      const found = { id: `${at}`, case: small, reduction: { minimal: true } }
      return causes.add({ ...found, status: 'confirmed', attribution: { diagnosis } }, key, key)
    })
    expect(ids).toEqual(['0', '1', '0'])
  },
)

test('a shared connection explains a session that cannot be opened, and no lost statement', () => {
  const lost = { kind: 'unknown', reason: 'connection-lost', detail: '' } as const
  const seen = [{ ...lost, isOpened: false as const }, lost].map((one) =>
    hang('SELECT 1', 'INTEGER', one),
  )
  const causes = new Causes()
  const key = { ...hang('FROM t', 'INTEGER').key, kind: 'row-count' } as const
  const attribution = { diagnosis: 'all sessions share one connection' }
  const found = { id: 'shared', case: parseCase(`${TABLE} FROM t;`, 'a.sql'), attribution }
  expect(seen.map((one) => causes.explaining(one))).toEqual([undefined, undefined])
  causes.add({ ...found, status: 'confirmed' }, key, key)
  expect(seen.map((one) => causes.explaining(one))).toEqual(['shared', undefined])
})

const OWN_ERROR = { kind: 'outcome', shows: 'error internal where done was right' } as const
const NO_SET = { kind: 'outcome', shows: 'done where rows was right' } as const
const EMPTY = { kind: 'value', shows: 'BLOB: empty became an empty text', types: [] } as const
const OF_CLIENT = { kind: 'value', shows: 'another value' } as const

const bound = (type: string, sql = 'INSERT INTO t VALUES ($1)') =>
  `-- @delivery extended params=binary\n-- @params ${type} '1'\n${sql}`

test.each([
  [1, "SELECT NULL::DATE, ''::BLOB", "SELECT NULL::UUID, ''::BLOB", EMPTY, EMPTY],
  [1, 'SET VARIABLE a = 0', 'RESET VARIABLE a', OWN_ERROR, OWN_ERROR],
  [2, 'SET VARIABLE a = 0', 'RESET TimeZone', OWN_ERROR, OWN_ERROR],
  [1, bound('BOOLEAN'), bound('DOUBLE'), OWN_ERROR, OWN_ERROR],
  [2, bound('BOOLEAN'), bound('DOUBLE').replace(' params=binary', ''), OWN_ERROR, OWN_ERROR],
  [1, 'DELETE FROM t RETURNING 0', 'FROM t', NO_SET, { ...OF_CLIENT, fault: NO_RESULT }],
  [2, 'DELETE FROM t RETURNING 0', 'FROM t', NO_SET, OF_CLIENT],
])('%i causes are behind %j and %j', (count, one, other, first, second) => {
  const causes = new Causes()
  const ids = [one, other].map((text, at) => {
    const key = { ...hang(text, 'INTEGER').key, ...(at === 0 ? first : second) }
    const found = {
      id: `${at}`,
      case: parseCase(`${text};`, 'a.sql'),
      reduction: { minimal: true },
    }
    return causes.add({ ...found, status: 'confirmed' }, key, key)
  })
  expect(new Set(ids).size).toBe(count)
})

test('a constant beside a VALUES list says nothing of its type', () => {
  const forms = ['0', 'c'].map((one) => skeleton(`SELECT ${one} FROM (VALUES (NULL::BLOB))`))
  const isOne = forms.map((form) => isOfOneValue({ skeleton: form, types: ['INTEGER'] }))
  expect(isOne).toEqual([false, true])
})

test('a wrong spelling of a MAP explains no lost rows beside a MAP', () => {
  const type = 'MAP(INTEGER, INTEGER)'
  expect(
    causesOf(
      [`SELECT '{1=2}'::${type};`, { types: [type], shows: 'MAP: a value became no value' }],
      [`SELECT '{1=2}'::${type} UNION SELECT NULL;`, { kind: 'row-count' }],
    ),
  ).toEqual([0, 1])
})

test('a cause explains the same form of difference when another oracle notices it', () => {
  const causes = new Causes()
  const seen = hang('SELECT a FROM t', 'INTEGER')
  const key = { ...seen.key, kind: 'row-count', shows: 'more rows' } as const
  const { plan } = seen.evidence
  const finding = { id: 'GE-1', status: 'confirmed', case: { header: {}, plan } } as Finding
  causes.add(finding, key, key)
  const byWriters = { ...key, oracle: 'commit-order' }
  expect(causes.explaining({ ...seen, key: byWriters })).toBe('GE-1')
  expect(causes.explaining({ ...seen, key: { ...byWriters, shows: 'fewer rows' } })).toBeUndefined()
})

test('a node that lets nobody in is one finding, whatever the statements', () => {
  const lost = (sql: string, type: string, isOpened?: false) => {
    const detail = 'Nothing listens on 10.0.0.2:5432'
    const one = hang(sql, type, { kind: 'unknown', reason: 'connection-lost', detail, isOpened })
    const mismatch = { ...one.mismatch, mismatch: 'crash' } as const
    const key = differenceKeyOf('differential', mismatch, { ...one, types: new Map() })
    return { ...one, mismatch, key }
  }
  const causes = new Causes()
  const { key, evidence } = lost("SELECT nextval('s')", 'BIGINT', false)
  causes.add({ id: 'GE-1', status: 'confirmed', case: { header: {}, ...evidence } }, key, key)
  expect(causes.explaining(lost('SELECT upper(c) FROM t', 'VARCHAR', false))).toBe('GE-1')
  expect(causes.explaining(lost('SELECT upper(c) FROM t', 'VARCHAR'))).toBeUndefined()
})
