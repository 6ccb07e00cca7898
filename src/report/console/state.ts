import { countClientStatements, isSmokeCheck } from '../case-tables.js'
import { type DisplayGroupOptions, getDisplayGroup } from '../display-group.js'
import type { EventOf, RunEvent, TargetFactsOfRun } from '../events.js'
import { getGroupKey } from '../findings.js'

export class LiveState {
  started: EventOf<'run-started'> | undefined
  reference: TargetFactsOfRun | undefined
  subject: TargetFactsOfRun | undefined
  checkMode: EventOf<'checks-started'>['mode'] | undefined
  cases = 0
  smokeChecks = 0
  statements = 0
  clientStatements = 0
  executedOnBoth = 0
  failedOnBoth = 0
  features = 0
  lastFeatureMs: number | undefined
  lastFindingMs: number | undefined
  inconclusive = 0
  incidents = 0
  within: string | undefined
  /** Like `within`, but kept when a case finishes. */
  lastActivity = ''
  /** The best status in each display group. An `observed` finding counts even though it could not be rerun. */
  readonly findings = new Map<string, EventOf<'finding-closed'>['status'] | 'observed'>()
  /** The display groups of the mismatches seen so far, triaged or not. */
  readonly seen = new Set<string>()
  readonly known = new Set<string>()
  readonly open = new Map<string, EventOf<'finding-opened'>>()
  /** The index of each workload's last finished case. */
  readonly current = new Map<string, number>()

  get grouping(): DisplayGroupOptions {
    return { isRegression: this.checkMode !== undefined && this.checkMode !== 'update' }
  }

  add(event: RunEvent): void {
    if (event.type === 'checks-started') this.checkMode = event.mode
    if (event.type === 'run-started') this.started = event
    // The probe may log a mismatch before the checks start.
    if (event.type === 'run-started' && 'suite' in event.config) this.checkMode = 'check'
    if (event.type === 'target-described') this[event.role] = event.facts
    if (event.type === 'case-finished') this.addCase(event)
    if (event.type === 'finding-opened') this.open.set(event.finding, event)
    if (event.type === 'mismatch-seen' && !this.checkMode)
      this.seen.add(getDisplayGroup(event.mismatch, event.statement ?? ''))
    if (event.type === 'known-matched') this.known.add(event.name)
    if ((event.type === 'incident' && !event.isOptional) || event.type === 'target-lost')
      this.incidents += 1
    if (event.type !== 'finding-closed') return
    this.open.delete(event.finding)
    if (event.blame === 'upstream') return
    const key = getGroupKey(event, this.grouping)
    const status = event.observed === undefined ? event.status : 'observed'
    if (status === 'confirmed' || (this.findings.get(key) ?? 'observed') === 'observed')
      this.findings.set(key, status)
    this.lastFindingMs = event.t
  }

  private addCase(event: EventOf<'case-finished'>): void {
    if (isSmokeCheck(event.workload)) this.smokeChecks += 1
    else this.cases += 1
    this.statements += event.statements
    this.clientStatements += countClientStatements(event)
    this.executedOnBoth += event.executedOnBoth
    this.failedOnBoth += event.failedOnBoth
    this.features += event.newFeatures.length
    if (event.newFeatures.length > 0) this.lastFeatureMs = event.t
    this.inconclusive += event.verdicts.filter((one) => one.verdict === 'inconclusive').length
    this.current.set(event.workload, event.index)
    this.within = undefined
  }
}
