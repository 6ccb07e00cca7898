import { expect, test } from 'vitest'
import {
  checkFinalRows,
  computeExpectedRows,
} from '../../../oracles/acknowledged-writes/contents.js'
import type { AnsweredWrite, AskedStatement } from '../../../src/building-blocks.js'

function write(end: AnsweredWrite['end'], before: string | null, after: string | null) {
  const expected = { kind: 'changes', rows: [{ key: '1', before, after }] }
  const request = { statement: { sql: 'UPDATE t SET v = v + 1', params: [] } }
  return { session: 's1', at: 0, end, expected, request } as unknown as AnsweredWrite
}

const REJECTED_DELETE = write('refused', '5', null)
const REJECTED_UPDATE = write('refused', '5', '7')
const UPDATE = write('done', '5', '8')

test.each([
  ['a rejected DELETE took effect', [REJECTED_DELETE, UPDATE], null, 'rejected-write-visible'],
  ['a rejected UPDATE took effect', [REJECTED_UPDATE, UPDATE], '10', 'rejected-write-visible'],
  ['the row is gone without a DELETE', [REJECTED_UPDATE], null, 'lost-write'],
  ['an acknowledged UPDATE is missing', [REJECTED_DELETE, UPDATE], '5', 'lost-write'],
  ['an acknowledged UPDATE ran twice', [REJECTED_UPDATE, UPDATE], '11', 'duplicate-write'],
  ['the rejected writes had no effect', [REJECTED_DELETE, REJECTED_UPDATE], '5', undefined],
])('classifies the final row if %s', (_, writes, value, code) => {
  const outcomes = [{ kind: 'rows', rows: value === null ? [] : [['1', value]] }]
  const read = { session: 'r1', outcomes } as unknown as AskedStatement
  expect(
    checkFinalRows(read, computeExpectedRows([write('done', null, '5'), ...writes]))[0]?.mismatch
      .code,
  ).toBe(code)
})
