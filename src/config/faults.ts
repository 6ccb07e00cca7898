import * as z from 'zod'
import { type FaultAction, type NodeAction, UNDONE_BY } from '../model/node-control.js'
import { expandNodeCommand } from '../targets/postgres-protocol/command-control.js'

const command = z.string().trim().min(1).optional()

const acts = {
  kill: command,
  start: command,
  pause: command,
  continue: command,
  wipe: command,
  drain: command,
  isolate: command,
  reconnect: command,
  'stop-replication': command,
  'start-replication': command,
  upgrade: command,
} satisfies Readonly<Record<NodeAction, typeof command>>

/** A target's `faults` setting. src/targets/postgres-protocol/command-control.ts runs its commands. */
export const faultsSchema = z
  .strictObject({
    nodes: z
      .record(z.string().min(1), z.string().regex(/.:\d+$/, 'must be an address such as db1:5432'))
      .refine((nodes) => Object.keys(nodes).length > 0, 'names no node'),
    ...acts,
    leader: command,
    healed: command,
    verify: z
      .strictObject(acts)
      .omit({ start: true, continue: true, reconnect: true, 'start-replication': true })
      .optional(),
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
        wrong(key, 'is the same for several nodes: write {node} where the name belongs')
    }
  })
