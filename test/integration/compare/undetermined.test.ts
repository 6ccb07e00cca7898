import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { type Trial, tryPlan } from '../../../src/execute/both-sides/trial.js'
import { isCanaryCaught } from '../../../src/runner/canary.js'
import { PERTURBATIONS } from '../../../src/runner/open-targets/duckdb-side.js'
import { openDuckDBTarget } from '../../../src/targets/duckdb/duckdb-target.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'

const FILE = new URL('../../unit/compare/undetermined.sql', import.meta.url)

/** Whether the two results of a step differ in any way. */
function differs({ evidence }: Trial, at: number): boolean {
  const [left, right] = [evidence.reference.records[at], evidence.subject.records[at]]
  return JSON.stringify(left?.outcomes) !== JSON.stringify(right?.outcomes)
}

test('DuckDB agrees with a perturbed DuckDB on nondeterministic queries', {
  timeout: 900_000,
}, async () => {
  const directory = mkdtempSync(join(tmpdir(), 'goldeneye-undetermined-'))
  const reference = await openDuckDBTarget({ name: 'reference', directory, threads: 1 })
  const settings = PERTURBATIONS.all
  const subject = await openDuckDBTarget({ name: 'subject', directory, settings })
  try {
    const { plan } = parseCase(readFileSync(FILE, 'utf8'), 'undetermined.sql')
    const trial = await tryPlan(plan, { reference, subject, profile: duckdb }, [differential], {
      timeoutMs: 60_000,
      nowNs: () => 0n,
      nextScope: () => ({ schema: 'goldeneye_undetermined_1' }),
    })
    const { reference: answers } = trial.evidence
    const failed = answers.records.flatMap(({ outcomes }) =>
      outcomes.flatMap((outcome) => (outcome.kind === 'error' ? [outcome.message] : [])),
    )
    expect(failed).toEqual([])
    expect(trial.verdicts.map(({ verdict }) => ({ ...verdict, ignored: [] }))).toEqual([
      { kind: 'agree', ignored: [] },
    ])
    // The perturbation has an effect: many of these results differ if compared exactly.
    expect(trial.evidence.plan.steps.filter((_, at) => differs(trial, at)).length).toBeGreaterThan(
      9,
    )
    expect(isCanaryCaught(trial.evidence, [differential], duckdb)).toBe(true)
  } finally {
    await Promise.all([reference.close(), subject.close()])
    rmSync(directory, { recursive: true, force: true })
  }
})
