import type { Node } from 'libpg-query'
import type { Context } from './context.js'
import type { Column } from './definitions.js'
import { extractNameParts } from './names.js'
import { findNodes, unwrapNode } from './source.js'

/** Functions of PostgreSQL and its common extensions that DuckDB does not have. */
export const POSTGRES_FUNCTIONS = new RegExp(
  `^(?:${String.raw`jsonb_\w+ to_jsonb json_(?:agg|object_agg|object_keys|typeof|strip_nulls|each_text)
  json_(?:build|populate|to|array_elements)\w* to_(?:char|date|number|ascii) to_reg\w+ \w*to_ts(?:vector|query) ts_\w+ setweight
  initcap overlay quote_(?:ident|literal|nullable) regexp_(?:match|count|instr|like|substr) convert_(?:from|to) string_to_table
  array_(?:remove|replace|positions|upper|lower|dims|ndims|fill) num_(?:non)?nulls width_bucket every div scale trim_scale
  (?:clock|statement)_timestamp timeofday make_interval justify_\w+ date_bin (?:int[48]|num|ts|tstz|date)range
  setval lastval set_config pg_get_serial_sequence hashtext sha(?:224|384|512)
  uuid_generate_\w+ crypt gen_salt digest gen_random_bytes unaccent similarity`
    .split(/\s+/)
    .join('|')})$`,
)

export const RANDOM_FUNCTIONS =
  /^(?:random|gen_random_uuid|uuid(?:v[47])?|uuid_generate_v(?:1|1mc|4|7))$/

const POSTGRES_OPERATORS = /^(?:#>>?|#-|\?[|&]?|@[@?]|!?~\*)$/

/** Whether a function is missing on at least one side. The input's own functions are skipped, so they are too. */
export function isMissingFunction(
  funcname: readonly Node[] | undefined,
  context: Context,
): boolean {
  const name = extractNameParts(funcname).at(-1) ?? ''
  const defined = context.functions.get(name)
  return defined === undefined ? POSTGRES_FUNCTIONS.test(name) : defined === 'skipped'
}

/** Why the expressions in a tree have no exact equivalent in DuckDB; undefined if no reason is known. */
export function findUnsupported(tree: unknown, context: Context): string | undefined {
  const call = findNodes('FuncCall', tree).find(({ funcname }) =>
    isMissingFunction(funcname, context),
  )
  if (call) return `only PostgreSQL has ${extractNameParts(call.funcname).at(-1)}()`
  const columns = context.origin.isPostgres ? context.tables.findColumnsIn(tree) : []
  for (const operation of findNodes('A_Expr', tree)) {
    const sign = extractNameParts(operation.name).at(-1) ?? ''
    if (
      !sign.startsWith('->') &&
      [operation.lexpr, operation.rexpr].some((one) => isJsonb(one, columns))
    )
      return 'only PostgreSQL has jsonb operators'
    // In DuckDB's dialect, `?` is a parameter.
    if (!context.origin.isPostgres || !operation.lexpr) continue
    if (POSTGRES_OPERATORS.test(sign)) return `only PostgreSQL has the operator ${sign}`
    if (/^!?~$/.test(sign))
      return 'matches a regular expression, which DuckDB interprets differently'
  }
  return undefined
}

/** Whether a statement stores a new random value in each row of a query. No translation gives both sides the same rows. */
export function writesRandomRows(tree: Node): boolean {
  const select = unwrapNode('SelectStmt', unwrapNode('InsertStmt', tree)?.selectStmt)
  const values = select?.fromClause ? select : unwrapNode('UpdateStmt', tree)?.targetList
  return findNodes('FuncCall', values).some(({ funcname }) =>
    RANDOM_FUNCTIONS.test(extractNameParts(funcname).at(-1) ?? ''),
  )
}

/** On both sides jsonb becomes json, which has only `->` and `->>`. */
function isJsonb(operand: Node | undefined, columns: readonly Column[]): boolean {
  const name = extractNameParts(unwrapNode('ColumnRef', operand)?.fields).at(-1)
  const named = columns.filter((column) => column.name === name)
  if (named.length > 0) return named.every(({ type }) => type === 'json')
  return extractNameParts(unwrapNode('TypeCast', operand)?.typeName?.names).at(-1) === 'jsonb'
}
