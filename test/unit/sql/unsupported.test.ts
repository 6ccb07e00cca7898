import { expect, test } from 'vitest'
import { saysUnsupported } from '../../../src/sql/unsupported.js'

const failure = (sqlstate: string, message: string) =>
  ({ kind: 'error', errorClass: 'other', sqlstate, message }) as const

test.each([
  ['42601', 'syntax error at or near "ATTACH"', true],
  ['42883', 'function list_sum does not exist', true],
  ['42501', 'must be superuser', true],
  ['0A000', 'cursors are not supported', true],
  ['XX000', 'ATTACH is not supported', true],
  ['XX000', 'Parser Error: syntax error at or near "FETCH"', true],
  ['57P03', 'no leader yet', false],
  ['58030', 'IO Error: direct access is not supported', false],
  ['58030', 'IO Error: Cannot open file "a.wal": Permission denied', false],
  ['XX000', 'IO Error: cannot write in read-only mode', false],
  ['42501', 'could not open file "base/1/2": Permission denied', false],
  ['0A000', 'IO Error: Operation not supported', false],
  ['XX001', 'bad block: permission denied', false],
  ['XX000', 'permission denied for schema main', true],
  ['XX001', 'checksum does not match', false],
  ['XX000', 'unsupported type in the result encoder', false],
  ['XX000', 'INTERNAL Error: this is not supported', false],
  ['22P02', 'Conversion Error: bad input', false],
  ['0A000', 'Constraint Error: duplicate key', false],
  ['42P01', 'relation "t" does not exist', false],
])('%s %s says unsupported: %s', (sqlstate, message, expected) => {
  expect(saysUnsupported(failure(sqlstate, message))).toBe(expected)
})

test('a caller that marks its objects can tell a missing catalog table from a lost one', () => {
  const missing = (name: string) => failure('42P01', `relation "${name}" does not exist`)
  expect(saysUnsupported(missing('duckdb_tables'), 'goldeneye_')).toBe(true)
  expect(saysUnsupported(missing('goldeneye_1.probe'), 'goldeneye_')).toBe(false)
})
