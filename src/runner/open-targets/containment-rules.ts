import { getLoginTarget } from '../../config/settings.js'
import type { SideSpecs } from '../../config/side-specs.js'
import { isExternalServer, type TargetSpec } from '../../config/target-spec.js'
import { FunctionCatalog } from '../../targets/containment/functions.js'
import type { FileCopies } from '../../targets/containment/read-files.js'
import { getSharedStatementReader } from '../../targets/containment/reader.js'
import { type ContainmentRules, OWN_PROCESS } from '../../targets/containment/rules.js'

/**
 * What plans may do outside their own schemas. The rules are the same on both sides, and stricter
 * if either is an external server.
 */
export function buildContainmentRules(specs: SideSpecs): ContainmentRules {
  const sides = [specs.reference, specs.subject].flatMap((spec) =>
    spec.kind === 'ducklake' && spec.catalog ? [spec, spec.catalog] : [spec],
  )
  const isOwnServer = ![...sides, ...(specs.baseline ? [getLoginTarget(specs.baseline)] : [])].some(
    isExternalServer,
  )
  return {
    isOwnServer,
    isDisposable: areSidesDisposable(specs),
    functions: isOwnServer ? undefined : new FunctionCatalog(),
    traits: isOwnServer ? undefined : new Set(),
    hasFiles: sides.every(hasFiles),
    copies: describeCopies(specs),
    isOff: specs.unprotected !== undefined,
  }
}

/** The rules for the DuckLake clients of a command whose other targets have these rules. */
export async function buildLakeClientRules(others: ContainmentRules): Promise<ContainmentRules> {
  if (others.isOwnServer || others.isOff) return OWN_PROCESS
  // The client runs the statements, so the server's functions do not matter.
  const functions = new FunctionCatalog()
  await functions.learnFrom(undefined, await getSharedStatementReader())
  return { ...OWN_PROCESS, reachesServer: true, functions }
}

const ROLES = ['reference', 'subject', 'baseline'] as const

export function areSidesDisposable(specs: SideSpecs): boolean {
  return ROLES.every((role) => isDisposable(specs, role))
}

function isDisposable(specs: SideSpecs, role: (typeof ROLES)[number]): boolean {
  const spec = specs[role]
  return !spec || !isExternalServer(getLoginTarget(spec)) || specs.scratch?.[role] !== undefined
}

function hasFiles(spec: TargetSpec): boolean {
  if (spec.kind === 'postgres' || spec.kind === 'quack') return false
  return spec.kind !== 'pg' || spec.profile === 'lab' || spec.files !== undefined
}

function describeCopies({ reference, subject }: SideSpecs): FileCopies {
  const present = [reference, subject].filter(({ kind }) => kind !== 'none')
  if (present.every(getsCopies)) return 'all'
  return present.some(getsCopies) ? 'some' : 'none'
}

/** A lab that was started separately can read only its own folder. */
function getsCopies(spec: TargetSpec): boolean {
  return hasFiles(spec) && !(spec.kind === 'pg' && spec.profile === 'lab')
}
