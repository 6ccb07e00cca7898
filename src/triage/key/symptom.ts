import { isOutage } from '../../compare/outage.js'
import { findWrongCell } from '../../compare/rows/differing-cells.js'
import type { Evidence } from '../../core/history.js'
import { isLivenessCheck } from '../../core/liveness-check.js'
import { isAboutSqlstate } from '../../core/mismatch-code.js'
import { LOCATION } from '../../core/mismatch-location.js'
import { type Outcome, showViolation, type Violation } from '../../core/outcome.js'
import { statementAt } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { isProtocolTestCode } from '../../core/protocol-test.js'
import { FAULTS, type Symptom, type SymptomFacts } from '../../core/symptom.js'
import {
  describeSymptom,
  printReplacement,
  printValueChange,
  printWrongOutcome,
  SYMPTOMS,
} from '../../core/symptom-text.js'
import type { Mismatch } from '../../core/verdict.js'
import { classifyValueDifference } from '../../values/compare/value-difference.js'
import { parseDuckType } from '../../values/types/duck-type.js'
import { normalizeErrorSentence } from './change-text.js'
import { findEncodingBug } from './encoding-bug.js'
import { describeSizeLimit } from './size-limit.js'
import { formatStoredSentence, formatStoredSummary } from './stored-sentences.js'

/** How the results of a mismatch differ, regardless of the statement and its values. */
export interface DifferencePattern extends Omit<SymptomFacts, 'newError'> {
  /** The stored text: `rounded`, `infinity became NULL`, `fewer rows`, `rows where error conversion was right`. */
  readonly how: string
  /**
   * The innermost type that differs, or undefined if no value differs. `inside` lists the types
   * that contain it.
   */
  readonly type?: string
  readonly inside: readonly string[]
  /** The size at which rows or text were truncated, if they were (see size-limit.ts). */
  readonly limit?: string
  /**
   * The underlying bug, if several symptoms share one: for example reordered fields, or an
   * unreadable text with numbers replaced by `n`.
   */
  readonly fault?: string
}

/**
 * Describes how the results of a mismatch differ. The pattern contains no names or values, so two
 * cases with the same bug get the same pattern.
 */
export function buildDifferencePattern(
  evidence: Evidence,
  mismatch: Mismatch,
  types: Profile['types'] = new Map(),
): DifferencePattern {
  if (isProtocolTestCode(mismatch.code)) return buildUntypedPattern(formatStoredSummary(mismatch))
  // The values themselves differ in every run.
  if (mismatch.code === 'wrong-varying-value')
    return buildReplacementPattern(`${mismatch.facts?.expected}`, `${mismatch.facts?.actual}`)
  switch (mismatch.mismatch) {
    case 'value': {
      const pattern =
        describeValueMismatch(evidence, mismatch, types) ??
        describeProtocolModeMismatch(evidence, mismatch)
      const isMissing = evidence.concurrent && mismatch.code === 'missing-result-set'
      return isMissing ? { ...pattern, fault: FAULTS.missingResultSet } : pattern
    }
    case 'protocol':
      return describeProtocolViolation(evidence, mismatch)
    case 'type':
      return { ...describeTypeMismatch(evidence, mismatch), ...detectLostPrecision(mismatch) }
    case 'server-report':
      return { how: formatStoredSummary(mismatch), inside: [] }
    case 'lost-commit':
    case 'double-commit':
    case 'stray-commit':
    case 'stale-read': {
      const { faults } = evidence
      if (faults === undefined) return buildUntypedPattern(mismatch.mismatch)
      return {
        ...buildUntypedPattern(`${mismatch.mismatch} after ${faults}`),
        faults: maskNumbers(faults),
      }
    }
    case 'column-names':
    case 'nodes':
    case 'invariant':
    case 'state':
    case 'leak':
    case 'stall':
      return buildUntypedPattern(describeObjectKind(mismatch))
    case 'tenant-leak': {
      const { code, facts } = mismatch
      return buildUntypedPattern([code, facts?.variant, facts?.detail].filter(Boolean).join(' '))
    }
    case 'row-count':
    case 'affected-rows':
      return describeRowCount(evidence, mismatch)
    case 'status':
    case 'tag':
      return buildReplacementPattern(getLastLine(mismatch.reference), getLastLine(mismatch.subject))
    case 'error-class':
      return describeWrongErrorClass(evidence, mismatch)
    case 'crash':
      if (isLivenessCheck(evidence.plan, mismatch.stepIndex))
        return buildUntypedPattern(SYMPTOMS.exitsAfterResponse)
      return {
        ...describeWrongOutcome(evidence, mismatch),
        ...describeConnectionLoss(evidence, mismatch),
      }
    case 'hang':
      return describeMissingReady(evidence, mismatch) ?? describeWrongOutcome(evidence, mismatch)
    case 'outcome':
    case 'order':
      return describeWrongOutcome(evidence, mismatch)
  }
}

