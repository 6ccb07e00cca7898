import { printCase } from '../../../cases/case-file.js'
import { explainUnmetConditions, type RunProperties } from '../../../cases/known-conditions.js'
import type { CaseId } from '../../../core/plan.js'
import type { MismatchKind } from '../../../core/verdict.js'
import type { EventBody } from '../../../report/events.js'
import type { KnownCase } from './known-case.js'
import { KnownDifferences, type StatementsNotSent } from './known-differences.js'

/**
 * A folder of known differences, with the run's properties and date, which decide whether each one
 * applies.
 */
export interface KnownFolderInRun {
  readonly folder: string
  readonly all: readonly KnownCase[]
  readonly place: RunProperties
  /** `2026-11-22`, in UTC. */
  readonly today: string
}

export interface KnownOccurrence {
  readonly known: KnownCase
  readonly oracle: string
  readonly kind: MismatchKind
  readonly shows: string
  readonly isReduced: boolean
}

export function selectApplicableKnown({ folder, all, place, today }: KnownFolderInRun): {
  readonly differences: KnownDifferences
  readonly event: EventBody
} {
  const judged = all.map((one) => ({ one, notHere: explainWhyNotApplicable(one, place) }))
  const counting = judged.filter(({ notHere }) => notHere === undefined)
  const event: EventBody = {
    type: 'known-listed',
    folder,
    known: judged.map(({ one: { name, known, case: whole }, notHere }) => ({
      name,
      issue: known.issue,
      reason: known.reason,
      owner: known.owner,
      expires: known.expires,
      isExpired: isExpired(known.expires, today),
      notHere,
      case: printCase(whole),
    })),
  }
  return { differences: new KnownDifferences(counting.map(({ one }) => one)), event }
}

/**
 * Explains why a known difference does not apply: one of its conditions is not met, or the run does
 * not use its oracle. Returns undefined if it applies.
 */
export function explainWhyNotApplicable(
  { known }: KnownCase,
  place: RunProperties,
): string | undefined {
  const { oracle } = known.match
  const needs = oracle === undefined ? [] : [{ about: 'oracle', names: [oracle] } as const]
  return explainUnmetConditions([...known.applies, ...needs], place)
}

/** Whether the expiry date has passed. Both dates have the form `2027-02-01`. */
export function isExpired(expires: string | undefined, today: string): boolean {
  return expires !== undefined && expires < today
}

export function buildKnownMatchedEvent(
  { known, oracle, kind, shows, isReduced }: KnownOccurrence,
  { workload, index }: Pick<CaseId, 'workload' | 'index'>,
): EventBody {
  const { name } = known
  const { issue } = known.known
  return {
    type: 'known-matched',
    name,
    issue,
    workload,
    index,
    oracle,
    mismatch: kind,
    shows,
    isReduced,
  }
}

export function describeKnownSkips(notSent: readonly StatementsNotSent[]) {
  return notSent.map(({ known, count }) => ({
    reason: 'known' as const,
    what: 'statement',
    because: `it is the known difference ${known.name} (${known.known.issue})`,
    count,
  }))
}
