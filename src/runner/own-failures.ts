import { describeUnexpectedFailure } from '../compare/client-failures.js'
import type { Excuse } from '../core/excuse.js'
import type { UnexpectedFailure } from '../core/expected-failure.js'
import { isInternalError } from '../core/outcome.js'
import type { Sides, Trial } from '../execute/both-sides/trial-settings.js'
import { unanswered } from '../execute/both-sides/unanswered.js'
import type { LostConnection } from '../execute/execute.js'
import { statementKind } from '../sql/statement-kind.js'
import { buildInternalLoss } from '../triage/confirm/lost-connection.js'
import type { KnownDifferences } from '../triage/excuse/known/known-differences.js'

/** The requests of one kind that have failed in the same way. */
export interface OwnFailure extends UnexpectedFailure {
  /** A suite stores it, so its wording must not change. */
  readonly key: string
  /** Its number as a case of the workload `probe`. */
  readonly index: number
  /** When it was first seen. */
  readonly phase: OwnFailures['phase']
  readonly lost: LostConnection
  isLasting?: boolean
}

/** Collects the undeclared failures of the requests that are no step of a case: logins, probes, setup, state reads and cleanup. */
export class OwnFailures {
  phase: 'startup' | 'cases' | 'cleanup' = 'startup'
  /** The command sets these two to accept failures. */
  known: KnownDifferences | undefined
  findExcuse: ((one: OwnFailure) => Excuse | undefined) | undefined
  /** Called once the cleanup is over, with the failures that no case explains. */
  onEnd: ((all: readonly OwnFailure[]) => void) | undefined
  /** Receives the missing responses between cases, to trace them to the case that has caused them. */
  onLost: ((lost: LostConnection) => void) | undefined
  readonly ofBaseline = new Set<string>()
  private readonly byKey = new Map<string, OwnFailure>()
  private caseCount = 0

  constructor(
    private readonly onStartupFailure: (one: OwnFailure) => void,
    /** After the run has closed its own connections, a failure says nothing about the subject. */
    private readonly isOver: () => boolean,
  ) {}

  get all(): readonly OwnFailure[] {
    return [...this.byKey.values()]
  }

  reserveIndex(): number {
    return this.caseCount++
  }

  add(failure: UnexpectedFailure): void {
    if (this.isOver()) return
    const { statements, outcome } = failure
    const { phase } = this
    const lost = buildInternalLoss(statements, outcome)
    if (outcome.kind === 'unknown' && phase === 'cases') this.onLost?.(lost)
    // The server was down already, so this request is not the cause.
    if (outcome.kind === 'unknown' && outcome.isSent === false) return
    const key = nameFailure(failure)
    const earlier = this.byKey.get(key)
    if (earlier) {
      earlier.isLasting = true
      return
    }
    const one = { ...failure, key, index: this.reserveIndex(), phase, lost }
    this.byKey.set(key, one)
    if (phase === 'startup') this.onStartupFailure(one)
  }
}

export function nameFailure({ statements, outcome }: UnexpectedFailure): string {
  const what = statementKind(statements.at(-1)?.sql ?? '') || 'login'
  if (outcome.kind === 'violation') return `${what}: protocol violation`
  if (outcome.kind === 'unknown') return `${what}: ${outcome.reason}`
  return `${what}: ${isInternalError(outcome) ? 'INTERNAL Error' : `${outcome.errorClass} error ${outcome.sqlstate ?? ''}`.trim()}`
}

/** Builds the trial that shows a failure as it was seen, without the reference. */
export function buildFailureTrial({ lost: { plan, records }, outcome }: OwnFailure, sides: Sides) {
  const mismatch = describeUnexpectedFailure(outcome, sides.profile, records.length - 1)
  const reference = { target: sides.reference.facts, records: [], state: [] }
  const evidence = { plan, reference, subject: { target: sides.subject.facts, records, state: [] } }
  return { evidence, verdicts: [{ oracle: unanswered, verdict: mismatch }] } satisfies Trial
}
