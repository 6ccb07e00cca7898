/** The child process of the duckdb target: one DuckDB instance and its sessions, driven by messages from the parent. */

import { assert } from '../../core/errors.js'
import type { Reply } from '../../core/outcome.js'
import { Channel } from '../processes/channel.js'
import { NativeMemory } from '../processes/native-memory.js'
import { ChildBatch } from './child-batch.js'
import { ChildInstance } from './child-instance.js'
import type { ChildSession } from './child-session.js'
import { IdleThreads } from './idle-threads.js'
import { readNullVectors } from './node-api-fixes.js'
import type {
  BatchRequest,
  DuckDBProcessCalls,
  DuckDBProcessRequest,
  ParentCalls,
  RequestFailure,
  StatementAnswer,
} from './protocol.js'
import { readResult } from './read-result.js'

readNullVectors()
const idle = new IdleThreads()
idle.wait()

let instance: ChildInstance | undefined
const sessions = new Map<number, ChildSession>()
const batches = new Map<number, ChildBatch>()
const memory = new NativeMemory()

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
      if (request.directory !== undefined) process.chdir(request.directory)
      instance = await ChildInstance.create(request.settings)
      return DONE
    case 'stop':
      for (const session of sessions.values()) session.close()
      sessions.clear()
      requireInstance().close()
      instance = undefined
      idle.wait()
      memory.collectIfDue()
      return DONE
    case 'open':
      sessions.set(request.session, await requireInstance().open(request.schema))
      return DONE
    case 'close':
      requireSession(request.session).close()
      sessions.delete(request.session)
      return DONE
    case 'admin':
    case 'read': {
      const connection = requireInstance()[request.op === 'read' ? 'reader' : 'admin']
      return { outcomes: [readResult(await connection.run(request.sql))], status: undefined }
    }
    case 'renew':
      assert(sessions.size === 0, 'an instance is renewed while sessions are open')
      idle.wait()
      instance = await requireInstance().renewed(request.isForced)
      memory.collectIfDue()
      return DONE
  }
}

async function executeBatch({ id, statements }: BatchRequest): Promise<StatementAnswer> {
  const batch = new ChildBatch(statements, requireInstance(), requireSession)
  batches.set(id, batch)
  try {
    return await batch.run((answer) => channel.deliver('answered', { ...answer, id }))
  } finally {
    batches.delete(id)
  }
}

function toFailure(error: unknown): RequestFailure {
  return { failed: error instanceof Error ? error.message : String(error) }
}

const calls: DuckDBProcessCalls = {
  request: (request) => executeRequest(request).then((reply) => ({ reply }), toFailure),
  send: (batch) => executeBatch(batch).catch(toFailure),
  interrupt: ({ id, index }) => batches.get(id)?.interrupt(index),
}
const channel = new Channel<ParentCalls>(process, calls)

// exit() would wait for running statements, which nothing can interrupt once the parent is gone.
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'))
