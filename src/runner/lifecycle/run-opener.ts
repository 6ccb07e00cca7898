import { clock, nextScope } from '../../config/surroundings.js'
import type { TargetSpec } from '../../config/target-spec.js'
import { TargetLost } from '../../core/errors.js'
import type { UnexpectedFailure } from '../../core/expected-failure.js'
import { isInternalError } from '../../core/outcome.js'
import type { TargetFacts } from '../../core/target.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { buildLossMismatch, unanswered } from '../../execute/both-sides/unanswered.js'
import { PROBE_WORKLOAD } from '../../report/case-tables.js'
import { buildTargetDescribedEvent } from '../../report/events.js'
import { withStartupNotice } from '../../report/terminal/startup-notice.js'
import { absentTarget } from '../../targets/absent.js'
import { generic } from '../../targets/profile/generic.js'
import { buildEarlyFindings, getLostSql } from '../../triage/confirm/lost-connection.js'
import { type LakeRunSides, openSidesForRun } from '../open-targets/lake-run.js'
import type { TargetIncident } from '../open-targets/opened-side.js'
import { openRestartedSides } from '../open-targets/restarted-sides.js'
import { nameFailure, type OwnFailure, OwnFailures } from '../own-failures.js'
import { DebugLog } from './debug-log.js'
import type { Interrupt } from './interrupt.js'
import { openRecord, type RunOutcome, type RunRecord, type RunTargets } from './run-record.js'
import type { RunSpec } from './run-spec.js'
import type { TimeLimit } from './time-limit.js'

const REFERENCE_TIMEOUT_MS = 5_000

/**
 * Opens a run's sides. If the endpoint crashes during the initial probes, opens the run record
 * early to log the crash.
 */
export class RunOpener {
  readonly failures = new OwnFailures(
    (one) => this.seen(one),
    () => this.limit.end.aborted,
  )
  private readonly secrets: string[] = []
  private readonly incidents: TargetIncident[] = []
  private readonly debugLog: DebugLog
  private opened: RunRecord | undefined

  constructor(
    private readonly spec: RunSpec,
    private readonly limit: TimeLimit,
    private readonly interrupt: Interrupt,
  ) {
    const { logLevel: level, hidesSql } = spec.output
    this.debugLog = new DebugLog({ level, hidesSql, secrets: this.secrets })
  }

  /** Call it after the sides are closed, so that their cleanup is logged. */
  close(): void {
    this.debugLog.close()
  }

  /**
   * Returns the sides, unless the run ends here. It then has an outcome if its record was opened.
   * Throws UsageError and TargetLost like openSides.
   */
  async open(): Promise<{ readonly sides?: LakeRunSides; readonly outcome?: RunOutcome }> {
    const { specs, output } = this.spec
    try {
      return { sides: await withStartupNotice(specs, output, () => this.openSides()) }
    } catch (error) {
      if (this.opened) return { outcome: await this.end(this.opened, error) }
      if (this.interrupt.signal.aborted) return {}
      throw error
    }
  }

  private async openSides(): Promise<LakeRunSides> {
    const { spec, limit } = this
    const { signal } = this.interrupt
    const callbacks = {
      onSecret: (secret: string) => this.secrets.push(secret),
      logger: this.debugLog.logger,
      onUnexpected: (one: UnexpectedFailure) => this.failures.add(one),
      onBaselineFailure: (one: UnexpectedFailure) => this.failures.ofBaseline.add(nameFailure(one)),
    }
    if (spec.kind === 'replay') {
      const opened = await openRestartedSides(spec.specs, this.onIncident, { ...callbacks, signal })
      return { opened, withoutClient: undefined }
    }
    return openSidesForRun(spec.specs, this.onIncident, {
      over: limit.end,
      untimed: (work) => limit.untimed(work),
      ...callbacks,
    })
  }

  record({ reference, subject }: Pick<Sides, 'reference' | 'subject'>): RunRecord {
    const facts = { reference: reference.facts, subject: subject.facts }
    const record = this.opened ?? this.openRecord(facts)
    if (this.opened) {
      for (const role of ['reference', 'subject'] as const)
        record.emit(buildTargetDescribedEvent(role, facts[role]))
    }
    this.opened = record
    for (const incident of this.incidents.splice(0)) record.emit({ type: 'incident', ...incident })
    return record
  }

  private openRecord(facts: RunTargets['facts']): RunRecord {
    return openRecord(this.spec.output, this.spec.description, {
      facts,
      secrets: this.secrets,
      debugLog: this.debugLog,
      stop: () => this.interrupt.abort(),
    })
  }

  private readonly onIncident = (incident: TargetIncident): void => {
    if (this.opened) this.opened.emit({ type: 'incident', ...incident })
    else this.incidents.push(incident)
  }

  private seen({ lost, index, outcome }: OwnFailure): void {
    if (outcome.kind === 'error' && !isInternalError(outcome)) return
    const facts = {
      reference: buildPlaceholderFacts(this.spec.specs.reference),
      subject: this.subject,
    }
    this.opened ??= this.openRecord(facts)
    const mismatch = buildLossMismatch(lost, generic)
    const seen = { workload: PROBE_WORKLOAD, index, oracle: unanswered.name, mismatch }
    this.opened.emit({ type: 'mismatch-seen', ...seen, statement: getLostSql(lost) })
  }

  private get subject(): TargetFacts {
    return buildPlaceholderFacts(this.spec.specs.subject)
  }

  private async end(record: RunRecord, error: unknown): Promise<RunOutcome> {
    const { name } = this.spec.specs.subject
    const reason = error instanceof Error ? error.message : String(error)
    const lost = error instanceof TargetLost ? error : new TargetLost(name, reason)
    const subject = { ...absentTarget, facts: this.subject }
    const sides = { reference: absentTarget, subject, profile: generic }
    const settings = { timeoutMs: REFERENCE_TIMEOUT_MS, nowNs: clock.nowNs, nextScope }
    const early = this.failures.all.map((one) => one.lost)
    for (const event of await buildEarlyFindings(early, lost, { sides, settings }))
      record.emit(event)
    return record.finish({ kind: 'lost', target: lost.target, reason: lost.reason })
  }
}

function buildPlaceholderFacts({ name }: TargetSpec): TargetFacts {
  return { name, version: '', profile: '', address: '', nodes: [] }
}
