import { mayHaveDivergedRows } from '../../../compare/consequences.js'
import { buildGap } from '../../../core/gap.js'
import type { Evidence, StepRecord } from '../../../core/history.js'
import { type CaseId, type Plan, planOfStatements } from '../../../core/plan.js'
import { type Statement, statement as toStatement } from '../../../core/statement.js'
import type { TargetFacts } from '../../../core/target.js'
import { ignoreLossOrInterrupt } from '../../../execute/both-sides/cut-short.js'
import {
  judgeWithOracles,
  listFirstOracleMismatches,
  type Trial,
  tryPlan,
} from '../../../execute/both-sides/trial.js'
import type { Sides } from '../../../execute/both-sides/trial-settings.js'
import { skeleton } from '../../../sql/skeleton.js'
import { isRead } from '../../../sql/statement-kind.js'
import { isAbsent } from '../../../targets/absent.js'
import type { Investigation } from '../../../triage/confirm/investigation.js'
import type { KnownDifferences } from '../../../triage/excuse/known/known-differences.js'
import { Findings } from '../../../triage/findings.js'
import type { FindingsRecord, SeenDifference } from '../../../triage/findings-options.js'
import type { FileLog } from '../../replay/streaming/file-log.js'
import type { Totals } from '../../replay/streaming/totals.js'
import type { Doubts } from './doubts.js'
import { isAboutServer } from './exchange.js'
import {
  GENERATED_VALUES_DIFFER,
  type GeneratedValues,
  maskGenerated,
  usesGenerated,
} from './generated-values.js'
import type { TableComparison } from './table-contents.js'
import { type Ask, buildCaseWithTables, type CopiedCase, type UserTable } from './user-tables.js'

export interface ShadowContext {
  readonly from: CaseId
  /** The targets that reproduce cases: the candidate and its reference. Nothing is sent to production. */
  readonly sides: Sides
  readonly today: TargetFacts
  readonly investigation: Investigation
  readonly known: KnownDifferences
  readonly log: FileLog
  readonly totals: Totals
  readonly doubts: Doubts
  readonly made: GeneratedValues
  readonly tables: () => Promise<readonly UserTable[]>
  readonly askCandidate: Ask
  /** Replaces the values in a case, so that no user data appears in a report. */
  readonly anonymise: (plan: Plan) => Plan
  /** Whether the events logged now may contain user data, which is then withheld. */
  readonly privacy: { isPrivate: boolean }
}

/** Both servers' results for one statement. */
export interface BothResults {
  readonly statement: Statement
  readonly today: Pick<StepRecord, 'outcomes' | 'status'>
  readonly candidate: Pick<StepRecord, 'outcomes' | 'status'>
}

interface Difference {
  readonly trial: Trial
  readonly form: DifferenceGroup
  readonly doubt: string | undefined
  /** The statement, preceded by copies of its tables. Undefined if they cannot be read. */
  readonly copied: CopiedCase | undefined
}

/** The triage state of all differences with the same mismatch kind and statement skeleton. */
interface DifferenceGroup {
  count: number
  /** The id of the finding that it reproduced with copied tables. */
  id?: string
  /** Further differences that arrive while one is being reproduced. */
  meanwhile?: Difference[]
}

/** Each queued difference is from a different group, so this limit is generous. */
const WAITING_MAX = 200
const GROUPS_MAX = 10_000
/** Stands in for a finding id if a known difference matched. */
const ACCEPTED = ''

/** Triages differences between production and the candidate by reproducing them with copies of the tables. */
export class ShadowFindings {
  private readonly findings: Findings
  private readonly waiting: Difference[] = []
  private readonly forms = new Map<string, DifferenceGroup>()
  /** The id of the finding that the current reproduction attempt has produced. */
  private shownId: string | undefined
  /** The number of table copies in progress. No write may run until they finish. */
  copying = 0
  /** By reason: the number of results that differed and were excused. */
  readonly excused = new Map<string, number>()
  private working: Promise<void> | undefined

  constructor(private readonly context: ShadowContext) {
    const { sides, investigation, known, log, from, today } = context
    // Count only the applications' statements, not the cases that reproduce them.
    const again = (id: string, { trial }: SeenDifference) => {
      if (trial.evidence.reference.target === today) log.again(id)
      else this.shownId ||= id
    }
    const record: FindingsRecord = {
      again,
      seen: log.seen.bind(log),
      nothing: log.nothing.bind(log),
      accepted: (...what) => {
        log.accepted(...what)
        this.shownId ??= ACCEPTED
      },
      finding: (finding, waiting) => {
        log.finding(finding, waiting)
        again(finding.id, waiting)
      },
    }
    this.findings = new Findings({ ...sides }, { ...investigation, known, isFile: true }, record)
    this.findings.begin(from)
  }

