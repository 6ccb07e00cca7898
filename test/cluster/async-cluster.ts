import { setTimeout as pause } from 'node:timers/promises'
import {
  EngineError,
  type EngineParameter,
  type EngineResult,
  type EngineSession,
} from '../../src/lab/engine.js'
import { openLocalEngine } from '../../src/lab/local-engine.js'
import { startPgServer } from '../../src/lab/pgwire/server.js'
import { ReadGate } from '../../src/lab/read-gate.js'
import { bindVolatile } from '../../src/lab/statement/bind-volatile.js'
import { classifyHandling } from '../../src/lab/statement/classify.js'
import { NO_MUTATIONS } from '../../src/mutants/mutants.js'
import { isDml } from '../../src/sql/statement-classes.js'
import { statementKind } from '../../src/sql/statement-kind.js'

export interface AsyncClusterOptions {
  /** How long a follower waits before it applies a statement. */
  lagMs: number
  leader: number
  /** Acknowledges a statement only when every node has executed it, so that a short `maxLag` is safe on a slow machine. */
  isSynchronous?: boolean
  /** Otherwise a follower forwards writes, and acknowledges them before it has applied them itself. */
  isReadOnly?: boolean
  /**
   * Gives some tables a log of their own, which other writes overtake. Returns the node that leads the
   * log of an autocommit statement, if it has one. Only these logs then lag.
   */
  groupLeader?: (sql: string) => number | undefined
  /** Delays a client's statement, as a paused node does. Resolves to the SQL to execute instead. */
  hold?: (sql: string, origin: number) => Promise<string>
  /** May throw an EngineError before a statement is executed. That aborts an open transaction. */
  before?: (sql: string, origin: number) => void
  /** May throw an EngineError after a statement was executed. */
  after?: (sql: string) => void
  /** Lets a node execute different SQL, or throw an EngineError. `origin` is the client's node. */
  rewrite?: (sql: string, node: number, origin: number) => string
}

/**
 * Starts three DuckDB servers with asynchronous statement replication. Unlike in the lab, a session
 * on a follower does not see its own writes. The options may be changed while the cluster is idle.
 */
