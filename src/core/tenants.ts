import type { Plan } from './plan.js'

/** Tenant 1 is the target's own login, and tenant 2 is its second login. */
export type Tenant = 1 | 2

/** What is known about a target that has a second login. */
export interface TenantFacts {
  /** Whether a schema that the first login creates also exists for the second. */
  readonly isDatabaseShared: boolean
  /** Whether a login goes through a pooler in transaction mode, to which no named statements are sent. */
  readonly isPooled: boolean
}

export const TENANT_WORKLOAD = 'tenants'
export const TENANT_ORACLE = 'tenant-isolation'

/** What tenants must not share, with the words for messages. The keys are part of markers and finding ids. */
export const TENANT_FEATURES = {
  rows: 'rows',
  catalog: 'table names',
  attached: 'rows in attached databases',
  databases: 'attached databases',
  setting: 'settings',
  variable: 'variables',
  temp: 'temporary tables',
  prepare: 'SQL prepared statements',
  statement: 'protocol-level prepared statements',
} as const

export type TenantFeature = keyof typeof TENANT_FEATURES

/** The `what` under which the oracle reports a feature that a case could not test. */
export function nameUntestedFeature(feature: TenantFeature): string {
  return `tenant isolation of ${TENANT_FEATURES[feature]}`
}

/**
 * The name of a marker: a value that only one tenant writes. It always follows the case's schema
 * name, as in `${schema}_tenant1_rows` or `${db:tenant1_databases}`, so neither the user's data nor
 * an earlier execution can contain it.
 */
export function nameMarker(tenant: Tenant, feature: TenantFeature): string {
  return `tenant${tenant}_${feature}`
}

export interface Marker {
  readonly name: string
  readonly feature: TenantFeature
}

const MARKER = new RegExp(
  String.raw`\$\{(?:schema\}_|schema:|db:)(tenant[12]_(${Object.keys(TENANT_FEATURES).join('|')}))\b`,
  'g',
)

/** Finds the markers in a statement, a cell or a message. */
export function findMarkers(text: string): readonly Marker[] {
  return [...text.matchAll(MARKER)].map(([, name, feature]) => ({
    name: name as string,
    feature: feature as TenantFeature,
  }))
}

export function usesSecondLogin({ sessions }: Plan): boolean {
  return sessions.some(({ tenant }) => tenant === 2)
}
