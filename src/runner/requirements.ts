import type { Capability, Profile } from '../core/profile.js'

/** The capability requirements of a workload or an oracle. */
export interface CapabilityRequirements {
  readonly name: string
  readonly requires?: readonly Capability[]
  readonly leavesOut?: Readonly<Partial<Record<Capability, string>>>
}

/** A workload or an oracle that cannot be used with the subject, and the capabilities that the subject lacks. */
export interface MissingCapabilities {
  readonly name: string
  readonly missing: readonly Capability[]
}

export function createCapabilityChecker(profile: Profile) {
  const has = (capability: Capability): boolean => profile.capabilities.has(capability)
  const missingFor = ({ requires = [] }: CapabilityRequirements) =>
    requires.filter((capability) => !has(capability))
  return {
    has,
    divide: <T extends CapabilityRequirements>(all: readonly T[]) => ({
      able: all.filter((one) => missingFor(one).length === 0),
      unable: all
        .map((one): MissingCapabilities => ({ name: one.name, missing: missingFor(one) }))
        .filter(({ missing }) => missing.length > 0),
    }),
  }
}
