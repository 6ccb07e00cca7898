import type { AnyMismatch, MismatchFacts } from '../../core/mismatch-code.js'
import { isUnspecificChange } from '../../core/symptom.js'
import { isRead } from '../../sql/statement-kind.js'
import {
  classifyValueDifference,
  type ValueDifference,
} from '../../values/compare/value-difference.js'
import { recoverIntendedValue } from '../../values/postgres/column-reader.js'
import { anyDuckType } from '../../values/types/duck-type.js'

/** Classifies the cell of a wrong value. Undefined if the mismatch names none. */
export function classifyCell({ type, cell }: MismatchFacts): ValueDifference | undefined {
  return type && cell
    ? classifyValueDifference(cell.expected, cell.actual, anyDuckType(type))
    : undefined
}

/** Whether an ordinary value arrived as NULL. Every label of an ENUM is ordinary. */
export function isLostAsNull(facts: MismatchFacts): boolean {
  const { type, change } = classifyCell(facts) ?? {}
  if (facts.cell?.actual !== null || change?.code !== 'replaced') return false
  return change.expected === 'value' || type === 'ENUM'
}

/** Whether a value that clients misread would be wrong even if they read it as it was meant. */
export function isOtherValue({ type, cell }: MismatchFacts): boolean {
  const meant = type && recoverIntendedValue(cell?.actual ?? '', anyDuckType(type))
  return Boolean(meant) && meant !== cell?.expected
}

/** Returns `12288 rows` for such a response. Many rows in place of an error show that the server lost it while it streamed them. */
export function findPartialRows(response = ''): string | undefined {
  return /^[1-9][\d,]+ rows$/.exec(response)?.[0]
}

export function isEndlessPaging({ violation }: MismatchFacts = {}): boolean {
  return violation?.code === 'endless-paging'
}

/** If a plain read of a table has wrong rows, returns the last statement before it that is not a read. */
export function findVerifiedStep<Step extends { readonly text: string }>(finding: {
  readonly mismatch: AnyMismatch & { readonly stepIndex?: number }
  readonly steps: readonly Step[]
}): Step | undefined {
  const { code, facts = {}, stepIndex = -1 } = finding.mismatch
  const hasWrongRows = code === 'wrong-row-count' || isUnspecificChange(classifyCell(facts)?.change)
  if (!hasWrongRows || !isPlainRead(finding.steps[stepIndex]?.text ?? '')) return undefined
  return finding.steps.slice(0, stepIndex).findLast(({ text }) => !isRead(text))
}

const ITEM = String.raw`(?:\*|[\w.]+|"[^"]*")(?: AS (?:\w+|"[^"]*"))?`
const PLAIN_READ = new RegExp(
  String.raw`^SELECT ${ITEM}(?:, ${ITEM})* FROM [^\s(),]+(?: ORDER BY (?:(?! LIMIT | OFFSET )[^()])+)?$`,
)

/** Whether a query only lists columns of all rows of one table, and so computes nothing itself. */
export function isPlainRead(sql: string): boolean {
  return PLAIN_READ.test(sql)
}
