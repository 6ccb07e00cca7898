import { expect, test } from 'vitest'
import { compareOutcomes } from '../../../src/compare/compare-outcomes.js'
import type { Cell, Outcome } from '../../../src/core/outcome.js'
import type { Profile } from '../../../src/core/profile.js'
import type { Comparison } from '../../../src/core/statement.js'

const profile: Profile = {
  name: 'test',
  summary: '',
  capabilities: new Set(),
  types: new Map([
    ['INTEGER', { oids: [23] }],
    ['BLOB', { oids: [17] }],
  ]),
  statusAfterError: 'duckdb',
  reads: 'linearizable',
  sessionSetup: [],
}

const reference = (type: string, ...cells: Cell[]): Outcome => ({
  kind: 'rows',
  columns: [{ name: 'c', type: { kind: 'duckdb', name: type } }],
  rows: cells.map((cell) => [cell]),
})
const subject = (oid: number, ...cells: Cell[]): Outcome => ({
  kind: 'rows',
  columns: [{ name: 'c', type: { kind: 'pg', oid, modifier: -1 } }],
  rows: cells.map((cell) => [cell]),
})

function kindOf(left: Outcome, right: Outcome, rows: Comparison['rows'] = 'bag'): string {
  const verdict = compareOutcomes(left, right, { comparison: { rows, because: 'test' }, profile })
  return verdict.kind === 'different' ? verdict.difference.mismatch : verdict.kind
}

const failure = (sqlstate: string, message = ''): Outcome => ({
  kind: 'error',
  errorClass: 'other',
  sqlstate,
  message,
})

const notSent: Outcome = { kind: 'error', errorClass: 'not-sent', message: '' }

test.each<[string, Outcome, Outcome, Comparison['rows'], string]>([
  ['sent to neither side', notSent, notSent, 'bag', 'same'],
  ['sent to only one side', notSent, subject(23, '1'), 'bag', 'undecided'],
  ['executed and not read', { ...notSent, isUnread: true }, subject(23, '1'), 'bag', 'ignored'],
  ['equal rows', reference('INTEGER', '1', '2'), subject(23, '2', '1'), 'bag', 'same'],
  ['a different order', reference('INTEGER', '1', '2'), subject(23, '2', '1'), 'ordered', 'order'],
  ['a different value', reference('INTEGER', '1'), subject(23, '2'), 'bag', 'value'],
  ['a row lost', reference('INTEGER', '1', '1'), subject(23, '1'), 'bag', 'row-count'],
  ['NULL as a string', reference('VARCHAR', null), subject(25, 'NULL'), 'bag', 'value'],
  ['a different type', reference('INTEGER', '1'), subject(25, '1'), 'bag', 'type'],
  ['an unparsable value', reference('INTEGER', '1'), subject(23, 'one'), 'bag', 'value'],
  ['only the count matters', reference('INTEGER', '1'), subject(23, '7'), 'count', 'same'],
  ['a different row count', reference('INTEGER', '1'), subject(23, '7', '7'), 'count', 'row-count'],
  ['error instead of rows', reference('INTEGER', '1'), failure('42P01'), 'bag', 'outcome'],
  [
    'rows instead of an error',
    { kind: 'error', errorClass: 'catalog', message: '' },
    subject(23),
    'bag',
    'outcome',
  ],
  [
    'a different error class',
    { kind: 'error', errorClass: 'catalog', message: '' },
    failure('23505'),
    'bag',
    'error-class',
  ],
  [
    'counts of changed rows',
    { kind: 'done', affected: 2 },
    { kind: 'done', affected: 1 },
    'bag',
    'affected-rows',
  ],
  [
    'an unsupported feature',
    { kind: 'done', affected: 2 },
    failure('0A000', 'PIVOT is not supported'),
    'bag',
    'undecided',
  ],
  [
    'an unsupported feature with different wording',
    { kind: 'done', affected: 2 },
    failure('0A000', 'cannot alter type of a column used by a view or rule'),
    'bag',
    'undecided',
  ],
  [
    'an unsupported feature in Spanish',
    { kind: 'done', affected: 2 },
    failure('0A000', 'LIMIT no está implementado en una consulta recursiva'),
    'bag',
    'undecided',
  ],
  [
    'SQLSTATE 0A000 with the message of a catalog error',
    { kind: 'done', affected: 2 },
    failure('0A000', 'Catalog Error: Table with name t does not exist!'),
    'bag',
    'outcome',
  ],
  [
    'a constraint violation that is reported as unsupported',
    { kind: 'error', errorClass: 'constraint', message: 'Constraint Error: Duplicate key' },
    failure('0A000', 'duplicate key value'),
    'bag',
    'error-class',
  ],
  [
    'an unsupported feature if the reference also fails',
    { kind: 'error', errorClass: 'constraint', message: 'Constraint Error: Duplicate key' },
    failure('0A000', 'ON CONFLICT is not yet implemented'),
    'bag',
    'undecided',
  ],
  ['a full disk', { kind: 'done', affected: 2 }, failure('53100'), 'bag', 'undecided'],
  ['a full disk if an error is expected', failure('23505'), failure('53100'), 'bag', 'undecided'],
  [
    'a server that does not respond',
    { kind: 'done', affected: 2 },
    { kind: 'unknown', reason: 'timeout', detail: '' },
    'bag',
    'hang',
  ],
  [
    'a timeout on the reference',
    { kind: 'unknown', reason: 'timeout', detail: '' },
    { kind: 'unknown', reason: 'timeout', detail: '' },
    'bag',
    'undecided',
  ],
  [
    'an internal error of the server',
    { kind: 'error', errorClass: 'catalog', message: 'Catalog Error: no t' },
    { kind: 'error', errorClass: 'internal', sqlstate: 'XX000', message: 'assertion failed' },
    'bag',
    'error-class',
  ],
  [
    'one SQLSTATE for all errors',
    { kind: 'error', errorClass: 'other', message: 'Sequence Error: no more' },
    {
      kind: 'error',
      errorClass: 'internal',
      sqlstate: 'XX000',
      message: 'Sequence Error: no more',
    },
    'bag',
    'ignored',
  ],
  [
    'an internal error of DuckDB itself',
    { kind: 'error', errorClass: 'internal', message: 'INTERNAL Error: x' },
    { kind: 'done', affected: 2 },
    'bag',
    'undecided',
  ],
  [
    'a statement after an internal error of the reference',
    { kind: 'unknown', reason: 'crash', detail: 'earlier, it ended', isSent: false },
    { kind: 'unknown', reason: 'crash', detail: 'earlier, it ended', isSent: false },
    'bag',
    'undecided',
  ],
  [
    'a lost connection',
    { kind: 'done', affected: 2 },
    { kind: 'unknown', reason: 'connection-lost', detail: '' },
    'bag',
    'crash',
  ],
  [
    'a statement that was not reached',
    { kind: 'done', affected: 2 },
    undefined as unknown as Outcome,
    'bag',
    'outcome',
  ],
])('%s', (_, left, right, rows, expected) => {
  expect(kindOf(left, right, rows)).toBe(expected)
})

