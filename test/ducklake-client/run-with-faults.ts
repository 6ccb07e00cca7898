import { differential } from '../../oracles/differential/differential.js'
import { failover } from '../../oracles/failover/failover.js'
import { lakeModel } from '../../oracles/lake-model/lake-model.js'
import { parseCase } from '../../src/cases/case-file.js'
import { clock, nextScope } from '../../src/config/surroundings.js'
import { type Trial, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import { isAbsent } from '../../src/targets/absent.js'

/** Runs the text of a case file after snapshot 1 has created `LAKE.t` with a data file. */
export function runLakeCase(text: string, sides: Sides): Promise<Trial> {
  const whole = `ATTACH 'ducklake:LAKE' AS LAKE;\nCREATE TABLE LAKE.t AS FROM range(20);\n${text}\n`
  const { plan } = parseCase(
    whole.replaceAll('LAKE', '${db:lake}').replaceAll(/^ +/gm, ''),
    'lake.case.sql',
  )
  const oracles = isAbsent(sides.reference.facts)
    ? [failover, lakeModel]
    : [failover, differential, lakeModel]
  return tryPlan(plan, sides, oracles, {
    timeoutMs: 300_000,
    nowNs: clock.nowNs,
    nextScope,
    isLagWaitShort: true,
  })
}

/** The symptom of each mismatch, and the reason of each inconclusive verdict. */
export function listProblems({ verdicts }: Trial): readonly string[] {
  return verdicts.flatMap(({ verdict }) => {
    if (verdict.kind === 'mismatch') return verdict.facts?.variant ?? verdict.summary
    return verdict.kind === 'agree' ? [] : verdict.because
  })
}
