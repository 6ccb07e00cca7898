import { differential } from '../../../../../oracles/differential/differential.js'
import { state } from '../../../../../oracles/state/state.js'
import { checkTrial } from '../../../../../src/commands/check/expectations/check-trial.js'
import type { CheckedRun } from '../../../../../src/commands/check/expectations/run-checks.js'
import type { Evidence } from '../../../../../src/core/history.js'
import type { Outcome, Rows } from '../../../../../src/core/outcome.js'
import { statement } from '../../../../../src/core/statement.js'
import { generic } from '../../../../../src/targets/profile/generic.js'
import { evidenceOf } from '../../../oracles/evidence.js'

export function table(rows: readonly (readonly number[])[], types = ['INTEGER', 'INTEGER']): Rows {
  const columns = types.map((name, at) => ({
    name: `c${at}`,
    type: { kind: 'duckdb', name } as const,
  }))
  return { kind: 'rows', columns, rows: rows.map((row) => row.map(String)), tag: 'SELECT' }
}

export function checkEvidence(evidence: Evidence): CheckedRun {
  const verdicts = [differential, state].map((oracle) => ({
    oracle,
    verdict: oracle.judge(evidence, generic),
  }))
  const trial = { evidence, verdicts }
  return { trial, results: checkTrial(trial, generic) }
}

export function checkStatement(expected: Outcome, actual: Outcome, sql = 'FROM t'): CheckedRun {
  const side = (outcome: Outcome) => ({ answers: [{ outcomes: [outcome] }] })
  return checkEvidence(evidenceOf(side(expected), side(actual), [statement(sql)]))
}
