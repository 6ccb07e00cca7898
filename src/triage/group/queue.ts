import { type CaseId, listOwnSteps } from '../../core/plan.js'
import { FIRST_DEFERRABLE_RANK, severityRank, severityRankForOracle } from '../../core/severity.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import { getDisplayGroup, getLastWordsGroup } from '../../report/display-group.js'
import { controlsTransaction, statementKind } from '../../sql/statement-kind.js'
import type { KnownDifferences } from '../excuse/known/known-differences.js'
import { getCulpritSql } from '../key/culprit.js'
import { isSystematicMismatch } from '../key/key.js'
import { type CaseDifference, findOwner } from './case-difference.js'
import { buildMismatchFingerprint } from './repeats.js'
import { listWriteNames } from './write-kind.js'

/** A mismatch that waits for triage. */
export interface WaitingDifference {
  readonly difference: CaseDifference
  /** All differences of its case that are known without a rerun. */
  readonly others: readonly CaseDifference[]
  readonly trial: Trial
  /** The original execution, if `trial` is a rerun with fewer steps. */
  readonly whole?: Trial
  /** The logged difference, if triage has replaced it with one from a rerun. */
  readonly original?: CaseDifference
  readonly from: CaseId
  /** Mismatches with the same fingerprint that were seen while this one was queued. */
  readonly alike?: readonly WaitingDifference[]
}

/** Limits `alike`, because each entry keeps its whole trial in memory. */
const ALIKE_MAX = 50

/** The mismatches that wait for triage: the smallest one for each fingerprint. */
export class Queue {
  private readonly waiting = new Map<string, WaitingDifference>()
  /** How many times each display group has been dequeued. */
  private readonly taken = new Map<string, number>()

  private readonly resembling = new WeakMap<CaseDifference, boolean>()

  constructor(private readonly known?: KnownDifferences) {}

  /** Whether a known difference probably covers a mismatch. Only triage can show that it does. */
  resemblesKnown({ difference }: WaitingDifference): boolean {
    const { known } = this
    if (!known || known.isEmpty || difference.regressionGroup) return false
    return this.resembling.getOrInsertComputed(difference, () => {
      const { plan } = difference.evidence
      const owner = findOwner(difference)
      return known.resembles(difference.key, {
        ...plan,
        steps: owner ? listOwnSteps(plan, owner) : [],
      })
    })
  }

  /** In triage order: the most severe first, then the smallest. */
  get all(): readonly WaitingDifference[] {
    return [...this.waiting.values()]
      .map((one) => ({ one, rank: this.rank(one) }))
      .sort(
        (a, b) => a.rank - b.rank || estimateDifferenceSize(a.one) - estimateDifferenceSize(b.one),
      )
      .map(({ one }) => one)
  }

  get size(): number {
    return this.waiting.size
  }

  /** Whether a wrong result, crash or hang waits. */
  get isUrgent(): boolean {
    return this.some((one) => rankDifferenceSeverity(one) < FIRST_DEFERRABLE_RANK)
  }

  /** Whether a mismatch waits behind another with its fingerprint. */
  get hasAlike(): boolean {
    return this.some(({ alike = [] }) => alike.length > 0)
  }

  get hasNewGroup(): boolean {
    return this.some((one) => this.isNew(one))
  }

  /** Whether a combination has wrong data whose group has had no triage yet. */
  get hasNewData(): boolean {
    return this.some((one) => one.difference.data?.owner !== undefined && this.isNew(one))
  }

  /** Whether no mismatch of its group has had triage. */
  isNew(one: WaitingDifference): boolean {
    return !this.taken.has(getWaitingGroup(one))
  }

  some(isWanted: (one: WaitingDifference) => boolean): boolean {
    return [...this.waiting.values()].some(isWanted)
  }

  has(difference: CaseDifference): boolean {
    return this.waiting.has(buildMismatchFingerprint(difference))
  }

  /** Returns false if a mismatch with the same fingerprint waits already. */
  add(one: WaitingDifference): boolean {
    const name = buildMismatchFingerprint(one.difference)
    const before = this.waiting.get(name)
    const { alike = [], ...last } = before ?? one
    const [kept, other] =
      estimateDifferenceSize(one) < estimateDifferenceSize(last) ? [one, last] : [last, one]
    const isKept = before && !isSystematicMismatch(one.difference.key) && alike.length < ALIKE_MAX
    this.waiting.set(name, { ...kept, alike: isKept ? [...alike, other] : alike })
    return before === undefined
  }

