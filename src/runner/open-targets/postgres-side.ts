import { parsePostgresMutants } from '../../config/mutant.js'
import type { PostgresSpec } from '../../config/target-spec.js'
import { TargetLost, UsageError } from '../../core/errors.js'
import type { Profile } from '../../core/profile.js'
import type { Target } from '../../core/target.js'
import { startFaultProxies } from '../../targets/postgres-protocol/faulty-endpoints.js'
import { openPgTarget } from '../../targets/postgres-protocol/open-pg-target.js'
import { findPostgres } from '../../targets/postgres-server/binaries.js'
import {
  type PostgresCluster,
  startPostgresCluster,
} from '../../targets/postgres-server/cluster.js'
import { ReplayWatch } from '../../targets/postgres-server/replication.js'
import { sumProcessTreeUsage } from '../../targets/processes/usage.js'
import { postgres } from '../../targets/profile/postgres.js'
import type { OpenedSide, SideEnvironment } from './opened-side.js'

export async function openPostgresSide(
  spec: PostgresSpec,
  { secrets, containment, onOpened, onActed }: SideEnvironment,
): Promise<OpenedSide> {
  const mutant = spec.mutant === undefined ? undefined : parsePostgresMutants(spec.mutant)
  const cluster = await startClusterOrThrow(spec)
  onOpened(() => cluster.stop())
  const fault =
    mutant && (await startFaultProxies(cluster.endpoints, mutant, (at) => at > 0, onActed))
  if (fault) onOpened(() => fault.stop())
  const [primary = cluster.endpoints[0], ...standbys] = (fault ?? cluster).endpoints
  const endpoints = [primary, ...standbys] as const
  const profile: Profile = { ...postgres, reads: spec.reads }
  const open = async (): Promise<Target> => {
    const { name } = spec
    const usage = () => sumProcessTreeUsage(cluster.processIds)
    const common = { name, endpoints, profile, secrets, containment, usage }
    const mayLag = spec.replication === 'async' && spec.reads === 'linearizable'
    const catchUp = mayLag ? new ReplayWatch(endpoints) : undefined
    const target = await openPgTarget({ ...common, files: undefined, catchUp })
    onOpened(() => target.close())
    return target
  }
  return {
    target: await open(),
    profile,
    endpoints,
    again: async () => ({ target: await open() }),
  }
}

async function startClusterOrThrow(spec: PostgresSpec): Promise<PostgresCluster> {
  const found = findPostgres({ directory: spec.directory, path: process.env.PATH })
  if (found.kind === 'none')
    throw new UsageError(`The target ${spec.name} cannot be started: ${found.reason}.`, found.hint)
  try {
    return await startPostgresCluster({ programs: found, ...spec })
  } catch (error) {
    throw new TargetLost(spec.name, `it failed to start: ${(error as Error).message}`)
  }
}