  /**
   * Compares both results. `doubt` explains why a difference may be due to statement order.
   * Resolves when the replay may continue.
   */
  async judge(answers: BothResults, doubt: string | undefined): Promise<void> {
    const { sides, totals, doubts } = this.context
    const { statement, today, candidate } = answers
    const { sql } = statement
    const { text, made } = await this.context.made.about(sql)
    const [left = [], right = []] = maskGenerated([today.outcomes, candidate.outcomes], made)
    const evidence = this.evidenceOf({
      statement,
      today: { ...today, outcomes: left },
      candidate: { ...candidate, outcomes: right },
    })
    const trial = judgeWithOracles(evidence, sides, this.oracles)
    totals.addEvidence(evidence)
    const all = listFirstOracleMismatches(trial)
    const [found] = all
    if (!found) {
      totals.addTrial(trial)
      return
    }
    if (found.mismatch.mismatch !== 'outcome' && isAboutServer(sql)) {
      const ignored = [
        buildGap(
          'tolerated',
          'statement',
          'a result',
          'the statement reads server-specific information',
        ),
      ]
      totals.addVerdict(found.oracle.name, { kind: 'agree', ignored })
      if (!isRead(sql)) doubts.add('a write selected rows by server-specific ids', [sql])
      return
    }
    const kinds = new Set(all.map(({ mismatch }) => `${mismatch.mismatch} ${mismatch.facts?.type}`))
    const form = this.groupOf(`${[...kinds].sort().join()} ${skeleton(sql)}`)
    const own = usesGenerated(text, made, left[0]) ? GENERATED_VALUES_DIFFER : undefined
    await this.settle({ trial, form, doubt: doubt ?? doubts.about(text) ?? own, copied: undefined })
    // Later reads of these tables may differ as a result.
    if (!isRead(sql) && all.some(({ mismatch }) => mayHaveDivergedRows(mismatch, evidence)))
      doubts.add('an earlier write had a different effect on the candidate', [sql])
  }

  reportTable({
    table,
    sql,
    production,
    candidate,
  }: Extract<TableComparison, { kind: 'different' }>): void {
    const { sides, from, totals } = this.context
    const evidence = this.evidenceOf({
      statement: toStatement(sql),
      today: { outcomes: [production], status: 'I' },
      candidate: { outcomes: [{ ...production, rows: candidate.rows }], status: 'I' },
    })
    const trial = judgeWithOracles(evidence, sides, this.oracles)
    this.findings.reportAsSeen(
      trial,
      from,
      `at a quiet point; table ${table.name} has different contents after the same writes`,
    )
    totals.addTrial(trial)
  }

  /** Resolves when all differences have been triaged. */
  async end(): Promise<void> {
    await this.working
    await this.findings.end()
  }

  private get oracles() {
    return this.context.investigation.oracles.filter(({ name }) => name === 'differential')
  }

  private evidenceOf({ statement, today, candidate }: BothResults): Evidence {
    const record = (results: BothResults['today']): StepRecord => ({
      stepIndex: 0,
      session: 'a',
      invokedNs: 0n,
      completedNs: 0n,
      ...results,
    })
    return {
      plan: planOfStatements([statement]),
      reference: { target: this.context.today, records: [record(today)], state: [] },
      subject: {
        target: this.context.sides.subject.facts,
        records: [record(candidate)],
        state: [],
      },
    }
  }

  private groupOf(name: string): DifferenceGroup {
    const form = this.forms.get(name) ?? { count: 0 }
    if (this.forms.size < GROUPS_MAX) this.forms.set(name, form)
    form.count += 1
    return form
  }

  private async settle(difference: Difference): Promise<void> {
    const { from } = this.context
    const { form, trial } = difference
    // Retry doubtful differences at counts 1, 10, 100, ...: the first may be a race and a later one
    // a bug. They are reported only if they reproduce.
    const isDue = difference.doubt === undefined || Number.isInteger(Math.log10(form.count))
    if (form.id !== undefined) this.count(form)
    else if (difference.doubt === undefined && this.findings.recognises(trial, from)) return
    else if (form.meanwhile !== undefined) {
      if (form.meanwhile.length < WAITING_MAX) form.meanwhile.push(difference)
      else this.conclude(difference, 'too many mismatches were waiting for a rerun')
    } else if (!isDue) this.conclude(difference, 'it does not reproduce with copies of the tables')
    else if (this.waiting.length >= WAITING_MAX)
      this.conclude(difference, 'too many mismatches were waiting for a rerun')
    else {
      form.meanwhile = []
      // Copy now, because the next statement may change the tables.
      this.copying += 1
      const copied = await this.caseOf(trial)
      this.copying -= 1
      this.waiting.push({ ...difference, copied })
      this.working ??= this.work()
    }
  }

