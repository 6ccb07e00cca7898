import { unknownNameError } from '../core/nearest.js'
import { parseMutants } from '../mutants/stack.js'
import { PROFILES } from '../targets/profile/named.js'
import { isProfilePath, readProfileFile } from '../targets/profile/profile-file.js'
import { parsePostgresMutants, parseUrlMutants } from './mutant.js'
import type { TargetSpec } from './target-spec.js'

export function checkSpec(spec: TargetSpec): void {
  switch (spec.kind) {
    case 'none':
    case 'duckdb':
    case 'quack':
      return
    case 'postgres':
      if (spec.mutant !== undefined) parsePostgresMutants(spec.mutant)
      return
    case 'ducklake':
      if (spec.catalog !== undefined) checkSpec(spec.catalog)
      return
    case 'lab':
      if (spec.mutant !== undefined) parseMutants(spec.mutant)
      return
    case 'pg':
      if (spec.mutant !== undefined) parseUrlMutants(spec.mutant)
      if (spec.profile !== undefined) checkProfile(spec.profile)
  }
}

function checkProfile(name: string): void {
  if (isProfilePath(name)) {
    readProfileFile(name)
    return
  }
  const known = PROFILES.map((profile) => profile.name)
  if (!known.includes(name)) throw unknownNameError('there is no profile', name, known)
}
