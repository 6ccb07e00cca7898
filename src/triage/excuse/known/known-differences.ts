import { ANY_STATEMENT } from '../../../cases/known-match-line.js'
import {
  type Diagnosed,
  diagnoseNoEffect,
  findRootCause,
  isStaleDiagnosis,
} from '../../../core/diagnosis.js'
import type { KnownMatch } from '../../../core/known.js'
import type { Plan } from '../../../core/plan.js'
import { statementsOf } from '../../../core/plan.js'
import { isDataMismatch } from '../../../core/severity.js'
import { isUnspecificChange } from '../../../core/symptom.js'
import { printValueChange } from '../../../core/symptom-text.js'
import { parseValueSymptom } from '../../../core/value-format.js'
import { isSingleValueSelect } from '../../../sql/one-value.js'
import { skeleton } from '../../../sql/skeleton.js'
import { isRead, statementKind } from '../../../sql/statement-kind.js'
import { mayFollowWrite, suggestDiagnosis } from '../../explain/symptoms.js'
import type { Finding } from '../../group/finding.js'
import { WriteKind } from '../../group/write-kind.js'
import { hashExactCase, printKey } from '../../key/exact.js'
import type { DifferenceKey } from '../../key/key.js'
import { hasNeeds } from '../../key/needs.js'
import { expandSpellings, findAfterStep, type KnownCase } from './known-case.js'
import { coversByEntry, needsReplay, showsIgnored } from './own-case.js'

export interface StatementsNotSent {
  readonly known: KnownCase
  readonly count: number
}

export interface PlanWithoutKnown {
  readonly plan: Plan
  readonly kept: readonly number[]
  readonly notSent: readonly StatementsNotSent[]
}

/**
 * The known differences that apply to a run. If a mismatch matches only after reduction, the class
 * remembers that and matches it immediately the next time.
 */
export class KnownDifferences {
  /**
   * Maps an unreduced mismatch to the known difference that it matched after reduction, or to
   * undefined if there was none or the results conflict.
   */
  private readonly learned = new Map<string, KnownCase | undefined>()
  /** Whether the case of an entry has shown a code or a crash that its match line lacks. */
  private readonly replayed = new Map<string, boolean>()
  private readonly all: readonly KnownCase[]
  private readonly withDiagnosis: readonly KnownCase[]
  private readonly skippedBySkeleton: ReadonlyMap<string, KnownCase>
  private readonly byResultsId: ReadonlyMap<string, KnownCase>
  /** The entries of the `also` headers, each as a separate known difference. */
  private readonly others: readonly KnownCase[]
  /**
   * The known differences with `after=`. `find` skips them, because only a rerun can show that a
   * write left wrong rows.
   */
  readonly writes: ReadonlyMap<KnownCase, WriteKind>

  constructor(all: readonly KnownCase[]) {
    this.writes = new Map(
      all.flatMap((one) => {
        const [at, needsTypes] = [findAfterStep(one), one.known.match.types !== undefined]
        if (at === undefined) return []
        return [[one, new WriteKind(one.case.plan, at, needsTypes, one.known.match.effect)]]
      }),
    )
    this.others = all.flatMap((one) =>
      (one.known.also ?? []).map((way) => {
        const match = {
          kinds: ['value'],
          skeleton: ANY_STATEMENT,
          ...parseValueSymptom(way),
        } as const
        return { ...one, known: { ...one.known, match } }
      }),
    )
    this.withDiagnosis = all.filter(({ known }) => known.match.cause !== undefined)
    // Sort the most specific first, so that a mismatch is not attributed to a more general known difference.
    this.all = all
      .filter(matchesWithoutRerun)
      .flatMap(expandSpellings)
      .sort((one, other) => scoreBreadth(one) - scoreBreadth(other))
    const covering = this.all.filter(coversEveryResult)
    this.skippedBySkeleton = new Map(covering.map((known) => [known.known.match.skeleton, known]))
    this.byResultsId = new Map(
      all
        .filter(({ known }) => !isStaleDiagnosis(known.match.cause))
        .flatMap((known) => (known.known.answers ?? []).map((answers) => [answers, known])),
    )
  }

  get isEmpty(): boolean {
    return this.all.length + this.writes.size + this.withDiagnosis.length === 0
  }

  get hasDiagnosis(): boolean {
    return this.withDiagnosis.length > 0
  }

