import { expect, test } from 'vitest'
import { differential } from '../../../../oracles/differential/differential.js'
import { state } from '../../../../oracles/state/state.js'
import { listUncovered } from '../../../../src/compare/required/uncovered.js'
import { blocksPass, buildGap, buildStepGap, type Gap } from '../../../../src/core/gap.js'
import type { Evidence } from '../../../../src/core/history.js'
import { statement } from '../../../../src/core/statement.js'
import { type Oracle, verdictOf } from '../../../../src/core/verdict.js'
import { generic } from '../../../../src/targets/profile/generic.js'
import { DONE, evidenceOf, integers, stateOf } from '../../oracles/evidence.js'

/** What blocks exit code 0 if the oracle reports no mismatch, and these gaps. */
function listBlocking(evidence: Evidence, oracle: Oracle, gaps: readonly Gap[] = []) {
  return listUncovered(evidence, [{ oracle, verdict: verdictOf([], gaps) }], generic)
    .filter(blocksPass)
    .map(({ because }) => because)
}

const results = (...cells: string[]) => ({
  answers: cells.map((cell) => ({ outcomes: [integers(cell)] })),
})

test('a wrong result needs a mismatch, or a gap of its own step', () => {
  const evidence = evidenceOf(results('1', '2'), results('1', '3'))
  const left = ['a difference in the result of step 2 has no verdict']
  expect(listBlocking(evidence, differential)).toEqual(left)
  expect(listBlocking(evidence, differential, [buildStepGap('known', 0, 'old')])).toEqual(left)
  expect(listBlocking(evidence, differential, [buildStepGap('known', 1, 'old')])).toEqual([])
})

test('a result that was not compared at all is a gap', () => {
  const evidence = evidenceOf(results('1'), results('1'))
  expect(listBlocking(evidence, differential)).toEqual([])
  expect(listBlocking(evidence, { ...differential, listAssertions: () => [] })).toEqual([
    'the response of step 1 has no verdict',
  ])
})

test('the gap of one object covers no other', () => {
  const side = (rows: string) => ({
    answers: [],
    state: [stateOf('n', { 'rows:a': rows, 'rows:b': rows })],
  })
  const gap = buildGap('known', 'statement', 'rows:a', 'old')
  expect(listBlocking(evidenceOf(side('1'), side('2')), state, [gap])).toEqual([
    'rows:b differs, but has no verdict',
  ])
})

test('a table that was erased without a read is a gap', () => {
  const script = ['INSERT INTO t VALUES (1)', 'DROP TABLE t', 'CREATE TABLE u (i INT)']
  const side = { answers: script.map(() => ({ outcomes: [DONE] })), state: [stateOf('n', {})] }
  const statements = script.map((sql) => statement(sql))
  expect(listBlocking(evidenceOf(side, side, statements), state)).toEqual([
    'the table t was not read before step 2',
  ])
})
