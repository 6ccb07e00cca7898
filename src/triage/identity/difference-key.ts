import {
  constantFault,
  isUnreadable,
  parseWrongOutcome,
  printReplacement,
  printWrongOutcome,
  SYMPTOMS,
} from '../../compat/symptoms.js'
import type { Evidence, History } from '../../model/history.js'
import type { Outcome } from '../../model/outcome.js'
import { statementsOf } from '../../model/plan.js'
import type { Profile } from '../../model/profile.js'
import { formatOf, type ValueFormat } from '../../model/value-format.js'
import type { Mismatch, MismatchKind } from '../../model/verdict.js'
import { skeleton } from '../../sql/skeleton.js'
import { formerClassOf } from '../../targets/postgres-protocol/sqlstate.js'
import { findEdge } from '../accepted/edge-value.js'
import { changeText } from './change-text.js'
import {
  type DifferencePattern,
  differencePattern,
  differencePatternText,
} from './difference-pattern.js'
import { involvedTypes } from './fingerprint.js'
import { evidenceOf } from './seen-in.js'
import { asBlamed, culprit } from './signature.js'
import { usesOf } from './uses.js'

/** The properties of a mismatch that a known difference can match. */
export interface DifferenceKey {
  readonly oracle: string
  readonly kind: MismatchKind
  /** The skeleton of the statement with the mismatch; for a mismatch in the end state, of all statements. */
  readonly skeleton: string
  /** The distinct types of the statement's columns and parameters, in order of appearance. */
  readonly types: readonly string[]
  /** How the answers differ, without names and values of the case. */
  readonly shows: string
  /**
   * The same text with the error classes of earlier versions, which did not read a DuckDB error inside of a server's own
   * message. Known differences that they wrote have it; undefined where it is the same.
   */
  readonly formerShows?: string
  /** Where rows or the end of a text are lost: the size at which they are (size-limit.ts). */
  readonly limit?: string
  /** What several ways to differ have in common. */
  readonly fault?: string
  /** The name of the object that does not exist according to the error of one side, with `n` for numbers. */
  readonly missing?: string
  /** What changes, where the sides are two versions of DuckDB. */
  readonly change?: string
  /** The operators and functions of the statement, or of the objects that differ in the end state. */
  readonly uses?: readonly string[]
  /** Absent for the text of a result, and for what the subject does in any statement. */
  readonly format?: ValueFormat
  /** The class of the expected value, if it is not ordinary. */
  readonly edge?: string
  /** The operations that preceded the mismatch, if its oracle lists them. */
  readonly operations?: readonly string[]
}

export function differenceKeyOf(
  oracle: string,
  mismatch: Mismatch,
  { evidence, types }: { readonly evidence: Evidence; readonly types: Profile['types'] },
): DifferenceKey {
  const { plan } = evidence
  const pattern = differencePattern(evidence, mismatch, types)
  const { limit, fault } = pattern
  const shows = showsIn(mismatch, evidence, pattern)
  // The mismatch is copied, because for the original `differencePattern` would use the remembered answers.
  const former = () =>
    differencePattern(withFormerClasses(evidenceOf(mismatch, evidence)), { ...mismatch }, types)
  const formerShows = NAMES_CLASSES.has(mismatch.mismatch) ? differencePatternText(former()) : shows
  const blamed = asBlamed(mismatch, plan)
  const text =
    mismatch.stepIndex === undefined
      ? statementsOf(plan)
          .map(({ sql }) => sql)
          .join(';\n')
      : culprit(blamed, plan)
  const isOfAny = isOfAnyStatement({ kind: mismatch.mismatch, shows })
  const format = isOfAny ? undefined : formatOf(plan.steps[blamed.stepIndex ?? -1])
  return {
    oracle,
    kind: mismatch.mismatch,
    skeleton: skeleton(text),
    types: mismatch.stepIndex === undefined ? [] : involvedTypes({ mismatch: blamed, evidence }),
    shows,
    ...(formerShows !== shows && { formerShows }),
    ...(limit !== undefined && { limit }),
    ...(fault !== undefined && { fault }),
    ...(format !== undefined && { format }),
    ...(mismatch.facts?.operations && { operations: mismatch.facts.operations }),
    ...findEdge(mismatch, evidence, types),
    missing: missingIn(mismatch, evidence),
    ...(mismatch.stepIndex === undefined
      ? { uses: usesOf(`${mismatch.reference}\n${mismatch.subject}`) }
      : { change: changeText(mismatch, evidence), uses: usesOf(text) }),
  }
}

