import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { formatCheckId } from '../../../../../src/commands/check/expectations/check-result.js'
import type { Expectation } from '../../../../../src/commands/check/expectations/expectation.js'
import {
  addSharedFailures,
  parseSharedFailures,
  splitSharedFailures,
} from '../../../../../src/commands/check/expectations/suite/shared-failures.js'
import { UsageError } from '../../../../../src/core/errors.js'
import { anyExpectations, anyText } from './any-expectations.js'

function listTags(count: number, status: Expectation['status']) {
  const details = status === 'fail' && { digest: 'a1', note: 'Wrong command tag' }
  const all = Array.from({ length: count }, (_, at) => ({
    section: `step ${at + 1}`,
    name: 'tag',
    status,
    ...details,
  }))
  return new Map(all.map((one) => [formatCheckId(one), one]))
}

const split = (
  counts: Record<string, number>,
  status: Expectation['status'] = 'fail',
  kept = new Map(),
) =>
  splitSharedFailures(
    new Map(Object.entries(counts).map(([file, count]) => [file, listTags(count, status)])),
    kept,
  )

test('a common failure is one block, and its fix changes no file of a case', () => {
  const counts = { 'a/1.expected': 8, 'a/2.expected': 2 }
  expect(split(counts).text).toMatchInlineSnapshot(`
    "goldeneye shared failures 1
    fail tag got=a1 # Wrong command tag
      a/1.expected: step 1, step 2, step 3, step 4, step 5, step 6, step 7, step 8
      a/2.expected: step 1, step 2
    end
    "
  `)
  expect(split(counts).own).toEqual(split(counts, 'pass').own)
})

test('a rare failure stays beside its statement', () => {
  expect(split({ 'a/1.expected': 9 }).own.get('a/1.expected')).toEqual(listTags(9, 'fail'))
})

test('recording some cases keeps the failures of the others', () => {
  const before = parseSharedFailures(split({ 'a/1.expected': 2, 'a/2.expected': 8 }).text, 'f')
  const kept = new Map([...before].slice(0, 1))
  expect(parseSharedFailures(split({ 'a/2.expected': 8 }, 'pass', kept).text, 'f')).toEqual(kept)
})

test('splitting loses nothing, however the file is saved', async () => {
  await fc.assert(
    fc.property(anyExpectations, (expectations) => {
      const files = new Map(
        Array.from({ length: 10 }, (_, at) => [`a/${at}.expected`, expectations]),
      )
      const { own, text } = splitSharedFailures(files, new Map())
      const shared = parseSharedFailures(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'f')
      for (const [file, checks] of own)
        expect(addSharedFailures(checks, shared.get(file))).toEqual(expectations)
    }),
  )
})

test.each([
  ['<<<<<<< HEAD', 'f:3: expected a fail line'],
  ['  a/1.expected: nowhere', 'f:'],
])('a damaged line is named: %s', (line, message) => {
  const lines = split({ 'a/1.expected': 10 }).text.split('\n')
  expect(() => parseSharedFailures(lines.toSpliced(2, 0, line).join('\n'), 'f')).toThrow(message)
})

test('any other text is read or rejected as a usage error', async () => {
  const { text } = split({ 'a/1.expected': 10 })
  await fc.assert(
    fc.property(fc.nat(text.length), anyText, (at, more) => {
      try {
        parseSharedFailures(text.slice(0, at) + more + text.slice(at), 'f')
      } catch (error) {
        expect(error).toBeInstanceOf(UsageError)
      }
    }),
  )
  expect(() => parseSharedFailures(text.replace(/end\n$/, ''), 'f')).toThrow('as the last line')
})
