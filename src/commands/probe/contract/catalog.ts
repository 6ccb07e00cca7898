import type {
  Feature,
  FeatureExample,
  FeatureKind,
} from '../../../../workloads/smoke/examples/feature.js'
import { formatTypedLiteral } from '../../../../workloads/smoke/values/literal.js'
import { PROBED_TYPES } from '../../../../workloads/smoke/values/types.js'
import type { Outcome } from '../../../core/outcome.js'
import { quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import { getBaseTypeName } from '../../../values/types/duck-type.js'
import { summarizeOutcome } from '../session.js'
import { OWN_CALLS, OWN_TABLE_CALLS } from './own-calls.js'

/** Functions that a probe must not call, and why. The patterns match names in lower case. */
const NOT_CALLED: readonly (readonly [RegExp, string])[] = [
  [/^(?:read_|parquet_|sniff_csv$|glob$)/, 'it reads files'],
  [/^(?:getenv|duckdb_secrets|which_secret)$/, 'it reveals secrets'],
  [/^(?:sleep_ms|pg_sleep)$/, 'it sleeps'],
  [
    /^(?:arrow_scan|arrow_scan_dumb|seq_scan)$/,
    'it is internal to DuckDB and takes memory addresses',
  ],
  [/^(?:query|json_execute_serialized_sql)$/, 'it runs other statements'],
  [/^(?:force_)?checkpoint$/, 'it affects the whole server'],
  [/^(?:en|dis)able_|^truncate_duckdb_logs$|^write_log$/, 'it changes the server'],
  [/^(?:__internal_.*|sum_no_overflow)$/, 'it is internal to DuckDB'],
  [/^error$/, 'it always raises an error'],
]

export type FunctionCalls = (name: string) => readonly string[]

export type QueryReference = (sql: string) => Promise<Outcome>

/**
 * Lists the reference's types and functions as features: one per type alias, and one per function
 * name across overloads.
 */
export async function listCatalogFeatures(
  ask: QueryReference,
  functionCalls: FunctionCalls,
): Promise<readonly WantedFeature[]> {
  const types = await queryAsJson<CatalogType>(
    ask,
    `SELECT DISTINCT type_name AS name, logical_type AS logical FROM duckdb_types()
     WHERE internal ORDER BY ALL`,
  )
  const functions = await queryAsJson<CatalogFunction>(
    ask,
    `SELECT CASE function_type WHEN 'aggregate' THEN 'aggregate'
         WHEN 'table' THEN 'table function' WHEN 'table_macro' THEN 'table function'
         ELSE 'function' END AS kind,
       function_name AS name,
       list(parameter_types ORDER BY function_oid, len(parameter_types), parameter_types) AS forms,
       coalesce(any_value(examples) FILTER (len(examples) > 0), []) AS examples,
       min(stability) AS stability
     FROM duckdb_functions() WHERE internal AND function_type <> 'pragma'
     GROUP BY kind, name ORDER BY kind, name`,
  )
  return [
    ...types.map((type) => {
      const name = type.name.toLowerCase()
      return { kind: 'type' as const, name, example: async () => buildTypeExample(type) }
    }),
    ...functions.map((called) => {
      const { kind, name } = called
      return { kind, name, example: () => findWorkingCall(called, { ask, functionCalls }) }
    }),
  ]
}

async function queryAsJson<T>(ask: QueryReference, query: string): Promise<readonly T[]> {
  const outcome = await ask(`SELECT to_json(found)::VARCHAR FROM (${query}) AS found`)
  if (outcome.kind !== 'rows') return []
  return outcome.rows.map(([text]) => JSON.parse(text ?? 'null') as T)
}

/** Finds the first call that works on the reference, preferring one that does not return NULL. */
async function findWorkingCall(
  called: CatalogFunction,
  { ask, functionCalls }: { readonly ask: QueryReference; readonly functionCalls: FunctionCalls },
): Promise<Feature['example']> {
  const { kind, name } = called
  const notAsked = NOT_CALLED.find(([names]) => names.test(name.toLowerCase()))?.[1]
  if (notAsked !== undefined) return { notAsked }
  const handWritten = (kind === 'table function' ? OWN_TABLE_CALLS : OWN_CALLS)[name]
  if (handWritten) return handWritten
  let first: string | undefined
  let refusal: string | undefined
  for (const sql of listCandidateCalls(called, functionCalls(name))) {
    const outcome = await ask(sql)
    if (outcome.kind !== 'rows') refusal ??= summarizeOutcome(outcome)
    else if (outcome.rows.some((row) => row.at(-1) != null))
      return buildFunctionExample(called, sql)
    else first ??= sql
  }
  if (first !== undefined) return buildFunctionExample(called, first)
  return { notAsked: `goldeneye found no call that DuckDB accepts: ${refusal ?? 'no response'}` }
}

const LISTS = /^(?:duckdb_|pragma_|pg_)/
/** Functions that return the user, the address or the start time of the server. */
const SERVER_INFO_FUNCTIONS =
  /^(?:user|session_user|current_(?:user|role|catalog|setting)|inet_.*|pg_conf_load_time|pg_postmaster_start_time)$/

function buildFunctionExample(
  { kind, name, stability }: CatalogFunction,
  sql: string,
): FeatureExample {
  if (kind === 'table function' && LISTS.test(name))
    return { sql: `${sql} LIMIT 0`, looseBecause: 'its rows depend on the server' }
  if (SERVER_INFO_FUNCTIONS.test(name))
    return { sql, looseBecause: 'its result depends on the server' }
  const isUnstable = stability !== null && stability !== 'CONSISTENT'
  return isUnstable ? { sql, looseBecause: `it is ${stability}` } : { sql }
}

interface CatalogFunction {
  readonly kind: Extract<FeatureKind, 'function' | 'aggregate' | 'table function'>
  readonly name: string
  /** The parameter types of each overload; null for the parameters of a macro, which have no type. */
  readonly forms: readonly (readonly (string | null)[])[]
  /** Examples from DuckDB's documentation. Not all of them can be executed as they are. */
  readonly examples: readonly string[]
  /** `CONSISTENT`, `VOLATILE`, `CONSISTENT_WITHIN_QUERY`; null for macros. */
  readonly stability: string | null
}

/** Fallback arguments for functions without a known call. Each is tried for all parameters. */
const ANY_VALUES = ['1', "'[1, 2]'", '[1, 2]', "TIMESTAMP '2024-02-29 12:34:56'", 'NULL'] as const

/** Statements that may call the function. DuckDB decides which of them are valid. */
function listCandidateCalls(
  { kind, name, forms, examples }: CatalogFunction,
  known: readonly string[],
): readonly string[] {
  const isOperator = !/^\w+$/.test(name)
  const documented = examples
    .map((text) => text.trim().replace(/;$/, ''))
    // Some examples only show an equivalent expression or another function.
    .filter((text) => (isOperator ? text.includes(name) : text.startsWith(`${name}(`)))
  const counts = isOperator ? [] : [...new Set(forms.map(({ length }) => length))]
  const guessed = counts.flatMap((count) =>
    ANY_VALUES.map((value) => `${name}(${new Array(count).fill(value).join(', ')})`),
  )
  if (kind === 'table function') return guessed.map((call) => `SELECT * FROM ${call}`)
  return [
    ...(kind === 'function' ? documented.map((call) => `SELECT ${call} AS v`) : []),
    ...known,
    ...guessed.map((call) => `SELECT ${call} AS v`),
  ]
}

/** Type names that PostgreSQL also has, with a value that means the same in both. */
const SHARED: Readonly<Record<string, string>> = { bytea: 'duck', oid: '42' }

interface CatalogType {
  readonly name: string
  readonly logical: string
}

/** Each name is a feature of its own: an endpoint may support `int8` but not `bigint`. */
function buildTypeExample({ name, logical }: CatalogType): Feature['example'] {
  const key = name.toLowerCase()
  if (key === 'row') return { sql: "SELECT CAST(ROW(1, 'x') AS ROW(a INTEGER, b VARCHAR)) AS v" }
  const wanted = key === 'json' ? 'JSON' : logical
  const probed = PROBED_TYPES.find(
    ({ type }) => getBaseTypeName(type).replaceAll('"', '') === wanted,
  )
  if (!probed) return { notAsked: 'goldeneye has no test value for this type' }
  // Only DuckDB can parse its own format for BC dates.
  const value = probed.edges.find((one) => typeof one !== 'string' || !one.includes('(BC)')) ?? null
  const text = SHARED[key] ?? value
  if (typeof text !== 'string' || probed.type.id === 'ENUM')
    return { sql: `SELECT ${formatTypedLiteral(value, probed.type, 'duckdb')} AS v` }
  const written = /^[\w ]+$/.test(name) ? name : quoteIdentifier(name)
  return { sql: `SELECT CAST(${quoteString(text)} AS ${written}) AS v` }
}

/** A feature whose example may still have to be found on the reference. */
export interface WantedFeature {
  readonly kind: FeatureKind
  readonly name: string
  readonly example: () => Promise<Feature['example']>
}
