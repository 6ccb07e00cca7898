import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { listTenantMutants } from '../../config/second-login.js'
import { nextScope } from '../../config/surroundings.js'
import type { TargetSpec } from '../../config/target-spec.js'
import { assert, UsageError } from '../../core/errors.js'
import { addSecondLoginCapability } from '../../execute/both-sides/tenants.js'
import { TENANTS } from '../../mutants/tenants.js'
import {
  type ConnectionSettings,
  formatAddress,
} from '../../targets/postgres-protocol/settings/connection-settings.js'
import { FaultyGateway } from '../../targets/tenants/faulty-gateway.js'
import { combineTenants, detectSharedDatabase } from '../../targets/tenants/tenant-target.js'
import type { OpenedSide, SideEnvironment } from './opened-side.js'
import { openUrlSide, resolveEndpoints } from './pg-side.js'

type PgSpec = Extract<TargetSpec, { kind: 'pg' }>
type LabSpec = Extract<TargetSpec, { kind: 'lab' }>
type Logins = readonly [OpenedSide, OpenedSide]

/** Opens both logins of a target as one side. Throws UsageError if either cannot be used. */
export async function openTenantSide(
  spec: TargetSpec,
  around: SideEnvironment,
): Promise<OpenedSide> {
  assert(spec.kind === 'pg' || spec.kind === 'lab', `${spec.name} cannot have a second login`)
  const [first, second] = await (spec.kind === 'pg'
    ? openUrlLogins(spec, around)
    : openLabLogins(spec, around))
  const canCreate = first.profile.capabilities.has('schemas')
  const tenants = {
    isDatabaseShared:
      canCreate && (await detectSharedDatabase(first.target, second.target, nextScope())),
    isPooled: around.containment.traits?.has('transaction-pool') === true,
  }
  return {
    ...first,
    target: combineTenants(first.target, second.target, tenants),
    profile: addSecondLoginCapability(first.profile),
    again: async (name) => {
      const [one, other] = [await first.again(name), await second.again(name)]
      return { target: combineTenants(one.target, other.target, tenants) }
    },
  }
}

async function openUrlLogins(spec: PgSpec, around: SideEnvironment): Promise<Logins> {
  const { secondLogin, name, profile, files, mutant } = spec
  assert(secondLogin !== undefined, `${name} has no second login`)
  const endpoints = await blameSecondLogin(name, async () => resolveEndpoints(secondLogin, around))
  if (isSameLogin(resolveEndpoints(spec, around), endpoints))
    throw new UsageError(
      `the two logins of ${name} are identical, so they cannot be different tenants`,
      'give "secondLogin" the user or database of another tenant',
    )
  const first = await openUrlSide(spec, around)
  const second = { ...secondLogin, profile, files, mutant }
  const password = around.passwords.get(secondLogin)
  const passwords = new Map(password === undefined ? [] : [[second, password]])
  // Fault commands and --scratch belong to the first login.
  const own = { ...around, passwords, faults: undefined, scratch: undefined }
  return [first, await blameSecondLogin(name, () => openUrlSide(second, own))]
}

/** Some servers select the tenant by a startup option, or by a token in the password. */
function isSameLogin(
  first: readonly ConnectionSettings[],
  second: readonly ConnectionSettings[],
): boolean {
  const identify = (one: ConnectionSettings) =>
    JSON.stringify([formatAddress(one), one.user, one.database, one.options])
  return first.some((one) =>
    second.some(
      (other) =>
        identify(one) === identify(other) &&
        (!one.password || !other.password || one.password === other.password),
    ),
  )
}

/** Both logins may have the same address, so an error must say which one failed. */
async function blameSecondLogin<T>(target: string, act: () => Promise<T>): Promise<T> {
  try {
    return await act()
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    throw new UsageError(`the second login of ${target}: ${error.message}`, error.hint)
  }
}

/** Each tenant gets its own lab. A tenant mutant runs in a gateway in front of both. */
async function openLabLogins(spec: LabSpec, around: SideEnvironment): Promise<Logins> {
  const { openLabSide } = await import('./lab-side.js')
  const [mutant, another] = listTenantMutants(spec.mutant)
  if (another)
    throw new UsageError(
      `the mutants "${mutant}" and "${another}" cannot be combined, because a lab has at most one tenant mutant`,
      'test them in separate runs',
    )
  const others = spec.mutant?.split('+').filter((name) => name !== mutant)
  const lab = { ...spec, mutant: others?.join('+') || undefined }
  const gateway = mutant && new FaultyGateway(TENANTS[mutant].fault, () => around.onActed?.(mutant))
  if (gateway) around.onOpened(() => gateway.close())
  const own = { ...around, route: gateway?.route.bind(gateway) }
  const directory = join(around.directory, 'second-tenant')
  mkdirSync(directory, { recursive: true })
  return [await openLabSide(lab, own), await openLabSide(lab, { ...own, directory })]
}