test.each([
  [{}, 'the connection was closed while the statement ran'],
  [{ isSent: false }, 'the connection was closed before this statement was sent'],
  [{ isSent: false, isOpened: false }, 'no session could be opened for this statement'],
] as const)('a lost connection %j is reported as %s', (when, summary) => {
  const lost: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: '', ...when }
  const comparison = { rows: 'bag', because: 'test' } as const
  const verdict = compareOutcomes(reference('INTEGER', '1'), lost, { comparison, profile })
  expect(verdict).toMatchObject({ kind: 'different', difference: { mismatch: 'crash', summary } })
})

test('column names are compared unless DuckDB generated them', () => {
  const named = (name: string): Outcome => ({
    kind: 'rows',
    columns: [{ name, type: { kind: 'duckdb', name: 'INTEGER' } }],
    rows: [],
  })
  expect(kindOf(named('total'), named('count'))).toBe('column-names')
  expect(kindOf(named('Two Words'), named('two words'))).toBe('column-names')
  expect(kindOf(named('count_star()'), named('count'))).toBe('same')
})

test('a protocol violation is always a mismatch, and the summary describes it', () => {
  const broken: Outcome = { kind: 'violation', what: 'a row has 2 columns', hex: '44' }
  const comparison = { rows: 'bag', because: 'test' } as const
  const verdict = compareOutcomes(reference('INTEGER', '1'), broken, { comparison, profile })
  expect(verdict).toMatchObject({
    kind: 'different',
    difference: {
      mismatch: 'protocol',
      summary: 'the endpoint broke the protocol: a row has 2 columns',
    },
  })
})

test('an unknown type OID is listed as ignored, unless the profile rules it out', () => {
  const rules = { comparison: { rows: 'bag', because: 'test' }, profile } as const
  const told = (type: string, oid: number) =>
    compareOutcomes(reference(type, '1'), subject(oid, '1'), rules)
  const unknown = { what: 'the type of column c', because: 'type oid 987654 is not known' }
  const undeclared = { what: 'which OIDs stand for types that only DuckDB has' }
  expect(told('HUGEINT', 987_654)).toMatchObject({ kind: 'same', ignored: [unknown, undeclared] })
  expect(told('BIGINT', 20)).toMatchObject({ kind: 'same', ignored: [] })
  expect(told('BIGINT', 987_654)).toMatchObject({ kind: 'different' })
  expect(told('INTEGER', 987_654)).toMatchObject({ kind: 'different' })
})

