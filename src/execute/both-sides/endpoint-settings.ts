import type { Rows } from '../../core/outcome.js'
import type { UnstableFunctions } from '../../core/profile.js'
import type { Scope, Target } from '../../core/target.js'
import { type ProbeHooks, type ProbeQuery, probeInScope } from './probe-scope.js'

/**
 * The properties of a target that affect how results are compared. Each is undefined if it cannot
 * be queried.
 */
export interface EndpointSettings {
  readonly functions: UnstableFunctions | undefined
  /** Values of RESULT_SETTINGS and ROW_ORDER_SETTINGS, by lowercase name. */
  readonly settings: ReadonlyMap<string, string> | undefined
}

/** Settings that change the result of a statement. */
const RESULT_SETTINGS = [
  ...['timezone', 'calendar', 'default_order', 'default_null_order', 'default_collation'],
  ...['integer_division', 'ieee_floating_point_ops', 'old_implicit_casting', 'binary_as_string'],
  ...['order_by_non_integer_literal', 'scalar_subquery_error_on_multiple_rows'],
  ...['disable_timestamptz_casts', 'preserve_identifier_case', 'lambda_syntax'],
] as const

/** Settings that only choose among several correct results. */
const ROW_ORDER_SETTINGS = ['preserve_insertion_order'] as const

/**
 * Reads a target's settings in a separate scope. Both fields are undefined if the target is lost
 * meanwhile.
 */
export async function readEndpointSettings(
  target: Target,
  scope: Scope,
  hooks: ProbeHooks = {},
): Promise<EndpointSettings> {
  const found = await probeInScope(target, { scope, ...hooks }, async (query) => ({
    functions: await readUnstableFunctions(query),
    settings: await readSettingValues(query),
  }))
  return found ?? { functions: undefined, settings: undefined }
}

async function queryRows(query: ProbeQuery, sql: string): Promise<Rows['rows'] | undefined> {
  const outcome = await query(sql)
  return outcome.kind === 'rows' ? outcome.rows : undefined
}

async function readUnstableFunctions(query: ProbeQuery): Promise<UnstableFunctions | undefined> {
  const rows = await queryRows(
    query,
    "SELECT DISTINCT function_name, stability FROM duckdb_functions() WHERE stability <> 'CONSISTENT'",
  )
  const named = (stability: string) =>
    new Set(
      (rows ?? []).flatMap(([name, reported]) =>
        reported === stability && name ? [name.toLowerCase()] : [],
      ),
    )
  return rows && { volatile: named('VOLATILE'), withinQuery: named('CONSISTENT_WITHIN_QUERY') }
}

async function readSettingValues(query: ProbeQuery): Promise<EndpointSettings['settings']> {
  const names = [...RESULT_SETTINGS, ...ROW_ORDER_SETTINGS].map((name) => `'${name}'`).join(', ')
  const rows = await queryRows(
    query,
    `SELECT name, value FROM duckdb_settings() WHERE lower(name) IN (${names})`,
  )
  if (!rows) return readTimeZoneOnly(query)
  return new Map(rows.map(([name, value]) => [name?.toLowerCase() ?? '', value ?? '']))
}

/**
 * Fallback for servers without `duckdb_settings()`: any PostgreSQL-protocol server can report its
 * time zone.
 */
async function readTimeZoneOnly(query: ProbeQuery): Promise<EndpointSettings['settings']> {
  const zone = (await queryRows(query, 'SHOW TimeZone'))?.[0]?.[0]
  return zone ? new Map([['timezone', zone]]) : undefined
}

/** The functions that at least one side reports as unstable. */
export function mergeFunctions(sides: readonly EndpointSettings[]): UnstableFunctions | undefined {
  const known = sides.flatMap(({ functions }) => functions ?? [])
  if (known.length === 0) return undefined
  const all = (list: keyof UnstableFunctions) => new Set(known.flatMap((side) => [...side[list]]))
  return { volatile: all('volatile'), withinQuery: all('withinQuery') }
}

/**
 * Returns a message for each setting that differs between the sides. It is a warning if the setting
 * changes results.
 */
export function describeSettingDifferences(
  reference: EndpointSettings,
  subject: EndpointSettings,
): readonly string[] {
  return [...RESULT_SETTINGS, ...ROW_ORDER_SETTINGS].flatMap((name) => {
    const [left, right] = [reference.settings?.get(name), subject.settings?.get(name)]
    if (left === undefined || right === undefined) return []
    if (isSameValue(left, right)) return []
    const fact = `the setting ${name} is "${left}" on the reference and "${right}" on the subject`
    return ROW_ORDER_SETTINGS.some((quiet) => quiet === name)
      ? `${fact}; it only selects among valid results`
      : `warning: ${fact}; results that depend on it are reported as mismatches`
  })
}

export type SettingValues = Readonly<Record<string, string>>

/** The subject's settings that change results and differ from the reference's. Every session sets its own time zone. */
export function listOwnSettings(
  reference: EndpointSettings,
  subject: EndpointSettings,
): SettingValues {
  const own = RESULT_SETTINGS.flatMap((name) => {
    const [left, right] = [reference.settings?.get(name), subject.settings?.get(name)]
    const differs = left !== undefined && right !== undefined && !isSameValue(left, right)
    return differs && name !== 'timezone' ? [[name, right] as const] : []
  })
  return Object.fromEntries(own)
}

function isSameValue(one: string, other: string): boolean {
  return normalizeSettingValue(one) === normalizeSettingValue(other)
}

export function usesUtc(side: EndpointSettings | undefined): boolean {
  return normalizeSettingValue(side?.settings?.get('timezone') ?? '') === 'utc'
}

/** Normalizes a setting's value for comparison: ignores case and unifies the aliases of UTC. */
function normalizeSettingValue(value: string): string {
  const text = value.toLowerCase()
  return ['utc', 'etc/utc', 'gmt', 'z', 'zulu'].includes(text) ? 'utc' : text
}
