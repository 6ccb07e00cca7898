import { addPostgresRule } from '../../judge/postgres-rule.js'
import type { MismatchCode } from '../../model/mismatch-code.js'
import type { Mismatch } from '../../model/verdict.js'
import type { EventBody } from '../../report/events.js'
import { buildFindingEvents } from '../../triage/finding-events.js'
import { extractConcurrentExcerpt } from '../../triage/investigate/concurrent-excerpt.js'
import { buildFinding, type Finding } from '../../triage/investigate/finding.js'
import { truncateEvidenceAfterStep } from '../../triage/investigate/up-to-mismatch.js'
import { unanswered } from '../../triage/unanswered.js'
import { ignoreLossOrInterrupt } from '../../trial/cut-short.js'
import { getAspect, isAnomaly } from '../checks/check-result.js'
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
      ? await ignoreLossOrInterrupt(() => reduceRegression(example, context.old, context))
      : undefined
    const finding = {
      ...toFinding(example, reduced, context),
      reduceMs: context.nowMs() - startedMs,
    }
    const { check } = reduced ?? example
    const headline = isAnomaly(check) ? undefined : describeFailure(check.failure)
    const name = `R${at + 1} ${example.id.workload} ${example.id.index}`
    for (const event of buildFindingEvents(finding, name, {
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
  const whole = {
    trial: run.trial,
    oracle,
    mismatch: addPostgresRule(toMismatch(check), evidence, sides.profile),
  }
  const found = evidence.concurrent
    ? extractConcurrentExcerpt(whole, evidence.concurrent)
    : {
        ...whole,
        trial: { ...run.trial, evidence: truncateEvidenceAfterStep(evidence, check.stepIndex) },
      }
  const repetition = reduced
    ? { runs: { seen: 1, of: reduced.isReproduced ? 1 : 2, instead: [] } }
    : { observed: 'a check that passed before has failed' }
  const plan = evidence.concurrent?.plan
  const finding = buildFinding(found, {
    sides,
    from,
    plan,
    reduction: reduced?.reduction,
    ...repetition,
  })
  return { ...finding, original: { ...finding.case, plan: original.plan } }
}

const CODES: Readonly<Record<string, MismatchCode>> = {
  succeeds: 'unexpected-error',
  outcome: 'wrong-outcome',
  'error-class': 'wrong-error-class',
  tag: 'wrong-tag',
  'tag-count': 'wrong-affected-rows',
  status: 'wrong-status',
  columns: 'wrong-column-count',
  name: 'wrong-column-name',
  type: 'wrong-column-type',
  format: 'misdescribed-format',
  'row-count': 'wrong-row-count',
  value: 'wrong-value',
  rows: 'wrong-value',
  order: 'wrong-order',
  protocol: 'protocol-violation',
  'no-hang': 'no-response',
  'no-crash': 'connection-closed',
  object: 'wrong-final-state',
  'no-extra-objects': 'wrong-final-state',
}

function toMismatch(check: Regression['check']): Mismatch {
  const { kind, title: summary, expected: reference, actual: subject, mismatch } = check.failure
  if (mismatch) return mismatch
  const place = { stepIndex: check.stepIndex, code: CODES[getAspect(check)] }
  return { kind: 'mismatch', mismatch: kind, ...place, summary, reference, subject, ignored: [] }
}
