import { listStepIdentifiers } from '../../compare/affected-objects.js'
import { Excuse } from '../../compare/excuse.js'
import { type Step, statementAt } from '../../core/plan.js'
import { isDataMismatch } from '../../core/severity.js'
import { type Mismatch, mismatchesIn, STATE_ORACLE, verdictOf } from '../../core/verdict.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import { readTarget } from '../../sql/statement-target.js'
import { listCaseDifferences } from '../differences.js'
import type { WriteKind } from '../identity/write-kind.js'
import { runPlan, type TriageTask } from './explanation.js'

const OBSERVED = 'seen once, in rows that the known wrong write of this case does not affect'

/**
 * A known write is blamed for what a rerun without it lacks, but any rerun lacks a rare bug. So wrong data
 * in objects that the write does not affect is reported, unless it recurs with the write.
 */
export async function reportStrayData(
  task: TriageTask,
  kind: WriteKind,
  fromStep: number,
): Promise<void> {
  const { sides, known } = task.context
  const { trial } = task.waiting
  const { plan } = trial.evidence
  const steps = kind.allIn(plan, plan.steps.length)
  const written = steps.map((at) => readTarget(statementAt(plan, at)?.sql ?? '')?.name)
  // An excuse also covers the tables that share a view with a written one, whose results must recur too.
  const namesWritten = (step: Step | undefined): boolean =>
    written.includes(undefined) ||
    (step !== undefined && listStepIdentifiers(step).some((name) => written.includes(name)))
  const listUnaffected = ({ evidence, verdicts }: Trial, name: string): readonly Mismatch[] => {
    const excuse = new Excuse(evidence, sides.profile, { steps })
    const isUnaffected = ({ stepIndex = -1 }: Mismatch) =>
      stepIndex >= fromStep &&
      !(excuse.coversStep(stepIndex) && namesWritten(plan.steps[stepIndex]))
    return verdicts
      .filter(({ oracle, verdict }) => oracle.name === name && verdict.kind === 'mismatch')
      .flatMap(({ oracle, verdict }) =>
        name === STATE_ORACLE
          ? mismatchesIn(oracle.judge(excuse.hideObjects(evidence), sides.profile))
          : mismatchesIn(verdict).filter(isUnaffected),
      )
      .filter(({ mismatch }) => isDataMismatch(mismatch))
  }
  let rerun: Trial | undefined
  for (const { oracle } of trial.verdicts) {
    const seen = listUnaffected(trial, oracle.name)
    if (seen.length === 0) continue
    rerun ??= await runPlan(task, plan)
    const recurring = new Set(listUnaffected(rerun, oracle.name).map((one) => one.stepIndex))
    const once = seen.filter((one) => !recurring.has(one.stepIndex))
    const stray = { evidence: trial.evidence, verdicts: [{ oracle, verdict: verdictOf(once, []) }] }
    if (listCaseDifferences(stray, sides.profile, known).all.some((one) => !one.known))
      return task.context.reportAsSeen(stray, OBSERVED)
  }
}
