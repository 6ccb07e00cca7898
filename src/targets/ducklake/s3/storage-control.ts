import { setTimeout as pause } from 'node:timers/promises'
import { type NodeControl, STORAGE_NODE } from '../../../core/node-control.js'
import {
  createCommandRunner,
  type NodeCommands,
  readGuarantees,
} from '../../postgres-protocol/command-control.js'

const EFFECT_WITHIN_MS = 10_000
const POLL_MS = 200

/** Controls the storage as a cluster of one node. `probe` returns the reason if the storage cannot be used. */
export function createStorageControl(
  commands: NodeCommands,
  probe: () => Promise<string | undefined>,
): NodeControl {
  const address = commands.nodes[STORAGE_NODE] ?? ''
  const isUp = async (): Promise<boolean> => (await probe()) === undefined
  const awaitOutage = async (signal?: AbortSignal): Promise<string | undefined> => {
    const untilMs = performance.now() + EFFECT_WITHIN_MS
    while (await isUp()) {
      if (signal?.aborted) return 'the run was interrupted'
      if (performance.now() > untilMs)
        return `the command succeeded, but ${EFFECT_WITHIN_MS / 1000} s later the storage still works`
      await pause(POLL_MS)
    }
    return undefined
  }
  return {
    nodes: [STORAGE_NODE],
    ...createCommandRunner(commands),
    guarantees: readGuarantees(commands),
    damages: [],
    addressOf: () => address,
    nameAt: (one) => (one === address ? STORAGE_NODE : undefined),
    isReady: isUp,
    leader: async () => STORAGE_NODE,
    observe: async (action) => ({
      verify: action === 'stop-storage' ? awaitOutage : async () => undefined,
      close: () => undefined,
    }),
    isUp,
    whyUnhealthy: async () => {
      const reason = await probe()
      return reason && `the storage cannot be used: ${reason}`
    },
  }
}
