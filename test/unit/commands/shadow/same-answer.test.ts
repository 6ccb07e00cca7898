import { expect, test } from 'vitest'
import {
  hasFailed,
  isSameResponse,
  wasInterrupted,
} from '../../../../src/commands/shadow/comparison/same-response.js'
import { done, error, message, pack, ready } from '../record/exchanges.js'

const described = (name: string, table: number, type: number) =>
  message('T', (writer) =>
    writer.int16(1).cstring(name).uint32(table).int16(1).uint32(type).int16(4).int32(-1).int16(0),
  )
const row = (text: string) =>
  message('D', (writer) => writer.int16(1).int32(text.length).utf8(text))
const notice = message('N', (writer) => writer.uint8(0))

const answer = pack(described('a', 16_385, 23), row('1'), done, ready)

test('ignores table OIDs and notices', () => {
  expect(isSameResponse(answer, pack(notice, described('a', 99, 23), row('1'), done, ready))).toBe(
    true,
  )
  expect(isSameResponse(answer, pack(answer, notice))).toBe(true)
})

test.each([
  ['another value', pack(described('a', 1, 23), row('2'), done, ready)],
  ['another type', pack(described('a', 1, 20), row('1'), done, ready)],
  ['another name', pack(described('b', 1, 23), row('1'), done, ready)],
  ['a row more', pack(described('a', 1, 23), row('1'), row('1'), done, ready)],
  ['nothing', Buffer.alloc(0)],
])('detects a different response: %s', (_, other) => {
  expect(isSameResponse(answer, other)).toBe(false)
  expect(isSameResponse(other, answer)).toBe(false)
})

test('compares errors by SQLSTATE', () => {
  expect(isSameResponse(pack(error('42P01'), ready), pack(error('42P01'), notice, ready))).toBe(
    true,
  )
  expect(isSameResponse(pack(error('42P01'), ready), pack(error('42703'), ready))).toBe(false)
  expect([answer, pack(error('42P01'), ready)].map(hasFailed)).toEqual([false, true])
})

test.each([
  ['57014', true],
  ['40P01', true],
  ['22012', false],
])('%s is an external interruption: %s', (sqlstate, does) => {
  expect(wasInterrupted(pack(error(sqlstate), ready))).toBe(does)
})
