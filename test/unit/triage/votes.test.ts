import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Plan } from '../../../src/core/plan.js'
import { lab } from '../../../src/targets/profile/lab.js'
import { postgres } from '../../../src/targets/profile/postgres.js'
import {
  buildProtocolVariants,
  buildSingleNodeVariants,
  buildSubqueryVariants,
} from '../../../src/triage/explain/blame/plan-variants.js'
import { type AttributionRun, decideBlame } from '../../../src/triage/explain/blame/votes.js'

const SURE = { isFlaky: false, isBetweenNodes: false, isViolation: false }

const EVERY: readonly AttributionRun['about'][] = [
  ...(['again', 'engine', 'optimizer', 'prepared'] as const),
  ...(['node', 'wire', 'subquery', 'as-text'] as const),
]
const OF_REFERENCE = new Set<AttributionRun['about']>(['again', 'engine', 'optimizer', 'prepared'])

/** Builds all attribution runs. By default, the reference agrees with itself and the subject differs. */
function votes(
  otherwise: Partial<Record<AttributionRun['about'], AttributionRun['says']>>,
): readonly AttributionRun[] {
  return EVERY.map((about) => {
    const usual = OF_REFERENCE.has(about) ? 'agrees' : 'differs'
    const side = OF_REFERENCE.has(about) ? 'reference' : 'subject'
    return { voter: `the ${side} (${about})`, about, says: otherwise[about] ?? usual, detail: '' }
  })
}

test.each<[string, Parameters<typeof votes>[0], Partial<typeof SURE>, string]>([
  ['the subject differs in every run', {}, {}, 'genuine'],
  ['the reference differs from itself', { again: 'differs' }, {}, 'engine'],
  ['the reference differs with more threads', { engine: 'differs', wire: 'agrees' }, {}, 'engine'],
  ['the reference differs with prepared statements', { prepared: 'differs' }, {}, 'engine'],
  ['the reference differs without optimizers', { optimizer: 'differs' }, {}, 'optimizer'],
  ['it was flaky before', { node: 'agrees', wire: 'agrees' }, { isFlaky: true }, 'unstable'],
  ['another node agrees', { node: 'agrees' }, {}, 'node'],
  ['the nodes disagree with each other', {}, { isBetweenNodes: true }, 'node'],
  ['another protocol mode agrees', { wire: 'agrees' }, {}, 'wire'],
  ['the server violated the protocol', {}, { isViolation: true }, 'wire'],
  ['the value is correct only when cast to text', { 'as-text': 'agrees' }, {}, 'wire'],
  [
    'a subquery alone makes the value correct',
    { subquery: 'agrees', 'as-text': 'agrees' },
    {},
    'genuine',
  ],
  [
    'the runs on the other nodes are inconclusive',
    { node: 'unclear', wire: 'unclear' },
    {},
    'genuine',
  ],
])('%s', (_, otherwise, more, blame) => {
  const attribution = decideBlame(votes(otherwise), { ...SURE, ...more })
  expect(attribution.blame).toBe(blame)
  expect(attribution.sentence.startsWith(`${blame}: `)).toBe(true)
})

test('a genuine bug is reported with the counts of attribution runs', () => {
  expect(decideBlame(votes({ node: 'unclear' }), SURE).sentence).toBe(
    'genuine: the reference agrees with itself in 4 of 4 attribution runs, and the subject differs in 3 of 4',
  )
})

const planOf = (text: string): Plan => parseCase(text, 'a.sql').plan
const sent = ({ steps }: Plan) =>
  steps.map((step) =>
    step.kind === 'statement'
      ? [step.statement.delivery, JSON.stringify(step.statement.wire ?? {})].join(' ')
      : step.kind,
  )

test('a plan is sent in every other protocol mode that the server supports', () => {
  const plan = planOf('SELECT 1;\n-- @delivery prepared results=binary\nSELECT 2;')
  const binary = 'extended {"results":"binary"}'
  expect(buildProtocolVariants(plan, lab).map((way) => sent(way.plan))).toEqual([
    ['simple {}', 'simple {}'],
    ['extended {}', 'extended {}'],
    [binary, binary],
  ])
  const without = { ...postgres, capabilities: new Set<never>() }
  expect(buildProtocolVariants(plan, without)).toHaveLength(2)
})

test('a protocol variant that changes nothing is skipped', () => {
  expect(buildProtocolVariants(planOf('SELECT 1;'), lab).map((way) => sent(way.plan))).toEqual([
    ['extended {}'],
    ['extended {"results":"binary"}'],
  ])
})

test('statements that test a protocol mode keep that mode', () => {
  const plan = planOf(
    '-- @delivery extended describe\nSELECT 1;\n-- @delivery pipeline\n-- @batch\nSELECT 1; SELECT 2\n-- @end',
  )
  expect(buildProtocolVariants(plan, lab)).toEqual([])
})

test('values and types are requested as text from a subquery', () => {
  const plan = planOf('-- @compare rows=ordered\nSELECT 1 AS a;')
  const ways = buildSubqueryVariants(plan, { mismatch: 'value', stepIndex: 0 })
  expect(ways?.plain.plan.steps[0]).toMatchObject({
    statement: { sql: 'SELECT * FROM (\nSELECT 1 AS a\n) AS inside', compare: { rows: 'bag' } },
  })
  expect(ways?.asText.plan.steps[0]).toMatchObject({
    statement: { sql: 'SELECT CAST(COLUMNS(*) AS VARCHAR) FROM (\nSELECT 1 AS a\n) AS inside' },
  })
})

test.each([
  ['an order', 'SELECT 1;', 'order', 0],
  ['a write', 'DELETE FROM t RETURNING a;', 'value', 0],
  ['the end state', 'SELECT 1;', 'value', undefined],
] as const)('%s is not requested as text', (_, text, mismatch, stepIndex) => {
  expect(buildSubqueryVariants(planOf(text), { mismatch, stepIndex })).toBeUndefined()
})

test('a cluster with several nodes gets one plan per node', () => {
  const plan = planOf('-- @session a\n-- @node leader\nSELECT 1;\n-- @session b\nSELECT 1;')
  const nodes = buildSingleNodeVariants(plan, ['n1', 'n2']).map((way) => way.plan.sessions)
  expect(nodes.map((sessions) => sessions.map(({ node }) => node))).toEqual([
    [0, 0],
    [1, 1],
  ])
  expect(buildSingleNodeVariants(plan, ['n1'])).toEqual([])
})
