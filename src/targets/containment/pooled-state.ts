import type { Token } from '../../sql/lexer.js'
import { getUnqualifiedName } from '../../sql/names/object-names.js'
import type { StatementFacts } from '../../sql/names/statement-facts.js'

const STATEFUL_RULES =
  /^(?:Set|SetSchema|Reset|Use|Prepare|Execute|Deallocate|Discard|Session)Statement$/
const STATEFUL_FUNCTIONS =
  /^(?:setseed|currval|lastval|pg_advisory_unlock_all|(?:enable|disable|verify)_\w+)$/
/** SET LOCAL ends with the transaction in PostgreSQL, and DuckDB rejects it. */
const WITHIN_TRANSACTION = /^(?:SET (?:LOCAL|TRANSACTION)|SHOW) /i
const STATEFUL_FORMS = /^(?:PRAGMA \S+ =|DECLARE .* WITH HOLD) /i

/** Whether a statement changes or needs state that outlives its transaction on the server connection. */
export function usesSessionState(tokens: readonly Token[], facts: StatementFacts): boolean {
  const start = tokens
    .slice(0, 12)
    .map(({ text }) => text)
    .join(' ')
  if (WITHIN_TRANSACTION.test(start)) return false
  return (
    STATEFUL_FORMS.test(start) ||
    facts.statements.some(({ rule }) => STATEFUL_RULES.test(rule)) ||
    facts.names.some(
      (name) =>
        name.isTemporary ||
        (name.end > name.start + 1 && /^"?(?:pg_)?temp"?$/i.test(tokens[name.start]?.text ?? '')) ||
        (name.kind === 'function' && STATEFUL_FUNCTIONS.test(getUnqualifiedName(name, tokens))),
    )
  )
}
