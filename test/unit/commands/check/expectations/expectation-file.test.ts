import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  type Expectations,
  recordExpectations,
} from '../../../../../src/commands/check/expectations/expectation.js'
import {
  parseExpectations,
  printExpectations,
} from '../../../../../src/commands/check/expectations/suite/expectation-file.js'
import { UsageError } from '../../../../../src/core/errors.js'
import { planOfStatements } from '../../../../../src/core/plan.js'
import { statement } from '../../../../../src/core/statement.js'
import { anyExpectations, anyText } from './any-expectations.js'
import { checkStatement, table } from './results.js'

const { results, trial } = checkStatement(table([[1, 2]]), table([[1, 3]]))
const TEXT = printExpectations(recordExpectations([results]), trial.evidence.plan)

test('the format is stable', () => {
  expect(TEXT).toMatchInlineSnapshot(`
    "goldeneye expectations 6
    [step 1] # FROM t
    pass columns format:1-2 name:1-2 no-crash no-hang outcome protocol row-count rows:except-2 status succeeds tag type:1-2 value:1
    fail value:2 at=1 got=26a6ce94 as=wrong-value/another-number # Wrong INTEGER value: expected 2, got 3
    end
    "
  `)
})

test('parsing a printed file gives the same expectations', async () => {
  await fc.assert(
    fc.property(anyExpectations, anyText, (expectations, sql) => {
      const text = printExpectations(expectations, planOfStatements([statement(sql)]))
      expect(parseExpectations(text, 'f')).toEqual(expectations)
      expect(parseExpectations(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'f')).toEqual(expectations)
    }),
  )
})

test('a note with any text can be read, and is printed the same again', async () => {
  const print = (all: Expectations): string => printExpectations(all, planOfStatements([]))
  await fc.assert(
    fc.property(anyText, (note) => {
      const text = print(
        new Map([['state t', { section: 'state', name: 't', status: 'fail', note }]]),
      )
      expect(print(parseExpectations(text, 'f'))).toBe(text)
    }),
  )
})

test.each([
  [TEXT.replace('end\n', ''), 'f:4: the file is truncated'],
  [TEXT.replace('fail', '<<<<<<< HEAD\nfail'), 'f:4: expected a [section]'],
  [TEXT.replace('at=1', 'at=1-99999999999'), 'is not a valid range'],
  [TEXT.replace('fail value:2', 'fail tag'), 'listed twice'],
  ['', 'f:1: expected "goldeneye expectations 6"'],
])('a damaged file is rejected (%#)', (text, message) => {
  expect(() => parseExpectations(text, 'f')).toThrow(message)
})

test('an edited file is parsed or rejected with a usage error', async () => {
  await fc.assert(
    fc.property(fc.nat(TEXT.length), fc.nat(9), fc.string(), (at, length, inserted) => {
      try {
        parseExpectations(TEXT.slice(0, at) + inserted + TEXT.slice(at + length), 'f')
      } catch (error) {
        expect(error).toBeInstanceOf(UsageError)
      }
    }),
    { numRuns: 1000 },
  )
})
