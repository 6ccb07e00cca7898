import { isSuccess } from '../../core/outcome.js'
import { iterateTopLevelIndexes, splitAtCommas } from '../../sql/brackets.js'
import { normalizeIdentifier } from '../../sql/identifiers.js'
import { type Token, wordOf } from '../../sql/lexer.js'
import { assignsValues } from '../../sql/statement-classes.js'
import type { ParsedPlanStatement } from './reading.js'

const ENDS_ASSIGNMENTS = /^(?:WHERE|FROM|RETURNING)$/

/**
 * `assignment:UPDATE old value +`, `assignment:INSERT new value`. Only a write that depends on the
 * old value shows whether a server applies it exactly once.
 */
export function* listAssignmentFeatures({
  kind,
  tokens,
  outcome,
}: ParsedPlanStatement): Generator<string> {
  if (!assignsValues(kind) || !isSuccess(outcome)) return
  if ((outcome.kind === 'rows' ? outcome.rows.length : outcome.affected) === 0) return
  const topLevel = [...iterateTopLevelIndexes(tokens, 0, tokens.length)]
  const nameOf = (token: Token | undefined): string => normalizeIdentifier(token?.text)
  for (const start of topLevel.filter((at) => wordOf(tokens[at]) === 'SET')) {
    const end = topLevel.find((at) => at > start && ENDS_ASSIGNMENTS.test(wordOf(tokens[at])))
    for (const [column, , ...value] of splitAtCommas(tokens.slice(start + 1, end))) {
      const source = value.some((token) => nameOf(token) === nameOf(column)) ? 'old' : 'new'
      const label = `assignment:${kind} ${source} value`
      yield label
      for (const { text } of value) if (/^(?:[-+*/%]|\|\|)$/.test(text)) yield `${label} ${text}`
    }
  }
}
