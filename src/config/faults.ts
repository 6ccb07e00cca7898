import * as z from 'zod'
import { UsageError } from '../core/errors.js'
import { destroysData, SCENARIO_ACTIONS } from '../core/fault-consent.js'
import {
  DAMAGES,
  type FaultAction,
  type NodeAction,
  RESTORED_NODE,
  type StorageAction,
  UNDONE_BY,
} from '../core/node-control.js'
import {
  expandNodeCommand,
  type NodeCommands,
} from '../targets/postgres-protocol/command-control.js'
import { EFFECT_WITHIN_MS, type VerifiedAction } from '../targets/postgres-protocol/fault-effect.js'
import { parseDuration } from './duration.js'

/** A case keeps every statement of its clients in memory. */
const COMPACTION_WRITES_MAX = 100_000

const command = z.string().trim().min(1).optional()

export const address = z.string().regex(/.:\d+$/, 'must be an address such as db1:5432')

/** A duration such as `30s`, converted to milliseconds. */
export const duration = z
  .string()
  .transform((text, { addIssue }) => {
    try {
      return parseDuration(text, 'duration', 1)
    } catch (error) {
      if (!(error instanceof UsageError)) throw error
      addIssue({ code: 'custom', message: 'must be a duration such as 30s' })
      return z.NEVER
    }
  })
  .optional()

const acts = {
  kill: command.describe('Crashes the node with SIGKILL.'),
  start: command.describe(
    'Starts the node after `kill`, `drain` or `wipe`. Omit it if a supervisor restarts the node.',
  ),
  pause: command.describe("Suspends the node's processes, leaving their connections open."),
  continue: command.describe('Resumes the node after `pause`.'),
  wipe: command.describe(
    "Deletes the node's data. goldeneye kills the node first. Runs only if `--faults` names a rebuild.",
  ),
  drain: command.describe('Shuts the node down gracefully.'),
  isolate: command.describe('Cuts the node off from the other nodes, but not from clients.'),
  reconnect: command.describe('Reconnects the node after `isolate`.'),
  'stop-replication': command.describe(
    'Stops replicating new writes, to all nodes or only to `{node}`.',
  ),
  'start-replication': command.describe('Resumes replication after `stop-replication`.'),
  upgrade: command.describe('Restarts the node with a different version.'),
  ready: command.describe('Exits 0 if the node reports that it is ready for clients.'),
  corrupt: command.describe(
    'Applies `{damage}` to the files of a killed follower. Runs only with `--faults corrupt-follower`.',
  ),
  reseed: command.describe(
    "Discards the node's data after `corrupt`, and starts it with a copy from the other nodes.",
  ),
  backup: command.describe('Takes a backup of the running cluster. `{node}` is the leader.'),
  restore: command.describe(
    'Restores the latest backup into a separate server at `restoreAddress`, and starts it.',
  ),
  'discard-restore': command.describe('Stops and deletes the server that `restore` created.'),
} satisfies Readonly<Record<Exclude<NodeAction, StorageAction>, typeof command>>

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
  corrupt: verifies('corrupt'),
})

const verifiedWithin = (fault: VerifiedAction) =>
  duration.describe(`For \`${fault}\`. Default: \`${EFFECT_WITHIN_MS[fault] / 1000}s\`.`)

const verifyWithinSchema = z.strictObject({
  kill: verifiedWithin('kill'),
  pause: verifiedWithin('pause'),
  wipe: verifiedWithin('wipe'),
  drain: verifiedWithin('drain'),
  isolate: verifiedWithin('isolate'),
  'stop-replication': verifiedWithin('stop-replication'),
  upgrade: verifiedWithin('upgrade'),
  corrupt: verifiedWithin('corrupt'),
  restore: verifiedWithin('restore'),
})

