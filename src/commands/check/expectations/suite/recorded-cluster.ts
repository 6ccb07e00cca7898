import { z } from 'zod'
import { UsageError } from '../../../../core/errors.js'
import type { TargetFacts } from '../../../../core/target.js'
import type { ClusterSettings } from '../../../../core/topology.js'
import { topologySchema } from '../../../../report/cluster/cluster-events.js'

/** A topology without addresses, which may differ wherever the suite runs. */
export const recordedClusterSchema = topologySchema.omit({ hasEntry: true }).extend({
  /** A number says how many of the hosts accept writes. */
  writes: z.union([z.enum(['all', 'leader']), z.number().int()]),
  nodes: z.number().int(),
})

export type RecordedCluster = z.output<typeof recordedClusterSchema>

export function recordCluster({ topology, nodes }: TargetFacts): RecordedCluster | undefined {
  if (!topology) return undefined
  const { tables, databases, writes, reads, order, maxLagMs } = topology
  return {
    tables,
    ...(databases && { databases }),
    writes: typeof writes === 'string' ? writes : writes.length,
    reads,
    ...(order && { order }),
    maxLagMs,
    nodes: nodes.length,
  }
}

/** Takes the settings that the target does not declare from the suite. */
export function applyRecordedCluster(
  declared: ClusterSettings | undefined,
  recorded: RecordedCluster,
): ClusterSettings {
  return {
    ...declared,
    tables: declared?.tables ?? recorded.tables,
    databases: declared?.databases ?? recorded.databases,
    writes: declared?.writes ?? (typeof recorded.writes === 'string' ? recorded.writes : undefined),
    reads: declared?.reads ?? recorded.reads,
    order: declared?.order ?? recorded.order,
    maxLagMs: declared?.maxLagMs ?? recorded.maxLagMs,
  }
}

/** Throws UsageError if the topology has changed, because a weaker one could hide a regression. */
export function verifyRecordedCluster(recorded: RecordedCluster, subject: TargetFacts): void {
  const actual: Partial<RecordedCluster> = recordCluster(subject) ?? { nodes: 1 }
  const changed = (['nodes', 'tables', 'writes', 'reads', 'order', 'maxLagMs'] as const).find(
    (key) => recorded[key] !== undefined && actual[key] !== recorded[key],
  )
  if (actual.databases !== recorded.databases)
    throw new UsageError(
      'the suite was recorded on a cluster that replicates attached databases, got "databases": "local"',
      'remove that setting, or record again with --update',
    )
  if (changed)
    throw new UsageError(
      `the suite was recorded on a cluster with ${changed} = ${recorded[changed]}, got ${actual[changed]}`,
      'use the recorded hosts and "cluster" settings, or record again with --update',
    )
}