export async function startAsyncCluster(options: AsyncClusterOptions) {
  const engines = await Promise.all([0, 1, 2].map(() => openLocalEngine({ path: ':memory:' })))
  const queues: Promise<unknown>[] = engines.map(() => Promise.resolve())
  const gates = engines.map(() => new ReadGate())
  /** Every statement from a client, with the node that it was sent to. */
  const received: { node: number; sql: string }[] = []
  const onEveryNode = <T>(work: (node: number) => Promise<T>) =>
    queues.map((queue, node) => {
      const due = node === options.leader || options.groupLeader ? undefined : pause(options.lagMs)
      const done = Promise.all([queue, due]).then(() =>
        (gates[node] as ReadGate).exclusively(() => work(node)),
      )
      queues[node] = done.catch(() => undefined)
      return done
    })

  const groupQueues = new Map<string, Promise<unknown>>()
  const writeInGroup = (
    leader: number,
    work: (session: EngineSession, node: number) => Promise<EngineResult>,
  ) =>
    engines.map((engine, node) => {
      const key = `${leader} ${node}`
      const due = node === leader ? undefined : pause(options.lagMs)
      const done = Promise.all([queues[node], groupQueues.get(key), due]).then(async () => {
        const session = await engine.open()
        return (gates[node] as ReadGate)
          .exclusively(() => work(session, node))
          .finally(() => session.close())
      })
      groupQueues.set(
        key,
        done.catch(() => undefined),
      )
      return done
    })[leader] as Promise<EngineResult>

  async function openSession(origin: number): Promise<EngineSession> {
    const all = await Promise.all(engines.map((engine) => engine.open()))
    const on = (node: number) => all[node] as EngineSession
    const status = () => on(options.leader).status()
    let inTransactionUntil: Promise<unknown> | undefined
    let isReading = false
    const read = async <T>(work: (node: number) => Promise<T>) => {
      await inTransactionUntil
      return (gates[origin] as ReadGate).read(() => {
        isReading = true
        return work(origin).finally(() => {
          isReading = false
        })
      })
    }
    const evaluate = async (calls: readonly string[]) => {
      const literals = calls.map(
        (call) => `format('CAST(''{}'' AS {})', (${call})::VARCHAR, typeof(${call}))`,
      )
      return (await on(options.leader).execute(`SELECT ${literals.join()}`, [])).rows[0] as string[]
    }
    const execute = async (sql: string, parameters: readonly EngineParameter[]) => {
      received.push({ node: origin, sql })
      const { kind } = classifyHandling(sql)
      const run = (text: string) => async (node: number) =>
        on(node).execute(options.rewrite?.(text, node, origin) ?? text, parameters)
      if (kind === 'refuse')
        throw new EngineError('not supported in a cluster', 'not-implemented', '0A000')
      if (kind === 'read' && status() === 'I') return read(run(sql))
      const isWrite = kind === 'logged' && !/^(?:BEGIN|COMMIT|ROLLBACK)/i.test(sql)
      if (isWrite && options.isReadOnly && origin !== options.leader)
        throw new EngineError('this node is not the leader', 'other', '25006')
      const group = isWrite && status() === 'I' ? options.groupLeader?.(sql) : undefined
      if (group !== undefined)
        return writeInGroup(group, (session, node) =>
          session.execute(options.rewrite?.(sql, node, origin) ?? sql, parameters),
        )
      // DDL and transactions span the logs.
      if (options.groupLeader && !(status() === 'I' && isDml(statementKind(sql))))
        await Promise.all(groupQueues.values())
      const results = onEveryNode(run(status() === 'E' ? sql : await bindVolatile(sql, evaluate)))
      // A local read must find the session's own connection with its settings, and outside a transaction.
      if (!isWrite) inTransactionUntil = queues[origin]
      if (options.isSynchronous) await Promise.allSettled(results)
      return results[options.leader] as (typeof results)[number]
    }
    const admit = async (sql: string) => {
      try {
        options.before?.(sql, origin)
      } catch (error) {
        const end = statementKind(sql) === 'COMMIT' ? 'ROLLBACK' : "SELECT error('rejected')"
        if (status() !== 'I') await execute(end, []).catch(() => undefined)
        throw error
      }
    }
    return {
      execute: async (sent, parameters) => {
        const sql = options.hold ? await options.hold(sent, origin) : sent
        await admit(sql)
        const result = await execute(sql, parameters)
        options.after?.(sql)
        return result
      },
      status,
      split: (sql) => on(options.leader).split(sql),
      describe: (sql, types) => {
        const work = (node: number) => on(node).describe(sql, types)
        return status() === 'I'
          ? read(work)
          : (onEveryNode(work)[options.leader] as ReturnType<typeof work>)
      },
      // A disconnect cancels too. Interrupting a replicated write on one node would make the nodes differ.
      cancel: () => void (isReading && on(origin).cancel()),
      close: async () => {
        await onEveryNode(async (node) => {
          if (on(node).status() !== 'I') await on(node).execute('ROLLBACK', [])
          await on(node).close()
        })[options.leader]
      },
    }
  }

  const servers = await Promise.all(
    engines.map((_, node) =>
      startPgServer({
        host: '127.0.0.1',
        port: 0,
        engine: { open: () => openSession(node) },
        mutations: NO_MUTATIONS,
      }),
    ),
  )
  const hosts = servers.map(({ port }) => `127.0.0.1:${port}`)
  const close = async () => {
    await Promise.all(servers.map((server) => server.close()))
    await Promise.all([...queues, ...groupQueues.values()])
    await Promise.all(engines.map((engine) => engine.close()))
  }
  return { hosts, received, options, close }
}
