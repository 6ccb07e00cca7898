import { volatileCall } from '../../compare/determined/volatile.js'
import type { Evidence } from '../../core/history.js'
import type { DataEffect } from '../../core/mismatch-code.js'
import { LOCATION } from '../../core/mismatch-location.js'
import { showViolation } from '../../core/outcome.js'
import { statementAt, statementsOf } from '../../core/plan.js'
import { shortHash } from '../../core/short-hash.js'
import { type Mismatch, type MismatchKind, NODE_ORACLE, STATE_ORACLE } from '../../core/verdict.js'
import { skeleton } from '../../sql/skeleton.js'
import { controlsTransaction, listStatementKinds, statementKind } from '../../sql/statement-kind.js'
import { describeLastWrite } from '../group/write-kind.js'
import { listPreconditions, listProtocolModes } from './preconditions.js'
import { type DifferencePattern, describeOutcomeKind } from './symptom.js'

/** Increment this whenever a change would give an existing finding a different id. */
const FINGERPRINT_VERSION = 2

const DIGITS = 8

/** The facts about a reduced finding from which its id is computed. */
export interface FindingFacts {
  readonly oracle: string
  readonly mismatch: Mismatch
  /** The statement with the mismatch; empty for the end state. */
  readonly culprit: string
  /**
   * The zero-based index of that statement in a multi-statement text. Earlier statements count as
   * preconditions.
   */
  readonly part: number
  readonly evidence: Evidence
  readonly showing: DifferencePattern
}

/**
 * Computes a finding's id: `GE-` and eight hexadecimal digits. It hashes these facts about the
 * *reduced* case: the oracle, the mismatch kind, the symptom, the statement's skeleton, the
 * differing types, the relevant protocol modes, the preconditions, the profiles, and each result's
 * kind or error class. Seeds, values, versions, times and row numbers are excluded, so a finding
 * has the same id in every run.
 */
export function computeFindingId(facts: FindingFacts): string {
  return hashFindingId(listIdParts(facts))
}

/** Lists a finding's id, and then the two ids that it refines. They differ only for wrong data. */
export function listIdStages(
  facts: FindingFacts,
  isMinimal: boolean,
): readonly [string, ...string[]] {
  const base = computeFindingId(facts)
  const ofData = computeDataId(base, facts, isMinimal)
  return [ofData === base ? computeWriteId(base, facts) : ofData, ofData, base]
}

/**
 * Returns the id of wrong data, given the id that ignores its effect. That id stands for a minimal case whose
 * last write was lost, or names a volatile function. Only reduction shows that two other cases are alike.
 */
function computeDataId(id: string, facts: FindingFacts, isMinimal: boolean): string {
  const { effect, variant, name, detail } = facts.mismatch.facts ?? {}
  // A node without any table is one problem, whatever the case.
  if (effect === undefined || detail !== undefined) return id
  const { plan, concurrent } = facts.evidence
  const texts = statementsOf(plan).map(({ sql }) => sql)
  if (concurrent) return hashFindingId([id, effect, name])
  const owner = facts.mismatch[LOCATION]?.part?.owner
  if (!isMinimal) return hashFindingId([id, effect, name, owner, skeleton(texts.join(';'))])
  const write = texts.flatMap(listStatementKinds).findLast((kind) => !controlsTransaction(kind))
  const isLost = effect === predictLostWrite(write ?? '')
  const isNamed = variant !== 'rows' || listVolatileCauses(facts).length > 0
  return isLost || isNamed ? id : hashFindingId([id, effect])
}

/**
 * Returns the id of a minimal case of lost data, given one that names only the kinds of its statements. That would be equal
 * for `CREATE TABLE` and `CREATE TABLE AS`, or for `UPDATE` and `UPDATE ... FROM`, which a server handles separately.
 */
function computeWriteId(id: string, { mismatch, evidence }: FindingFacts): string {
  const { effect, detail, isQueryOnly } = mismatch.facts ?? {}
  if (effect && isQueryOnly) return hashFindingId([id, 'digest'])
  // A node that lacks the only table of a case has no tables either, but has lost just that write.
  const isEmptied = detail !== undefined && evidence.plan.steps.length > 1
  if (effect === undefined || isEmptied || evidence.concurrent) return id
  const form = describeLastWrite(evidence.plan, effect)
  return form.length > 0 ? hashFindingId([id, ...form]) : id
}

function predictLostWrite(kind: string): DataEffect {
  if (/^(?:DELETE|TRUNCATE|DROP)/.test(kind)) return 'extra'
  return /^(?:UPDATE|ALTER)/.test(kind) ? 'changed' : 'missing'
}

export function hashFindingId(parts: readonly unknown[]): string {
  const text = JSON.stringify([FINGERPRINT_VERSION, ...parts])
  return `GE-${shortHash(text, DIGITS)}`
}

/**
 * Returns the parts of a finding's id in readable form: the symptom, the statement's skeleton, and
 * the types and preconditions.
 */
