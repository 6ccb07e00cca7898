import type { Evidence } from '../../core/history.js'
import type { Target } from '../../core/target.js'
import { listPlacedMismatches } from '../../execute/both-sides/ledger.js'
import { executeOnTarget } from '../../execute/both-sides/one-side.js'
import { executeWithRejections } from '../../execute/both-sides/permitted-rejections.js'
import { recurs } from '../../execute/both-sides/recurrence.js'
import { tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../../execute/both-sides/trial-settings.js'
import type { Investigation } from '../confirm/investigation.js'
import type { CaseDifference } from '../group/case-difference.js'

/**
 * Returns the differences of one execution that the baseline has too, or that the server's own DuckDB version
 * does not have as a reference. One run of the case answers that for all of them, without a reduction of each.
 */
export async function listInherited(
  differences: readonly CaseDifference[],
  sides: Sides,
  options: Pick<Investigation, 'baseline' | 'perturbed' | 'settings'>,
): Promise<readonly CaseDifference[]> {
  const evidence = differences[0]?.evidence
  if (!evidence || evidence.concurrent) return []
  const { timeoutMs, nowNs, nextScope, checkpointsMax, signal } = options.settings
  // The listeners in the run's settings would attribute these executions to the subject.
  const settings = { timeoutMs, nowNs, nextScope, checkpointsMax, signal }
  const question = { differences, evidence, settings }
  const version = (await options.perturbed()).find(({ path }) => path === 'version')
  return [
    ...(options.baseline ? await listOfBaseline(question, options.baseline) : []),
    ...(version ? await listOfVersion(question, await version.open(), sides) : []),
  ]
}

interface Question {
  readonly differences: readonly CaseDifference[]
  readonly evidence: Evidence
  readonly settings: TrialSettings
}

async function listOfBaseline(
  { differences, evidence, settings }: Question,
  baseline: Sides,
): Promise<readonly CaseDifference[]> {
  const oracles = [...new Set(differences.map(({ oracle }) => oracle))]
  const theirs = listPlacedMismatches(await tryPlan(evidence.plan, baseline, oracles, settings))
  return differences.filter(({ oracle, mismatch }) =>
    theirs.some(
      (one) =>
        one.mismatch.stepIndex === mismatch.stepIndex &&
        recurs(one, { trial: { evidence }, oracle, mismatch }),
    ),
  )
}

async function listOfVersion(
  { differences, evidence, settings }: Question,
  version: Target,
  { profile }: Sides,
): Promise<readonly CaseDifference[]> {
  const oracles = [...new Set(differences.map(({ oracle }) => oracle))]
  const reference = await executeWithRejections(evidence, (plan) =>
    executeOnTarget(plan, version, { settings, oracles, profile }),
  )
  const again = { ...evidence, reference }
  return oracles.flatMap((oracle) => {
    const own = differences.filter((one) => one.oracle === oracle)
    if (oracle.judge(again, profile).kind === 'agree') return own
    const steps = oracle.judgeEachStep?.(again, profile) ?? []
    return own.filter(({ mismatch }) => steps[mismatch.stepIndex ?? -1]?.kind === 'agree')
  })
}
