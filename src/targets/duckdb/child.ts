/** The child process of the duckdb target: one DuckDB instance and its sessions, driven by messages from the parent. */
import { assert } from '../../model/errors.js'
import type { Reply } from '../../model/outcome.js'
import { Channel } from '../processes/channel.js'
import { ChildInstance } from './child-instance.js'
import type { ChildSession } from './child-session.js'
import { IdleThreads } from './idle-threads.js'
import { readNullVectors } from './node-api-fixes.js'
import type { DuckDBProcessAnswer, DuckDBProcessRequest } from './protocol.js'
import { readResult } from './read-result.js'

readNullVectors()
const idle = new IdleThreads()
idle.wait()

let instance: ChildInstance | undefined
const sessions = new Map<number, ChildSession>()

const DONE: Reply = { outcomes: [], status: undefined }

function requireInstance(): ChildInstance {
  assert(instance, 'the instance was not started')
  return instance
}

function requireSession(number: number): ChildSession {
  const session = sessions.get(number)
  assert(session, `no session ${number}`)
  return session
}

async function executeRequest(request: DuckDBProcessRequest): Promise<Reply> {
  switch (request.op) {
    case 'start':
      instance = await ChildInstance.create(request.settings)
      return DONE
    case 'open':
      sessions.set(request.session, await requireInstance().open(request.schema))
      return DONE
    case 'send':
      requireInstance().watch(request.sql)
      return requireSession(request.session).send(request)
    case 'close':
      requireSession(request.session).close()
      sessions.delete(request.session)
      return DONE
    case 'admin':
      return {
        outcomes: [readResult(await requireInstance().admin.run(request.sql))],
        status: undefined,
      }
    case 'renew':
      assert(sessions.size === 0, 'an instance is renewed while sessions are open')
      idle.wait()
      instance = await requireInstance().renewed(request.isForced)
      return DONE
  }
}

/** After this error the instance answers every statement with the same error. */
const INVALIDATED = /^FATAL Error|database has been invalidated/

/** An internal error invalidates the database if it occurs during execution, but not during parsing. */
async function isFatal(reply: Reply): Promise<boolean> {
  const last = reply.outcomes.at(-1)
  if (last?.kind !== 'error' || last.errorClass !== 'internal') return false
  if (INVALIDATED.test(last.message)) return true
  return requireInstance()
    .admin.run('SELECT 1')
    .then(
      () => false,
      (error: Error) => INVALIDATED.test(error.message),
    )
}

async function buildResponse(request: DuckDBProcessRequest): Promise<DuckDBProcessAnswer> {
  try {
    const reply = await executeRequest(request)
    return (await isFatal(reply)) ? { reply, fatal: true } : { reply }
  } catch (error) {
    return { failed: error instanceof Error ? error.message : String(error) }
  }
}

new Channel(process, {
  request: buildResponse,
  interrupt: (session: number) => sessions.get(session)?.interrupt(),
})

// exit() would wait for running statements, which nothing can interrupt once the parent is gone.
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'))
