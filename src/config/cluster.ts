import * as z from 'zod'
import {
  type ClusterSettings,
  type ErrorPattern,
  READ_CONSISTENCIES,
  WRITE_ORDERS,
} from '../core/topology.js'
import { address, duration } from './faults.js'

const WAIT_MS_MAX = 3_600_000

const addresses = z
  .array(
    address
      .regex(/^(?:[\w.-]+|\[[\da-fA-F:.]+\]):\d{1,5}$/, 'must have only a host and a port')
      .refine((text) => Number(text.split(':').at(-1)) <= 65_535, 'has a port above 65535'),
  )
  .min(1)
  .refine((all) => new Set(all).size === all.length, 'lists an address twice')

const errorFields = {
  sqlstate: z
    .string()
    .regex(/^[0-9A-Z]{5}$/, 'must be five digits or capital letters, such as 57P03')
    .optional()
    .describe('The SQLSTATE of the error.'),
  message: z
    .string()
    .trim()
    .min(1)
    .optional()
    .describe("A part of the message's first line, in any case."),
}

const NAMES_NO_ERROR = 'needs "sqlstate", "message" or both'
const namesError = ({ sqlstate, message }: ErrorPattern) => (sqlstate ?? message) !== undefined

/** A target's `cluster` setting. */
export const clusterSchema = z
  .strictObject({
    tables: z
      .enum(['replicated', 'local'])
      .optional()
      .describe(
        'Whether all nodes must have the same tables, or each has its own. Default: `replicated`, unless the profile says otherwise.',
      ),
    databases: z
      .enum(['replicated', 'local'])
      .optional()
      .describe(
        'Whether all nodes must have the same attached databases, or each has its own. Default: `replicated`.',
      ),
    conflicts: z
      .enum(['statement', 'commit'])
      .optional()
      .describe(
        'When a write conflict must be reported: at the `statement`, as in DuckDB, or by the `commit`, as in [DuckLake](replication.md#nodes-that-share-a-ducklake). Default: `statement`.',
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
      .refine((ms = 0) => ms <= WAIT_MS_MAX, 'must be at most 1h')
      .describe('How long the nodes may take to agree after the last write. Default: `5s`.'),
    order: z
      .enum(WRITE_ORDERS)
      .optional()
      .describe(
        'The writes that every node applies in commit order: those of one table (`per-table`), or all (`total`). Default: `per-table`, or `total` for PostgreSQL.',
      ),
    retryable: z
      .array(z.strictObject(errorFields).refine(namesError, NAMES_NO_ERROR))
      .optional()
      .describe(
        'The errors that clients [retry](replication.md#retries) besides SQLSTATE 40001, each with a `sqlstate`, a `message` or both.',
      ),
    retryFor: duration
      .refine((ms = 0) => ms <= WAIT_MS_MAX, 'must be at most 1h')
      .describe('How long a statement is retried. Default: `5s`.'),
    rejections: z
      .array(
        z
          .strictObject({
            ...errorFields,
            during: z
              .enum(['upgrade'])
              .optional()
              .describe('Allows the error only during a rolling upgrade.'),
          })
          .refine(namesError, NAMES_NO_ERROR),
      )
      .optional()
      .describe(
        'The errors with which the server [declines statements on purpose](replication.md#declared-rejections).',
      ),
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
  retryFor,
  writes,
  databases,
  conflicts,
  ...rest
}: z.output<typeof clusterSchema>): ClusterSettings {
  return {
    ...rest,
    ...(databases === 'local' && { databases }),
    ...(conflicts === 'commit' && { conflicts }),
    maxLagMs: maxLag,
    retryForMs: retryFor,
    writes: writes === 'detect' ? undefined : writes,
  }
}
