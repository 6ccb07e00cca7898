import { firstLine } from '../core/clip.js'
import type { AnyMismatch } from '../core/compat/mismatches.js'
import { type UpgradedMismatch, upgradeMismatch } from '../core/compat/older-facts.js'
import { identifierName } from '../sql/identifiers.js'
import { isKeyword } from '../sql/keywords.js'
import { significantTokens, wordOf } from '../sql/lexer.js'
import { listStatementKinds, statementKind } from '../sql/statement-kind.js'
import { parseMarked } from '../values/postgres/column-reader.js'
import { anyDuckType, getBaseTypeName, isList } from '../values/types/duck-type.js'

export interface DisplayGroupOptions {
  /** Regressions of different statement kinds never share a group. */
  readonly isRegression?: boolean
}

/**
 * Returns the key under which reports group a mismatch, reduced or not. `sql` is its statement, or
 * empty if it has none. Equal keys mean a similar symptom, and say nothing about the cause.
 */
export function getDisplayGroup(
  mismatch: AnyMismatch,
  sql: string,
  { isRegression = false }: DisplayGroupOptions = {},
): string {
  const upgraded = upgradeMismatch(
    mismatch.code === 'failed-commit-acknowledged' ? COMMIT_TAG : mismatch,
  )
  const { code = mismatch.mismatch, facts } = upgraded
  const symptom = describeSymptom(upgraded, sql)
  const kinds = [...new Set(listStatementKinds(sql))]
  const kind = isRegression ? kinds.join('; ') : symptom === undefined && classifyBatch(kinds)
  return [code, facts.variant, symptom, kind].filter(Boolean).join(' | ')
}

/** Two oracles report that a failed transaction's COMMIT is tagged COMMIT, each with its own code. */
const COMMIT_TAG: AnyMismatch = { code: 'wrong-tag', facts: { actual: 'COMMIT' }, summary: '' }

/** What `getFindingGroup` reads of a `finding-closed` event. */
export interface GroupedFinding {
  readonly mismatch: AnyMismatch & { readonly stepIndex?: number }
  readonly steps: readonly { readonly text: string }[]
  readonly write?: { readonly stepIndex: number }
}

/** Wrong rows in a table are grouped by the statement that wrote them, whichever read revealed them. */
export function getFindingGroup(
  { mismatch, steps, write }: GroupedFinding,
  options: DisplayGroupOptions = {},
): string {
  const sql = steps[(write ?? mismatch).stepIndex ?? -1]?.text ?? ''
  if (!write || write.stepIndex === mismatch.stepIndex)
    return getDisplayGroup(mismatch, sql, options)
  const code = mismatch.mismatch === 'nodes' ? 'nodes-diverge' : 'wrong-final-state'
  return getDisplayGroup({ code, facts: { variant: 'rows' }, summary: '' }, sql, options)
}

function classifyBatch(kinds: readonly string[]): string {
  return kinds.length > 1 ? 'batch' : kinds.join()
}

/** The facts that group a mismatch whatever its statement. Undefined if the kind of statement does. */
function describeSymptom(
  { code, facts, summary }: UpgradedMismatch,
  sql: string,
): string | undefined {
  const { type, cell, expected, actual, detail } = facts
  switch (code) {
    // Only its summary describes the mismatch of a custom oracle.
    case undefined:
      return `${maskNamesAndValues(summary, sql)} ${statementKind(sql)}`
    case 'wrong-value':
      if (type && parseMarked(cell?.actual ?? '', type)?.text.startsWith('\\x')) return 'as bytes'
      // Most functions return text, so a string that is lost would disappear among their results.
      if (type === 'VARCHAR' && cell?.actual === null) return 'string as NULL'
      return type && getTypeFamily(type)
    case 'wrong-column-type':
      if (BYTEA_OID.test(actual ?? '')) return 'as bytes'
      return TEXT_OIDS.test(actual ?? '') ? 'as text' : expected && getTypeFamily(expected)
    case 'wrong-error-class':
      return actual
    case 'wrong-tag':
      return actual?.replaceAll(/ \d+/g, '')
    case 'wrong-status':
      return actual && `${expected} ${actual}`
    case 'missing-error':
      return actual ?? (detail && maskNamesAndValues(detail, sql))
    case 'unexpected-error':
    case 'protocol-violation':
      return detail && maskNamesAndValues(detail, sql)
    case 'missing-result-set':
      return significantTokens(sql)
        .map(wordOf)
        .find((word) => word === 'RETURNING')
    case 'missing-results':
    case 'unexpected-internal-error':
    case 'unexpected-result-set':
    case 'wrong-type-modifier':
    case 'lost-precision':
    case 'sqlstate-internal':
    case 'sqlstate-unsupported':
    case 'sqlstate-shared':
    case 'sqlstate-missing':
    case 'unrequested-binary':
    case 'misdescribed-format':
      return ''
    default:
      return undefined
  }
}

/** text, varchar and their arrays, which servers use for every type that they do not know. */
const TEXT_OIDS = /^oid (?:25|1043|1009|1015)\b/
const BYTEA_OID = /^oid 17\b/

const TYPE_FAMILIES: readonly (readonly [family: string, names: RegExp])[] = [
  ['integer', /^U?(?:(?:TINY|SMALL|BIG|HUGE)INT|INTEGER)$/],
  ['float', /^(?:FLOAT|DOUBLE)$/],
  ['date and time', /^(?:DATE|TIME)/],
  ['nested', /^(?:STRUCT|MAP|UNION)$/],
]

function getTypeFamily(name: string): string {
  const type = anyDuckType(name)
  if (isList(type)) return 'list'
  const base = getBaseTypeName(type)
  return TYPE_FAMILIES.find(([, names]) => names.test(base))?.[0] ?? base
}

const MESSAGE_LENGTH_MAX = 1_000

/** Masks quoted text, numbers, generated names and the statement's own names in an error message. */
function maskNamesAndValues(message: string, sql: string): string {
  const names = new Set(significantTokens(sql).map(({ text }) => identifierName(text)))
  const isName = (word: string) => /[\d_]/.test(word) || (names.has(word) && !isKeyword(word))
  return (
    firstLine(message)
      .slice(0, MESSAGE_LENGTH_MAX)
      .replaceAll(/"[^"]*"|'[^']*'|\$\{[^}]*\}/g, '_')
      // What follows a whole clause and a colon is usually the offending value or type.
      .replace(/((?: [^ :]+){3})(?<![Ee]rror): (?!.*Error).*/, '$1')
      .replaceAll(/[\p{L}\p{N}_]+/gu, (word) => (isName(word) ? '_' : word))
      .replaceAll(/-?_(?:[\s.,:-]*_)*/g, '_')
  )
}
