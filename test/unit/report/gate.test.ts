import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { compareGates } from '../../../src/report/gate/compare.js'
import { buildGateRecord, type GateRun, readGate } from '../../../src/report/gate/record.js'
import { formatGateConclusion, pickWorstExitCode } from '../../../src/report/gate/verdicts.js'

test.each([
  [[0, 0], 0],
  [[0, 3, 0], 3],
  [[3, 1, 4, 2], 1],
  [[1, 130, 0], 130],
])('the worst of %j is %i', (codes, worst) => expect(pickWorstExitCode(codes)).toBe(worst))

const CASE = { name: 'queries #0', executedOnBoth: 9, plan: 'p', answers: 'a', states: ['s'] }
const RUN: GateRun = {
  folder: 'f',
  seed: '1',
  statements: 10,
  executedOnBoth: 9,
  clientStatements: 0,
  faults: 0,
  findings: [],
  refused: ['1 statement, the endpoint has no MERGE'],
  open: [],
  hashes: { plans: 'p', answers: 'a', states: 's' },
  unequalNodes: [],
  cases: [CASE],
}

function gateOf(run: Partial<GateRun>, exitCode = 0) {
  const result = { again: '', conclusion: '', elapsedMs: 1, exitCode }
  const groups = [{ name: 'answers', exitCode, commands: [{ ...result, run: { ...RUN, ...run } }] }]
  const facts = { tool: '1', platform: '', startedAt: '', elapsedMs: 1, images: {} }
  return buildGateRecord({ ...facts, groups })
}

test('an identical gate has no changes, whatever its skip counts', () => {
  const again = gateOf({ refused: ['7 statement, the endpoint has no MERGE'] })
  expect(compareGates(gateOf({}), again)).toEqual({ worse: [], other: [] })
})

test('the skip reasons of a record with older wording are compared by their number', () => {
  const { wording: _, ...stored } = gateOf({
    refused: ['1 204 statements, the endpoint refuses MERGE', 'questions: no time'],
  })
  const file = join(mkdtempSync(join(tmpdir(), 'goldeneye-gate-')), 'gate.json')
  onTestFinished(() => rmSync(dirname(file), { recursive: true }))
  writeFileSync(file, JSON.stringify(stored))
  const refused = ['1,204 statements, the server rejects MERGE', 'smoke checks: no time']
  expect(compareGates(readGate(file), gateOf({ refused }))).toEqual({
    worse: [],
    other: [expect.stringContaining('2 skip reasons, and 2 before')],
  })
  const more = gateOf({ refused: [...refused, '1 statement, the server rejects PIVOT'] })
  expect(compareGates(readGate(file), more).worse).toEqual([
    expect.stringContaining('3 skip reasons, and 2 before'),
  ])
})

test('separates regressions from results that only changed', () => {
  const finding = { id: 'GE-00000001', title: 'crash' }
  const cases = [{ ...CASE, executedOnBoth: 7, answers: 'b' }]
  const now = gateOf({ findings: [finding], refused: ['1 statement, no PIVOT'], cases }, 1)
  expect(compareGates(gateOf({}), now)).toEqual({
    worse: [
      'answers: passed before, now: findings',
      'answers: GE-00000001  crash',
      'answers: now skipped: 1 statement, no PIVOT',
      'answers: both sides executed 7 statements in the same 1 case, down from 9',
    ],
    other: ['answers: different results in queries #0'],
  })
  expect(formatGateConclusion(now)).toBe('0 of 1 group passed; answers: findings')
})

test('a case with a different plan is reported as not compared', () => {
  const cases = [{ ...CASE, plan: 'q', executedOnBoth: 1, answers: 'b' }]
  expect(compareGates(gateOf({}), gateOf({ cases }))).toEqual({
    worse: [],
    other: ['answers: no case is the same as before, so results were not compared'],
  })
})

test('matching smoke checks do not hide that no case matches', () => {
  const question = { ...CASE, name: 'questions #0' }
  const before = gateOf({ cases: [question, CASE] })
  const cases = [
    { ...question, answers: 'b' },
    { ...CASE, plan: 'q' },
  ]
  expect(compareGates(before, gateOf({ cases })).other).toEqual([
    'answers: no case is the same as before, so results were not compared',
    'answers: different results in smoke checks #0',
  ])
})

test('a finding that returns under the id of a duplicate is not a regression', () => {
  const named = (id: string, ...alsoAs: string[]) =>
    gateOf({ findings: [{ id, title: 'crash', alsoAs }] }, 1)
  expect(compareGates(named('a', 'b'), named('b', 'c')).worse).toEqual([])
  expect(compareGates(named('a', 'b'), named('c')).worse).toEqual(['answers: c  crash'])
})

test.each([
  ['nowhere/gate.json', 'is not a gate record: there is no such file'],
  ['package.json', 'is not a gate record'],
])('%s is rejected as a gate record', (file, why) => expect(() => readGate(file)).toThrow(why))
