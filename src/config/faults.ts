import * as z from 'zod'
import { type FaultAction, type NodeAction, UNDONE_BY } from '../model/node-control.js'
import { expandNodeCommand } from '../targets/postgres-protocol/command-control.js'

const command = z.string().trim().min(1).optional()

const acts = {
  kill: command.describe('Crashes the node with SIGKILL.'),
  start: command.describe(
    'Starts the node after `kill`, `drain` or `wipe`. Omit it if a supervisor restarts the node.',
  ),
  pause: command.describe("Suspends the node's processes, leaving their connections open."),
  continue: command.describe('Resumes the node after `pause`.'),
  wipe: command.describe("Deletes the node's data. goldeneye kills the node first."),
  drain: command.describe('Shuts the node down gracefully.'),
  isolate: command.describe('Cuts the node off from the other nodes, but not from clients.'),
  reconnect: command.describe('Reconnects the node after `isolate`.'),
  'stop-replication': command.describe(
    'Stops replicating new writes, to all nodes or only to `{node}`.',
  ),
  'start-replication': command.describe('Resumes replication after `stop-replication`.'),
  upgrade: command.describe('Restarts the node with a different version.'),
} satisfies Readonly<Record<NodeAction, typeof command>>

const verifies = (fault: NodeAction) =>
  command.describe(`Exits 0 once \`${fault}\` has taken effect.`)

const verifySchema = z.strictObject({
  kill: verifies('kill'),
  pause: verifies('pause'),
  wipe: verifies('wipe'),
  drain: verifies('drain'),
  isolate: verifies('isolate'),
  'stop-replication': verifies('stop-replication'),
  upgrade: verifies('upgrade'),
})

/** A target's `faults` setting. src/targets/postgres-protocol/command-control.ts runs its commands. */
export const faultsSchema = z
  .strictObject({
    nodes: z
      .record(z.string().min(1), z.string().regex(/.:\d+$/, 'must be an address such as db1:5432'))
      .refine((nodes) => Object.keys(nodes).length > 0, 'must list at least one node')
      .describe('The address of each node by name, such as `{ "db-0": "db-0.example:5432" }`.'),
    ...acts,
    leader: command.describe(
      'Prints the name of the node that accepts writes. Default: goldeneye queries the nodes.',
    ),
    healed: command.describe(
      'Exits 0 once all nodes have recovered. Default: goldeneye queries the nodes.',
    ),
    verify: verifySchema
      .optional()
      .describe('Shell commands that confirm each fault. Default: built-in checks.'),
  })
  .superRefine((faults, { addIssue }) => {
    const wrong = (key: string, message: string) =>
      addIssue({ code: 'custom', path: [key], message })
    const given = (Object.keys(acts) as NodeAction[]).filter((key) => faults[key] !== undefined)
    for (const key of given) {
      const undo = UNDONE_BY[key as FaultAction]
      // `start` is optional, because a supervisor such as Kubernetes may restart a killed node.
      if (undo !== undefined && undo !== 'start' && faults[undo] === undefined)
        wrong(key, `needs the command "${undo}", which undoes it`)
      // One command on the leader may stop replication for all nodes.
      if (key.endsWith('-replication')) continue
      const texts = Object.entries(faults.nodes).map((node) =>
        expandNodeCommand(faults[key] ?? '', ...node),
      )
      if (new Set(texts).size < texts.length)
        wrong(key, 'is the same for several nodes: use {node}, {host} or {port} in the command')
    }
  })
