import { expect, test } from 'vitest'
import { planOfStatements } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { WAITING, WaitingCases } from '../../../src/runner/waiting-cases.js'

/** Starts a case whose only statement is overdue at once. `checked` resolves once the server was asked. */
function startCase(cases: WaitingCases, sql: string, isServing = true) {
  const log: string[] = []
  const signals: Record<string, () => void> = {}
  const [response, checked] = ['answer', 'check'].map(
    (name) => new Promise<void>((resolve) => (signals[name] = resolve)),
  ) as [Promise<void>, Promise<void>]
  const started = cases.start({
    plan: planOfStatements([statement(sql)]),
    execute: async ({ awaitResponse }) => {
      await awaitResponse?.(response, {
        statement: statement(sql),
        isServing: async () => {
          setImmediate(() => signals.check?.())
          return isServing
        },
      })
      log.push('continued')
      return 'result'
    },

    onResume: () => log.push('resumed'),
    finish: async (result) => void log.push(result),
  })
  return { started, log, checked, answer: () => signals.answer?.() }
}

test('a waiting case continues only when it is resumed', async () => {
  const cases = new WaitingCases(() => 0)
  const { started, log, answer } = startCase(cases, 'SELECT 1')
  expect(await started).toBe(WAITING)
  await cases.resumeAnswered()
  answer()
  await new Promise(setImmediate)
  expect(log).toEqual([])
  await cases.resumeAnswered()
  expect(log).toEqual(['resumed', 'continued', 'result'])
})

test.each([
  ['the whole server is frozen', 'SELECT 1', false],
  ['its statement reads the shared catalog', 'FROM duckdb_tables()', true],
])('a case is not set aside if %s', async (_, sql, isServing) => {
  const { started, checked, answer } = startCase(new WaitingCases(() => 0), sql, isServing)
  await checked
  answer()
  expect(await started).toBe('result')
})
