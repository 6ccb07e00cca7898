import { gravityOf } from '../model/gravity.js'
import { type Plan, statementsOf } from '../model/plan.js'
import type { MismatchKind } from '../model/verdict.js'
import type { CaseDifference } from './differences.js'
import { featuresOfCase } from './identity/case-features.js'
import {
  constantFault,
  type DifferenceKey,
  formOf,
  isOfAnyStatement,
  isOfOneValue,
  symptomOf,
} from './identity/difference-key.js'
import type { Finding } from './investigate/investigate.js'
import { isUnanswered } from './unanswered.js'

/**
 * When this many differences in a row that look alike had the same cause, further ones are taken for it, too, whatever their
 * statement.
 */
const SAME_IN_A_ROW = 3

/** What is known of a finding, also from the log of another process. */
type FoundCase = Pick<Finding, 'id' | 'status' | 'case'> & { readonly reduction?: unknown }

/** One of the ways to describe a difference, from its exact form to its kind. Undefined where that way does not apply. */
type Look = string | undefined | false

type Features = ReadonlySet<string>

const NOTHING: Features = new Set()

/**
 * What a run has found so far, so that each cause is looked into and reported once. A cause is a few rules, which all say the
 * same thing: it explains a difference that has this look, in statements that have these features.
 */
export class Causes {
  private readonly rules = new Map<string, { readonly id: string; readonly needs: Features }[]>()
  private readonly inARow = new Map<string, { readonly id: string; readonly times: number }>()

  /**
   * The id of the finding that explains a difference as it was seen; undefined where nobody knows. With `isNarrow`, a cause does
   * not reach to other types and tags than it was seen with.
   */
  explaining(difference: CaseDifference, isNarrow = false): string | undefined {
    const { key, evidence } = difference
    const { stepIndex = -1 } = difference.mismatch
    const only = <T>(all: readonly T[]) => all.slice(stepIndex, stepIndex + 1)
    const plan = { ...evidence.plan, steps: only(evidence.plan.steps) }
    const features = () => withTypesAnywhere(featuresOfCase(plan, only(evidence.reference.records)))
    const symptoms = isNarrow ? [symptomOf(key), silenceOf(key)] : symptomsOf(key)
    const found = this.find([key.kind, formOf(key), ...symptoms], features)
    if (found !== undefined || isNarrow) return found
    // A statement that only selects a value is as small as it can be, and says how far the cause reaches.
    const id = this.find(valueFaults(plan, key), features)
    if (id !== undefined) this.explainByFeatures(id, plan, key)
    return id
  }

  /**
   * Adds a finding with the differences that led to it: that of the whole case, and that of the smallest. Gives the id of its
   * cause, which is its own where no earlier finding has the same.
   */
  add(finding: FoundCase, first: DifferenceKey, smallest: DifferenceKey): string {
    const { plan } = finding.case
    const id = this.causeOf(finding, smallest)
    const isOfAnyValue = smallest.kind === 'value' && selectsValue(plan, smallest)
    const alike = mannerOf(first) || symptomOf(first)
    this.explain(id, [
      finding.id,
      formOf(first),
      formOf(smallest),
      (isOfAnyStatement(smallest) || isOfAnyValue) && symptomOf(smallest),
      (isOfAnyValue || !smallest.uses?.length) && alwaysOf(smallest),
      ...valueFaults(plan, smallest),
      ownVerbOf(smallest),
      !isUnsent(plan, smallest) && this.count(alike, id) >= SAME_IN_A_ROW && alike,
    ])
    if (!isFleeting(finding)) this.explainByFeatures(id, plan, smallest)
    return id
  }

  /** What was seen and cannot be run again explains all that looks like it. */
  addSeen(id: string, key: DifferenceKey): void {
    this.explain(id, [symptomOf(key)])
  }

  /** For a kind of difference that is not compared any more once this finding is known. */
  addKind(kind: MismatchKind, id: string): void {
    this.explain(id, [kind])
  }

  /** A smallest case has nothing by chance, so one that has all features of an earlier one has its cause. */
  private causeOf(finding: FoundCase, key: DifferenceKey): string {
    const { plan } = finding.case
    const features = isFleeting(finding) ? new Set(['fleeting']) : featuresOfCase(plan)
    // Where the statement does not matter, what it has in common with an earlier one does not either.
    const family = (!isOfAnyStatement(key) || isFleeting(finding)) && familyOf(key)
    const id =
      this.find([finding.id, ...symptomsOf(key)], () => withTypesAnywhere(features)) ??
      this.find([family, ...valueFaults(plan, key), ownVerbOf(key)], () => features) ??
      finding.id
    if (features.size > 0) this.explain(id, [family], features)
    return id
  }

  /**
   * Lets a smallest case explain larger statements at sight. That of one statement shows what a wrong answer needs; with several,
   * the last may only read what an earlier one has spoilt. To ask again for an answer that never comes takes long, or ends the server.
   */
  private explainByFeatures(id: string, plan: Plan, key: DifferenceKey): void {
    const needs = withTypesAnywhere(featuresOfCase(plan))
    const silence = !isOfAnyStatement(key) && needs.size > 0 && silenceOf(key)
    const isTelling = plan.steps.length === 1 && [...needs].some((one) => !EVERYWHERE.test(one))
    this.explain(id, [silence, isTelling && symptomOf(key)], needs)
  }

