import * as z from 'zod'
import { READ_CONSISTENCIES, WRITE_ORDERS } from '../../core/topology.js'

/** `Topology` in model/topology.ts. */
export const topologySchema = z.object({
  tables: z.enum(['replicated', 'local']),
  databases: z.literal('local').optional(),
  writes: z.union([z.enum(['all', 'leader']), z.array(z.string()).readonly()]),
  reads: z.enum(READ_CONSISTENCIES),
  order: z.enum(WRITE_ORDERS).optional(),
  maxLagMs: z.number().nonnegative(),
  hasEntry: z.boolean().optional(),
})

/** One node's part in a case. */
export const caseNodeSchema = z.object({
  node: z.string(),
  /** The writes that this address acknowledged. */
  writes: z.number().int().nonnegative(),
  /** A hash of the node's final rows and catalog, volatile columns included. Missing if they were not read. */
  stateHash: z.string().optional(),
  /** Whether the node had any of the case's objects in the end, outside attached databases. */
  hasObjects: z.boolean().optional(),
})
