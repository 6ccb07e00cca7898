import { isTimeout } from '../core/outcome.js'
import { statementAt } from '../core/plan.js'
import type { ReconnectingTarget } from '../execute/both-sides/reconnecting-target.js'
import type { Sides } from '../execute/both-sides/trial-settings.js'
import { unanswered } from '../execute/both-sides/unanswered.js'
import type { LostConnection } from '../execute/execute.js'
import { PROBE_WORKLOAD } from '../report/case-tables.js'
import type { EventBody } from '../report/events.js'
import type { Findings } from '../triage/findings.js'
import type { CampaignSettings } from './campaign-settings.js'
import { buildCaseFinishedEvent } from './events/case-events.js'
import { reportProbeFaults } from './probe-faults.js'

interface StartupContext {
  readonly sides: Sides & { readonly subject: ReconnectingTarget }
  readonly findings: Findings
  readonly options: CampaignSettings & { readonly stop: AbortSignal }
  readonly emit: (event: EventBody) => void
}

/** Reports the crashes before the first case, and with `includesProbe` also the faults that the startup probe met. */
export async function reportStartupFaults(
  context: StartupContext,
  includesProbe: boolean,
): Promise<void> {
  const { sides, findings, options, emit } = context
  const { own, seed, nowMs, oracles, stop: signal } = options
  const early = own?.early ?? []
  for (const [index, lost] of early.entries()) await reportEarlyCrash(index, lost, context)
  if (!includesProbe) return
  const first = { workload: PROBE_WORKLOAD, seed: seed.toString(), index: early.length }
  const on = { sides, oracles, signal, settings: findings.settings }
  let startedMs = nowMs()
  for await (const [id, trial] of reportProbeFaults(first, findings, on)) {
    emit(buildCaseFinishedEvent(id, trial, { elapsedMs: nowMs() - startedMs, newFeatures: [] }))
    startedMs = nowMs()
  }
}

/** Reports a statement that crashed the subject before the first case as a separate case. */
async function reportEarlyCrash(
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
