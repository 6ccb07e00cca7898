import { isOutage, listKindsInFlight } from '../../compare/outage.js'
import { formatStoredSides } from '../../compare/state-mismatch.js'
import type { Evidence } from '../../core/history.js'
import type { LossExtent, RequestFailure } from '../../core/known.js'
import type { DataEffect } from '../../core/mismatch-code.js'
import { type Plan, statementsOf } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { FAULTS, isUnreadableChange, type Symptom } from '../../core/symptom.js'
import { printReplacement, SYMPTOMS } from '../../core/symptom-text.js'
import { formatOf, type ValueFormat } from '../../core/value-format.js'
import type { Mismatch, MismatchKind } from '../../core/verdict.js'
import { skeleton } from '../../sql/skeleton.js'
import { usesOf } from '../../sql/uses.js'
import { findEarlierWrites } from '../excuse/known/earlier-writes.js'
import { describeVersionChange, findNewError } from './change-text.js'
import { type FoundMismatch, findLossExtent, getCulpritSql, moveToBlamedStep } from './culprit.js'
import { findEdge } from './edge-value.js'
import { generalizeSymptom, treatUnreadAsRows } from './general-symptoms.js'
import { listInvolvedTypes } from './id.js'
import { findRequestFailure } from './request.js'
import {
  buildDifferencePattern,
  type DifferencePattern,
  formatDifferencePattern,
  toSymptom,
} from './symptom.js'
import { type KeyTraits, readTraits } from './traits.js'

/**
 * What identifies a mismatch. It has three projections: exact.ts for excuses, needs.ts for the cause, and
 * report/display-group.ts for the group. A key that is read from a log has no traits.
 */
export interface DifferenceKey extends Partial<KeyTraits> {
  readonly oracle: string
  readonly kind: MismatchKind
  /** The skeleton of the mismatching statement, or of all statements for an end-state mismatch. */
  readonly skeleton: string
  /** The distinct types of the statement's columns and parameters, in order of appearance. */
  readonly types: readonly string[]
  /** How the results differ, without the case's names and values. */
  readonly symptom: Symptom
  /** The symptom as known differences store it. */
  readonly shows: string
  /**
   * The code of a wrong value or outcome that has no step, as among concurrent clients. Without a
   * step, `shows` is the same for all of an oracle's checks.
   */
  readonly code?: string
  /** The size at which rows or text were truncated, if they were (see size-limit.ts). */
  readonly limit?: string
  /** The underlying bug, if several symptoms share one. */
  readonly fault?: string
  /** The name of the object that one side's error reports as missing, with numbers replaced by `n`. */
  readonly missing?: string
  /** Describes the change, for use when the sides are two versions of DuckDB. */
  readonly change?: string
  /** The operators and functions of the statement, or of the objects that differ in the end state. */
  readonly uses?: readonly string[]
  /** Absent for results in text format and for systematic mismatches. */
  readonly format?: ValueFormat
  /** The class of the expected value, if it is not ordinary. */
  readonly edge?: string
  /** The operations that preceded the mismatch, if its oracle lists them. */
  readonly operations?: readonly string[]
  /** For a final state, whether it has missing, extra or changed rows. */
  readonly effect?: DataEffect
  /** For wrong data in a table, what may have written it. It keeps bugs with one symptom apart until triage knows. */
  readonly suspects?: string
  /** For wrong rows at a statement, the forms of the earlier writes that may have caused them. */
  readonly writes?: readonly string[]
  /** For a final state, the object that differs and the combination that owns its rows. */
  readonly part?: string
  readonly lost?: LossExtent
  readonly request?: RequestFailure
  /** For an outage, the kinds of statement that were in flight. */
  readonly running?: readonly string[]
  /** The programs of the case's concurrent clients. */
  readonly programs?: readonly string[]
}

export function buildDifferenceKey(
  oracle: string,
  mismatch: Mismatch,
  { evidence, types }: { readonly evidence: Evidence; readonly types: Profile['types'] },
): DifferenceKey & KeyTraits {
  const { plan } = evidence
  const bare = buildDifferencePattern(evidence, mismatch, types)
  const pattern = addTypeParameters(bare, mismatch, evidence)
  const { limit, fault } = pattern
  const shows = formatDifferencePattern(pattern)
  const symptom = { ...toSymptom(pattern), newError: findNewError(mismatch, evidence) }
  const blamed = moveToBlamedStep(mismatch, plan)
  const text =
    mismatch.stepIndex === undefined
      ? statementsOf(plan)
          .map(({ sql }) => sql)
          .join(';\n')
      : getCulpritSql(blamed, plan)
  const isOfAny = isSystematicMismatch({ kind: mismatch.mismatch, shows, symptom })
  const format = isOfAny ? undefined : formatOf(plan.steps[blamed.stepIndex ?? -1])
  const lost = findLossExtent(mismatch, evidence)
  const form = {
    skeleton: skeleton(text),
    types:
      mismatch.stepIndex === undefined ? [] : listInvolvedTypes({ mismatch: blamed, evidence }),
    uses: usesOf(
      mismatch.stepIndex === undefined ? formatStoredSides(mismatch, evidence).join('\n') : text,
    ),
  }
  const request = findRequestFailure(mismatch, evidence)
  const { concurrent } = evidence
  return {
    oracle,
    kind: mismatch.mismatch,
    ...form,
    symptom,
    shows,
    ...readTraits(mismatch, evidence, bare),
    ...(isOnlyKnownByCode(mismatch) && { code: mismatch.code }),
    ...(limit !== undefined && { limit }),
    ...(fault !== undefined && { fault }),
    ...(format !== undefined && { format }),
    ...(mismatch.facts?.operations && { operations: mismatch.facts.operations }),
    ...(mismatch.facts?.effect && { effect: mismatch.facts.effect }),
    ...(lost && { lost }),
    ...(request && { request }),
    ...(concurrent && { programs: listPrograms(concurrent.plan) }),
    ...(concurrent &&
      isOutage(mismatch) && { running: listKindsInFlight(concurrent.clients.flat()) }),
    ...findEarlierWrites(mismatch, evidence),
    ...findEdge(mismatch, evidence, types),
    missing: findMissingObject(mismatch, evidence),
    ...(mismatch.stepIndex !== undefined && { change: describeVersionChange(mismatch, evidence) }),
  }
}

