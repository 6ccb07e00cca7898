import { findingEvents } from '../../findings/finding-events.js'
import { storyOf } from '../../findings/investigate/concurrent-excerpt.js'
import { type Finding, findingOf } from '../../findings/investigate/finding.js'
import { cutAfter } from '../../findings/investigate/up-to-mismatch.js'
import { unanswered } from '../../findings/unanswered.js'
import type { Mismatch } from '../../model/verdict.js'
import type { EventBody } from '../../report/events.js'
import { unlessCutShort } from '../../trial/cut-short.js'
import { isAnomaly } from '../checks/check-result.js'
import { describeFailure } from '../expectation.js'
import type { CheckContext } from '../run-checks.js'
import { type OldBugs, type ReducedRegression, reduceRegression } from './reduce-regression.js'
import type { Regression, RegressionGroup } from './regression-groups.js'

const REDUCED_GROUPS_MAX = 5
/** The report lists the regressed checks of further groups without a finding. */
const REPORTED_GROUPS_MAX = 20

/** Emits one finding for each group, and reduces the most severe ones. Returns the finding ids. */
export async function reportRegressions(
  groups: readonly RegressionGroup[],
  context: CheckContext & { readonly old: OldBugs },
  emit: (event: EventBody) => void,
): Promise<ReadonlySet<string>> {
  const ids = new Set<string>()
  for (const [at, { example, cases }] of groups.slice(0, REPORTED_GROUPS_MAX).entries()) {
    context.tell?.(`reducing regression ${at + 1} of ${groups.length}`)
    const startedMs = context.nowMs()
    const isReduced =
      at < REDUCED_GROUPS_MAX && context.reduceBudgetMs > 0 && !context.signal.aborted
    const reduced = isReduced
      ? await unlessCutShort(() => reduceRegression(example, context.old, context))
      : undefined
    const finding = {
      ...toFinding(example, reduced, context),
      reduceMs: context.nowMs() - startedMs,
    }
    const { check } = reduced ?? example
    const headline = isAnomaly(check) ? undefined : describeFailure(check.failure)
    const name = `R${at + 1} ${example.id.workload} ${example.id.index}`
    for (const event of findingEvents(finding, name, {
      ...example.id,
      types: context.sides.profile.types,
    }))
      emit(event.type === 'finding-closed' ? { ...event, headline } : event)
    for (const { workload, index } of cases)
      emit({ type: 'finding-seen', id: finding.id, workload, index })
    ids.add(finding.id)
  }
  return ids
}

function toFinding(
  original: Regression,
  reduced: ReducedRegression | undefined,
  { sides, oracles }: CheckContext,
): Finding {
  const { run, check, id: from } = reduced ?? original
  const oracle = oracles.find(({ name }) => name === check.oracle) ?? unanswered
  const { evidence } = run.trial
  const whole = { trial: run.trial, oracle, mismatch: toMismatch(check) }
  const found = evidence.concurrent
    ? storyOf(whole, evidence.concurrent)
    : { ...whole, trial: { ...run.trial, evidence: cutAfter(evidence, check.stepIndex) } }
  const repetition = reduced
    ? { runs: { seen: reduced.isReproduced ? 2 : 1, of: 2, instead: [] } }
    : { observed: 'a check that passed before has failed' }
  const plan = evidence.concurrent?.plan
  const finding = findingOf(found, {
    sides,
    from,
    plan,
    reduction: reduced?.reduction,
    ...repetition,
  })
  return { ...finding, original: { ...finding.case, plan: original.plan } }
}

function toMismatch({ failure, stepIndex }: Regression['check']): Mismatch {
  const { kind, title: summary, expected: reference, actual: subject, mismatch } = failure
  return (
    mismatch ?? {
      kind: 'mismatch',
      mismatch: kind,
      stepIndex,
      summary,
      reference,
      subject,
      ignored: [],
    }
  )
}
