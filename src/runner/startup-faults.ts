import { isTimeout } from '../core/outcome.js'
import { planOfStatements, statementAt } from '../core/plan.js'
import { statement } from '../core/statement.js'
import type { ReconnectingTarget } from '../execute/both-sides/reconnecting-target.js'
import type { Sides } from '../execute/both-sides/trial-settings.js'
import { unanswered } from '../execute/both-sides/unanswered.js'
import type { LostConnection } from '../execute/execute.js'
import { PROBE_WORKLOAD } from '../report/case-tables.js'
import type { EventBody } from '../report/events.js'
import { isAbsent } from '../targets/absent.js'
import type { Findings } from '../triage/findings.js'
import type { CampaignSettings } from './campaign-settings.js'
import { runCase } from './cases/run-case.js'
import { buildCaseFinishedEvent } from './events/case-events.js'

interface StartupContext {
  readonly sides: Sides & { readonly subject: ReconnectingTarget }
  readonly findings: Findings
  readonly options: CampaignSettings & { readonly stop: AbortSignal }
  readonly emit: (event: EventBody) => void
}

/** Shows the bug that `Profile.commands` avoids. No workaround changes a driver's statement. */
export const SIMPLE_COMMAND = planOfStatements([
  statement('CREATE TABLE t (i INTEGER)', { wire: { client: 'node-postgres' } }),
])

/** Hands the failures before the first case to triage, which confirms and reduces them. Without a baseline, it also tests what a workaround avoids. */
export async function reportStartupFaults(
  context: StartupContext,
  hasBaseline: boolean,
): Promise<void> {
  const { sides, findings, options, emit } = context
  const { own, seed, nowMs, oracles, stop: signal } = options
  const early = own?.all.filter(({ phase }) => phase === 'startup') ?? []
  for (const { index, lost, outcome } of early)
    if (outcome.kind !== 'error') await reportEarlyFailure(index, lost, context)
  // Only a case with a schema drops what a rerun may create.
  const { capabilities, commands } = sides.profile
  if (hasBaseline || !capabilities.has('schemas') || isAbsent(sides.reference.facts)) return
  const plans = early
    .filter(({ outcome, isLasting }) => outcome.kind === 'error' && isLasting)
    .map(({ index, lost }) => ({ index, plan: lost.plan }))
  if (commands) plans.push({ index: own?.reserveIndex() ?? 0, plan: SIMPLE_COMMAND })
  for (const { index, plan } of plans) {
    const id = { workload: PROBE_WORKLOAD, seed: seed.toString(), index }
    const startedMs = nowMs()
    findings.begin(id)
    const on = { sides, oracles, signal, settings: findings.settings }
    const { trial } = await findings.consider(await runCase({ header: {}, plan }, on), id)
    emit(buildCaseFinishedEvent(id, trial, { elapsedMs: nowMs() - startedMs, newFeatures: [] }))
  }
}

/** Reports a statement that got no valid response before the first case as a separate case. */
async function reportEarlyFailure(
  index: number,
  lost: LostConnection,
  { sides, findings, options, emit }: StartupContext,
): Promise<void> {
  const id = { workload: PROBE_WORKLOAD, seed: options.seed.toString(), index }
  findings.begin(id)
  findings.lost(lost)
  const last = lost.records.at(-1)
  const hung = last?.outcomes.some(isTimeout) && statementAt(lost.plan, last.stepIndex)
  if (hung) sides.subject.times.addStartupHang(hung)
  const startedMs = options.nowMs()
  const { facts } = sides.subject
  const plan = { ...lost.plan, steps: [] }
  const nothing = { target: facts, records: [], state: [] }
  const evidence = { plan, reference: nothing, subject: nothing }
  const verdict = unanswered.judge(evidence, sides.profile)
  const trial = { evidence, verdicts: [{ oracle: unanswered, verdict }] }
  await findings.consider(trial, id)
  const elapsedMs = options.nowMs() - startedMs
  emit(buildCaseFinishedEvent(id, trial, { elapsedMs, newFeatures: [] }))
}
