import { expect, test } from 'vitest'
import { differential } from '../../../../../oracles/differential/differential.js'
import { parseCase } from '../../../../../src/cases/case-file.js'
import {
  judgeCase,
  runOnSubject,
} from '../../../../../src/commands/check/expectations/check-case.js'
import { Instability } from '../../../../../src/commands/check/expectations/instability.js'
import { CaseRecorder } from '../../../../../src/commands/check/expectations/record-case.js'
import { recordSuite } from '../../../../../src/commands/check/expectations/record-suite.js'
import type { Outcome } from '../../../../../src/core/outcome.js'
import { duckdb } from '../../../../../src/targets/profile/duckdb.js'
import { type Lie, lyingTarget, wrongCells } from '../../../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('intermittent', 1)
const ONE = parseCase('SELECT 1000 AS n;', 'one').plan
const MANY = parseCase(
  Array.from({ length: 20 }, (_, at) => `SELECT ${at + 1} AS n;`).join('\n'),
  'many',
).plan
const LOST: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' }

const honest: Lie = () => undefined
const negate = wrongCells('INTEGER', (cell) => `-${cell}`)

/** Applies a bug to the statements whose number, counted from 1, is selected. */
function atTimes(isSelected: (count: number) => boolean, lie: Lie): Lie {
  let count = 0
  return (sql, outcome) => (isSelected(++count) ? lie(sql, outcome) : undefined)
}

function createContext(lie: Lie) {
  return {
    sides: { reference: two.reference, subject: lyingTarget(two.honest, lie), profile: duckdb },
    settings: two.settings,
    oracles: [differential],
    signal: new AbortController().signal,
    perturbed: async () => [],
    nowMs: () => 0,
    reduceBudgetMs: 0,
  }
}

/** Records both cases, checks the long one, and returns the kinds of its changes. */
async function check(recorded: { one?: Lie; many?: Lie }, now: Lie) {
  const other = await new CaseRecorder(ONE, createContext(recorded.one ?? honest)).finish(2)
  const expectations = await new CaseRecorder(MANY, createContext(recorded.many ?? honest)).finish(
    2,
  )
  const expected = { plan: MANY, expectations, instability: Instability.of(other, expectations) }
  const context = createContext(now)
  const { changes } = await judgeCase(await runOnSubject(expected, context), expected, context)
  return [...new Set(changes.map(({ kind }) => kind))]
}

const everyNth = (period: number, lie = negate) => atTimes((count) => count % period === 0, lie)
const once = (lie = negate) => atTimes((count) => count === 5, lie)

test('an unstable query does not excuse another case that fails at different steps in every run', async () => {
  expect(await check({ one: everyNth(2) }, everyNth(3))).toEqual(['regression'])
})

test('a single wrong result is flaky only if its own case recorded that symptom as unstable', async () => {
  expect(await check({ many: everyNth(19) }, once())).toEqual(['flaky'])
  expect(await check({ one: everyNth(2) }, once())).toEqual(['regression'])
  expect(await check({ many: everyNth(19) }, once(wrongCells('INTEGER', () => null)))).toEqual([
    'regression',
  ])
  expect(await check({}, once())).toEqual(['regression'])
})

test('an intermittent disconnect does not excuse one at a different statement', async () => {
  expect(
    await check(
      { one: everyNth(2, () => LOST) },
      once(() => LOST),
    ),
  ).toEqual(['regression'])
})

test('a bug that strikes at random may move, but does not excuse a statement that is always wrong', async () => {
  expect(await check({ many: everyNth(19) }, everyNth(11))).toEqual(['flaky'])
  expect(
    await check(
      { many: everyNth(19) },
      atTimes((count) => count % 20 === 5, negate),
    ),
  ).toEqual(['regression'])
})

/** Records a query whose wrong result differs in every run, and returns the hash that is recorded for another query. */
async function recordBesideRandomResult(getWrongCell: (run: number) => string) {
  let [noise, run] = [0, 0]
  const lie = wrongCells('INTEGER', (cell) =>
    cell === '1000' ? getWrongCell(++run) : `${--noise}`,
  )
  const cases = [parseCase('SELECT 7 AS n;', 'random').plan, ONE].map((plan, index) => ({
    plan,
    name: `case/${index}`,
    id: { workload: 'case', seed: '1', index },
    origin: 'stored' as const,
  }))
  const [, other] = await recordSuite(cases, createContext(lie), () => undefined)
  const failures = [...(other?.expectations.values() ?? [])].filter((one) => one.status === 'fail')
  expect(failures).toHaveLength(1)
  return failures[0]?.digest
}

test('a rare variant that the first two runs share is not recorded as the only wrong result', async () => {
  expect(await recordBesideRandomResult((run) => (run <= 2 ? '-50' : '-60'))).toBeUndefined()
})

test('a constant wrong result beside a random one keeps its hash, so that another one is a regression', async () => {
  expect(await recordBesideRandomResult(() => '-50')).toBeDefined()
})
