import { getShownSql } from '../../../core/catalog-query.js'
import { clipLine } from '../../../core/clip.js'
import { ignoreLossOrInterrupt } from '../../../execute/both-sides/cut-short.js'
import { unanswered } from '../../../execute/both-sides/unanswered.js'
import type { EventBody } from '../../../report/events.js'
import { listSuiteBasics } from '../../../runner/events/basics-events.js'
import { buildCaseFinishedEvent } from '../../../runner/events/case-events.js'
import { buildCaseKey } from '../../../runner/schedule.js'
import { focusOracle, includeConsequences } from '../../../triage/confirm/focus-oracle.js'
import { KnownDifferences } from '../../../triage/excuse/known/known-differences.js'
import { Findings } from '../../../triage/findings.js'
import { FindingsLog } from '../../../triage/group/findings-log.js'
import type { WaitingDifference } from '../../../triage/group/queue.js'
import { buildDifferenceKey } from '../../../triage/key/key.js'
import { describeCheckedCase, listChanges, listRecordedGaps } from './case-event.js'
import { formatCheckId } from './check-result.js'
import { isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import { describeFailure } from './expectation.js'
import { listRegressions } from './regressions.js'
import type { CheckContext } from './run-checks.js'
import { OldBugs } from './still-regresses.js'
import type { RecordedCase } from './suite/suite-folder.js'

/** No reduction starts once triage has taken this many times the budget of one. */
const TRIAGE_BUDGETS = 3
const SQL_LENGTH_MAX = 80

/** Logs the verdict of each case as soon as it is known, and hands the regressions to triage afterwards. */
export class RegressionLog {
  private readonly waiting: WaitingDifference[] = []
  private readonly groups = new Set<string>()
  private readonly caseNames = new Map<string, string>()
  private readonly oldBugs: OldBugs

  constructor(
    private readonly context: CheckContext,
    private readonly emit: (event: EventBody) => void,
  ) {
    this.oldBugs = new OldBugs(context.sides.profile)
  }

  get groupCount(): number {
    return this.groups.size
  }

  add(
    recorded: RecordedCase,
    verdict: CaseVerdict,
    details: Partial<Parameters<typeof buildCaseFinishedEvent>[2]> & { readonly elapsedMs: number },
  ): void {
    const { id, plan } = recorded
    // The regression may be in an attempt that still had a skipped statement.
    const shown = plan.clients ? plan : verdict.run.trial.evidence.plan
    const hashed = { plan, profile: this.context.sides.profile }
    const changes = listChanges(verdict.changes, recorded.expectations)
    const failed = new Map([...verdict.run.results].map(([key, one]) => [key, !!one.failure]))
    this.emit(describeCheckedCase({ ...recorded, plan: shown }, { ...verdict, changes, failed }))
    this.emit(
      buildCaseFinishedEvent(id, verdict.run.trial, {
        newFeatures: [],
        mayFail: true,
        isRecorded: !recorded.isUnrecorded,
        hashed,
        gaps: listRecordedGaps(recorded.expectations, verdict),
        ...details,
      }),
    )
    const basics = {
      trial: verdict.run.trial,
      profile: hashed.profile,
      elapsedMs: details.elapsedMs,
    }
    for (const event of listSuiteBasics(plan, basics)) this.emit(event)
    this.addRegressions(recorded, verdict)
    if (verdict.changes.some(isRegression))
      for (const one of this.context.ledger?.listOpen(id) ?? []) one.release()
    const regressed = new Set(verdict.changes.filter(isRegression).map(formatCheckId))
    for (const [key, { failure }] of verdict.run.results)
      if (failure && !regressed.has(key))
        for (const mismatch of failure.all) this.oldBugs.add(mismatch, verdict.run.trial.evidence)
  }

  private addRegressions({ id: from, name }: RecordedCase, verdict: CaseVerdict): void {
    const {
      sides: { profile },
      oracles,
    } = this.context
    const { trial } = verdict.run
    const { evidence } = trial
    this.caseNames.set(buildCaseKey(from), name)
    for (const { mismatch, group, isMissing, oracle: oracleName } of listRegressions(
      verdict,
      profile,
    )) {
      const whole = includeConsequences(
        oracles.find((one) => one.name === oracleName) ?? unanswered,
        mismatch,
      )
      const oracle = focusOracle(whole, this.oldBugs.createStillRegresses(mismatch, evidence))
      const key = buildDifferenceKey(oracleName, mismatch, { evidence, types: profile.types })
      const difference = {
        oracle,
        mismatch,
        evidence,
        key,
        known: undefined,
        regressionGroup: group,
        isMissingCheck: isMissing,
      }
      this.waiting.push({ difference, others: [], trial, from })
      if (this.groups.has(group)) continue
      this.groups.add(group)
      const sql = clipLine(getShownSql(evidence.plan, mismatch.stepIndex), SQL_LENGTH_MAX)
      this.emit({ type: 'regression-confirmed', name, detail: describeFailure({ mismatch }), sql })
    }
  }

  /**
   * Reduces and reports the regressions, and returns their ids. This cannot change the verdict.
   * `suiteFlags` select the suite in the command that checks a finding's case again.
   */
  async triage(suiteFlags?: readonly string[]): Promise<ReadonlySet<string>> {
    const ids = new Set<string>()
    const [first] = this.waiting
    if (!first) return ids
    const context = (await this.context.openNewVersion?.()) ?? this.context
    const { sides, reduceBudgetMs, signal } = context
    let caseName = ''
    const emit = (event: EventBody): void => {
      if (event.type === 'finding-opened') caseName = this.caseNames.get(buildCaseKey(event)) ?? ''
      if (event.type === 'finding-closed') ids.add(event.id)
      this.emit(
        event.type === 'finding-closed' && suiteFlags
          ? { ...event, recheck: [caseName, ...suiteFlags] }
          : event,
      )
    }
    const options = {
      ...context,
      confirm: 1,
      known: new KnownDifferences([]),
      before: [],
      ledger: undefined,
    }
    // The case keeps the names of different shards apart.
    const nameOf = (count: number): string => `R${count} ${buildCaseKey(first.from)}`
    const findings = new Findings(sides, options, new FindingsLog(sides, emit, { nameOf }))
    for (const one of this.waiting) findings.add(one, true)
    await ignoreLossOrInterrupt(async () => {
      while (
        !signal.aborted &&
        findings.triagedMs < TRIAGE_BUDGETS * reduceBudgetMs &&
        (await findings.next())
      );
    })
    await findings.end()
    return ids
  }
}
