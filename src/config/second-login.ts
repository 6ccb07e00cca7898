import { UsageError } from '../core/errors.js'
import type { Capability } from '../core/profile.js'
import { TENANTS } from '../mutants/tenants.js'
import type { SideSpecs } from './side-specs.js'
import type { TargetSpec } from './target-spec.js'

type Specs = Pick<SideSpecs, 'subject' | 'unprotected'>

/** The tenant mutants in a mutant list. They imply a lab with two tenants. */
export function listTenantMutants(mutants = ''): readonly (keyof typeof TENANTS)[] {
  return mutants
    .split('+')
    .filter((name): name is keyof typeof TENANTS => Object.hasOwn(TENANTS, name))
}

/** `--unprotected` names one database, so with it the second login is never used. */
export function hasSecondLogin({ subject, unprotected }: Specs): boolean {
  if (unprotected !== undefined) return false
  if (subject.kind === 'pg') return subject.secondLogin !== undefined
  return (
    subject.kind === 'lab' &&
    (subject.tenants === 2 || listTenantMutants(subject.mutant).length > 0)
  )
}

/** A target followed by its second login, if the config file gives it one. */
export function listLogins(spec: TargetSpec): readonly TargetSpec[] {
  return spec.kind === 'pg' && spec.secondLogin ? [spec, spec.secondLogin] : [spec]
}

/** Throws UsageError if a workload that the user named needs a second login, and the subject has none. */
export function requireSecondLogin(
  named: readonly { readonly name: string; readonly requires: readonly Capability[] }[],
  specs: Specs,
): void {
  const workload = named.find(({ requires }) => requires.includes('second-login'))
  if (!workload || hasSecondLogin(specs)) return
  if (specs.unprotected !== undefined)
    throw new UsageError(
      `the workload ${workload.name} uses two logins, but --unprotected applies to only one database`,
      'remove --unprotected',
    )
  throw new UsageError(
    `the workload ${workload.name} needs two logins, but ${specs.subject.name} has only one`,
    'add "secondLogin": { "url": "postgres://other@host/db" } to the target in the config file, or try --subject lab:tenants=2; see docs/guides/tenants.md',
  )
}
