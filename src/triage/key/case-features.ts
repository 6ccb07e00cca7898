import { readStatements } from '../../cases/features/reading.js'
import { listSyntaxFeatures } from '../../cases/features/statement-features.js'
import { listTypeFeatures } from '../../cases/features/type-features.js'
import { printDelivery } from '../../cases/wire-form.js'
import type { StepRecord } from '../../core/history.js'
import { type Plan, statementsOf } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import type { Token } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'
import { usesOf } from '../../sql/uses.js'

export const MULTI_STATEMENT = 'several statements in one text'

/** Whether the server must split the text into statements. In a pipeline, the client splits it. */
function isMultiStatement({ sql, delivery }: Statement): boolean {
  return delivery !== 'pipeline' && splitStatements(sql).length > 1
}

/** Nearly every case has these features, so they say nothing about its bug. */
const USUAL =
  /^(?:statement:(?:SELECT|INSERT|CREATE TABLE|CREATE SCHEMA|ATTACH|other)$|operator:(?:\*|=|::)$|clause:.* (?:SELECT|FROM|VALUES|AS|INTO|TABLE|BY|ON|NOT|ALL|CAST|NULL|PRECEDING)$|call:|parameter:.* (?:\d|later)$)/

/**
 * Collects the features of a case that could trigger a bug: statement kinds, functions, operators,
 * clauses, types and protocol modes. Includes result types if the reference's records are given.
 */
export function collectCaseFeatures(
  plan: Plan,
  records: readonly StepRecord[] = [],
): ReadonlySet<string> {
  // A table alias with a column list, as in `(VALUES (0)) x(c)`, is not a function call.
  const called = new Set(['count', ...statementsOf(plan).flatMap(({ sql }) => usesOf(sql))])
  const all = readStatements(plan, { records, explained: [] }).flatMap((read) => {
    // NULL has the same encoding in every type, so the type of a NULL parameter is not a feature.
    const params = read.sent.params.filter(({ text }) => text !== null)
    return [
      ...listSyntaxFeatures({ ...read, tokens: read.tokens.filter(isOutsideTypeName) }, called),
      ...listTypeFeatures({ ...read, sent: { ...read.sent, params } }),
      ...(params.length < read.sent.params.length ? ['a NULL parameter'] : []),
    ]
  })
  // Each word of the protocol mode is a separate feature, because a bug in binary parameters also
  // affects prepared statements and pipelines.
  const deliveries = statementsOf(plan).flatMap((one) => {
    const words = printDelivery(one)?.replace(/^(?:prepared|pipeline)/, 'extended $&')
    return words?.split(' ').map((word) => `delivery:${word.replaceAll(/\d+/g, 'n')}`) ?? []
  })
  const ofTexts = statementsOf(plan).flatMap((one) => {
    if (isMultiStatement(one)) return MULTI_STATEMENT
    return splitStatements(one.sql).length === 0 ? 'an empty statement' : []
  })
  // Drop the context: a clause counts the same in a query and in INSERT ... SELECT, and a type the
  // same in a cast, parameter or column.
  const named = all
    .filter((one) => !USUAL.test(one))
    .map((one) =>
      one.replace(/^clause:.* /, '').replace(/^(?:cast|column|parameter|result):/, 'type:'),
    )
  return new Set([...named, ...deliveries, ...ofTexts])
}

/** Features that a case needs just to produce and read rows, whatever its bug. */
const ROW_PRODUCING =
  /^(?:type:(?:INTEGER|VARCHAR)|WHERE|WITH|function:(?:range|generate_series|count|sum|list))$/

/** Returns the distinctive features: those not merely needed to produce rows. */
export function listDistinctiveFeatures(features: ReadonlySet<string>): readonly string[] {
  return [...features].filter((one) => !ROW_PRODUCING.test(one))
}

/** Returns the distinctive features except types, which may be incidental in an unreduced case. */
export function listNonTypeFeatures(features: ReadonlySet<string>): readonly string[] {
  return listDistinctiveFeatures(features).filter((one) => !one.startsWith('type:'))
}

/** Filters out the tokens of `WITH TIME ZONE`, which is part of a type and not a clause. */
function isOutsideTypeName(_: Token, at: number, all: readonly Token[]): boolean {
  const around = all.slice(Math.max(at - 2, 0), at + 3).map(({ text }) => text.toUpperCase())
  return !around.join(' ').includes('WITH TIME ZONE')
}
