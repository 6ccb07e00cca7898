import { expect, test } from 'vitest'
import type { History, StepRecord } from '../../../src/core/history.js'
import { matchesError } from '../../../src/core/topology.js'
import type { Mismatch } from '../../../src/core/verdict.js'
import { maskAfterDisruption } from '../../../src/execute/both-sides/disruptions.js'
import { isAllowedRejection } from '../../../src/execute/both-sides/permitted-rejections.js'

test('a rejection for upgrades is allowed only while the versions are mixed', () => {
  const nodes = ['n1', 'n2', 'n3']
  const history: History = {
    target: { name: 'db', version: '', profile: 'generic', address: '', nodes },
    records: [],
    state: [],
    faults: nodes.map((name, at) => ({
      stepIndex: 2 * at + 1,
      action: 'upgrade',
      nodes: [{ name, address: name }],
    })),
  }
  const isAllowed = (stepIndex: number) =>
    isAllowedRejection({ stepIndex, rejection: 'upgrade' } as StepRecord, history)
  expect([0, 2, 4, 6].filter(isAllowed)).toEqual([2, 4])
})

test.each([
  ['The table is FROZEN', true],
  ['INTERNAL Error: frozen', false],
  ['syntax error\nLINE 1: SELECT frozen', false],
])('the pattern "frozen" matches %j: %s', (message, matches) => {
  expect(matchesError({ message: 'frozen' }, { kind: 'error', errorClass: 'other', message })).toBe(
    matches,
  )
})

test.each([
  ['value', 1, 'mismatch'],
  ['value', 3, 'inconclusive'],
  ['crash', 3, 'mismatch'],
  ['nodes', undefined, 'mismatch'],
  ['lost-commit', undefined, 'mismatch'],
] as const)(
  'after a rejection in step 2, a %s mismatch in step %s is %s',
  (mismatch, stepIndex, kind) => {
    const found: Mismatch = {
      kind: 'mismatch',
      mismatch,
      stepIndex,
      summary: '',
      reference: '',
      subject: '',
      ignored: [],
    }
    expect(maskAfterDisruption(found, { stepIndex: 2, because: '' }).kind).toBe(kind)
  },
)
