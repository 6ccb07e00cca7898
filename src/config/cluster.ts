import * as z from 'zod'
import { type ClusterSettings, READ_CONSISTENCIES } from '../core/topology.js'
import { address, duration } from './faults.js'

const MAX_LAG_MS_MAX = 3_600_000

const addresses = z
  .array(
    address
      .regex(/^(?:[\w.-]+|\[[\da-fA-F:.]+\]):\d{1,5}$/, 'must have only a host and a port')
      .refine((text) => Number(text.split(':').at(-1)) <= 65_535, 'has a port above 65535'),
  )
  .min(1)
  .refine((all) => new Set(all).size === all.length, 'lists an address twice')

/** A target's `cluster` setting. */
export const clusterSchema = z
  .strictObject({
    tables: z
      .enum(['replicated', 'local'])
      .optional()
      .describe(
        'Whether all nodes must have the same tables, or each has its own. Default: `replicated`, unless the profile says otherwise.',
      ),
    writes: z
      .union(
        [z.enum(['detect', 'all', 'leader']), addresses],
        'must be "detect", "all", "leader" or a list of addresses',
      )
      .optional()
      .describe(
        'The hosts of the URL that accept writes: `all`, the `leader`, or a list of addresses. Default: `detect`, which tries a write on each.',
      ),
    reads: z
      .enum(READ_CONSISTENCIES)
      .optional()
      .describe(
        'The acknowledged writes that a read must see: those older than `maxLag` (`eventual`), also those of its own node (`local`), or all (`linearizable`). Default: `eventual`, unless the profile says otherwise.',
      ),
    maxLag: duration
      .refine((ms = 0) => ms <= MAX_LAG_MS_MAX, 'must be at most 1h')
      .describe('How long the nodes may take to agree after the last write. Default: `5s`.'),
    leaderQuery: z
      .string()
      .trim()
      .min(1)
      .optional()
      .describe(
        'A query that returns true only on the leader. Default: `faults.leader`, or else a node that accepts writes.',
      ),
    nodes: addresses
      .optional()
      .describe(
        'If the URL is a load balancer or another entry point: the address of each node. goldeneye only reads from them, with the login of the URL.',
      ),
  })
  .refine(({ tables, nodes }) => tables !== 'local' || !nodes, {
    path: ['nodes'],
    message: 'needs replicated tables: list servers with their own tables in the URL instead',
  })

export function toClusterSettings({
  maxLag,
  writes,
  ...rest
}: z.output<typeof clusterSchema>): ClusterSettings {
  return { ...rest, maxLagMs: maxLag, writes: writes === 'detect' ? undefined : writes }
}
