import { expect, test } from 'vitest'
import { serializeOverlaps } from '../../../../../src/cases/import/server-log/overlaps.js'

/** Takes statements such as `a: UPDATE t ...` and returns them in replay order. */
function replayed(...texts: readonly string[]): readonly string[] {
  const sent = texts.map((text) => {
    const [connection = '', sql = ''] = text.split(': ')
    return { connection, sql, failed: undefined }
  })
  return serializeOverlaps(sent).map(({ connection, sql }) => `${connection}: ${sql}`)
}

test('moves a transaction to where it ends if another changed its table after its snapshot', () => {
  expect(
    replayed(
      'a: BEGIN',
      'a: SELECT n FROM own',
      'b: BEGIN',
      'b: UPDATE t SET n = 1',
      'b: COMMIT',
      'a: UPDATE t SET n = 2',
      'c: SELECT 1',
      'a: COMMIT',
    ),
  ).toEqual([
    'b: BEGIN',
    'b: UPDATE t SET n = 1',
    'b: COMMIT',
    'c: SELECT 1',
    'a: BEGIN',
    'a: SELECT n FROM own',
    'a: UPDATE t SET n = 2',
    'a: COMMIT',
  ])
})

test.each([
  [
    'it had read nothing before',
    ['a: BEGIN', 'b: UPDATE t SET n = 1', 'a: UPDATE t SET n = 2', 'a: COMMIT'],
  ],
  [
    'the other table',
    ['a: BEGIN', 'a: SELECT 1', 'b: UPDATE s SET n = 1', 'a: UPDATE t SET n = 2', 'a: COMMIT'],
  ],
  [
    'the other was rolled back',
    [
      'a: BEGIN',
      'a: SELECT 1',
      'b: BEGIN',
      'b: DELETE FROM t',
      'b: ROLLBACK',
      'a: DELETE FROM t',
      'a: COMMIT',
    ],
  ],
  ['it never ends', ['a: BEGIN', 'a: SELECT 1', 'b: DELETE FROM t', 'a: DELETE FROM t']],
])('keeps the order if nothing conflicts: %s', (_, texts) => {
  expect(replayed(...texts)).toEqual(texts)
})
