import { type CaseId, listCombinations, type Plan } from '../core/plan.js'
import { findFirstMismatch, type Trial } from '../execute/both-sides/trial.js'
import type { Sides } from '../execute/both-sides/trial-settings.js'
import { getCaseList } from '../generate/combinations/sequence.js'
import { listVariations } from '../generate/variations/remove.js'
import { isSmokeCheck, SMOKE_CHECK_WORKLOAD } from '../report/case-tables.js'
import type { EventBody, EventOf } from '../report/events.js'
import { buildSkipNote } from '../report/note.js'
import { pluralize } from '../report/numbers.js'
import type { CaseInParts } from '../triage/confirm/rest-of-case.js'
import { describeKnownSkips } from '../triage/excuse/known/known-events.js'
import type { Findings } from '../triage/findings.js'
import type { Agenda } from './agenda.js'
import type { CampaignSettings } from './campaign-settings.js'
import { CaseRemarks } from './case-remarks.js'
import { type BasicsRun, listBasicsResults, listPlannedBasics } from './events/basics-events.js'
import { buildCaseFinishedEvent } from './events/case-events.js'
import { listCorpusEvents } from './events/corpus-evidence.js'
import { countStatementKinds } from './events/statement-kinds.js'
import type { PlannedCase } from './generated-cases.js'
import type { SupportedTrial } from './refusals/supported-trials.js'
import { restoreEarlierMismatch, SEEN_BEFORE } from './run-progress.js'
import { buildCaseKey, type ScheduledCase } from './schedule.js'

export interface CaseRun {
  readonly part: SupportedTrial
  readonly elapsedMs: number
}

export interface JudgedCase extends CaseInParts {
  readonly parts: readonly SupportedTrial[]
}

/** Logs what a campaign has planned, what each of its cases has shown, and what it had no time for. */
export class CaseLog {
  private readonly remarks: CaseRemarks
  /**
   * Untriaged mismatches from before the run was resumed, by `buildCaseKey`. An entry is removed once
   * its case has run again.
   */
  private readonly left: Map<string, readonly EventOf<'mismatch-seen'>[]>
  /** The plans of the basics, by `buildCaseKey`. */
  private readonly basics = new Map<string, Plan>()
  /** The same for the cases that also run as single statements. */
  private readonly variants = new Map<string, Plan>()

  constructor(
    private readonly sides: Sides,
    private readonly options: CampaignSettings & { readonly findings: Findings },
    private readonly emit: (event: EventBody) => void,
  ) {
    this.remarks = new CaseRemarks(sides, options, emit)
    this.left = new Map(options.before?.left)
  }

  get hasEarlierMismatches(): boolean {
    return this.left.size > 0
  }

  announceBasics(cases: readonly ScheduledCase[]): void {
    const { workloads, context } = this.options
    for (const { workload, id } of cases)
      this.basics.set(buildCaseKey(id), getCaseList(workload, context).basics[id.index] as Plan)
    const unsupported = workloads.flatMap((one) => getCaseList(one, context).unsupported)
    for (const event of listPlannedBasics({ basics: [...this.basics.values()], unsupported }))
      this.emit(event)
  }

  /** Adds the basics of another form of a case. `reportRerun` gives their results. */
  announceVariant(id: CaseId, plan: Plan): void {
    this.variants.set(buildCaseKey(id), plan)
    for (const event of listPlannedBasics({ basics: [plan], unsupported: [] })) this.emit(event)
  }

  /** A rerun without a failing statement may decide the combinations that it had masked. */
  reportRerun(id: CaseId, trial: Trial): void {
    this.reportBasics(id, { trial, isPartial: true })
  }

  /** Gives the results of some basics that have run again without their variations. */
  reportPlain({ id, plan }: PlannedCase, [first, ...later]: readonly SupportedTrial[]): void {
    const run = first && { trial: first.trial, isPartial: first.isCut, profile: this.sides.profile }
    for (const event of run ? listBasicsResults(plan, run) : []) this.emit(event)
    for (const { trial } of later) this.reportRerun(id, trial)
  }

  private reportBasics(id: CaseId, run: Omit<BasicsRun, 'profile'>): void {
    const variant = this.variants.get(buildCaseKey(id))
    const [first] = listCombinations(run.trial.evidence.plan).keys()
    const isVariant =
      variant && [...listCombinations(variant).keys()].some(({ name }) => name === first?.name)
    const plan = isVariant ? variant : this.basics.get(buildCaseKey(id))
    const { profile } = this.sides
    for (const event of plan ? listBasicsResults(plan, { ...run, profile }) : []) this.emit(event)
  }

  report(
    planned: PlannedCase,
    { elapsedMs, part, alone }: CaseRun & { readonly alone: boolean },
    judged: JudgedCase,
  ): void {
    const { trial, parts, done } = judged
    // The server may reject only a variation. The plain case decides what is unsupported.
    const isPartial = part.isCut || (planned.plain && listVariations(planned.plan).length > 0)
    this.reportBasics(planned.id, { trial: part.trial, elapsedMs, isPartial })
    for (const later of parts.slice(1)) this.reportRerun(planned.id, later.trial)
    this.reportEarlierMismatches(planned.id, trial)
    this.recordCoverage(planned.id, part.trial)
    const executions = parts.map((one) => one.trial.evidence)
    for (const event of listCorpusEvents(planned.plan, executions)) this.emit(event)
    const newFeatures = this.remarks.tell(planned.id, part)
    const skipped = [
      ...describeKnownSkips(planned.notSent),
      ...parts.flatMap(({ refused }) => refused),
    ]
    const simplified = parts.flatMap((one) => one.simplified)
    const hashed = { plan: planned.plan, profile: this.sides.profile }
    const more = { elapsedMs, alone, newFeatures, skipped, simplified, done, hashed }
    const isGenerated = !isSmokeCheck(planned.id.workload)
    const statementKinds = isGenerated ? countStatementKinds(planned.plan, parts) : undefined
    this.emit({ ...buildCaseFinishedEvent(planned.id, trial, more), statementKinds })
  }

  recordCoverage(id: CaseId, trial: Trial): void {
    this.options.learned?.see(id.workload, trial.evidence)
    if (id.source === undefined) return
    this.options.saver?.see(id, trial)
  }

  /** Reports the mismatches that this case had before the run was resumed, even if it passes now. */
  private reportEarlierMismatches(id: CaseId, trial: Trial): void {
    const left = this.left.get(buildCaseKey(id)) ?? []
    this.left.delete(buildCaseKey(id))
    if (findFirstMismatch(trial)) return
    for (const again of left.flatMap(
      (seen) => restoreEarlierMismatch(trial, seen, this.options.oracles) ?? [],
    ))
      this.options.findings.reportAsSeen(again, id, SEEN_BEFORE)
  }

  reportMaskedSteps(count: number): void {
    const detail = `skipping the steps that a failure masks in ${pluralize(count, 'case or smoke check', 'cases and smoke checks')}: no time was left to rerun them`
    if (count > 0) this.emit(buildSkipNote(this.sides.subject.facts.name, detail))
  }

  reportSkippedChecks({ smokeChecks, smokeCheckCount }: Agenda): void {
    const index = smokeChecks[0]?.id.index
    if (index === undefined) return
    const because = `${smokeChecks.length} of ${smokeCheckCount} smoke checks did not fit into --duration`
    this.emit({
      type: 'case-not-run',
      workload: SMOKE_CHECK_WORKLOAD,
      index,
      because,
      isLeftOut: true,
    })
  }
}
