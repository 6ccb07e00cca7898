import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { decodeBlob, encodeBlob } from '../../../src/cases/blob.js'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import type { Case } from '../../../src/core/case.js'
import { statementsOf } from '../../../src/core/plan.js'
import { type CopyData, type Statement, statement } from '../../../src/core/statement.js'

const anyText = () =>
  fc
    .array(
      fc.oneof(
        fc.constantFrom('\n', '\r\n', '\\.', '\\.\n', "it's", '\t', ';', '-- @end', '\ud800', '\0'),
        fc.string(),
      ),
      { maxLength: 6 },
    )
    .map((parts) => parts.join(''))

const anyData = (): fc.Arbitrary<CopyData | undefined> =>
  fc.oneof(
    fc.constant(undefined),
    anyText().map((text) => ({ text })),
    anyText().map((text) => ({ text: `${text}\n` })),
    fc.uint8Array({ maxLength: 9 }).map((bytes) => ({ hex: Buffer.from(bytes).toString('hex') })),
  )

const anyStatement = (): fc.Arbitrary<Statement> =>
  fc
    .tuple(
      fc.constantFrom(
        'COPY t FROM STDIN',
        'copy /* all */ t (a, "b c") from stdin with (format csv)',
        'BEGIN; COPY t FROM STDIN',
        'SELECT 1',
      ),
      anyData(),
    )
    .map(([sql, copyData]) => statement(sql, copyData && { copyData }))

const caseOf = (statements: readonly Statement[]): Case => ({
  header: {},
  plan: {
    sessions: statements.length === 0 ? [] : [{ name: 'a', node: 'any' }],
    steps: statements.map((one) => ({ kind: 'statement', session: 'a', statement: one })),
    features: [],
  },
})

test('any COPY data survives printing and parsing', () =>
  fc.assert(
    fc.property(fc.array(anyStatement(), { maxLength: 5 }), (statements) => {
      const original = caseOf(statements)
      expect(parseCase(printCase(original), 'x.case.sql')).toEqual(original)
      expect(decodeBlob(encodeBlob(original))).toEqual(original)
    }),
    { numRuns: 80 },
  ))

test('prints COPY data after its statement, or as a directive if lines cannot represent it', () => {
  const original = caseOf([
    statement('COPY t FROM STDIN', { copyData: { text: "1\tisn't\n" } }),
    statement('COPY t FROM STDIN', { copyData: { text: '2' } }),
    statement('COPY t FROM STDIN (FORMAT binary)', { copyData: { hex: '50470a' } }),
    statement('COPY t FROM STDIN'),
  ])
  expect(printCase(original)).toMatchInlineSnapshot(`
    "-- goldeneye case 1
    -- @session a
    COPY t FROM STDIN;
    1	isn't
    \\.
    -- @data "2"
    COPY t FROM STDIN;
    -- @data hex 50470a
    COPY t FROM STDIN (FORMAT binary);
    -- @data none
    COPY t FROM STDIN;
    "
  `)
})

test('an older case file without an end marker has no COPY data', () => {
  const { plan } = parseCase('COPY t FROM STDIN;\nSELECT 1;\n', 'old.case.sql')
  expect(statementsOf(plan)).toEqual([statement('COPY t FROM STDIN'), statement('SELECT 1')])
})

test.each(['hex 0', 'hex xx', 'text', '"open'])('-- @data %s is rejected', (value) => {
  expect(() => parseCase(`SELECT 1;\n-- @data ${value}\nCOPY t FROM STDIN;`, 'x.sql')).toThrow(
    `x.sql:2: "${value}" is not a valid value for @data`,
  )
})
