import pLimit from 'p-limit'
import { onTestFinished } from 'vitest'
import type { EngineSession } from '../../src/lab/engine.js'
import { openLocalEngine } from '../../src/lab/local-engine.js'
import { startPgServer } from '../../src/lab/pgwire/server.js'
import { NO_MUTATIONS } from '../../src/mutants/mutants.js'
import { ProtocolError } from '../../src/wire/server/protocol-error.js'

/** How the server responds to a failed statement, and to which clients it reports an open transaction. */
export type ErrorManner = 'reports errors' | 'closes at errors' | 'has a status for each client'

export interface SharedServer {
  readonly url: string
  /** The statements that clients sent, with timestamps. */
  readonly sent: readonly { readonly sql: string; readonly atMs: number }[]
  /** Whether a transaction is open on the connection that all clients share. */
  readonly isInTransaction: () => boolean
}

/**
 * Starts a DuckDB server whose clients share one connection and therefore one transaction, like
 * small servers without sessions. With `closes at errors`, it also always reports that no
 * transaction is open.
 */
export async function sharedServer(manner: ErrorManner, lacks?: string): Promise<SharedServer> {
  const local = await openLocalEngine({ path: ':memory:' })
  const only = await local.open()
  const sent: { sql: string; atMs: number }[] = []
  const engine = { open: async () => sessionOn(only, { manner, sent, inTurn, lacks }) }
  const inTurn = pLimit(1)
  const place = { host: '127.0.0.1', port: 0 }
  const options = { ...place, engine, mutations: NO_MUTATIONS } as const
  const server = await startPgServer(options)
  onTestFinished(async () => {
    await server.close()
    await local.close()
  })
  return {
    url: `postgres://u@127.0.0.1:${server.port}/db`,
    sent,
    isInTransaction: () => only.status() !== 'I',
  }
}

/**
 * Starts a DuckDB server with a pool of one connection, which a client holds for the whole of a
 * transaction.
 */
export async function serverWithPoolOfOne(): Promise<string> {
  const local = await openLocalEngine({ path: ':memory:' })
  const pool = pLimit(1)
  const take = () =>
    new Promise<() => void>((taken) => void pool(() => new Promise<void>((free) => taken(free))))
  const open = async (): Promise<EngineSession> => {
    const own = await local.open()
    let giveBack: (() => void) | undefined
    const execute: EngineSession['execute'] = async (...sent) => {
      giveBack ??= await take()
      return own.execute(...sent).finally(() => {
        if (own.status() !== 'I') return
        giveBack?.()
        giveBack = undefined
      })
    }
    return {
      execute,
      split: (sql) => own.split(sql),
      describe: (sql, types) => own.describe(sql, types),
      status: () => own.status(),
      cancel: () => own.cancel(),
      close: () => own.close().finally(() => giveBack?.()),
    }
  }
  const place = { host: '127.0.0.1', port: 0 }
  const server = await startPgServer({ ...place, engine: { open }, mutations: NO_MUTATIONS })
  onTestFinished(async () => {
    await server.close()
    await local.close()
  })
  return `postgres://u@127.0.0.1:${server.port}/db`
}

interface Sharing {
  readonly manner: ErrorManner
  /** A function that the server does not have. */
  readonly lacks?: string
  readonly sent: { sql: string; atMs: number }[]
  readonly inTurn: <T>(act: () => Promise<T>) => Promise<T>
}

function sessionOn(only: EngineSession, { manner, sent, inTurn, lacks }: Sharing): EngineSession {
  const closes = manner === 'closes at errors'
  let running = 0
  let isTold = manner === 'reports errors'
  const run = <T>(act: () => Promise<T>): Promise<T> =>
    inTurn(async () => {
      running += 1
      try {
        return await act()
      } catch (error) {
        throw closes ? new ProtocolError((error as Error).message, 'XX000', true) : error
      } finally {
        running -= 1
      }
    })
  return {
    split: (sql) => run(() => only.split(sql)),
    describe: (sql, types) => run(() => only.describe(sql, types)),
    execute: (sql, parameters) => {
      sent.push({ sql, atMs: Date.now() })
      isTold ||= !closes && /^\s*BEGIN/i.test(sql)
      return run(() => only.execute(lacks ? sql.replaceAll(lacks, 'unknown') : sql, parameters))
    },
    status: () => (isTold ? only.status() : 'I'),
    cancel: () => (running > 0 ? only.cancel() : undefined),
    close: async () => undefined,
  }
}