  private explain(id: string, looks: readonly Look[], needs = NOTHING): void {
    for (const look of looks)
      if (look) this.rules.set(look, [...(this.rules.get(look) ?? []), { id, needs }])
  }

  /** `features` is only called where a rule needs some, because that reads the statements. */
  private find(looks: readonly Look[], features: () => Features): string | undefined {
    const rules = looks.flatMap((look) => (look && this.rules.get(look)) || [])
    const there = rules.some(({ needs }) => needs.size > 0) ? features() : NOTHING
    return rules.find(({ needs }) => [...needs].every((one) => there.has(one)))?.id
  }

  private count(look: string, id: string): number {
    const last = this.inARow.get(look)
    const times = last?.id === id ? last.times + 1 : 1
    this.inARow.set(look, { id, times })
    return times
  }
}

/** Most generated queries have these. */
const EVERYWHERE = /^(?:type:(?:INTEGER|VARCHAR)|WHERE|function:range)$/

/** What comes and goes or needs several clients is not reduced, and shows in another statement each time. */
function isFleeting({ reduction, status, case: { plan } }: FoundCase): boolean {
  return !reduction && (status === 'flaky' || plan.clients !== undefined)
}

/** How it looks in any statement. A value that is wrong by itself is wrong inside of a list, too. */
function symptomsOf(key: DifferenceKey): readonly Look[] {
  const alone = { ...key, shows: key.shows.replace(/(?: in [A-Z]+)+:/, ':') }
  return [symptomOf(key), symptomOf(alone), mannerOf(key), alwaysOf(key), silenceOf(key)]
}

/** What the endpoint always does, whatever would be right. Some count rows in a tag where others do not. */
function alwaysOf(key: DifferenceKey): Look {
  return constantFault(key)?.replace(/ n$/, '')
}

function silenceOf({ kind }: DifferenceKey): Look {
  return isUnanswered({ mismatch: kind }) && `no answer: ${kind}`
}

/** A fault in the data or in a query shows as lost rows, as wrong values, or in whether a constraint is violated. */
function familyOf({ kind, shows }: DifferenceKey): Look {
  const isOfContents = gravityOf(kind) <= gravityOf('value') || shows.includes('error constraint')
  return `family: ${isOfContents ? 'contents' : kind}`
}

/** How a value is wrong, whatever its type: types share the code that drops a fraction or forgets infinity. */
function mannerOf({ kind, shows }: DifferenceKey): Look {
  const how = shows.replace(/^.*: /, '')
  return kind === 'value' && !VAGUE.test(how) && `manner: ${how}`
}

const VAGUE =
  /^(?:another|misread|NULL became|(?:a value|empty) became no value|a value became NULL)/

/** What a server does wrong with values of more types than this one, or with all of this type. Empty unless a value is only selected. */
function valueFaults(plan: Plan, key: DifferenceKey): readonly Look[] {
  if (!selectsValue(plan, key)) return []
  const { kind, shows, types } = key
  // It has one way to fail at what it cannot send. It may have another for prepared statements, and for COPY.
  const way = statementsOf(plan)[0]?.delivery.replace(/prepared|pipeline/, 'extended')
  if (isUnsent(plan, key)) return [`unsent: ${kind} ${way}`]
  // Where it takes a type for another one, and not for text, it both describes and writes the values as that one.
  const type = `type: ${way} ${types
    .join()
    .replace(/\(.*\)/s, '')
    .replace(/\[.*/, '[]')}`
  const isMistaken = kind === 'type' ? !/ oid (?:25|1043)$/.test(shows) : shows.endsWith('no value')
  const manner = mannerOf(key)
  return [isMistaken && type, manner && `${manner}, alone`]
}

function isUnsent(plan: Plan, key: DifferenceKey): boolean {
  const isSilent = isUnanswered({ mismatch: key.kind }) || key.kind === 'row-count'
  return selectsValue(plan, key) && (isSilent || OWN_ERROR.test(key.shows))
}

const OWN_ERROR = /^error (?:other|internal|not-implemented) where rows was right$/

/** A statement such as EXECUTE or DESCRIBE has code of its own in a server, whatever follows its first word. */
function ownVerbOf(key: DifferenceKey): Look {
  const verb = /^(?:EXECUTE|DEALLOCATE|DESCRIBE|SHOW|SUMMARIZE|EXPLAIN|CALL)\b/i.exec(key.skeleton)
  return verb !== null && `${verb[0].toUpperCase()} ${symptomOf(key)}`
}

function selectsValue(plan: Plan, key: DifferenceKey): boolean {
  return statementsOf(plan).length === 1 && isOfOneValue(key)
}

/** A value that the server cannot send is the same wherever it comes from: a cast, a parameter, or a column. */
function withTypesAnywhere(features: Features): Features {
  return new Set(
    [...features].map((name) => name.replace(/^(?:cast|column|parameter|result):/, 'type:')),
  )
}
