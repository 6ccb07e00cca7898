import { findMismatchOwners } from '../../compare/combination-owners.js'
import { clip, clipLine } from '../../core/clip.js'
import type { Evidence } from '../../core/history.js'
import {
  type CaseId,
  listCombinations,
  type Plan,
  type Step,
  statementAt,
} from '../../core/plan.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import type { LostConnection } from '../../execute/execute.js'
import type { EventBody } from '../../report/events.js'
import { describeOccurrence, getSingleStatementKind } from '../../report/findings.js'
import { buildNote } from '../../report/note.js'
import { getLostSql } from '../confirm/lost-connection.js'
import { buildKnownMatchedEvent, type KnownOccurrence } from '../excuse/known/known-events.js'
import type { FindingsRecord, SeenDifference } from '../findings-options.js'
import { moveToBlamedStep } from '../key/culprit.js'
import { computeResultsId } from '../key/exact.js'
import { isSystematicMismatch } from '../key/key.js'
import type { CaseDifference } from './case-difference.js'
import type { Finding } from './finding.js'
import { buildFindingEvents } from './finding-events.js'
import type { WaitingDifference } from './queue.js'

const STATEMENT_SHOWN_MAX = 300
const STATEMENT_LOGGED_MAX = 2_000

interface FindingsLogOptions {
  /** How many findings an earlier process has already logged. */
  readonly openedBefore?: number
  /**
   * Returns the provisional name for a finding's number, counted from 1. It must be unique within a
   * run. The default is `F1`, `F2` and so on.
   */
  readonly nameOf?: (count: number) => string
  /** Returns a step's line number if the case comes from a file. */
  readonly lineOf?: (step: Step) => number | undefined
  /** Redacts a finding's events. */
  readonly withholding?: {
    finding(events: readonly EventBody[], evidence: Evidence): readonly EventBody[]
  }
}

export class FindingsLog implements FindingsRecord {
  private opened: number
  /** Whether a mismatch has been logged since the last checkpoint and may still need triage. */
  private hasUntriaged = false
  private readonly listed = new Set<string>()

  constructor(
    private readonly sides: Sides,
    private readonly emit: (event: EventBody) => void,
    private readonly options: FindingsLogOptions = {},
  ) {
    this.opened = options.openedBefore ?? 0
  }

  seen(
    { oracle, mismatch }: Pick<CaseDifference, 'oracle' | 'mismatch'>,
    text: string,
    { workload, index }: CaseId,
  ): void {
    const seen = { workload, index, oracle: oracle.name, mismatch }
    this.hasUntriaged = true
    this.emit({ type: 'mismatch-seen', ...seen, ...(text !== '' && { statement: text }) })
  }

  /** Writes a checkpoint. Call this once every logged mismatch has been triaged. */
  settled(): void {
    if (this.hasUntriaged) this.emit({ type: 'checkpoint' })
    this.hasUntriaged = false
  }

  accepted(known: KnownOccurrence, from: CaseId): void {
    if (this.isFirst(`${known.known.name} ${known.shows}`, from))
      this.emit(buildKnownMatchedEvent(known, from))
  }

  finding(finding: Finding, { trial, difference, from }: WaitingDifference): void {
    this.opened += 1
    const { workload, index } = from
    const { nameOf = (count: number) => `F${count}`, lineOf, withholding } = this.options
    const answers = computeResultsId(trial.evidence, difference.mismatch)
    const { plan } = trial.evidence
    const step = plan.steps[moveToBlamedStep(difference.mismatch, plan).stepIndex ?? -1]
    const line = step && lineOf?.(step)
    const where = {
      workload,
      index,
      line,
      file: from.source,
      types: this.sides.profile.types,
      answers,
      running: difference.key.running,
      ...nameCombinations(difference, finding.case.plan),
    }
    const { previous } = difference.mismatch.facts ?? {}
    const mismatch = { ...finding.mismatch, facts: { ...finding.mismatch.facts, previous } }
    const events = buildFindingEvents(
      previous ? { ...finding, mismatch } : finding,
      nameOf(this.opened),
      where,
    )
    for (const event of withholding?.finding(events, finding.trial.evidence) ?? events)
      this.emit(event)
    // Log the original mismatch too, because reduction may change its type, for example from DATE
    // to TIMESTAMP.
    if (difference.key.kind === 'value' && finding.status === 'confirmed')
      this.logSeen(finding.id, { trial, difference, from })
  }

