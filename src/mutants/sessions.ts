import { openSync } from 'node:fs'
import { devNull } from 'node:os'
import { setTimeout as pause } from 'node:timers/promises'
import { statementKind } from '../sql/statement-kind.js'
import { buildReadyForQuery } from '../wire/server/messages.js'
import { type ClusterMutant, defineFollowerMutant } from './cluster-fault.js'
import { defineLostStatementMutant, fakeSuccess } from './proxy/fake-responses.js'
import { defineRequestMutant, type Interceptor, type ProxyMutant, pass } from './proxy/fault.js'
import type { ClientRequest } from './proxy/requests.js'
import { createRewriteInterceptor } from './proxy/rewriting.js'

const LOCK_MS = 2_000
const POLL_MS = 5
const MEMORY_BYTES = 4 * 2 ** 20

const MAKES = /^(?:ATTACH|CREATE SCHEMA)$/
const DROPS = /^(?:DETACH|DROP SCHEMA)$/

/** Memory leaked for disconnected clients. */
const leaked: Buffer[] = []

/** Mutants that only take effect with several sessions. */
export const SESSIONS = {
  // Every third request, because a session checks its default schema a few statements after setting it.
  'place-leaks': searchPathLeakMutant(
    'USE or SET search_path in one session occasionally affects another session',
    (count) => count % 3 === 0,
  ),
  'place-survives': searchPathLeakMutant(
    'a new session begins with the search path or default database of an earlier one',
    (count) => count === 1,
  ),
  'place-survives-discard': defineLostStatementMutant(
    'DISCARD ALL keeps the search path, the default database and the settings of a session',
    (sql) => statementKind(sql) === 'DISCARD',
  ),
  'inserts-fail-for-good': defineRequestMutant(
    'after a TRUNCATE, every INSERT of every session fails until the server restarts',
    () => {
      let isBroken = false
      const fail = createRewriteInterceptor((sql) =>
        statementKind(sql) === 'INSERT' ? "SELECT error('the storage is read-only')" : sql,
      )
      return () => (request, connection) => {
        isBroken ||= hasStatementKind(request, /^TRUNCATE/)
        return (isBroken ? fail : pass)(request, connection)
      }
    },
  ),
  'attach-polls-lock': defineRequestMutant(
    'an ATTACH or CREATE SCHEMA that overlaps with another one waits two seconds before retrying',
    ({ onActed }) => {
      const running = new Running()
      return () => async (request, connection) => {
        if (!hasStatementKind(request, MAKES)) return pass(request, connection)
        while (running.count > 0) await pause(LOCK_MS).then(onActed)
        return running.during(() => pass(request, connection))
      }
    },
  ),
  'handshake-waits': {
    summary: 'a client can log in only while no other session is running a statement',
    fault: ({ onActed }) => {
      const running = new Running()
      return async () => {
        while (running.count > 0) await pause(POLL_MS).then(onActed)
        return (request, connection) => running.during(() => pass(request, connection))
      }
    },
  },
  'attach-lost': defineConcurrentLossMutant(
    'one of two concurrent ATTACH or CREATE SCHEMA statements is acknowledged but lost',
    MAKES,
  ),
  'detach-lost': defineConcurrentLossMutant(
    'one of two concurrent DETACH or DROP SCHEMA statements is acknowledged but lost',
    DROPS,
  ),
  'attach-lost-on-follower': defineFollowerMutant('one follower skips every third ATTACH', {
    statements: /^\s*attach\b/i,
    every: 3,
    times: 0,
  }),
  'session-stays': {
    summary: 'the server leaks a session for each disconnected client',
    fault:
      ({ onActed }) =>
      () =>
      (request, connection) => {
        connection.outlivesClient = true
        onActed()
        return pass(request, connection)
      },
  },
  'file-stays-open': {
    summary: 'the server leaks a file descriptor for each disconnected client',
    fault:
      ({ onActed }) =>
      () => {
        openSync(devNull, 'r')
        onActed()
        return pass
      },
  },
  'memory-stays': {
    summary: 'the server leaks four megabytes of memory for each disconnected client',
    fault:
      ({ onActed }) =>
      () => {
        onActed()
        leaked.push(Buffer.alloc(MEMORY_BYTES, 1)) // Filled, because the OS allocates pages lazily.
        return pass
      },
  },
} satisfies Readonly<Record<string, ProxyMutant | ClusterMutant>>

/** Counts the statements in progress across all sessions of a server. */
class Running {
  count = 0

  async during<T>(act: () => Promise<T>): Promise<T> {
    this.count += 1
    try {
      return await act()
    } finally {
      this.count -= 1
    }
  }
}

function hasStatementKind({ statements }: ClientRequest, kinds: RegExp): boolean {
  return statements.some(({ sql }) => kinds.test(statementKind(sql)))
}

/**
 * Defines a mutant that replays one session's last USE or SET search_path in other sessions, before
 * the requests that `isDue` selects.
 */
export function searchPathLeakMutant(
  summary: string,
  isDue: (count: number) => boolean,
  moves = /^\s*(?:use\b|set\s+(?:search_path|schema)\b)/i,
): ProxyMutant {
  return defineRequestMutant(summary, () => {
    let lastChange: { readonly by: Interceptor; readonly sql: string } | undefined
    return () => {
      let count = 0
      const self: Interceptor = async (request, connection) => {
        count += 1
        const isVictim =
          lastChange && lastChange.by !== self && connection.status === 'I' && isDue(count)
        // COPY data also counts as a request, but no statement may interrupt it.
        if (lastChange && isVictim && !request.frames.some(({ type }) => 'dcf'.includes(type)))
          await connection.ask(lastChange.sql)
        const answer = await pass(request, connection)
        const sql = request.statements.findLast((one) => moves.test(one.sql))?.sql
        if (sql !== undefined) lastChange = { by: self, sql }
        return answer
      }
      return self
    }
  })
}

/** Defines a mutant that loses a statement of these kinds if another one is in progress. */
function defineConcurrentLossMutant(summary: string, kinds: RegExp): ProxyMutant {
  return defineRequestMutant(summary, () => {
    const running = new Running()
    return () => async (request, connection) => {
      if (!hasStatementKind(request, kinds)) return pass(request, connection)
      if (running.count > 0)
        return [...fakeSuccess(request, []), buildReadyForQuery(connection.status)]
      return running.during(() => pass(request, connection))
    }
  })
}
