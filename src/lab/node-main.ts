// The entry point of a node process.

import { setDuckDBLibrary } from '../targets/duckdb/library-functions.js'
import { readNullVectors } from '../targets/duckdb/node-api-fixes.js'
import { Channel } from '../targets/processes/channel.js'
import type { LabCalls, NodeDuties, NodeStart } from './calls.js'
import type { Entry } from './entry.js'
import { type CurrentDuties, type LabLink, type StartingNode, startNode } from './node.js'

const createDuties = (): CurrentDuties => ({ leads: false, readsEarly: false, mutants: new Set() })
let duties = createDuties()
let node: Promise<StartingNode>

/** After `stop`, the process may serve another lab, which must not hear from the old node. */
function linkToLab(own: CurrentDuties): LabLink {
  return {
    notify: (...call) => (own === duties ? lab.notify(...call) : undefined),
    ask: (...call) => (own === duties ? lab.ask(...call) : Promise.resolve(undefined)),
  }
}

const lab: Channel<LabCalls> = new Channel(process, {
  start: async (start: NodeStart) => {
    setDuckDBLibrary(start.library)
    node = startNode(start, linkToLab(duties), duties)
    try {
      await (await node).open()
      return { duckdb: (await node).duckdb }
    } catch (error) {
      return { failure: error instanceof Error ? error.message : String(error) }
    }
  },
  stop: async () => {
    await (await node).close()
    duties = createDuties()
    return true
  },
  execute: async (entries: readonly Entry[]) => (await node).execute(entries),
  refuse: async (session: string) => (await node).machine.refuse(session),
  copyState: async (folder: string) => (await node).copyState(folder),
  progress: async () => (await node).machine.index,
  assign: ({ leads, readsEarly, mutants }: NodeDuties) => {
    Object.assign(duties, { leads, readsEarly })
    duties.mutants.clear()
    for (const name of mutants) duties.mutants.add(name)
  },
})

readNullVectors()

// The supervisor is gone. Use SIGKILL, because exit() would wait for running statements.
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'))