  /** A subclass counts these calls, so a finding's own mismatch is logged without one. */
  again(id: string, seen: SeenDifference): void {
    this.logSeen(id, seen)
  }

  private logSeen(id: string, { difference, trial, from, isConsequence }: SeenDifference): void {
    const { workload, index } = from
    const { key, mismatch } = difference
    // A systematic mismatch can be recognized again without its results.
    const answers = isSystematicMismatch(key)
      ? undefined
      : computeResultsId(trial.evidence, mismatch)
    const { sql, postgres } = statementAt(difference.evidence.plan, mismatch.stepIndex) ?? {}
    // If a statement has a PostgreSQL variant, only the profile knows which text was sent to the subject.
    const at =
      postgres === undefined && !isUnparsable(difference) ? getSingleStatementKind(sql) : undefined
    const how = isConsequence ? {} : { ...describeOccurrence(key), at }
    const statement = sql && !this.options.withholding ? clip(sql, STATEMENT_LOGGED_MAX) : undefined
    const owners = isConsequence ? {} : nameCombinations(difference)
    if (this.isFirst(JSON.stringify([id, how, answers, owners]), from))
      this.emit({
        type: 'finding-seen',
        id,
        workload,
        index,
        ...how,
        ...owners,
        answers,
        statement,
      })
  }

  nothing(because: string, { workload, index }: CaseId): void {
    const detail = `a mismatch of ${workload} #${index} was inconclusive: ${because}`
    this.emit({ ...buildNote(this.target, detail), workload, index })
  }

  /**
   * Reports a statement that was still unanswered when the run ended, so that the user knows what
   * the run was waiting for.
   */
  cut(cut: LostConnection): void {
    const { invokedNs = 0n, completedNs = 0n } = cut.records.at(-1) ?? {}
    const seconds = Math.round(Number(completedNs - invokedNs) / 1e9)
    const text = clipLine(getLostSql(cut), STATEMENT_SHOWN_MAX)
    if (seconds === 0) return
    const detail = `when the run ended, it had not responded for ${seconds} s: ${text}`
    this.emit(buildNote(this.target, detail))
  }

  private isFirst(what: string, { workload, index }: CaseId): boolean {
    const key = `${workload} ${index} ${what}`
    if (this.listed.has(key)) return false
    this.listed.add(key)
    return true
  }

  private get target(): string {
    return this.sides.subject.facts.name
  }
}

/**
 * Names the combinations that have a difference, starting with those that reduction has kept. If it
 * has no owner, a single combination that remains in the reduced case is needed to cause it.
 */
function nameCombinations(
  { evidence, mismatch }: CaseDifference,
  reduced?: Plan,
): { readonly combinations?: readonly string[] } {
  const owners = findMismatchOwners(evidence, mismatch).map(({ name }) => name)
  const kept = reduced ? [...listCombinations(reduced).keys()].map(({ name }) => name) : []
  const first =
    owners.length === 0 && kept.length === 1 ? kept : kept.filter((name) => owners.includes(name))
  const combinations = [...new Set([...first, ...owners])]
  return combinations.length > 0 ? { combinations } : {}
}

/** Whether the statement does not parse. Its first word, such as `SELEC`, is then not a statement kind. */
function isUnparsable({ evidence, mismatch }: CaseDifference): boolean {
  const answer = evidence.reference.records[mismatch.stepIndex ?? -1]?.outcomes.at(-1)
  return answer?.kind === 'error' && answer.errorClass === 'parser'
}