function describeWrongOutcome(evidence: Evidence, mismatch: Mismatch): DifferencePattern {
  return isOutage(mismatch)
    ? buildUntypedPattern(formatStoredSummary(mismatch))
    : describeOutcomeKinds(evidence, mismatch)
}

/** Returns the pattern of a hang in which every statement was answered and only ReadyForQuery is missing. */
function describeMissingReady(
  evidence: Evidence,
  mismatch: Mismatch,
): DifferencePattern | undefined {
  const [before, last] = pairOutcomes(evidence, mismatch).slice(-2)
  if (!before?.[0] || !last || last[0]) return undefined
  const fault = FAULTS.missingReadyForQuery
  return { ...buildOutcomePattern(describeOutcomeKind(before[0]), fault), fault }
}

/** Finds the error that the server sent before closing the connection. */
function describeConnectionLoss(evidence: Evidence, mismatch: Mismatch): SymptomFacts {
  for (const [ours, said] of pairOutcomes(evidence, mismatch))
    if (said?.kind === 'error' && ours?.kind !== 'error')
      return { lastWords: maskNumbers(normalizeErrorSentence(said.message)) }
  return {}
}

const FORMATS: ReadonlySet<string> = new Set(['text', 'binary'])

/** Treats each wrong SQLSTATE as one bug, whichever error carries it and whichever oracle notices it. */
function describeWrongErrorClass(evidence: Evidence, mismatch: Mismatch): DifferencePattern {
  const { code, facts = {} } = mismatch
  const how = code && !facts.divergence ? formatStoredSentence({ code }) : undefined
  const pattern = how === undefined ? describeOutcomeKinds(evidence, mismatch) : { how, inside: [] }
  const said = pairOutcomes(evidence, mismatch).findLast(([, one]) => one?.kind === 'error')?.[1]
  // A mismatch between concurrent clients has no step, so fall back to its facts.
  const sqlstate = said?.kind === 'error' ? said.sqlstate : facts.actual
  // If the server words an error itself, only the SQLSTATE may mark it as internal.
  const isOnlyByCode =
    said?.kind === 'error' &&
    sqlstate === 'XX000' &&
    code === 'unexpected-internal-error' &&
    !/internal|panic|runtime error|exception/i.test(said.message)
  const isOfSqlstate = isOnlyByCode || ((said || sqlstate) && isAboutSqlstate(code))
  return isOfSqlstate ? { ...pattern, fault: `SQLSTATE ${sqlstate}` } : pattern
}

/** Formats a pattern: `DOUBLE in LIST: rounded`. */
export function formatDifferencePattern(pattern: DifferencePattern): string {
  return pattern.type === undefined ? pattern.how : `${formatPatternType(pattern)}: ${pattern.how}`
}

function formatPatternType({ type, inside }: DifferencePattern): string | undefined {
  return type && [type, ...inside].join(' in ')
}

export function toSymptom(pattern: DifferencePattern): Symptom {
  const { how, type, inside, limit, fault, ...facts } = pattern
  return { ...facts, type: formatPatternType(pattern), description: describeSymptom(facts, how) }
}

function buildUntypedPattern(how: string): DifferencePattern {
  return { how: maskNumbers(how), inside: [] }
}