const MISSING =
  /\b(?:Table|View|Schema|Type) with name "?([\w.]+)"? does not exist|relation "([\w.]+)" does not/

function missingIn({ stepIndex }: Mismatch, { reference, subject }: Evidence): string | undefined {
  const said = [reference, subject].flatMap(({ records }) => {
    const outcome = records[stepIndex ?? -1]?.outcomes.at(-1)
    return outcome?.kind === 'error' ? (MISSING.exec(outcome.message) ?? []).slice(1) : []
  })
  return said.find((name) => name !== undefined)?.replaceAll(/\d+/g, 'n')
}

function showsIn(mismatch: Mismatch, evidence: Evidence, pattern: DifferencePattern): string {
  const { reference, subject } = mismatch
  // The parameters of a type matter here: DECIMAL(38,2), oid 1114.
  if (isOneColumn(mismatch, evidence))
    return printReplacement({ expected: reference, actual: subject })
  return differencePatternText(pattern)
}

/** The kinds of mismatch for which `shows` names the classes of errors. */
const NAMES_CLASSES: ReadonlySet<MismatchKind> = new Set(['outcome', 'error-class', 'crash'])

function withFormerClasses({ reference, subject, ...rest }: Evidence): Evidence {
  const former = (outcome: Outcome): Outcome =>
    outcome.kind === 'error' ? { ...outcome, errorClass: formerClassOf(outcome) } : outcome
  const renamed = (history: History): History => ({
    ...history,
    records: history.records.map((one) => ({ ...one, outcomes: one.outcomes.map(former) })),
  })
  return { ...rest, reference: renamed(reference), subject: renamed(subject) }
}

/** Whether the mismatch is the type of one column, and not the number of columns or the delivery. */
function isOneColumn(found: Mismatch, { reference, subject }: Evidence): boolean {
  const counts = [reference, subject].map(({ records }) => {
    const outcome = records[found.stepIndex ?? -1]?.outcomes.at(-1)
    return outcome?.kind === 'rows' ? outcome.columns.length : 0
  })
  const isLine = !`${found.reference}${found.subject}`.includes('\n')
  return found.mismatch === 'type' && isLine && counts[0] === counts[1]
}

/** Kinds of mismatch that do not depend on the statement: what the subject does there, it does in every statement. */
const OF_ANY_STATEMENT: ReadonlySet<MismatchKind> = new Set([
  'error-class',
  'protocol',
  'server-report',
  'tag',
  'type',
])

/** Whether a difference is what the subject does in any statement. */
export function isOfAnyStatement({ kind, shows }: Pick<DifferenceKey, 'kind' | 'shows'>): boolean {
  const isNoAnswer = kind === 'crash' || kind === 'hang'
  if (isNoAnswer) return constantFault({ kind, shows }) !== undefined
  return (
    OF_ANY_STATEMENT.has(kind) || (kind === 'outcome' && shows === SYMPTOMS.unexpectedResultSet)
  )
}

/**
 * Whether a difference may be only in how the subject reports what it has done. A server that has one has it in nearly every case,
 * so it must not hide what the statements have left.
 */
export function isOfReporting(key: DifferenceKey): boolean {
  const { kind, shows } = key
  if (kind === 'value') return isUnreadable(shows)
  return isOfAnyStatement(key) || kind === 'status' || kind === 'affected-rows'
}

/** What a difference looks like, whatever its statement, and whichever oracle has noticed it. */
export function symptomOf({ kind, shows }: DifferenceKey): string {
  return JSON.stringify([kind, withUnreadAsRows(shows)])
}

/** The reference has answered with rows, even where goldeneye cannot read them. */
export function withUnreadAsRows(shows: string): string {
  const outcome = parseWrongOutcome(shows)
  return outcome?.expected === 'error not-sent'
    ? printWrongOutcome({ ...outcome, expected: 'rows' })
    : shows
}

/** What a difference looks like in statements of the same form, whichever oracle has noticed it. Each is looked into once. */
export function formOf({ kind, skeleton, shows, limit, format }: DifferenceKey): string {
  return JSON.stringify([kind, skeleton, shows, limit, format])
}