  private count({ id }: DifferenceGroup): void {
    if (id !== undefined && id !== ACCEPTED) this.context.log.again(id)
  }

  private excuse(because: string): void {
    this.excused.set(because, (this.excused.get(because) ?? 0) + 1)
    const ignored = [buildGap('nondeterministic', 'statement', 'a difference', because)]
    this.context.totals.addVerdict('differential', { kind: 'agree', ignored })
  }

  private async caseOf({ evidence }: Trial): Promise<CopiedCase | undefined> {
    const { sides, tables, askCandidate } = this.context
    const [step] = evidence.plan.steps
    if (isAbsent(sides.reference.facts) || step?.kind !== 'statement') return undefined
    const isDuckDB = sides.subject.facts.duckdb !== undefined
    return buildCaseWithTables(step.statement, await tables(), { ask: askCandidate, isDuckDB })
  }

  private async work(): Promise<void> {
    for (let next = this.waiting[0]; next; next = this.waiting[0]) {
      await this.investigate(next)
      const { form } = next
      for (const other of form.meanwhile ?? []) {
        if (form.id === undefined)
          this.conclude(other, 'it does not reproduce with copies of the tables')
        else this.count(form)
      }
      form.meanwhile = undefined
      this.waiting.shift()
    }
    this.working = undefined
  }

  /** Reports a difference that was not reproduced, unless the candidate may have had different rows. */
  private conclude(difference: Difference, because: string): void {
    if (difference.doubt === undefined) this.reportSeen(difference, because)
    else this.excuse(difference.doubt)
  }

  private async investigate(difference: Difference): Promise<void> {
    const { copied, doubt, form } = difference
    const { anonymise, investigation } = this.context
    if (investigation.signal.aborted) return this.conclude(difference, 'the time was over')
    const isShown =
      copied &&
      ((await this.reproduces(anonymise(copied.plan), form, false)) ||
        (await this.reproduces(copied.plan, form, true)))
    if (isShown) return
    const again =
      copied?.isWhole && doubt === undefined ? await this.trialOf(copied.plan) : undefined
    const right = again?.evidence.reference.target.name
    this.conclude(
      difference,
      again && this.isExplainedByTables(difference, again)
        ? `${right} returns the candidate's result for the candidate's tables: compare the column types, triggers and rows of the two servers`
        : 'it does not reproduce with copies of the tables',
    )
  }

  private trialOf(plan: Plan): Promise<Trial | undefined> {
    const { sides, investigation } = this.context
    return ignoreLossOrInterrupt(() => tryPlan(plan, sides, this.oracles, investigation.settings))
  }

  /** Runs a case. If it has a mismatch, triages it and assigns the finding to the group. */
  private async reproduces(
    plan: Plan,
    form: DifferenceGroup,
    isPrivate: boolean,
  ): Promise<boolean> {
    const { from, privacy } = this.context
    const trial = await this.trialOf(plan)
    if (!trial || listFirstOracleMismatches(trial).length === 0) return false
    privacy.isPrivate = isPrivate
    this.shownId = undefined
    await ignoreLossOrInterrupt(async () => {
      await this.findings.consider(trial, from)
      while (await this.findings.next());
    })
    privacy.isPrivate = true
    form.id = this.shownId
    if (form.id === undefined) return false
    this.count(form)
    return true
  }

  /** Whether the reference, given the same rows, returns the candidate's result. */
  private isExplainedByTables({ trial }: Difference, again: Trial): boolean {
    const right = again.evidence.reference
    const last = right.records.at(-1)
    if (!last) return false
    const evidence = {
      ...trial.evidence,
      reference: { ...right, records: [{ ...last, stepIndex: 0 }] },
    }
    return (
      listFirstOracleMismatches(judgeWithOracles(evidence, this.context.sides, this.oracles))
        .length === 0
    )
  }

  private reportSeen({ trial }: Difference, because: string): void {
    const { from, totals } = this.context
    // Another group may have produced the same finding while this one was queued.
    if (this.findings.recognises(trial, from)) return
    const observed = `between an application and its server; ${because}`
    this.findings.reportAsSeen(trial, from, observed)
    totals.addTrial(trial)
  }
}