export function formatSignatureLines(facts: FindingFacts): readonly string[] {
  const { mismatch, showing, evidence, part } = facts
  if (mismatch.mismatch === 'server-report' || mismatch.mismatch === 'tenant-leak')
    return [showing.how]
  const deliveries = listProtocolModes(evidence.plan, mismatch.stepIndex)
  const context =
    mismatch.facts?.operations ?? listPreconditions(evidence, mismatch.stepIndex, part)
  const around = [describeTypes(facts), describeLimit(showing), ...deliveries, ...context]
  return [
    `${mismatch.mismatch}: ${showing.how}`,
    describeStatementShape(facts),
    around.filter((part) => part !== '').join('; ') || 'no types',
  ]
}

/** Empty for a small result, to preserve the ids that such findings had before size limits were recorded. */
function describeLimit({ limit }: DifferencePattern): string {
  return limit === undefined || limit === 'none' ? '' : `cut at ${limit}`
}

/** Mismatch kinds that concern a statement as a whole, so only the statement's kind matters, not its text. */
const ABOUT_STATEMENTS: ReadonlySet<MismatchKind> = new Set([
  'status',
  'tag',
  'protocol',
  'affected-rows',
])

function describeStatementShape(facts: FindingFacts): string {
  const { mismatch, culprit } = facts
  // Which query found the violation does not matter. The pattern of the difference names the violated rule.
  if (mismatch.mismatch === 'invariant') return 'a catalog'
  if (mismatch.stepIndex === undefined)
    return ['the end state', ...listVolatileCauses(facts)].join(', ')
  if (!ABOUT_STATEMENTS.has(mismatch.mismatch)) return skeleton(culprit) || 'an empty text'
  if (hasSameErrorClassOnBoth(facts)) return 'a statement that fails'
  const kinds = listStatementKinds(culprit)
  return [...new Set(kinds)].join('; ') || 'an empty text'
}

/** Nodes that differ on random() have a different bug than nodes that differ on a default of now(). */
function listVolatileCauses({ mismatch, evidence: { plan } }: FindingFacts): readonly string[] {
  if (mismatch.mismatch !== 'nodes' || !plan.volatileColumns) return []
  const causes = statementsOf(plan).flatMap(({ sql }) => {
    const call = volatileCall(sql.replaceAll('"', ''))
    return call ? `${call.toLowerCase()} in ${statementKind(sql)}` : []
  })
  // An unreduced case has many calls, and does not show which one matters.
  return causes.length === 1 ? causes : []
}

/**
 * Whether both sides fail with the same error class. If so, any failing statement reproduces the
 * mismatch.
 */
function hasSameErrorClassOnBoth(facts: FindingFacts): boolean {
  const [ours, theirs] = [outcomeKindAt(facts, 'reference'), outcomeKindAt(facts, 'subject')]
  return ours === theirs && ours.startsWith('error ')
}

function listIdParts(facts: FindingFacts): readonly unknown[] {
  const { oracle, evidence } = facts
  const { reference, subject } = evidence
  return [
    oracle === NODE_ORACLE ? STATE_ORACLE : oracle,
    ...formatSignatureLines(facts),
    [reference.target.profile, subject.target.profile],
    hasNoAnswers(facts) ? [] : [outcomeKindAt(facts, 'reference'), outcomeKindAt(facts, 'subject')],
  ]
}

function hasNoAnswers(facts: FindingFacts): boolean {
  const { mismatch } = facts.mismatch
  return mismatch === 'invariant' || mismatch === 'server-report' || hasSameErrorClassOnBoth(facts)
}

/** Mismatch kinds that the type of any column or parameter may have caused. */
const ABOUT_COLUMNS: ReadonlySet<MismatchKind> = new Set([
  'outcome',
  'error-class',
  'protocol',
  'crash',
  'hang',
])

/** Lists the types that differ. The types of other columns say nothing about the mismatch. */
function describeTypes(facts: FindingFacts): string {
  const { type, inside } = facts.showing
  if (type !== undefined) return [type, ...inside.map((container) => `in ${container}`)].join(' ')
  if (!ABOUT_COLUMNS.has(facts.mismatch.mismatch)) return ''
  return [...new Set(listInvolvedTypes(facts).map(stripTypeParameters))].join(', ')
}

/**
 * Strips a type's parameters. It does not parse the type, because a query parameter's type may be
 * any user-written text.
 */
function stripTypeParameters(name: string): string {
  return name.endsWith(']') ? 'LIST' : name.replace(/\(.*$/s, '')
}

function outcomeKindAt({ mismatch, evidence, part }: FindingFacts, side: 'reference' | 'subject') {
  const record = evidence[side].records.find(({ stepIndex }) => stepIndex === mismatch.stepIndex)
  const given = record?.outcomes[part] ?? record?.outcomes.at(-1)
  const outcome = showViolation(given, mismatch.facts?.detail)
  // Keep the kind of protocol violation, but not lengths or column counts.
  if (outcome?.kind === 'violation') return `violation ${outcome.what.replaceAll(/-?\d+/g, 'n')}`
  return describeOutcomeKind(outcome)
}

/** The distinct types of the reference's columns and of the parameters, in order of appearance. */
export function listInvolvedTypes(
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
