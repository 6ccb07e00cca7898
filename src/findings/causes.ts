import { causeOf, DIAGNOSES } from '../model/diagnoses.js'
import { isOfRows } from '../model/gravity.js'
import type { Plan } from '../model/plan.js'
import { wayText } from '../model/value-format.js'
import { type MismatchKind, OUTAGE_ORACLE } from '../model/verdict.js'
import { isTakenForKeyword } from './attribution/keyword.js'
import type { CaseDifference } from './differences.js'
import { featuresOfCase, featuresOfDigest, tellingIn } from './identity/case-features.js'
import {
  type DifferenceKey,
  formOf,
  isOfAnyStatement,
  symptomOf,
} from './identity/difference-key.js'
import { ENDS_AFTER_ANSWER } from './identity/difference-pattern.js'
import { asBlamed } from './identity/signature.js'
import { RIGHT_ROWS } from './investigate/wrong-write.js'
import {
  alwaysOf,
  atSight,
  BETWEEN_SESSIONS,
  behindClientsOf,
  divergenceOf,
  errorOf,
  errorsOf,
  familyOf,
  isOfStored,
  isUnsent,
  type Look,
  mannerOf,
  OF_CONNECTIONS,
  OF_CONTENTS,
  OPERATION,
  STORES_WRONG,
  selectsValue,
  silenceOf,
  skippedOf,
  symptomsOf,
  UNREDUCED,
  upstreamOf,
  valueFaults,
} from './looks.js'
import {
  deliveriesIn,
  type Features,
  FLEETING,
  type FoundCase,
  isFleeting,
  lastStepOf,
  type Traits,
  traitsOf,
} from './traits.js'

/**
 * When this many differences in a row that look alike had the same cause, further ones are taken for it, too, whatever their
 * statement.
 */
const SAME_IN_A_ROW = 3

const NOTHING: Features = new Set()
/** A wrong result makes a cast or a function around it fail, or changes the digest of right rows. */
const COMPUTES_WRONG = 'computes wrong'
const ANY_WRITE = 'any write'

/**
 * What a run has found so far, so that each cause is looked into and reported once. A cause is a few rules, which all say the
 * same thing: it explains a difference that has this look, in statements that have these features.
 */
export class Causes {
  /** Whether any finding has named its fault. */
  hasDiagnosis = false
  private readonly rules = new Map<string, { readonly id: string; readonly needs: Features }[]>()
  private readonly inARow = new Map<string, { readonly id: string; readonly times: number }>()

  get isEmpty(): boolean {
    return this.rules.size === 0
  }

  /**
   * The id of the finding that explains a difference as it was seen; undefined where nobody knows. With `isNarrow`, a cause does
   * not reach to other types and tags than it was seen with.
   */
  explaining(difference: CaseDifference, isNarrow = false): string | undefined {
    const { key, evidence } = difference
    const { stepIndex = -1 } = asBlamed(difference.mismatch, evidence.plan)
    const only = <T>(all: readonly T[]) => all.slice(stepIndex, stepIndex + 1)
    const plan = { ...evidence.plan, steps: only(evidence.plan.steps) }
    const features = () => featuresOfCase(plan, only(evidence.reference.records))
    const symptoms = isNarrow
      ? [symptomOf(key), silenceOf(key)]
      : [...symptomsOf(key), usualOf(key), atSight(key), divergenceOf(key), errorOf(key)]
    // What is wrong in the text of a result is so in the other formats, too, but not the reverse.
    const forms = [formOf({ ...key, format: undefined }), formOf(key)]
    const found = this.find([key.kind, ...forms, ...symptoms], features)
    if (found !== undefined || isNarrow) return found
    if (isTakenForKeyword(evidence, stepIndex)) return this.diagnosed(DIAGNOSES.keyword)
    // On a shared connection, the set-up of a session fails in the transaction of another.
    const answer = evidence.subject.records[stepIndex]?.outcomes[0]
    if (answer?.kind === 'unknown' && answer.isOpened === false)
      return this.find(OF_CONNECTIONS, features)
    // A statement that only selects a value is as small as it can be, and says how far the cause reaches.
    const id = this.find(valueFaults(plan, key), features)
    if (id !== undefined && selectsValue(plan, key)) this.explainByFeatures(id, plan, key)
    return id
  }

  /** The cause with this diagnosis. */
  diagnosed(diagnosis: string): string | undefined {
    return this.find([causeOf(diagnosis)], () => NOTHING)
  }

  /** A cause that comes and goes, and that any such difference of this family will be counted under. */
  fleeting(key: DifferenceKey): string | undefined {
    return this.find([familyOf(key), isOfStored(key) && OF_CONTENTS], () => FLEETING)
  }

