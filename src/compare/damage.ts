import type { Damage } from '../core/excuse.js'
import type { Evidence } from '../core/history.js'
import type { Profile } from '../core/profile.js'
import { shortHash } from '../core/short-hash.js'
import { getObjectName } from '../core/state.js'
import type { Mismatch } from '../core/verdict.js'
import { normalizeIdentifier } from '../sql/identifiers.js'
import { Excuse } from './excuse.js'

const HASH_DIGITS = 8

/** An event log may be shared with `--redact`, so it gets no names. */
function hashObject(name: string): string {
  return shortHash(normalizeIdentifier(name), HASH_DIGITS)
}

/** Hashes the objects that differ in a state. Empty for any other mismatch. */
export function listWrongObjects({ facts }: Mismatch): readonly string[] {
  return facts?.objects?.actual.map(({ name }) => hashObject(getObjectName(name))) ?? []
}

/** The places of these mismatches. One that has neither a step nor objects may be anywhere. */
export function locateDamage(mismatches: readonly Mismatch[]): Damage {
  const steps = mismatches.flatMap(({ stepIndex }) => stepIndex ?? [])
  const objects = mismatches.flatMap(listWrongObjects)
  return steps.length + objects.length > 0 ? { steps, objects } : {}
}

/** The steps and objects whose data may be wrong because these steps had another effect on each side. */
export function traceDamage(
  evidence: Evidence,
  profile: Profile,
  steps: readonly number[],
): Damage {
  const reach = new Excuse(evidence, profile, { steps })
  return {
    steps: [...evidence.plan.steps.keys()].filter((at) => reach.coversStep(at)),
    objects: reach.isEverything ? undefined : reach.names.map(hashObject),
  }
}
