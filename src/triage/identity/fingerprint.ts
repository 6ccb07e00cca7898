import type { Evidence } from '../../model/history.js'
import { statementAt } from '../../model/plan.js'
import { shortHash } from '../../model/short-hash.js'
import type { Mismatch, MismatchKind } from '../../model/verdict.js'
import { skeleton } from '../../sql/skeleton.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import { answerKind, type DifferencePattern } from './difference-pattern.js'
import { contextOf, deliveriesOf } from './preconditions.js'

/** Increase this with every change by which an existing finding would get another id. */
export const FINGERPRINT_VERSION = 2

const DIGITS = 8

/** The facts about a reduced finding from which its id is computed. */
export interface FindingFacts {
  readonly oracle: string
  readonly mismatch: Mismatch
  /** The statement with the mismatch; empty for the end state. */
  readonly culprit: string
  /** The index of that statement in its text, from 0. The statements before it count as preconditions. */
  readonly part: number
  readonly evidence: Evidence
  readonly showing: DifferencePattern
}

/**
 * The id of a finding, `GE-` and eight hexadecimal digits. It is computed from the *reduced* case: the oracle, the kind
 * of mismatch, how the answers differ, the skeleton of the statement, the types that differ, the deliveries that
 * matter, what had to happen before, the profiles, and the kind or error class of each answer. Seeds, values, versions,
 * times and row numbers are left out, so the same finding has the same id in every run.
 */
export function fingerprint(facts: FindingFacts): string {
  return idOf(identity(facts))
}

export function idOf(parts: readonly unknown[]): string {
  const text = JSON.stringify([FINGERPRINT_VERSION, ...parts])
  return `GE-${shortHash(text, DIGITS)}`
}

/**
 * The parts of a finding's id, for people to read: how the answers differ, the statement's skeleton, and the types and
 * preconditions.
 */
export function signatureLines(facts: FindingFacts): readonly string[] {
  const { mismatch, showing, evidence, part } = facts
  if (mismatch.mismatch === 'server-report') return [showing.how]
  const deliveries = deliveriesOf(evidence.plan, mismatch.stepIndex)
  const context = mismatch.facts?.operations ?? contextOf(evidence, mismatch.stepIndex, part)
  const around = [typesText(facts), limitText(showing), ...deliveries, ...context]
  return [
    `${mismatch.mismatch}: ${showing.how}`,
    shapeOf(facts),
    around.filter((part) => part !== '').join('; ') || 'no types',
  ]
}

/** Empty for a small answer, because the names of such findings are older than the limits. */
function limitText({ limit }: DifferencePattern): string {
  return limit === undefined || limit === 'none' ? '' : `cut at ${limit}`
}

/** Kinds of mismatch that concern a statement as a whole. Here the kind of the statement matters, not its text. */
const ABOUT_STATEMENTS: ReadonlySet<MismatchKind> = new Set([
  'status',
  'tag',
  'protocol',
  'affected-rows',
])

function shapeOf(facts: FindingFacts): string {
  const { mismatch, culprit } = facts
  // Which query found the violation does not matter. The pattern of the difference names the violated rule.
  if (mismatch.mismatch === 'invariant') return 'a catalog'
  if (mismatch.stepIndex === undefined) return 'the end state'
  if (!ABOUT_STATEMENTS.has(mismatch.mismatch)) return skeleton(culprit) || 'an empty text'
  if (failsAlike(facts)) return 'a statement that fails'
  const kinds = splitStatements(culprit).map(({ text }) => statementKind(text))
  return [...new Set(kinds)].join('; ') || 'an empty text'
}

/** Whether both sides fail with the same class of error. Then any statement that fails shows the mismatch. */
function failsAlike(facts: FindingFacts): boolean {
  const [ours, theirs] = [answerAt(facts, 'reference'), answerAt(facts, 'subject')]
  return ours === theirs && ours.startsWith('error ')
}

function identity(facts: FindingFacts): readonly unknown[] {
  const { oracle, evidence } = facts
  const { reference, subject } = evidence
  return [
    oracle,
    ...signatureLines(facts),
    [reference.target.profile, subject.target.profile],
    hasNoAnswers(facts) ? [] : [answerAt(facts, 'reference'), answerAt(facts, 'subject')],
  ]
}

function hasNoAnswers(facts: FindingFacts): boolean {
  const { mismatch } = facts.mismatch
  return mismatch === 'invariant' || mismatch === 'server-report' || failsAlike(facts)
}

/** Kinds of mismatch that the type of any column or parameter may have caused. */
const ABOUT_COLUMNS: ReadonlySet<MismatchKind> = new Set([
  'outcome',
  'error-class',
  'protocol',
  'crash',
  'hang',
])

/** The types that differ. The types of other columns are left out, because they say nothing about the mismatch. */
function typesText(facts: FindingFacts): string {
  const { type, inside } = facts.showing
  if (type !== undefined) return [type, ...inside.map((container) => `in ${container}`)].join(' ')
  if (!ABOUT_COLUMNS.has(facts.mismatch.mismatch)) return ''
  return [...new Set(involvedTypes(facts).map(withoutParameters))].join(', ')
}

/** A type without its parameters. Not parsed, because the type of a parameter may be any text that a user wrote. */
function withoutParameters(name: string): string {
  return name.endsWith(']') ? 'LIST' : name.replace(/\(.*$/s, '')
}

function answerAt({ mismatch, evidence, part }: FindingFacts, side: 'reference' | 'subject') {
  const record = evidence[side].records.find(({ stepIndex }) => stepIndex === mismatch.stepIndex)
  const outcome = record?.outcomes[part] ?? record?.outcomes.at(-1)
  // The kind of protocol violation, without lengths and numbers of columns.
  if (outcome?.kind === 'violation') return `violation ${outcome.what.replaceAll(/-?\d+/g, 'n')}`
  return answerKind(outcome)
}

/** The distinct types of the reference's columns and of the parameters, in order of appearance. */
export function involvedTypes(
  facts: Pick<FindingFacts, 'mismatch' | 'evidence'>,
): readonly string[] {
  const { stepIndex } = facts.mismatch
  const records = facts.evidence.reference.records
  const outcome = records.find((record) => record.stepIndex === stepIndex)?.outcomes.at(-1)
  const columns = outcome?.kind === 'rows' ? outcome.columns : []
  const { params = [] } = statementAt(facts.evidence.plan, stepIndex) ?? {}
  const names = [
    ...columns.map(({ type }) => (type.kind === 'duckdb' ? type.name : `oid ${type.oid}`)),
    ...params.map((param) => param.type),
  ]
  return [...new Set(names)]
}
