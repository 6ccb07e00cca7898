import { expect, test } from 'vitest'
import { parseCase } from '../../../../src/cases/case-file.js'
import type { History } from '../../../../src/core/history.js'
import { mapStatements, type Plan } from '../../../../src/core/plan.js'
import { mutateLiterals } from '../../../../src/generate/corpus/literals.js'
import { diceOf } from '../../../../src/generate/dice.js'
import { listCorpusEvents } from '../../../../src/runner/events/corpus-evidence.js'
import { printSql, Sample } from '../../workloads/samples.js'

const { plan: parsed } = parseCase('DELETE FROM products WHERE price < 0;', 'writes.sql')
const OWN = mapStatements({ ...parsed, source: 'writes.sql' }, (one) => ({
  ...one,
  sourceIndex: 0,
}))

/** Reports on a case whose statement deleted a row on both sides. */
function report(plan: Plan) {
  const history = {
    target: { name: 'duckdb' },
    records: [{ outcomes: [{ kind: 'done', affected: 1 }] }],
  } as unknown as History
  return listCorpusEvents(plan, [{ plan, reference: history, subject: history }])[0]
}

test('a statement does not count as matched if only a mutated constant matches', () => {
  const mutated = new Sample((seed) => ({
    ...OWN,
    steps: mutateLiterals(OWN.steps, diceOf(seed), new Set()),
  }))
    .filter((plan) => printSql(plan) !== printSql(OWN))
    .at(0)
  expect(report(mutated)).toMatchObject({ ran: [0], matched: [] })
  expect(report(OWN)).toMatchObject({ ran: [0], matched: [0] })
})