/** A target's `faults` setting. src/targets/postgres-protocol/command-control.ts runs its commands. */
export const faultsSchema = z
  .strictObject({
    nodes: z
      .record(z.string().min(1), address)
      .refine((nodes) => Object.keys(nodes).length > 0, 'must list at least one node')
      .describe('The address of each node by name, such as `{ "db-0": "db-0.example:5432" }`.'),
    ...acts,
    allow: z
      .array(z.enum([...SCENARIO_ACTIONS.keys()].filter((name) => !destroysData(name))))
      .optional()
      .describe(
        'Scenarios whose commands may run without `--faults`, also in default runs. Rebuilds and corruption always need the flag. Default: none.',
      ),
    damages: z
      .array(z.enum(DAMAGES))
      .min(1)
      .optional()
      .describe('The values of `{damage}` that your `corrupt` command supports. Default: all.'),
    restoreAddress: address
      .optional()
      .describe('The address of the server that `restore` creates. It must not be one of `nodes`.'),
    quorum: z
      .boolean()
      .optional()
      .describe('Declares that a minority of `nodes` never acknowledges a write. Default: false.'),
    resumeWithin: duration.describe(
      'How soon writes must resume after a minority of the nodes fails. Default: `60s` with `quorum`.',
    ),
    unreadyWithin: duration.describe(
      'How long `ready` may still succeed after a fault. Default: `10s`.',
    ),
    maxReadyLag: duration.describe(
      'How far a ready follower may be behind, unless reads are linearizable. Needs `ready`. Default: no limit.',
    ),
    takeoverWithin: duration.describe(
      'How long to wait for a new leader. Default: `60s`, or `resumeWithin` if that is longer.',
    ),
    restartWithin: duration.describe(
      'How long to wait for a former leader, or a repaired or upgraded node, to come back. Default: `60s`.',
    ),
    compactionAfter: z
      .number()
      .int()
      .min(1)
      .max(COMPACTION_WRITES_MAX)
      .optional()
      .describe(
        'The number of small writes after which the cluster compacts its log. Some outages last longer. Default: 1,000, or 30 seconds.',
      ),
    version: command.describe(
      'Prints the version that the node is running, which `upgrade` must change. Default: goldeneye queries the node.',
    ),
    leader: command.describe(
      'Prints the name of the node that accepts writes. Default: goldeneye queries the nodes.',
    ),
    healed: command.describe(
      'Exits 0 once all nodes have recovered. Default: goldeneye queries the nodes.',
    ),
    verify: verifySchema
      .optional()
      .describe('Shell commands that confirm each fault. Default: built-in checks.'),
    verifyWithin: verifyWithinSchema
      .optional()
      .describe('How long each fault may take to show its effect after its command.'),
  })
  .superRefine((faults: NodeCommands, { addIssue }) => {
    const wrong = (key: string, message: string) =>
      addIssue({ code: 'custom', path: [key], message })
    const given = (Object.keys(acts) as NodeAction[]).filter((key) => faults[key] !== undefined)
    for (const key of given) {
      const undo = UNDONE_BY[key as FaultAction]
      // `start` is optional, because a supervisor such as Kubernetes may restart a killed node.
      if (undo !== undefined && undo !== 'start' && faults[undo] === undefined)
        wrong(key, `needs the command "${undo}", which undoes it`)
      // One command on the leader may stop replication for all nodes.
      if (key.endsWith('-replication') || BACKUP_ACTIONS.includes(key)) continue
      const texts = Object.entries(faults.nodes).map((node) =>
        expandNodeCommand(faults[key] ?? '', ...node),
      )
      if (new Set(texts).size < texts.length)
        wrong(key, 'is the same for several nodes: use {node}, {host} or {port} in the command')
    }
    for (const [key, message] of listIncompleteSettings(faults)) wrong(key, message)
  })

const BACKUP_ACTIONS: readonly NodeAction[] = ['backup', 'restore', 'discard-restore']

/** The settings that are unsafe, or could never be verified, without the listed ones. */
const NEEDS: readonly (readonly [keyof NodeCommands, readonly (keyof NodeCommands)[]])[] = [
  ['corrupt', ['kill', 'start']],
  ['damages', ['corrupt']],
  ['version', ['upgrade']],
  ['backup', ['restore']],
  ['restore', ['backup', 'restoreAddress']],
  ['unreadyWithin', ['ready']],
  ['maxReadyLag', ['ready']],
]

function* listIncompleteSettings(faults: NodeCommands): Generator<readonly [string, string]> {
  const { nodes, corrupt, verify, restoreAddress = '', quorum, resumeWithin } = faults
  for (const [key, others] of NEEDS) {
    const missing = others.find((other) => faults[other] === undefined)
    if (faults[key] !== undefined && missing) yield [key, `needs the setting "${missing}"`]
  }
  if (corrupt !== undefined && verify?.corrupt === undefined)
    yield ['corrupt', 'needs "verify": { "corrupt": COMMAND }, which confirms the damage']
  if (Object.values(nodes).includes(restoreAddress))
    yield ['restoreAddress', 'is the address of a node: restore into a separate server']
  if (faults.restore !== undefined && Object.hasOwn(nodes, RESTORED_NODE))
    yield ['nodes', `must not use the name "${RESTORED_NODE}", which is reserved for "restore"`]
  if ((quorum || resumeWithin !== undefined) && Object.keys(nodes).length < 3)
    yield [
      quorum ? 'quorum' : 'resumeWithin',
      'needs at least three nodes: list every voter in "nodes"',
    ]
}
