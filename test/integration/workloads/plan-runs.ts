import { expect, test } from 'vitest'
import { type Plan, statementsOf } from '../../../src/core/plan.js'
import { type Answer, runInProcess } from '../../unit/workloads/in-process.js'
import { checkOnGrowingSample, type Sample } from '../../unit/workloads/samples.js'

interface Run {
  readonly index: number
  readonly plan: Plan
  readonly answers: readonly Answer[]
}

/**
 * Runs the plans of a sample on DuckDB, each once. Any plan can hit an internal error, which is a bug
 * of DuckDB, so such a plan is skipped. The generators avoid the known ones, so this must be rare.
 */
export class Runs {
  private readonly runs: Run[] = []
  private readonly skipped: Answer[] = []

  constructor(private readonly sample: Sample) {}

  async take(count: number): Promise<readonly Run[]> {
    while (this.runs.length < count) {
      const index = this.runs.length + this.skipped.length
      const plan = this.sample.at(index)
      const answers = await runInProcess(plan)
      const internal = answers.find(({ got }) => got === 'internal')
      if (internal) this.skipped.push(internal)
      else this.runs.push({ index, plan, answers })
      if (this.skipped.length > 2 + count / 20)
        throw new Error(`too many internal errors: ${JSON.stringify(this.skipped, null, 2)}`)
    }
    return this.runs.slice(0, count)
  }

  async takeAnswers(count: number): Promise<readonly (Answer & Pick<Run, 'index'>)[]> {
    const runs = await this.take(count)
    return runs.flatMap(({ index, answers }) => answers.map((answer) => ({ index, ...answer })))
  }
}

export function listUnexpected(answers: readonly Answer[]): readonly Answer[] {
  return answers.filter(({ expect: expected, got }) => expected !== undefined && expected !== got)
}

export function testOutcomes(runs: Runs, count: number): void {
  test('every statement has its expected outcome on DuckDB', async () => {
    expect(listUnexpected(await runs.takeAnswers(count))).toEqual([])
  })
}

export function testSuccess(runs: Runs, count: number): void {
  test('every statement succeeds on DuckDB', async () => {
    const failed = (await runs.takeAnswers(count)).filter(({ got }) => got !== 'ok')
    expect(failed.map(({ detail }) => detail)).toEqual([])
  })
}

/** Runs `count` plans, and the first `againCount` of them a second time. */
export function testRuns(runs: Runs, count: number, againCount: number): void {
  testOutcomes(runs, count)

  test('no error is unclassified', async () => {
    const all = await runs.takeAnswers(count)
    const odd = all.filter(({ got }) => ['other', 'crash', 'parser'].includes(got))
    expect(odd.filter(({ expect: expected }) => expected === undefined)).toEqual([])
  })

  test('most statements succeed', () =>
    checkOnGrowingSample(count, async (size) => {
      const all = await runs.takeAnswers(size)
      const succeeded = all.filter(({ got }) => got === 'ok')
      expect(succeeded.length / all.length).toBeGreaterThan(0.6)
    }))

  test('the results are deterministic across runs', async () => {
    for (const { index, plan, answers } of await runs.take(againCount)) {
      const again = await runInProcess(plan)
      expect(determined(plan, again), `case ${index}`).toEqual(determined(plan, answers))
    }
  })
}

/** Returns the results that must be deterministic. A query counts only if the workload declares how to compare it. */
function determined(plan: Plan, answers: readonly Answer[]): readonly Answer[] {
  const statements = statementsOf(plan)
  const isQueries = plan.features.some((name) => /^(?:column-)?functions$/.test(name))
  return answers.filter((_, at) => {
    const { sql = '', compare } = statements[at] ?? {}
    // Its output contains timings.
    if (sql.startsWith('EXPLAIN ANALYZE')) return false
    // A storage step reads the volatile column, and only its row count is compared.
    if (plan.volatileColumns && compare?.rows === 'count') return false
    return (
      !isQueries || (compare !== undefined && !compare.columns?.some(({ rule }) => rule === 'any'))
    )
  })
}