/** Replaces numbers with `n`, except in names such as UTF-8. */
function maskNumbers(text: string): string {
  return text.replaceAll(/(?<!\w|\w-|')-?\d+/g, 'n')
}

function buildReplacementPattern(expected: string, actual: string): DifferencePattern {
  const replacement = { expected: maskNumbers(expected), actual: maskNumbers(actual) }
  return { how: printReplacement(replacement), inside: [], replacement }
}

function buildOutcomePattern(expected: string, actual: string): DifferencePattern {
  const outcomes = { expected, actual }
  return { how: printWrongOutcome(outcomes), inside: [], outcomes }
}

type MismatchStep = Pick<Mismatch, 'stepIndex'>

/** Pairs up both sides' outcomes for each statement of a step. */
function pairOutcomes({ reference, subject }: Evidence, { stepIndex = -1 }: MismatchStep) {
  const [ours, theirs] = [reference.records[stepIndex], subject.records[stepIndex]]
  const count = Math.max(ours?.outcomes.length ?? 0, theirs?.outcomes.length ?? 0)
  return Array.from(
    { length: count },
    (_, at) => [ours?.outcomes[at], theirs?.outcomes[at]] as const,
  )
}

/**
 * Describes how a value differs. The wire oracle compares ways of sending one statement and may
 * report the step with the correct result, so its counterparts are examined too.
 */
function describeValueMismatch(
  evidence: Evidence,
  mismatch: Mismatch,
  types: Profile['types'],
): DifferencePattern | undefined {
  const others = listEquivalentSteps(evidence, mismatch).map((stepIndex) => ({ stepIndex }))
  for (const place of [mismatch, ...others]) {
    const cell = findWrongCell(evidence, place, types)
    if (cell?.column.type.kind !== 'duckdb') continue
    const type = parseDuckType(cell.column.type.name)
    const { change, ...where } = classifyValueDifference(cell.reference, cell.subject, type)
    const fault = findEncodingBug(cell, type)
    const difference = {
      ...where,
      change,
      how: printValueChange(change),
      ...(fault !== undefined && { fault }),
    }
    if (change.code !== 'truncated') return difference
    return { ...difference, limit: describeSizeLimit(cell.subject?.length ?? 0, 'characters') }
  }
  return undefined
}

/**
 * Recognizes a list that arrives as `[1, 2]` in one protocol mode and as an array in another. COPY
 * has no types, so each result is valid by itself.
 */
function describeProtocolModeMismatch(evidence: Evidence, mismatch: Mismatch): DifferencePattern {
  const counts = [mismatch.stepIndex, ...listEquivalentSteps(evidence, mismatch)].flatMap(
    (stepIndex = -1) => {
      const said = evidence.subject.records[stepIndex]?.outcomes[0]
      return said?.kind === 'rows'
        ? said.rows.flat().filter((cell) => /^\[.*\]$/s.test(cell ?? '')).length
        : []
    },
  )
  const change = { code: 'different-value' } as const
  return {
    ...buildUntypedPattern(printValueChange(change)),
    change,
    ...(new Set(counts).size > 1 && { fault: FAULTS.nestedText }),
  }
}

function listEquivalentSteps({ plan }: Evidence, { stepIndex = -1 }: Mismatch): readonly number[] {
  const nameAt = (at: number) => statementAt(plan, at)?.same
  const name = nameAt(stepIndex)
  const others = name === undefined ? [] : [...plan.steps.keys()]
  return others.filter((at) => at !== stepIndex && nameAt(at) === name)
}

function describeProtocolViolation(evidence: Evidence, mismatch: Mismatch): DifferencePattern {
  // A violation in the same response is another bug.
  if (mismatch.code === 'sqlstate-missing')
    return buildUntypedPattern(formatStoredSummary(mismatch))
  const outcomes = pairOutcomes(evidence, mismatch).flatMap(
    ([, theirs]) => showViolation(theirs, mismatch.facts?.detail) ?? [],
  )
  const violation = outcomes.find((outcome): outcome is Violation => outcome.kind === 'violation')
  const pattern = {
    ...buildUntypedPattern(violation?.what ?? formatStoredSummary(mismatch)),
    violation: (violation?.facts ?? mismatch.facts?.violation)?.code,
  }
  // Identify the bug by the format that arrived, whichever was requested or described.
  if (FORMATS.has(mismatch.subject)) return { ...pattern, fault: mismatch.subject }
  const omitted = violation?.facts?.omitted
  if (omitted && pairOutcomes(evidence, mismatch).every(([, one]) => one?.kind !== 'violation'))
    return { ...pattern, omitted }
  const before =
    violation &&
    pattern.violation === 'unexpected-message' &&
    outcomes[outcomes.indexOf(violation) - 1]
  return before && before.kind === 'error'
    ? { ...pattern, fault: FAULTS.continuesAfterError }
    : pattern
}

/**
 * Describes a type mismatch without type parameters or the column name. If several columns differ,
 * they are not listed.
 */
function describeTypeMismatch(evidence: Evidence, mismatch: Mismatch): DifferencePattern {
  const sides = [mismatch.reference, mismatch.subject].map(getLastLine)
  if (sides.some((types) => types.includes(', '))) return buildUntypedPattern('other columns')
  const columns = pairOutcomes(evidence, mismatch).flatMap(([ours]) =>
    ours?.kind === 'rows' ? ours.columns : [],
  )
  const [expected = '', actual = ''] = sides.map((text) => {
    const named = columns.find(({ name }) => text.startsWith(`${name} `))
    return text.slice(named ? named.name.length + 1 : 0).replaceAll(/\([\d, ]*\)/g, '')
  })
  return {
    how: printReplacement({ expected, actual }),
    inside: [],
    replacement: { expected, actual },
  }
}

/**
 * Detects lost precision. The `wire` oracle sees it as two protocol modes whose types differ only
 * in their modifiers.
 */
function detectLostPrecision(mismatch: Mismatch): Pick<DifferencePattern, 'fault'> {
  const bare = (types: string) => getLastLine(types).replaceAll(/ modifier \d+/g, '')
  const isLost =
    mismatch.code === 'lost-precision' || bare(mismatch.reference) === bare(mismatch.subject)
  return isLost ? { fault: FAULTS.lostPrecision } : {}
}

function getLastLine(text: string): string {
  return text.split('\n').at(-1) ?? ''
}

/** Returns the kind of object that differs, without object or node names. */
function describeObjectKind(found: Mismatch): string {
  return found.mismatch === 'column-names'
    ? 'other names'
    : formatStoredSummary(found).replace(/:.*$/s, '')
}

function describeRowCount(evidence: Evidence, mismatch: Mismatch): DifferencePattern {
  const sizes = pairOutcomes(evidence, mismatch)
    .slice(mismatch[LOCATION]?.answer)
    .map((pair) => pair.map(countReturnedOrAffectedRows))
  const firstDifference = sizes.find(([ours, theirs]) => ours !== theirs)
  const [ours = 0, theirs = 0] = firstDifference ?? []
  // A server that does not count affected rows always reports the same number, whether that is too
  // high or too low.
  const fault = mismatch.mismatch === 'affected-rows' ? { fault: `${theirs} changed` } : {}
  if (theirs >= ours) return { ...buildUntypedPattern('more rows'), ...fault }
  return {
    ...buildUntypedPattern('fewer rows'),
    ...fault,
    limit: describeSizeLimit(theirs, 'rows'),
  }
}

function countReturnedOrAffectedRows(outcome: Outcome | undefined): number {
  if (outcome?.kind === 'rows') return outcome.rows.length
  return outcome?.kind === 'done' ? (outcome.affected ?? 0) : 0
}

function describeOutcomeKinds(evidence: Evidence, mismatch: Mismatch): DifferencePattern {
  const answer = mismatch[LOCATION]?.answer
  // The later statements of a pipeline may have other bugs than a wrong error.
  const end = answer !== undefined && mismatch.mismatch === 'error-class' ? answer + 1 : undefined
  const pairs = pairOutcomes(evidence, mismatch)
    .slice(answer, end)
    .map((pair) => pair.map(describeOutcomeKind))
  const [expected, actual] = pairs.find(([ours, theirs]) => ours !== theirs) ?? []
  return expected && actual
    ? buildOutcomePattern(expected, actual)
    : buildUntypedPattern(mismatch.mismatch)
}

/** `rows`, `done`, `error catalog`, `unknown timeout`. */
export function describeOutcomeKind(outcome: Outcome | undefined): string {
  if (!outcome) return 'nothing'
  if (outcome.kind === 'error') return `error ${outcome.errorClass}`
  return outcome.kind === 'unknown' ? `unknown ${outcome.reason}` : outcome.kind
}
