import { findMax } from '../core/long-lists.js'
import { type Parameter, type Statement, UNTYPED } from '../core/statement.js'
import { quoteString } from './identifiers.js'
import { type Token, tokenize } from './lexer.js'
import { isSelectOrDml } from './statement-classes.js'
import { statementKind } from './statement-kind.js'

/** The parameters that one statement of a text needs: all up to the highest `$n` in the statement. */
export function takeRequiredParameters<P>(
  statement: string,
  parameters: readonly P[],
): readonly P[] {
  if (parameters.length === 0) return parameters
  const numbers = [...tokenize(statement)]
    .filter(({ text }) => /^\$\d+$/.test(text))
    .map(({ text }) => Number(text.slice(1)))
  return parameters.slice(0, findMax(numbers, 0))
}

/**
 * Replaces `$1`, `$2`, ... with the results of `textFor`. A parameter stays if `textFor` returns
 * nothing for it.
 */
export function replaceNumbered(
  sql: string,
  textFor: (number: number, tokens: readonly Token[], at: number) => string | undefined,
): string {
  if (!sql.includes('$')) return sql
  const texts = tokenize(sql).map(({ kind, text }, at, tokens) => {
    const isNumbered = kind === 'parameter' && /^\$\d+$/.test(text)
    return (isNumbered && textFor(Number(text.slice(1)), tokens, at)) || text
  })
  return texts.join('')
}

/** Rewrites `?` parameters to `$1`, `$2`, ... */
export function numberPositionalParameters(sql: string): string {
  let position = 0
  const texts = tokenize(sql).map(({ kind, text }) =>
    kind === 'parameter' && text.startsWith('?') ? `$${text.slice(1) || ++position}` : text,
  )
  return texts.join('')
}

/** Returns a statement's SQL with its parameters inlined as typed literals. */
export function inlineParametersAsLiterals({
  sql,
  params,
}: Pick<Statement, 'sql' | 'params'>): string {
  if (params.length === 0) return sql
  // The translation of an original has literals for its untyped parameters already.
  const typed = params.filter(({ type }) => type !== UNTYPED)
  return replaceNumbered(numberPositionalParameters(sql), (number) => {
    const param = typed[number - 1]
    return param && formatParameterLiteral(param)
  })
}

function formatParameterLiteral({ type, text }: Parameter): string {
  return `CAST(${text === null ? 'NULL' : formatTextLiteral(text)} AS ${type})`
}

/** A statement cannot contain a NUL character, so it is added with chr(0). */
export function formatTextLiteral(text: string): string {
  if (!text.includes('\0')) return quoteString(text)
  return `(${text.split('\0').map(quoteString).join(' || chr(0) || ')})`
}

/** Far more than a real statement has, so that `$999999999` allocates nothing. */
const UNBOUND_PARAMETERS_MAX = 1_000

/** The highest `$n` of a query or a write that comes without values, or 0. */
export function countUnboundParameters({ sql, params }: Pick<Statement, 'sql' | 'params'>): number {
  if (params.length > 0 || !sql.includes('$') || !isSelectOrDml(statementKind(sql))) return 0
  return takeRequiredParameters(sql, Array(UNBOUND_PARAMETERS_MAX)).length
}
