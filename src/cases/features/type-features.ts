import type { Parameter } from '../../core/statement.js'
import { findClosingBracket, iterateTopLevelIndexes } from '../../sql/brackets.js'
import { readDdl } from '../../sql/ddl/read-ddl.js'
import { significantTokens, type Token, wordOf } from '../../sql/lexer.js'
import type { ParsedPlanStatement } from './reading.js'
import { listTypeEdges, type ParsedType, readType } from './type-names.js'

/** `result:LIST of DATE`, `parameter:DATE 2`, `parameter:DATE null`, `column:DATE`, `cast:DATE` */
export function* listTypeFeatures(read: ParsedPlanStatement): Generator<string> {
  const { outcome, sent, tokens, text } = read
  if (outcome?.kind === 'rows') {
    for (const { type } of outcome.columns) {
      if (type.kind === 'duckdb') yield* listPrefixedTypeEdges('result', parseTypeName(type.name))
    }
  }
  for (const [at, parameter] of sent.params.entries())
    yield* listParameterFeatures(parameter, at + 1)
  const { columns = [], alteration } = readDdl(text) ?? {}
  const declared = alteration?.action === 'TYPE' ? [{ type: alteration.value }] : columns
  for (const { type = '' } of declared) yield* listPrefixedTypeEdges('column', parseTypeName(type))
  for (const type of listCastTypes(tokens)) yield* listPrefixedTypeEdges('cast', type)
}

/** Parameters at this position or later share one feature. */
const PLACES_MAX = 6

function* listParameterFeatures({ type, text }: Parameter, place: number): Generator<string> {
  const name = parseTypeName(type)?.name ?? 'of the case'
  yield* listPrefixedTypeEdges('parameter', parseTypeName(type))
  yield `parameter:${name} ${place < PLACES_MAX ? place : 'later'}`
  if (text === null) yield `parameter:${name} null`
}

function* listPrefixedTypeEdges(kind: string, type: ParsedType | undefined): Generator<string> {
  if (type) for (const edge of listTypeEdges(type)) yield `${kind}:${edge}`
}

export function parseTypeName(name: string): ParsedType | undefined {
  return readType(significantTokens(name), 0)
}

/** The types in `x::DATE`, `CAST(x AS DATE)` and `TRY_CAST(x AS DATE)`. */
function* listCastTypes(tokens: readonly Token[]): Generator<ParsedType> {
  for (const [at, token] of tokens.entries()) {
    const typeAt = token.text === '::' ? at + 1 : findCastTypeIndex(tokens, at)
    const type = typeAt === undefined ? undefined : readType(tokens, typeAt)
    if (type) yield type
  }
}

/** Returns the index after the last top-level AS inside `CAST(...)`. */
function findCastTypeIndex(tokens: readonly Token[], at: number): number | undefined {
  if (!/^(?:TRY_)?CAST$/.test(wordOf(tokens[at])) || tokens[at + 1]?.text !== '(') return undefined
  const end = findClosingBracket(tokens, at + 1)
  const inside = [...iterateTopLevelIndexes(tokens, at + 2, end)]
  const asAt = inside.findLast((index) => wordOf(tokens[index]) === 'AS')
  return asAt === undefined ? undefined : asAt + 1
}
