import { UsageError } from '../core/errors.js'
import { unknownNameError } from '../core/nearest.js'
import { hasDatabasePerConnection } from '../core/server-facts.js'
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
      if (spec.catalog?.kind === 'pg' && hasDatabasePerConnection(spec.catalog.server))
        throw new UsageError(
          'the DuckLake client opens several connections to its catalog, but each is declared to have its own database',
          'use a server whose connections share a database, or run the workload ducklake-metadata',
        )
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