  diagnosed(diagnosed: Diagnosed | undefined): KnownCase | undefined {
    const [cause, ignored] = [findRootCause(diagnosed), diagnosed?.ignored ?? []]
    return this.withDiagnosis.find(
      (one) => one.known.match.cause === cause && showsIgnored(one, ignored),
    )
  }

  find(key: DifferenceKey): KnownCase | undefined {
    const isCovering = (one: KnownCase) => !one.known.match.exact && this.covers(one, key)
    return (
      this.all.find(isCovering) ?? this.others.find(isCovering) ?? this.learned.get(printKey(key))
    )
  }

  private covers(one: KnownCase, key: DifferenceKey): boolean {
    return coversByEntry(one, key) && this.isShown(one, key)
  }

  private isShown(one: KnownCase, key: DifferenceKey): boolean {
    return !needsReplay(one, key) || this.replayed.get(`${one.name} ${key.code}`) === true
  }

  /**
   * Narrows the entries that may cover a key but lack its code or its `lost`. `shows` replays the case of one.
   */
  async narrow(key: DifferenceKey, shows: (one: KnownCase) => Promise<boolean>): Promise<void> {
    const [verb = ''] = key.skeleton.split(' ', 1)
    for (const one of this.all) {
      const [name, { match }] = [`${one.name} ${key.code}`, one.known]
      // Reduction may still change the statement, but not its kind.
      const isAlike =
        key.code || match.skeleton === ANY_STATEMENT || match.skeleton.startsWith(verb)
      const anywhere = { ...match, skeleton: ANY_STATEMENT, types: undefined }
      if (isAlike && needsReplay(one, key) && hasNeeds(anywhere, key))
        this.replayed.set(name, this.replayed.get(name) ?? (await shows(one)))
    }
  }

  /**
   * Returns the known difference that covers a finding or was created from it. For some statements
   * a finding id is less specific than `match`: all INSERTs with a wrong row count share one id.
   * The rest of `match` must still hold, because the user may have edited it.
   */
  ofFinding(finding: Finding, key: DifferenceKey): KnownCase | undefined {
    const { id, status, observed, attribution, mismatch } = finding
    if (status === 'unconfirmed' && observed === undefined) return undefined
    const diagnosed = this.diagnosed(attribution?.diagnosis ? attribution : suggestDiagnosis(key))
    if (diagnosed || isStaleDiagnosis(attribution?.diagnosis)) return diagnosed
    return (
      this.find(key) ??
      this.all.find((one) => {
        const { exact, skeleton: shape } = one.known.match
        if (exact)
          return this.covers(one, key) && exact === hashExactCase(finding.case.plan, mismatch)
        // A match for any statement has had its turn.
        if (shape === ANY_STATEMENT || one.case.header.finding !== id) return false
        const match = { ...one.known.match, skeleton: key.skeleton, types: undefined }
        return this.covers({ ...one, known: { ...one.known, match } }, key)
      })
    )
  }

  /** The same results can come with a closed connection or with a crash. */
  withAnswers(answers: string | undefined, key: DifferenceKey): KnownCase | undefined {
    const one = this.byResultsId.get(answers ?? '')
    const { lost, running } = one?.known.match ?? {}
    return one && hasNeeds({ lost, running }, key) && this.isShown(one, key) ? one : undefined
  }

  /** Whether a mismatch might match a known difference once its statement is reduced. */
  mayBecomeKnown({ oracle, kind }: DifferenceKey): boolean {
    return this.all.some(({ known: { match } }) => {
      const isSameKind = match.kinds === 'any' || match.kinds.includes(kind)
      const needsReduction = match.skeleton !== ANY_STATEMENT || match.alike !== undefined
      return isSameKind && (match.oracle ?? oracle) === oracle && needsReduction
    })
  }

