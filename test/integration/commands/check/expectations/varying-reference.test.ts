import { expect, test } from 'vitest'
import { differential } from '../../../../../oracles/differential/differential.js'
import { state } from '../../../../../oracles/state/state.js'
import { parseCase } from '../../../../../src/cases/case-file.js'
import {
  judgeCase,
  runOnSubject,
} from '../../../../../src/commands/check/expectations/check-case.js'
import { Instability } from '../../../../../src/commands/check/expectations/instability.js'
import { CaseRecorder } from '../../../../../src/commands/check/expectations/record-case.js'
import { duckdb } from '../../../../../src/targets/profile/duckdb.js'
import { mistakenTarget } from '../../../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('varying', 1)
const CASE = 'CREATE TABLE t AS SELECT 700 AS i; SELECT i FROM t;'
const WITH_CLOCK = `${CASE} SELECT now() IS NULL AS b;`

/** The reference stores 800 in one of its runs. The server stores `stored` in its first `wrongRuns`. */
function createContext(corruptRun: number, stored: string, wrongRuns = Infinity) {
  let [runs, own] = [0, 0]
  const reference = mistakenTarget(two.reference, (sql) =>
    sql.replace('700', () => (++runs === corruptRun ? '800' : '700')),
  )
  const subject = mistakenTarget(two.honest, (sql) =>
    sql.replace('700', () => (++own <= wrongRuns ? stored : '700')),
  )
  return {
    sides: { reference, subject, profile: duckdb },
    settings: two.settings,
    oracles: [differential, state],
    signal: new AbortController().signal,
    perturbed: async () => [],
    nowMs: () => 0,
    reduceBudgetMs: 0,
  }
}

test.each([
  ['that the reference also produces at times is skipped', CASE, '800', []],
  ['that the reference also produces is skipped beside a clock', WITH_CLOCK, '800', []],
  ['that the reference never produces is a regression', CASE, '900', ['regression', 'regression']],
  ['beside a clock is a regression too', WITH_CLOCK, '900', ['regression', 'regression']],
])('corrupt data %s', async (_, text, stored, kinds) => {
  const { plan } = parseCase(text, 'case')
  const expectations = await new CaseRecorder(plan, createContext(2, '700')).finish(3)
  const expected = { plan, expectations, instability: Instability.of(expectations) }
  const context = createContext(9, stored)
  const { changes } = await judgeCase(await runOnSubject(expected, context), expected, context)
  expect(changes.map(({ kind }) => kind)).toEqual(kinds)
})

test.each([
  ['is a regression even if a table varied in the recording', 2, 'regression'],
  ['is a regression in any other case', 0, 'regression'],
])('corrupt data that goes away %s', async (_, corruptRun, kind) => {
  const { plan } = parseCase(WITH_CLOCK, 'case')
  const expectations = await new CaseRecorder(plan, createContext(corruptRun, '700')).finish(3)
  const expected = { plan, expectations, instability: Instability.of(expectations) }
  const context = createContext(0, '900', 3)
  const { changes } = await judgeCase(await runOnSubject(expected, context), expected, context)
  expect(changes.map((one) => one.kind)).toEqual([kind, kind])
})

test.each([
  ['that the reference also produces is skipped', '800', []],
  ['that the reference never produces is a regression', '900', ['regression', 'regression']],
])('if its table varied only in another case, corrupt data %s', async (_, stored, kinds) => {
  const { plan } = parseCase(WITH_CLOCK, 'case')
  const record = (corruptRun: number) =>
    new CaseRecorder(plan, createContext(corruptRun, '700')).finish(3)
  const [expectations, other] = [await record(0), await record(2)]
  const expected = { plan, expectations, instability: Instability.of(expectations, other) }
  const context = createContext(9, stored)
  const { changes } = await judgeCase(await runOnSubject(expected, context), expected, context)
  expect(changes.map(({ kind }) => kind)).toEqual(kinds)
})
