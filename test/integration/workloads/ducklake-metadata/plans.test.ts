import { expect, test } from 'vitest'
import { type Plan, statementsOf } from '../../../../src/core/plan.js'
import { ducklakeMetadata } from '../../../../workloads/ducklake-metadata/ducklake-metadata.js'
import { runPlan } from '../../../unit/workloads/ducklake-metadata-run.js'
import { sampleOf } from '../../../unit/workloads/samples.js'
import { testCatalogRuns } from './catalog-runs.js'

testCatalogRuns(3)

test.each(['binder', 'catalog', 'constraint', 'transaction'])(
  'some plan expects a %s error, and gets it',
  async (errorClass) => {
    const expects = (plan: Plan) => statementsOf(plan).some((one) => one.expect === errorClass)
    const answers = await runPlan(sampleOf(ducklakeMetadata).filter(expects).at(0))
    const errors = answers.filter(({ statement }) => statement.expect === errorClass)
    expect(new Set(errors.map(({ error }) => error))).toEqual(new Set([errorClass]))
  },
)