  /**
   * Adds a finding with the differences that led to it: that of the whole case, and that of the smallest. Gives the id of its
   * cause, which is its own where no earlier finding has the same.
   */
  add(finding: FoundCase, first: DifferenceKey, key: DifferenceKey): string {
    const diagnosis = causeOf(finding.attribution?.diagnosis)
    this.hasDiagnosis ||= diagnosis !== undefined
    // Many faults give a plain query wrong rows. So only the same diagnosis joins such findings, and their features do not.
    const isOfHistory = isOfRows(key.kind) && finding.case.plan.steps.length > 1
    if (diagnosis && isOfHistory) {
      const id = this.diagnosed(diagnosis) ?? finding.id
      this.explain(id, [diagnosis])
      return id
    }
    const traits = traitsOf(finding, key)
    const same = this.sameAs(traits)
    const upstream = same === undefined && !diagnosis ? this.behind(traits, first) : undefined
    const id = same ?? upstream ?? finding.id
    const isCounted = upstream === undefined && !isUnsent(finding.case.plan, key)
    this.addForm(id, { ...first, format: key.format }, isCounted)
    this.explainByCase(id, traits, upstream !== undefined)
    return id
  }

  /** Lets a cause explain a difference as it was seen, before anything was reduced. */
  addForm(id: string, key: DifferenceKey, isCounted = true): void {
    const isUsual = this.count(alikeOf(key), id, isCounted) >= SAME_IN_A_ROW
    this.explain(id, [formOf(key), key.kind !== 'value' && mannerOf(key), isUsual && usualOf(key)])
  }

  /** A smallest case has nothing by chance. So of two, one with all features of the other has its cause. */
  private sameAs(traits: Traits): string | undefined {
    const { finding, key, features, family, refusals, type, sent, computed, faults, write } = traits
    // A wrong count is not the cause of wrong rows, even where the number is the same.
    const symptoms = write && key.kind === 'affected-rows' ? [] : symptomsOf(key)
    const looks = [...symptoms, ...faults, ...errorsOf(key, features), sent || type]
    return (
      this.find(
        [finding.id, ...looks, family, family && familyOf(key), ...refusals, computed],
        () => features,
      ) ??
      this.find([write?.look, write && ANY_WRITE], () => write?.features ?? NOTHING) ??
      this.narrower([family, ...refusals], features)
    )
  }

  /**
   * A cause from which the finding may follow, without proof. A case that did not become small in time cannot show that it is
   * anything new, so it goes with the last finding that looked alike, or with a fault that comes and goes, which a large case meets
   * every time.
   */
  private behind({ finding, key, features }: Traits, first: DifferenceKey): string | undefined {
    const { plan } = finding.case
    const likely =
      this.behindClients(plan, key) ??
      (finding.status === 'flaky' && isFleeting(finding) ? this.fleeting(key) : undefined)
    if (likely !== undefined || !finding.reduction) return likely
    const before = () => featuresOfCase({ ...plan, steps: plan.steps.slice(0, -1) })
    const { minimal } = finding.reduction
    const upstream =
      this.find(upstreamOf(plan, key, minimal), before) ??
      this.find(
        minimal ? [isOfStored(key) && COMPUTES_WRONG, ...skippedOf(plan, key)] : [],
        () => features,
      ) ??
      this.find([finding.attribution?.diagnosis === RIGHT_ROWS && COMPUTES_WRONG], featuresOfDigest)
    if (upstream !== undefined || !features.has(UNREDUCED)) return upstream
    const inLast = () => featuresOfCase(lastStepOf(plan))
    const computed = this.find([key.kind === 'type' && COMPUTES_WRONG], inLast)
    return computed ?? this.lastLike(first) ?? this.fleeting(key)
  }

  /** A cause with which concurrent clients may show this. */
  behindClients(plan: Plan, key: DifferenceKey): string | undefined {
    return this.find(behindClientsOf(plan, key), () => NOTHING)
  }

  /** The cause of the last finding that looked like this difference. */
  lastLike(key: DifferenceKey): string | undefined {
    return this.inARow.get(alikeOf(key))?.id
  }

