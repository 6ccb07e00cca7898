import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import type { RecordedRun } from '../../../../../src/commands/check/expectations/record-case.js'
import { RecordingJournal } from '../../../../../src/commands/check/expectations/recording-journal.js'
import { type Plan, planOfStatements } from '../../../../../src/core/plan.js'
import { statement } from '../../../../../src/core/statement.js'
import { anyPlan } from '../../../cases/corpus/any-case.js'
import { anyExpectations, anyText } from './any-expectations.js'

const folder = mkdtempSync(join(tmpdir(), 'goldeneye-journal-'))
afterAll(() => rmSync(folder, { recursive: true }))
const FILE = join(folder, 'journal.ndjson')

const open = (resumes: boolean) =>
  new RecordingJournal(FILE, { settings: '{}', resumes }, (text) => text)

const toCase = (plan: Plan) => ({ name: 'w/000', id: { workload: 'w', seed: '1', index: 0 }, plan })

/** Writes the first run with its case, and the others as a recording adds them. */
function record(plan: Plan, runs: readonly RecordedRun[]): void {
  const [journal, source] = [open(false), toCase(plan)]
  journal.addCase(source, {
    parts: [{ ...source, changes: [], runs: runs.slice(0, 1) }],
    events: [],
  })
  for (const run of runs.slice(1)) journal.addRun(source, run)
}

const anyRun = fc.record({
  checks: anyExpectations,
  accepted: fc.array(
    fc.record({
      group: anyText,
      severity: fc.nat(),
      detail: anyText,
      sql: anyText,
      size: fc.nat(),
    }),
    { maxLength: 2 },
  ),
  slowSteps: fc.array(fc.nat()),
})

test('a resumed journal has every plan and run that was written', async () => {
  await fc.assert(
    fc.property(anyPlan(), fc.array(anyRun, { minLength: 1, maxLength: 3 }), (plan, runs) => {
      record(plan, runs)
      const source = toCase(plan)
      expect(open(true).find(source)).toEqual({
        parts: [{ ...source, changes: [], runs }],
        events: [],
      })
    }),
  )
})

const PLAN = planOfStatements([statement('SELECT 1')])
const RUNS = [0, 1, 2].map((step) => ({ checks: new Map(), accepted: [], slowSteps: [step] }))

test('a journal that is cut anywhere keeps its complete lines', async () => {
  record(PLAN, RUNS)
  const text = readFileSync(FILE, 'utf8')
  await fc.assert(
    fc.property(fc.nat(text.length), (length) => {
      const cut = text.slice(0, length)
      writeFileSync(FILE, cut)
      const runs = open(true).find(toCase(PLAN))?.parts[0]?.runs ?? []
      expect(runs).toEqual(RUNS.slice(0, Math.max(0, cut.split('\n').length - 2)))
    }),
  )
})

test('a case with a damaged entry starts over', () => {
  record(PLAN, RUNS)
  writeFileSync(FILE, readFileSync(FILE, 'utf8').replace('goldeneye expectations', 'damaged'))
  expect(open(true).find(toCase(PLAN))).toBeUndefined()
})
