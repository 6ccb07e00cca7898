import {
  nameUntestedFeature,
  TENANT_FEATURES,
  TENANT_ORACLE,
  TENANT_WORKLOAD,
  type TenantFeature,
} from '../core/tenants.js'
import type { Claim, CountedReason, EventOf } from './events.js'

/** Tenant isolation is a claim of its own, so that other workloads cannot make a run pass for it. */
export function buildTenantClaims(finished: readonly EventOf<'case-finished'>[]): readonly Claim[] {
  return finished.flatMap(({ workload, verdicts }) => {
    const own = verdicts.find(({ oracle }) => oracle === TENANT_ORACLE)
    if (!own && workload !== TENANT_WORKLOAD) return []
    return {
      what: 'tenants are isolated',
      unit: 'case',
      asked: 1,
      verified: own && own.verdict !== 'inconclusive' ? 1 : 0,
      because: own ? own.because : `the oracle ${TENANT_ORACLE} was not selected`,
      next: 'see docs/guides/tenants.md',
    }
  })
}

const UNTESTED: ReadonlySet<string> = new Set(
  (Object.keys(TENANT_FEATURES) as TenantFeature[]).map(nameUntestedFeature),
)

/** Selects the features that a case could not test from everything that the oracles ignored. */
export function listUntestedTenantFeatures(
  ignored: readonly CountedReason[],
): readonly CountedReason[] {
  return ignored.filter(({ what }) => UNTESTED.has(what))
}