  private explainByCase(id: string, traits: Traits, isOnlyBehind: boolean): void {
    const { finding, key, features, needs, type, sent, computed, faults, write } = traits
    const { plan } = finding.case
    // An error at a SET does not explain a case in which the SET succeeds and a later statement fails.
    const family = traits.refusals.length > 0 ? traits.refusals : [traits.family]
    const isFirst = id === finding.id
    this.explain(id, [
      finding.id,
      formOf(key),
      (isOfAnyStatement(key) || key.kind === 'invariant' || key.oracle === OUTAGE_ORACLE) &&
        symptomOf(key),
      !key.uses?.length && alwaysOf(key),
    ])
    // A later finding of a cause may show a second fault as well.
    if (isFirst) this.explain(id, [...faults, computed])
    if (!isOnlyBehind) {
      // How a type is sent says nothing of lost rows, or of the other columns of a row.
      if (needs.size > 0) this.explain(id, sent ? [sent, type] : family, needs)
      this.explain(id, errorsOf(key, needs))
      if (tellingIn(needs).length > 0) this.explain(id, [errorOf(key)], needs)
      const isOfTwo = finding.reduction?.minimal && !plan.clients && plan.sessions.length > 1
      if (isOfTwo && isOfRows(key.kind)) this.explain(id, [BETWEEN_SESSIONS])
      const isStored = write !== undefined || key.kind === 'state'
      if (isStored && tellingIn(needs).length > 0) this.explain(id, [STORES_WRONG], needs)
      if (computed && !selectsValue(plan, key)) this.explain(id, [COMPUTES_WRONG], needs)
      if (write) this.explain(id, [write.look, write.isByCount && ANY_WRITE], write.needs)
    }
    // A node that misses plain writes, or misses writes at random, differs from the others after every long case.
    if (write?.isPlain || finding.status === 'flaky') this.explain(id, [divergenceOf(key)])
    // A value that is only wrong in binary or in COPY says nothing of other queries.
    const deliveries = finding.reduction?.minimal ? deliveriesIn(features) : NOTHING
    if (key.kind === 'value' && selectsValue(plan, key))
      this.explain(id, [symptomOf(key), alwaysOf(key)], deliveries)
    if (!isFleeting(finding)) this.explainByFeatures(id, plan, key, isFirst)
  }

  /** What was seen and cannot be run again explains all that looks like it. */
  addSeen(id: string, key: DifferenceKey): void {
    this.explain(id, [symptomOf(key)])
  }

  /** For a kind of difference that is not compared any more once this finding is known. */
  addKind(kind: MismatchKind, id: string): void {
    this.explain(id, [kind])
  }

  /** An earlier cause that needed all of these features, and more. A single clause or type is too often there by chance. */
  private narrower(looks: readonly Look[], features: Features): string | undefined {
    const telling = new Set(tellingIn(features))
    const isEnough = telling.size > 1 || [...telling].some((one) => OPERATION.test(one))
    const rules = isEnough ? this.rulesOf(looks) : []
    return rules.find(({ needs }) => !needs.has(UNREDUCED) && isAllIn(telling, needs))?.id
  }

  /**
   * Lets a smallest case explain larger statements at sight. That of one statement shows what a wrong answer needs; with several,
   * the last may only read what an earlier one has spoilt. To ask again for an answer that never comes takes long, or ends the server.
   */
  private explainByFeatures(id: string, plan: Plan, key: DifferenceKey, isFirst = false): void {
    const needs = featuresOfCase(plan)
    const silence = !isOfAnyStatement(key) && needs.size > 0 && silenceOf(key)
    const telling = plan.steps.length === 1 ? tellingIn(needs) : []
    // Many errors have one class, so an error is recognised by its message. That of a value which cannot be sent varies with the value.
    const isBySymptom = telling.length > 0 && (!errorOf(key) || isUnsent(plan, key))
    this.explain(id, [silence, isBySymptom && symptomOf(key)], needs)
    if (key.shows === ENDS_AFTER_ANSWER)
      this.explain(id, [symptomOf(key)], featuresOfCase({ ...plan, steps: plan.steps.slice(-2) }))
    // A second fault that needs none of this shows in other statements, too. One of a type may be in any column of a wide row.
    const how = selectsValue(plan, key) ? /^delivery:/ : /^(?!type:)/
    if (isFirst && !isOfAnyStatement(key) && telling.some((one) => how.test(one)))
      this.explain(id, [atSight(key)], needs)
  }

  private explain(id: string, looks: readonly Look[], needs = NOTHING): void {
    for (const look of looks)
      if (look) this.rules.set(look, [...(this.rules.get(look) ?? []), { id, needs }])
  }

  /** `features` is only called where a rule needs some, because that reads the statements. */
  private find(looks: readonly Look[], features: () => Features): string | undefined {
    const rules = this.rulesOf(looks)
    const there = rules.some(({ needs }) => needs.size > 0) ? features() : NOTHING
    return rules.find(({ needs }) => isAllIn(needs, there))?.id
  }

  private rulesOf(looks: readonly Look[]) {
    return looks.flatMap((look) => (look && this.rules.get(look)) || [])
  }

  /** How many findings in a row with this look have had this cause. */
  private count(look: string, id: string, isCounted: boolean): number {
    const last = this.inARow.get(look)
    const times = (last?.id === id ? last.times : 0) + Number(isCounted)
    this.inARow.set(look, { id, times })
    return times
  }
}

function alikeOf(key: DifferenceKey): string {
  return (key.kind === 'value' && mannerOf(key)) || symptomOf(key)
}

/** What was only ever wrong in binary or in COPY says nothing of the text of a result. */
function usualOf(key: DifferenceKey): string {
  return wayText({ ...key, shows: alikeOf(key) })
}

function isAllIn(some: Features, all: Features): boolean {
  return [...some].every((one) => all.has(one))
}
