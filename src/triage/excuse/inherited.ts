import type { Evidence } from '../../core/history.js'
import type { Target } from '../../core/target.js'
import { listPlacedMismatches } from '../../execute/both-sides/ledger.js'
import { repeatAsReference } from '../../execute/both-sides/one-side.js'
import { recurs } from '../../execute/both-sides/recurrence.js'
import { tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { dropListeners } from '../../execute/both-sides/trial-settings.js'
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
  const oracles = [...new Set(differences.map(({ oracle }) => oracle))]
  const question = { differences, evidence, oracles, settings: dropListeners(options.settings) }
  const version = (await options.perturbed()).find(({ path }) => path === 'version')
  return [
    ...(options.baseline ? await listOfBaseline(question, options.baseline) : []),
    ...(version ? await listOfVersion(question, await version.open(), sides) : []),
  ]
}

interface Question extends Pick<Investigation, 'oracles' | 'settings'> {
  readonly differences: readonly CaseDifference[]
  readonly evidence: Evidence
}

async function listOfBaseline(
  { differences, evidence, oracles, settings }: Question,
  baseline: Sides,
): Promise<readonly CaseDifference[]> {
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
  { differences, evidence, oracles, settings }: Question,
  version: Target,
  { profile }: Sides,
): Promise<readonly CaseDifference[]> {
  const reference = await repeatAsReference(evidence, version, { settings, oracles, profile })
  const again = { ...evidence, reference }
  return oracles.flatMap((oracle) => {
    const own = differences.filter((one) => one.oracle === oracle)
    if (oracle.judge(again, profile).kind === 'agree') return own
    const steps = oracle.judgeEachStep?.(again, profile) ?? []
    return own.filter(({ mismatch }) => steps[mismatch.stepIndex ?? -1]?.kind === 'agree')
  })
}
