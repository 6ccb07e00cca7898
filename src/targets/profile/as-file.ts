import {
  CAPABILITIES,
  type Capability,
  type EndpointCapability,
  type Profile,
} from '../../core/profile.js'
import type { ProfileFile } from './profile-file.js'

/** Converts an endpoint's profile to the profile file format. The types are passed separately. */
export function toProfileFile(
  profile: Profile,
  { endpoint, types }: Pick<ProfileFile, 'endpoint' | 'types'>,
): ProfileFile {
  const { statusAfterError, batches, sql, followers, reads, leaderQuery } = profile
  const { tables, movesSessions, connectMsMax, awayMsMax } = profile
  return {
    goldeneye: 'profile 1',
    endpoint,
    capabilities: [...profile.capabilities].filter(isOfEndpoint),
    statusAfterError,
    batches,
    sql,
    followers,
    reads,
    tables,
    movesSessions,
    connectMsMax,
    awayMsMax,
    sessionSetup: [...profile.sessionSetup],
    leaderQuery,
    missingCatalog: profile.missingCatalog,
    types,
  }
}

function isOfEndpoint(capability: Capability): capability is EndpointCapability {
  return CAPABILITIES.some((known) => known === capability)
}
