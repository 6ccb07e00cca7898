import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { version } from '@duckdb/node-api'
import { getClusterFault, type MutantName } from '../mutants/mutants.js'
import type { Channel } from '../targets/processes/channel.js'
import type { LabCalls, NodeStart } from './calls.js'
import type { Engine } from './engine.js'
import type { Entry } from './entry.js'
import { openLocalEngine } from './local-engine.js'
import { Machine, NO_MAJORITY } from './machine.js'
import { type PgServer, startPgServer } from './pgwire/server.js'
import { ReadGate } from './read-gate.js'
import { ClusterSession } from './session.js'
import { chooseStorageVersion, type Snapshot, SnapshotTaker } from './snapshot.js'
import { listVolatileWrites } from './statement/bind-volatile.js'

/** A node's current role and mutants, which may change at any time. */
export interface CurrentDuties {
  leads: boolean
  readsEarly: boolean
  readonly mutants: Set<MutantName>
}

/** A node that executes the log but does not accept clients yet. */
export interface StartingNode {
  readonly machine: Machine
  readonly duckdb: string
  /** Ignores entries after `close`: the other nodes may still log the end of their sessions. */
  readonly execute: (entries: readonly Entry[]) => void
  readonly copyState: (folder: string) => Promise<Snapshot | undefined>
  /** Starts accepting clients once all entries received so far have been executed. */
  readonly open: () => Promise<void>
  readonly close: () => Promise<void>
}

/** A node's connection to the lab that started it. */
export type LabLink = Pick<Channel<LabCalls>, 'notify' | 'ask'>

export async function startNode(
  start: NodeStart,
  lab: LabLink,
  duties: CurrentDuties,
): Promise<StartingNode> {
  const { name, directory, snapshots, snapshot, snapshotEvery, copies, unvalidatedFolder } = start
  const [scratch, files] = [join(directory, 'scratch'), join(directory, 'files')]
  for (const old of [scratch, files]) rmSync(old, { recursive: true, force: true })
  mkdirSync(files)
  process.chdir(files)
  const folders = [scratch, files, snapshots, copies ?? [], unvalidatedFolder ?? []].flat()
  const local = await openLocalEngine({ path: ':memory:', folders })
  const duckdb = version().replace(/^v/, '')
  const storage = chooseStorageVersion(duckdb, start.releases ?? [])
  const taker = await SnapshotTaker.open(await local.open(), snapshots, storage)
  if (snapshot && unvalidatedFolder)
    await taker.load(snapshot, unvalidatedFolder).catch(() => undefined)
  else if (snapshot) await taker.load(snapshot)
  const gate = new ReadGate()
  const first = snapshot?.index ?? 0
  let due = first + snapshotEvery
  const machine: Machine = new Machine({
    engine: local,
    gate,
    index: first,
    log: (entry) => lab.notify('log', entry),
    readsEarly: () => duties.readsEarly,
    between: async (index) => {
      if (index < due || !duties.leads || !machine.isQuiet) return
      if (index < due + (await taker.countIntervalsToWait()) * snapshotEvery) return
      due = index + snapshotEvery
      const taken = await gate.exclusively(() => taker.take(index, machine.sessions))
      if (taken) lab.notify('keep', taken)
    },
  })
  for (const session of snapshot?.sessions ?? []) await machine.restore(session)
  machine.push(start.entries)
  let count = 0
  const engine: Engine = {
    open: async (login) => {
      count += 1
      const id = `${name}.${count}.`
      const session = await machine.session(id, login)
      return new ClusterSession(id, session, {
        machine,
        gate,
        logsVolatile: (sql) => {
          const mutant = [...duties.mutants].find(
            (one) => getClusterFault(one)?.kind === 'logs-volatile',
          )
          if (mutant && listVolatileWrites(sql).length > 0) lab.notify('acted', mutant)
          return mutant !== undefined
        },
        end: () => lab.notify('log', { kind: 'close', sessions: id }),
        catchUp: async () => {
          if (duties.readsEarly) return lab.notify('acted', undefined)
          if (!(await lab.ask('confirm'))) throw NO_MAJORITY
          await machine.done
        },
      })
    },
  }
  let server: PgServer | undefined
  const open = async () => {
    await machine.done
    server = await startPgServer({
      host: '127.0.0.1',
      port: start.port,
      engine,
      mutations: duties.mutants,
      onActed: (mutant) => lab.notify('acted', mutant),
      follows: () => !duties.leads,
    })
  }
  const copyState = (folder: string) =>
    machine.betweenEntries(() => gate.exclusively(() => taker.copyState(machine.index, folder)))
  let isClosed = false
  const execute = (entries: readonly Entry[]) => {
    if (!isClosed) machine.push(entries)
  }
  const close = async () => {
    await server?.close()
    isClosed = true
    await machine.done
    await local.close()
  }
  return { machine, duckdb, execute, copyState, open, close }
}
