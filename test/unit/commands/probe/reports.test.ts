import { expect, test } from 'vitest'
import { generalizeDifference } from '../../../../src/commands/probe/contract/behaviour.js'
import { buildContractDocument } from '../../../../src/commands/probe/contract/contract-document.js'
import { probePage, probeText } from '../../../../src/commands/probe/document.js'
import {
  buildMatrixDocument,
  formatMatrixJson,
} from '../../../../src/commands/probe/matrix-document.js'
import { REPORT } from './synthetic.js'

test('prints the type matrix for a terminal', () => {
  expect(buildMatrixDocument(REPORT).conclusion).toBe(
    '4 differences in 350 cell comparisons: 4 types and 1 unsupported, 32 cells right, 1 lossy as declared, 2 wrong, 1 rejected',
  )
  expect(probeText(buildMatrixDocument(REPORT), false)).toMatchInlineSnapshot(`
    "acme <v2> against DuckDB v1.5.6
    profile generic · 2026-11-22 · seed 42 · 20 random values per type

                                             result            parameter
                                             text    binary    text    binary
    type                              oid    s e n   s e n   s e n   s e n
    INTEGER                           23     = = =   · = =   · = =   · = =
    VARCHAR                           25     ✗ = =   · = =   · = =   · = ✗
    DATE                              1082   = = =   · = =   · = =   · = =
    UNION(a INTEGER)                  25     ~ = =   · = =   · r =   · = =

    = right   ~ lossy as declared   ✗ wrong   r rejected   · not applicable   s simple, e extended, n named

    ✗ VARCHAR  result text simple; parameter binary named  4 wrong values
        reference  <b>
        subject    b\\u0000
        run        SELECT CAST('<b>' AS VARCHAR) AS v;

    Rejected
        DATE  result binary extended  1 of 10 values: out of range
        UNION(a INTEGER)  parameter text extended  no such cast

    Lossy as declared
        a UNION's text has no tag: UNION(a INTEGER)

    Unsupported types
        HUGEINT  type "hugeint" does not exist

    Not probed (no test values)
        TYPE
    "
  `)
})

test('color adds only escape sequences', () => {
  expect(probeText(buildMatrixDocument(REPORT), false)).not.toContain('\u001b')
  const painted = probeText(buildMatrixDocument(REPORT), true)
  expect(painted).toContain('\u001b[')
  // biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences begin with one.
  expect(painted.replaceAll(/\u001b\[\d+m/g, '')).toBe(
    probeText(buildMatrixDocument(REPORT), false),
  )
})

test('the HTML page is complete, escaped and self-contained', () => {
  const page = probePage(buildMatrixDocument(REPORT), '1.2.3')
  for (const phrase of ['4 differences in 350 cell comparisons', 'out of range', 'no such cast'])
    expect(page).toContain(phrase)
  expect(page).toContain('&lt;v2&gt;')
  expect(page).not.toMatch(/<b>\s*<\/?b>|<v2>/)
  expect(page).not.toMatch(/(?:src|href)="(?!data:)/)
  expect(page.match(/<td class="sign/g)).toHaveLength(4 * 12)
})

test('the JSON has the state of every cell, and the totals', () => {
  const read = JSON.parse(formatMatrixJson(REPORT))
  expect(read).toMatchObject({
    goldeneye: 'type matrix 1',
    date: '2026-11-22',
    totals: { comparisons: 350, differences: 4, types: 4, missing: 1 },
  })
  expect(read.rows[1].cells[0]).toMatchObject({ way: 'result text simple', state: 'wrong' })
  expect(read.rows[3].cells[7].state).toBe('refused')
})

test('a contract groups features by cause, and keeps wrong values apart from misformatted ones', () => {
  const misread = { expected: 'true', actual: 'not BOOLEAN (psycopg reads False): true' }
  const differences = [
    { mismatch: 'tag', subject: 'UPDATE -1' },
    { mismatch: 'tag', subject: 'UPDATE' },
    { mismatch: 'value', subject: 'one column', facts: { type: 'BOOLEAN', cell: misread } },
    { mismatch: 'value', subject: 'two columns', facts: { type: 'BOOLEAN', cell: misread } },
    {
      mismatch: 'value',
      subject: '7',
      facts: { type: 'INTEGER', cell: { expected: '6', actual: '7' } },
    },
  ] as const
  const features = differences.map((one, at) => {
    const cause = generalizeDifference({ ...one, summary: '', reference: '' })
    return { kind: 'statement', name: `${at}`, behaviour: 'differs', cause } as const
  })
  const { findings } = buildContractDocument({
    ...REPORT,
    goldeneye: 'contract report 1',
    features,
  })
  expect(findings.map(({ title, details }) => `${title}: ${details}`)).toEqual([
    'the command tag is UPDATE: 2 features',
    "a value of type BOOLEAN is not in PostgreSQL's text format: 2 features",
    'a different value: 1 feature',
  ])
})