test('a DECIMAL without precision is a mismatch if the server sends precisions elsewhere', () => {
  const comparison = { rows: 'bag', because: 'test' } as const
  const judged = (hasPrecisions: boolean) =>
    compareOutcomes(reference('DECIMAL(8,2)', '1.50'), subject(1700, '1.50'), {
      comparison,
      profile,
      hasPrecisions,
    })
  expect(judged(false)).toMatchObject({ kind: 'same' })
  expect(judged(true)).toMatchObject({ kind: 'different', difference: { mismatch: 'type' } })
})

/** Builds a result with one column as a server describes it. Each character of a cell is one byte. */
const sent = (oid: number, more: object, ...cells: Cell[]): Outcome => ({
  kind: 'rows',
  columns: [{ name: 'c', type: { kind: 'pg', oid, modifier: -1, ...more } }],
  rows: cells.map((cell) => [cell]),
})
const ONE_AND_A_HALF = '\x3f\xf8\0\0\0\0\0\0'
const BINARY = { format: 'binary' } as const
const UNASKED = { ...BINARY, isUnasked: true } as const

test.each<[string, subject: Outcome, summary: string | undefined]>([
  ['requested binary', sent(701, BINARY, ONE_AND_A_HALF, null), undefined],
  [
    'binary although text was requested',
    sent(701, UNASKED, ONE_AND_A_HALF, null),
    'results are sent in binary although the client requested text',
  ],
  [
    'text that is described as binary',
    sent(701, BINARY, '1.5', null),
    'results are described as binary and come as text',
  ],
  [
    'requested text that is described as binary',
    sent(701, UNASKED, '1.5', null),
    'results are described as binary and come as text',
  ],
  [
    'text whose eight bytes are also a valid binary number',
    sent(701, BINARY, '1.500000', null),
    'results are described as binary and come as text',
  ],
  [
    'a wrong value, which takes precedence over the format',
    sent(701, UNASKED, '\x3f\xf0\0\0\0\0\0\0', null),
    'expected (1.5), got (1)',
  ],
])('%s', (_, answer, summary) => {
  const rules = { comparison: { rows: 'bag', because: 'test' }, profile } as const
  const verdict = compareOutcomes(reference('DOUBLE', '1.5', null), answer, rules)
  if (summary === undefined) expect(verdict.kind).toBe('same')
  else expect(verdict).toMatchObject({ difference: { summary } })
})

test.each<[type: string, oid: number, modifier: number, kind: 'same' | 'different']>([
  ['TIMESTAMP', 1114, -1, 'same'],
  ['TIMESTAMP', 1114, 0, 'different'],
  ['TIMESTAMP[]', 1115, 0, 'different'],
  ['TIMESTAMP_S', 1114, 0, 'same'],
  ['TIMESTAMP_MS', 1114, 3, 'same'],
  ['TIME', 1083, 6, 'same'],
  ['INTERVAL', 1186, 0x7fff_ffff, 'same'],
  ['INTERVAL', 1186, 0, 'different'],
  ['VARCHAR', 1043, 14, 'same'],
  ['VARCHAR', 1043, 0, 'different'],
  ['VARCHAR', 25, 0, 'same'],
  ['DECIMAL(4,1)', 1700, 262_149, 'same'],
  ['DECIMAL(4,1)', 1700, 0, 'different'],
  // Clients do not read it.
  ['INTEGER', 23, 0, 'same'],
])('%s with OID %i and the type modifier %i: %s', (type, oid, modifier, kind) => {
  const rules = { comparison: { rows: 'bag', because: 'test' }, profile } as const
  expect(compareOutcomes(reference(type), sent(oid, { modifier }), rules).kind).toBe(kind)
})

test('a value that a client misreads is a mismatch that includes the misread value', () => {
  const rules = { comparison: { rows: 'bag', because: 'test' }, profile } as const
  const right = reference('TIMESTAMP', '2026-07-10 01:02:03.000000')
  expect(compareOutcomes(right, subject(1114, '2026-07-10 01:02:03'), rules).kind).toBe('same')
  expect(compareOutcomes(right, subject(1114, '2026-07-10T01:02:03'), rules)).toMatchObject({
    difference: {
      mismatch: 'value',
      summary: expect.stringContaining('(node-postgres reads null): 2026-07-10T01:02:03'),
    },
  })
})

test('a wrong affected-row count has a readable summary', () => {
  const [one, none] = [1, 0].map((affected): Outcome => ({ kind: 'done', affected }))
  const comparison = { rows: 'bag', because: 'test' } as const
  const verdict = one && none && compareOutcomes(one, none, { comparison, profile })
  expect(verdict).toMatchObject({ difference: { summary: 'expected 1 row changed, got 0' } })
})