export function buildKeyOf(
  { trial, oracle, mismatch }: FoundMismatch,
  { types }: Pick<Profile, 'types'>,
): DifferenceKey & KeyTraits {
  return buildDifferenceKey(oracle.name, mismatch, { evidence: trial.evidence, types })
}

/** Omits the clock, which every group of clients has. */
export function listPrograms({ clients = [] }: Plan): readonly string[] {
  return [...new Set(clients.map(({ program }) => program))].filter((one) => one !== 'storm-clock')
}

function isOnlyKnownByCode({ mismatch: kind, stepIndex, code }: Mismatch): boolean {
  return stepIndex === undefined && code !== undefined && (kind === 'value' || kind === 'outcome')
}

/** Returns the most specific `shows` that matches a key, such as `another value (missing-result-set)`. */
export function formatExactSymptom({ shows, code }: DifferenceKey): string {
  return code === undefined ? shows : `${shows} (${code})`
}

const MISSING =
  /\b(?:Table|View|Schema|Type) with name "?([\w.]+)"? does not exist|relation "([\w.]+)" does not/

function findMissingObject(
  { stepIndex }: Mismatch,
  { reference, subject }: Evidence,
): string | undefined {
  const said = [reference, subject].flatMap(({ records }) => {
    const outcome = records[stepIndex ?? -1]?.outcomes.at(-1)
    return outcome?.kind === 'error' ? (MISSING.exec(outcome.message) ?? []).slice(1) : []
  })
  return said.find((name) => name !== undefined)?.replaceAll(/\d+/g, 'n')
}

/** Unlike an id, a key names a column's types in full: DECIMAL(38,2), oid 1114. */
function addTypeParameters(
  pattern: DifferencePattern,
  mismatch: Mismatch,
  evidence: Evidence,
): DifferencePattern {
  if (!isOneColumn(mismatch, evidence)) return pattern
  const replacement = { expected: mismatch.reference, actual: mismatch.subject }
  return { ...pattern, how: printReplacement(replacement), replacement }
}

/** Whether the mismatch concerns one column's type, rather than the column count or the protocol mode. */
function isOneColumn(found: Mismatch, { reference, subject }: Evidence): boolean {
  const counts = [reference, subject].map(({ records }) => {
    const outcome = records[found.stepIndex ?? -1]?.outcomes.at(-1)
    return outcome?.kind === 'rows' ? outcome.columns.length : 0
  })
  const isLine = !`${found.reference}${found.subject}`.includes('\n')
  return found.mismatch === 'type' && isLine && counts[0] === counts[1]
}

/** Mismatch kinds that do not depend on the statement: a subject that has one has it for any statement. */
const SYSTEMATIC_KINDS: ReadonlySet<MismatchKind> = new Set([
  'error-class',
  'protocol',
  'server-report',
  'tag',
  'tenant-leak',
  'type',
])

/** Whether a difference is systematic: the subject produces it for any statement. */
export function isSystematicMismatch({
  kind,
  shows,
  symptom,
}: Pick<DifferenceKey, 'kind' | 'shows' | 'symptom'>): boolean {
  const isNoAnswer = kind === 'crash' || kind === 'hang'
  if (isNoAnswer) return generalizeSymptom({ kind, symptom }) !== undefined
  return (
    SYSTEMATIC_KINDS.has(kind) || (kind === 'outcome' && shows === SYMPTOMS.unexpectedResultSet)
  )
}

/**
 * Whether a difference may concern only how the subject reports what it did. Such a difference
 * appears in nearly every case, so it must not mask the effects of the statements.
 */
export function isReportingDifference(key: DifferenceKey): boolean {
  const { kind, symptom } = key
  if (kind === 'value') return isUnreadableChange(symptom.change)
  return isSystematicMismatch(key) || kind === 'status' || kind === 'affected-rows'
}

/** Returns a key for a difference's symptom, independent of its statement and oracle. */
export function buildBaseSymptomKey({ kind, shows, symptom }: DifferenceKey): string {
  return JSON.stringify([kind, symptom.omitted ?? treatUnreadAsRows(symptom) ?? shows])
}

/** Identifies how two results differ, whatever the statement. Unexpected errors also differ by their message. */
export function buildSymptomKey(key: DifferenceKey): string {
  const message = key.kind === 'outcome' && !isSystematicMismatch(key) ? key.change : undefined
  // Other values of `fault` are shapes of the wrong text, which vary with the value.
  const fault = Object.values(FAULTS).find((one) => one === key.fault)
  return JSON.stringify([buildBaseSymptomKey(key), key.limit, message, fault])
}
