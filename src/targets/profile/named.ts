import { UsageError } from '../../core/errors.js'
import type { Profile } from '../../core/profile.js'
import { boilstream } from './boilstream.js'
import { duckdb } from './duckdb.js'
import { duckgres } from './duckgres.js'
import { generic } from './generic.js'
import { lab } from './lab.js'
import { postgres } from './postgres.js'
import { isProfilePath, loadProfileFromFile } from './profile-file.js'

/** All built-in profiles, those for users' endpoints first. */
export const PROFILES: readonly Profile[] = [generic, boilstream, duckgres, postgres, lab, duckdb]

/** Looks up a profile by name, or loads it from a path. Throws UsageError that lists the valid names. */
export function resolveProfile(name: string): Profile {
  if (isProfilePath(name)) return loadProfileFromFile(name)
  const profile = PROFILES.find((known) => known.name === name)
  if (profile) return profile
  throw new UsageError(
    `There is no profile "${name}".`,
    `The profiles are ${PROFILES.map((known) => known.name).join(', ')}.`,
  )
}
