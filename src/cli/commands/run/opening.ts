import type { SideSpecs } from '../../../config/settings.js'
import { clock, nextScope } from '../../../config/surroundings.js'
import type { TargetSpec } from '../../../config/target-spec.js'
import type { LostConnection } from '../../../execute/execute.js'
import { TargetLost } from '../../../model/errors.js'
import type { TargetFacts } from '../../../model/target.js'
import { PROBE_WORKLOAD } from '../../../report/case-tables.js'
import { buildTargetDescribedEvent } from '../../../report/events.js'
import { WORKLOADS } from '../../../runner/registry.js'
import { type LakeRunSides, openSidesForRun } from '../../../sides/lake-run.js'
import type { TargetIncident } from '../../../sides/opened-side.js'
import { absentTarget } from '../../../targets/absent.js'
import { generic } from '../../../targets/profile/generic.js'
import { buildLossMismatch, getLostSql } from '../../../triage/loss.js'
import { buildEarlyFindings, buildInternalLoss, OwnLosses } from '../../../triage/own-losses.js'
import { unanswered } from '../../../triage/unanswered.js'
import type { Sides } from '../../../trial/trial.js'
import { EXIT } from '../../exit.js'
import { openRecord, type RunFacts, type RunRecord } from '../../output/record.js'
import { withStartupNotice } from '../../output/starting.js'
import type { GivenFlags } from '../flags.js'
import type { TimeLimit } from './time-limit.js'

type Facts = Pick<RunFacts, 'facts' | 'secrets'>

const REFERENCE_TIMEOUT_MS = 5_000

/**
 * Opens a run's sides. If the endpoint crashes during the initial probes, opens the run record
 * early to log the crash.
 */
export class RunOpener {
  readonly losses = new OwnLosses(
    (lost, index) => this.seen(lost, index),
    () => this.limit.end.aborted,
  )
  private readonly secrets: string[] = []
  private readonly incidents: TargetIncident[] = []
  private opened: RunRecord | undefined

  constructor(
    private readonly flags: GivenFlags,
    private readonly specs: SideSpecs,
    private readonly limit: TimeLimit,
    private readonly factsOf: (facts: Facts) => RunFacts,
  ) {}

  /**
   * Returns the sides, or an exit code if the run ends here. Throws UsageError and TargetLost like
   * openSides.
   */
  async open(): Promise<{ readonly sides?: LakeRunSides; readonly exitCode: number }> {
    const { flags, limit } = this
    const specs = { ...this.specs, skipsCancelProbe: !mayCancel(flags.workload) }
    try {
      const sides = await withStartupNotice(specs, flags, () =>
        openSidesForRun(specs, this.onIncident, {
          over: limit.end,
          untimed: (work) => limit.untimed(work),
          onSecret: (secret) => this.secrets.push(secret),
          onUnanswered: ({ statements, outcome }) =>
            this.losses.add(buildInternalLoss(statements, outcome)),
        }),
      )
      return { sides, exitCode: EXIT.agree }
    } catch (error) {
      if (this.opened) return { exitCode: await this.end(this.opened, error) }
      if (limit.isInterrupted) return { exitCode: EXIT.inconclusive }
      limit.close()
      throw error
    }
  }

  record({ reference, subject }: Pick<Sides, 'reference' | 'subject'>): RunRecord {
    const facts = { reference: reference.facts, subject: subject.facts }
    const record =
      this.opened ?? openRecord(this.flags, this.factsOf({ facts, secrets: this.secrets }))
    if (this.opened) {
      for (const role of ['reference', 'subject'] as const)
        record.emit(buildTargetDescribedEvent(role, facts[role]))
    }
    this.opened = record
    for (const incident of this.incidents.splice(0)) record.emit({ type: 'incident', ...incident })
    return record
  }

  private readonly onIncident = (incident: TargetIncident): void => {
    if (this.opened) this.opened.emit({ type: 'incident', ...incident })
    else this.incidents.push(incident)
  }

  private seen(lost: LostConnection, index: number): void {
    const facts = { reference: buildPlaceholderFacts(this.specs.reference), subject: this.subject }
    this.opened ??= openRecord(this.flags, this.factsOf({ facts, secrets: this.secrets }))
    const mismatch = buildLossMismatch(lost, generic)
    const seen = { workload: PROBE_WORKLOAD, index, oracle: unanswered.name, mismatch }
    this.opened.emit({ type: 'mismatch-seen', ...seen, statement: getLostSql(lost) })
  }

  private get subject(): TargetFacts {
    return buildPlaceholderFacts(this.specs.subject)
  }

  private async end(record: RunRecord, error: unknown): Promise<number> {
    const { name } = this.specs.subject
    const reason = error instanceof Error ? error.message : String(error)
    const lost = error instanceof TargetLost ? error : new TargetLost(name, reason)
    const subject = { ...absentTarget, facts: this.subject }
    const sides = { reference: absentTarget, subject, profile: generic }
    const settings = { timeoutMs: REFERENCE_TIMEOUT_MS, nowNs: clock.nowNs, nextScope }
    for (const event of await buildEarlyFindings(this.losses.early, lost, { sides, settings }))
      record.emit(event)
    return record.finish({ kind: 'lost', target: lost.target, reason: lost.reason })
  }
}

/** Whether a workload may send cancel requests. No names means all workloads, and a custom one may do anything. */
function mayCancel(names: readonly string[] = []): boolean {
  const without = WORKLOADS.filter(
    ({ features = [] }) => !features.some((one) => one.includes('cancel')),
  )
  return names.length === 0 || !names.every((name) => without.some((one) => one.name === name))
}

function buildPlaceholderFacts({ name }: TargetSpec): TargetFacts {
  return { name, version: '', profile: '', address: '', nodes: [] }
}