  take(isWanted: (one: WaitingDifference) => boolean = () => true): WaitingDifference | undefined {
    const next = this.all.find(isWanted)
    if (!next) return undefined
    this.taken.set(getWaitingGroup(next), (this.taken.get(getWaitingGroup(next)) ?? 0) + 1)
    return this.takeLike(next.difference)
  }

  /** Dequeues the mismatch with this fingerprint, regardless of its position. */
  takeLike(difference: CaseDifference): WaitingDifference | undefined {
    const like = this.waiting.get(buildMismatchFingerprint(difference))
    this.waiting.delete(buildMismatchFingerprint(difference))
    return like
  }

  /** Every group gets its turn before any gets another, because the summary prints one example of each. What is probably known waits a round. */
  private rank(one: WaitingDifference): number {
    const round = (this.taken.get(getWaitingGroup(one)) ?? 0) + Number(this.resemblesKnown(one))
    return rankDifferenceSeverity(one) + ROUND_RANK * round
  }
}

/** Greater than any severity rank. */
const ROUND_RANK = 10

const groups = new WeakMap<CaseDifference, string>()

export function getWaitingGroup({ difference }: WaitingDifference): string {
  const { mismatch, evidence, key, regressionGroup } = difference
  const group =
    regressionGroup ??
    groups.get(difference) ??
    getDisplayGroup(mismatch, getCulpritSql(mismatch, evidence.plan)) +
      getLastWordsGroup(key.symptom) +
      guessWrites(difference)
  groups.set(difference, group)
  return group
}

/** Wrong data gets a turn for each effect and each kind of write that may have left it. */
function guessWrites(difference: CaseDifference): string {
  const { data, evidence, key, mismatch, verifiedWrite, leavesWrongRows } = difference
  const { plan } = evidence
  if (leavesWrongRows) return ` | wrong rows | ${statementKind(getCulpritSql(mismatch, plan))}`
  if (verifiedWrite) return ` | after ${verifiedWrite}`
  if (!data && !key.suspects) return ''
  const owner = findOwner(difference)
  const steps = owner ? listOwnSteps(plan, owner) : []
  const names = listWriteNames({ ...plan, steps }, key.effect)
  const writes = names.filter((name) => name !== 'SELECT' && !controlsTransaction(name))
  return ` | ${key.effect} | ${[...new Set(writes)].sort()}`
}

/** Whether only a slow rerun of concurrent clients can confirm a mismatch that has lost no data, and that counts without one. */
export function isMinorConcurrent({
  difference: { evidence, key, oracle },
}: WaitingDifference): boolean {
  const isLoss = severityRankForOracle(key.oracle, key.kind) === severityRank('state')
  return (
    evidence.concurrent !== undefined && !isLoss && !oracle.needsRepetition && key.kind !== 'crash'
  )
}

function rankDifferenceSeverity({
  difference: { key, evidence, mismatch, leavesWrongRows },
}: WaitingDifference): number {
  // The other mismatches of a node that has stopped cannot be confirmed.
  if (mismatch.code === 'node-stopped') return -1
  if (leavesWrongRows) return severityRank('state')
  // Diverging nodes explain much of what else goes wrong, and a sequential case can be reduced.
  if (key.kind === 'nodes' && !evidence.concurrent)
    return severityRankForOracle(key.oracle, key.kind) - 1 / 4
  // Reports list wrong data before wrong formats.
  if (mismatch.facts?.postgresRule === 'value-format')
    return severityRankForOracle(key.oracle, key.kind) + 1 / 2
  const [outcome] = evidence.subject.records[mismatch.stepIndex ?? -1]?.outcomes ?? []
  const isUnsent = outcome?.kind === 'unknown' && outcome.isSent === false
  // The wrong rows of a write say more than its count, and the statement that caused a crash says
  // more than one that found the connection closed.
  return (
    severityRankForOracle(key.oracle, key.kind) +
    (key.kind === 'affected-rows' || isUnsent ? 1 / 4 : 0)
  )
}

/** Each preceding step slows reduction about as much as this many characters of the failing statement. */
const STEP_WEIGHT = 10

/** A bug is easier to understand with an ordinary value, so edge values count as large cases. */
const EDGE_WEIGHT = 1_000

function estimateDifferenceSize({
  difference: { mismatch, key, data },
}: WaitingDifference): number {
  // A combination runs alone, and the one with the fewest features explains the most others.
  if (data?.owner) return STEP_WEIGHT * data.owner.steps + (key.suspects?.length ?? 0)
  return (
    (key.edge === undefined ? 0 : EDGE_WEIGHT) +
    key.skeleton.length +
    STEP_WEIGHT * (mismatch.stepIndex ?? 0)
  )
}
