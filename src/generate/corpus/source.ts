import type { Plan, Step } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import { significantTokens, wordOf } from '../../sql/lexer.js'
import { isRead } from '../../sql/statement-kind.js'
import { applyTextEdits } from '../../sql/text-edits.js'
import type { Condition, Pattern } from './patterns/pattern.js'
import type { CatalogTable, CorpusSchema } from './schema.js'
import { shortenSeries } from './sizes.js'

/** The rows and parameters that a file's statements need, and the checks that those rows must pass. */
export interface SourcePatterns {
  readonly statements: ReadonlyMap<Step, Pattern>
  readonly checks: ReadonlyMap<CatalogTable, Condition>
}

/** A corpus file that is ready to be mutated. */
export interface CorpusSource {
  readonly name: string
  readonly plan: Plan
  /** Runs before the plan, and gets generated writes and queries. It may come from another file. */
  readonly schema?: CorpusSchema
  readonly patterns?: SourcePatterns
}

/** Whether a step stays valid if the steps around it change. The others depend on timing, or disturb the server. */
export function isMutable(step: Step): boolean {
  if (step.kind !== 'statement') return step.kind === 'open' || step.kind === 'close'
  const { waits, wire, protocolTest } = step.statement
  return !waits && !protocolTest && wire?.cancelAfterMs === undefined
}

/** Makes a plan sequential, repeatable and cheap. Expectations remain as hints until it is mutated. */
export function prepareForMutation({ sessions, steps, volatileColumns }: Plan): Plan {
  const prepared = steps
    .filter(isMutable)
    .map((step) =>
      step.kind === 'statement' ? { ...step, statement: prepareStatement(step.statement) } : step,
    )
  return { sessions, steps: prepared, features: [], ...(volatileColumns && { volatileColumns }) }
}

function prepareStatement({
  same: _,
  spelling: __,
  varied: ___,
  compare,
  ...one
}: Statement): Statement {
  // Changed data can have ties, so only the rules that relax a comparison still hold.
  const isRelaxed =
    compare && (compare.columns || compare.rows === 'count' || compare.rows === 'none')
  return {
    ...one,
    sql: pinVolatileValues(shortenSeries(one.sql)),
    ...(one.postgres !== undefined && { postgres: pinVolatileValues(shortenSeries(one.postgres)) }),
    ...(isRelaxed && {
      compare: { ...compare, rows: compare.rows === 'ordered' ? 'bag' : compare.rows },
    }),
  }
}

const NOW = "CAST('2000-01-01 00:00:00+00' AS TIMESTAMPTZ)"
const TODAY = "CAST('2000-01-01' AS DATE)"
const PINNED: ReadonlyMap<string, string> = new Map([
  ['NOW()', NOW],
  ['CURRENT_TIMESTAMP', NOW],
  ['GET_CURRENT_TIMESTAMP()', NOW],
  ['TRANSACTION_TIMESTAMP()', NOW],
  ['TODAY()', TODAY],
  ['CURRENT_DATE', TODAY],
  ['RANDOM()', 'CAST(0.25 AS FLOAT8)'],
])

/** A stored clock or random value would make every later read of its table incomparable. */
function pinVolatileValues(sql: string): string {
  // A query's own values are excused by the comparison, and time travel needs the real clock.
  return isRead(sql) || /^CALL\b|^SET\b/i.test(sql) ? sql : replaceVolatileCalls(sql)
}

/** Replaces the clock and `random()` with constants. */
export function replaceVolatileCalls(sql: string): string {
  const tokens = significantTokens(sql)
  const edits = tokens.flatMap((token, at) => {
    const isCall = tokens[at + 1]?.text === '('
    const last = (isCall && tokens[at + 2]) || token
    const text = PINNED.get(wordOf(token) + (isCall ? `(${last.text}` : ''))
    const end = last.start + last.text.length
    return text && tokens[at - 1]?.text !== '.' ? [{ start: token.start, end, text }] : []
  })
  return applyTextEdits(sql, edits)
}