  /** Whether triage is likely to find that an entry covers a mismatch. `own` has only the steps that lead to it. */
  resembles(key: DifferenceKey, own: Plan): boolean {
    const kinds = new Set(statementsOf(own).map(({ sql }) => statementKind(sql)))
    const isIgnored = [...kinds].some((kind) => this.diagnosed(diagnoseNoEffect(kind)))
    const hasWrite = (write: WriteKind) => write.allIn(own, Infinity).length > 0
    if (mayFollowWrite(key) && (isIgnored || this.writes.values().some(hasWrite))) return true
    // Many bugs give wrong rows, and only the way in which a value is wrong tells them apart.
    if (isDataMismatch(key.kind) && key.kind !== 'value') return false
    const { change } = key.symptom
    const isVague = key.kind === 'value' && isUnspecificChange(change)
    return this.all.some(({ known: { match } }) => {
      const { kinds, shows, edge, request, skeleton, types = [] } = match
      if (shows === undefined) return false
      if (isVague)
        return (
          !key.writes &&
          shows === key.shows &&
          isSingleValueSelect({ skeleton, types }) &&
          key.types.includes(types.join())
        )
      // Reduction may find the same bug in a simpler type.
      const isOfOtherType = change && shows === `${types.join()}: ${printValueChange(change)}`
      return hasNeeds(
        { kinds, edge, ...(!isOfOtherType && { shows, request: request && 'simple' }) },
        key,
      )
    })
  }

  /** Remembers which known difference, if any, a mismatch matched after reduction. */
  learn(key: DifferenceKey, known: KnownCase | undefined): void {
    const name = printKey(key)
    const isAmbiguous = this.learned.has(name) && this.learned.get(name) !== known
    const { cause, exact } = known?.known.match ?? {}
    const needsRerun = exact || (cause && !suggestDiagnosis(key))
    this.learned.set(name, isAmbiguous || needsRerun ? undefined : known)
  }

  /** Removes the queries that are known to differ and can reveal nothing new. */
  withoutKnownReads(plan: Plan): PlanWithoutKnown {
    const known = plan.steps.map((step) =>
      step.kind === 'statement' ? this.findKnownRead(step.statement.sql) : undefined,
    )
    const kept = [...plan.steps.keys()].filter((index) => known[index] === undefined)
    const notSent = [...new Set(known)].flatMap((one) =>
      one ? [{ known: one, count: known.filter((other) => other === one).length }] : [],
    )
    if (notSent.length === 0) return { plan, kept, notSent }
    const steps = plan.steps.filter((_, index) => known[index] === undefined)
    return { plan: { ...plan, steps }, kept, notSent }
  }

  private findKnownRead(sql: string): KnownCase | undefined {
    if (this.skippedBySkeleton.size === 0) return undefined
    const known = this.skippedBySkeleton.get(skeleton(sql))
    return known && isRead(sql) ? known : undefined
  }
}

/**
 * Whether a known difference can match without a rerun. Many bugs produce wrong rows, so a match
 * that names the write or the cause of wrong rows needs a rerun to confirm it. The wrong response to that write does not.
 */
function matchesWithoutRerun({ known: { match }, case: { plan } }: KnownCase): boolean {
  const { after, cause } = match
  return (
    (after === undefined ||
      (match.kinds !== 'any' && match.kinds.join() === 'outcome' && match.skeleton === after)) &&
    !isStaleDiagnosis(cause) &&
    !(cause && mayDependOnEarlierSteps(match, plan))
  )
}

/** Whether a match describes wrong rows that an earlier step may have caused. */
export function mayDependOnEarlierSteps({ kinds }: KnownMatch, { steps }: Plan): boolean {
  return (kinds === 'any' || kinds.some(isDataMismatch)) && steps.length > 1
}

/** This penalty ranks every match for any statement after all matches for a specific statement. */
const ANY_STATEMENT_PENALTY = 10

function scoreBreadth({ known: { match } }: KnownCase): number {
  const { oracle, types, shows, format, limit, missing, change, uses } = match
  const said = [oracle, types, shows, format, limit, missing, change, uses]
  const absent = said.filter((part) => part === undefined)
  const isAny = match.skeleton === ANY_STATEMENT
  return absent.length + (match.kinds === 'any' ? 1 : 0) + (isAny ? ANY_STATEMENT_PENALTY : 0)
}

/**
 * Whether a known difference covers every possible result of its statement, or the statement
 * crashes the server.
 */
function coversEveryResult({ known: { match } }: KnownCase): boolean {
  const { oracle, kinds, skeleton: shape, types, shows, limit, missing, change, uses } = match
  if (shape === ANY_STATEMENT || change !== undefined || uses !== undefined) return false
  if ([types, match.edge, match.format, limit, missing].some((part) => part !== undefined))
    return false
  const isCrash = kinds !== 'any' && kinds.join() === 'crash'
  return isCrash || (kinds === 'any' && oracle === undefined && shows === undefined)
}
