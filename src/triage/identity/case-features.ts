import { printDelivery } from '../../cases/wire-form.js'
import { readStatements } from '../../corpus/features/reading.js'
import { statementFeatures } from '../../corpus/features/statement-features.js'
import { typeFeatures } from '../../corpus/features/type-features.js'
import type { StepRecord } from '../../model/history.js'
import { type Plan, statementsOf } from '../../model/plan.js'
import type { Statement } from '../../model/statement.js'
import type { Token } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'
import { usesOf } from './uses.js'

/** Whether the server has to split the text. In a pipeline the client does. */
export function isSeveralInOne({ sql, delivery }: Statement): boolean {
  return delivery !== 'pipeline' && splitStatements(sql).length > 1
}

/** Nearly every case has these, so they say nothing about its fault. */
const USUAL =
  /^(?:statement:(?:SELECT|INSERT|CREATE TABLE|CREATE SCHEMA|ATTACH|other)$|operator:(?:\*|=|::)$|clause:.* (?:SELECT|FROM|VALUES|AS|INTO|TABLE|BY|ON|NOT|ALL|CAST|NULL|PRECEDING)$|call:|parameter:.* (?:\d|later)$)/

/**
 * What the statements of a case have that may be the reason for a fault: their kinds, functions, operators, clauses, types, and the
 * ways in which they are sent. With the reference's answers, also the types of results.
 */
export function featuresOfCase(
  plan: Plan,
  records: readonly StepRecord[] = [],
): ReadonlySet<string> {
  // The name of a table with a list of columns, as in `(VALUES (0)) x(c)`, is no function.
  const called = new Set(['count', ...statementsOf(plan).flatMap(({ sql }) => usesOf(sql))])
  const all = readStatements(plan, { records, explained: [] }).flatMap((read) => {
    // A NULL has the same bytes in every type.
    const params = read.sent.params.filter(({ text }) => text !== null)
    return [
      ...statementFeatures({ ...read, tokens: read.tokens.filter(isNoWordOfType) }, called),
      ...typeFeatures({ ...read, sent: { ...read.sent, params } }),
      ...(params.length < read.sent.params.length ? ['a NULL parameter'] : []),
    ]
  })
  // Each word is a feature: what is wrong with binary parameters is so in a prepared statement and in a pipeline, too.
  const deliveries = statementsOf(plan).flatMap((one) => {
    const words = printDelivery(one)?.replace(/^(?:prepared|pipeline)/, 'extended $&')
    return words?.split(' ').map((word) => `delivery:${word.replaceAll(/\d+/g, 'n')}`) ?? []
  })
  const ofTexts = statementsOf(plan).flatMap((one) => {
    if (isSeveralInOne(one)) return 'several statements in one text'
    return splitStatements(one.sql).length === 0 ? 'an empty statement' : []
  })
  // A clause is the same in a query and in the SELECT of an INSERT; a type in a cast, a parameter and a column.
  const named = all
    .filter((one) => !USUAL.test(one))
    .map((one) =>
      one.replace(/^clause:.* /, '').replace(/^(?:cast|column|parameter|result):/, 'type:'),
    )
  return new Set([...named, ...deliveries, ...ofTexts])
}

/** A case needs these to have rows and to show them, whatever is wrong with them. */
const FOR_ROWS =
  /^(?:type:(?:INTEGER|VARCHAR)|WHERE|WITH|function:(?:range|generate_series|count|sum|list))$/

/** The features that say more of a fault than that it needs rows. */
export function tellingIn(features: ReadonlySet<string>): readonly string[] {
  return [...features].filter((one) => !FOR_ROWS.test(one))
}

/** The telling features but the types, which a case that was not reduced has by chance. */
export function withoutTypes(features: ReadonlySet<string>): readonly string[] {
  return tellingIn(features).filter((one) => !one.startsWith('type:'))
}

/** `WITH TIME ZONE` is part of a type, and no clause. */
function isNoWordOfType(_: Token, at: number, all: readonly Token[]): boolean {
  const around = all.slice(Math.max(at - 2, 0), at + 3).map(({ text }) => text.toUpperCase())
  return !around.join(' ').includes('WITH TIME ZONE')
}
