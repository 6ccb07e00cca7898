import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseCase, printCase, printVerifiedCase } from '../../../src/cases/case-file.js'
import {
  parseExpectations,
  printExpectations,
} from '../../../src/commands/check/expectations/suite/expectation-file.js'
import { hashCase } from '../../../src/commands/check/expectations/suite/suite-folder.js'
import type { Case } from '../../../src/core/case.js'
import { decodeText } from '../../../src/core/files/decode-text.js'
import type { Plan } from '../../../src/core/plan.js'
import { shortHash } from '../../../src/core/short-hash.js'
import { type Statement, statement } from '../../../src/core/statement.js'
import { bindPlaceholders, escapePlaceholders } from '../../../src/sql/placeholders.js'
import { anyUnicode } from './corpus/any-case.js'

const RUNS = { seed: 1, numRuns: 400 }

function planOf(...statements: readonly Statement[]): Plan {
  const steps = statements.map((one) => ({
    kind: 'statement' as const,
    session: 'a',
    statement: one,
  }))
  return { sessions: [{ name: 'a', node: 'any' }], steps, features: [] }
}

function buildCase(text: string): Case {
  const words = `a${text}`
  const plan = planOf(
    statement(text),
    statement(`SELECT '${text.replaceAll("'", "''")}'`, {
      params: [{ type: 'VARCHAR', text }],
      postgres: text,
      compare: { rows: 'bag', because: text },
    }),
    statement('COPY t FROM STDIN', { copyData: { text: `${text}\n` } }),
  )
  const match = { kinds: 'any', skeleton: `${words}z`, shows: text } as const
  return {
    header: {
      from: { workload: 'w', seed: '1', index: 0, source: words },
      known: { issue: words, reason: words, owner: words, applies: [], match },
    },
    plan: {
      ...plan,
      sessions: [{ name: 'a', node: 'any', driver: { name: 'd 1', startup: { text } } }],
      clients: [{ session: 'a', program: 'p', args: { text }, at: 0 }],
    },
  }
}

test('a case with any Unicode is read back from the bytes of its file', () =>
  fc.assert(
    fc.property(anyUnicode(), (text) => {
      const original = buildCase(text)
      const stored = decodeText(Buffer.from(printVerifiedCase(original)), 'a.case.sql')
      expect(parseCase(stored, 'a.case.sql')).toEqual(original)
    }),
    RUNS,
  ))

test('expectations with any Unicode in their comments are read back', () =>
  fc.assert(
    fc.property(anyUnicode(), (text) => {
      const check = { section: 'step 1', name: 'value:1', status: 'fail' } as const
      const printed = printExpectations(
        new Map([['id', { ...check, note: text }]]),
        planOf(statement(text)),
      )
      const read = parseExpectations(Buffer.from(printed).toString(), 'a.expected')
      expect([...read.values()]).toMatchObject([check])
    }),
    RUNS,
  ))

test('escaped text is sent unchanged', () =>
  fc.assert(
    fc.property(anyUnicode(), (text) => {
      expect(bindPlaceholders(escapePlaceholders(text), () => 'bound')).toBe(text)
    }),
    RUNS,
  ))

test.each(['\u2028', '\u2029', '\u0085', '\ud800'])('a stored %j keeps its hash', (character) => {
  const stored = `-- goldeneye case 1\n-- @session a\n-- @params VARCHAR 'a${character}b'\nSELECT $1;\n`
  const plan = planOf(
    statement('SELECT $1', { params: [{ type: 'VARCHAR', text: `a${character}b` }] }),
  )
  expect(parseCase(stored, 'a.case.sql').plan).toEqual(plan)
  expect(hashCase({ plan })).toBe(shortHash(stored, 12))
})

test('a case that would be read differently is not stored', () => {
  const plan = planOf(statement('SELECT $1', { params: [{ type: 'A NULL, B', text: '1' }] }))
  expect(printCase({ header: {}, plan })).toContain('@params')
  expect(() => printVerifiedCase({ header: {}, plan })).toThrow('cannot be stored')
})
