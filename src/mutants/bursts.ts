import { setTimeout as pause } from 'node:timers/promises'
import type { WireMessage } from '../wire/server/frame-reader.js'
import {
  buildCommandComplete,
  buildErrorResponse,
  buildReadyForQuery,
  getResponseShapeKey,
  isError,
  isRow,
  readCommandTag,
} from '../wire/server/messages.js'
import { defineRequestMutant, type Interceptor, type ProxyMutant, pass } from './proxy/fault.js'
import { type ClientRequest, getSingleStatement, type ProxiedConnection } from './proxy/requests.js'
import { CHANGES_ROWS } from './shapes.js'

/** Writes from different sessions that arrived at nearly the same time, as in a group commit. */
interface Group {
  size: number
  readonly isComplete: Promise<unknown>
  isRefused: boolean
  /** Resolves when the group's earlier writes have finished. */
  last: Promise<unknown>
}

/** How long a server waits for more writes to commit together. */
const GROUP_MS = 5
/** One in this many of a session's writes goes wrong. It is prime, so that every kind of write gets hit. */
const WRONG_EVERY = 7

const DISK_ERROR = {
  severity: 'ERROR',
  sqlstate: '58030',
  message: 'IO Error: Could not write file',
} as const

/** Mutants that affect small concurrent writes. */
export const BURSTS = {
  'group-half-committed': writeMutant(
    'only the first half of a group of concurrent writes is applied, but all are acknowledged',
    () => {
      const joinGroup = createGrouper()
      return async (request, connection) => {
        const { group, at } = await joinGroup()
        return executeAndMaybeUndo(request, connection, () => at > 0 && at >= group.size / 2)
      }
    },
  ),
  'count-of-another-write': defineMixedResponseMutant(
    "a write occasionally returns the row count of another session's write",
    (_, answer) => (countIn(answer) === undefined || answer.some(isRow) ? undefined : 'no rows'),
    (right, other) => replaceTagRowCount(right, countIn(other) ?? ''),
  ),
  'returning-of-another-write': defineMixedResponseMutant(
    "RETURNING occasionally returns the rows of another session's write",
    ({ frames }, answer) => {
      const row = answer.find(isRow)
      return row && `${frames.map(getResponseShapeKey).join(' ')} ${row.body.readInt16BE(0)}`
    },
    (right, other) => {
      const rows = other.filter(isRow)
      const first = right.findIndex(isRow)
      const mixed = right.flatMap((frame, at) =>
        !isRow(frame) ? [frame] : at === first ? rows : [],
      )
      return replaceTagRowCount(mixed, String(rows.length))
    },
  ),
  'refused-write-undoes-others': writeMutant(
    'a rejected write undoes the acknowledged writes in its group',
    () => {
      const joinGroup = createGrouper()
      return async (request, connection) => {
        const { group } = await joinGroup()
        const answer = group.last.then(async () => {
          const frames = await executeAndMaybeUndo(request, connection, () => group.isRefused)
          group.isRefused ||= frames.some(isError)
          return frames
        })
        group.last = answer.catch(() => undefined)
        return answer
      }
    },
  ),
  'write-lost': writeMutant(
    'a write outside of a transaction is occasionally acknowledged but lost',
    () => (request, connection) => executeAndMaybeUndo(request, connection, () => true),
    WRONG_EVERY,
  ),
  'write-fails': writeMutant(
    'a write outside of a transaction occasionally fails with an I/O error',
    () =>
      async (_, { status }) => [buildErrorResponse(DISK_ERROR), buildReadyForQuery(status)],
    WRONG_EVERY,
  ),
  'write-done-twice': writeMutant(
    'a write outside of a transaction is occasionally applied twice',
    () => async (request, connection) => {
      const answer = await pass(request, connection)
      if (!answer.some(isError)) await pass(request, connection)
      return answer
    },
    WRONG_EVERY,
  ),
}

/** Defines a mutant that affects single writes outside a transaction: one in `every` per session. */
function writeMutant(summary: string, fault: () => Interceptor, every = 1): ProxyMutant {
  return defineRequestMutant(summary, () => {
    const answer = fault()
    return () => {
      let count = 0
      return (request, connection) => {
        const isWrite =
          connection.status === 'I' && CHANGES_ROWS.test(getSingleStatement(request) ?? '')
        if (isWrite) count += 1
        return (isWrite && count % every === 0 ? answer : pass)(request, connection)
      }
    }
  })
}

/** Returns the server's real response, but rolls the write back if `isUndone` returns true. */
async function executeAndMaybeUndo(
  { frames }: ClientRequest,
  connection: ProxiedConnection,
  isUndone: () => boolean,
): Promise<readonly WireMessage[]> {
  await connection.ask('BEGIN')
  const answer = await connection.exchange(frames)
  await connection.ask(answer.some(isError) || isUndone() ? 'ROLLBACK' : 'COMMIT')
  return [...answer.slice(0, -1), buildReadyForQuery(connection.status)]
}

/**
 * Returns a function that adds a write to the open group, or opens one. It resolves with the
 * write's index once the group closes.
 */
function createGrouper(): () => Promise<{ readonly group: Group; readonly at: number }> {
  let open: Group | undefined
  return async () => {
    const group = open ?? {
      size: 0,
      isComplete: pause(GROUP_MS).then(() => {
        open = undefined
      }),
      isRefused: false,
      last: Promise.resolve(),
    }
    open = group
    const at = group.size
    group.size += 1
    await group.isComplete
    return { group, at }
  }
}

/**
 * Defines a mutant that mixes each response with the last response of the same shape sent to
 * another session.
 */
function defineMixedResponseMutant(
  summary: string,
  formOfAnswer: (request: ClientRequest, answer: readonly WireMessage[]) => string | undefined,
  mix: (right: readonly WireMessage[], other: readonly WireMessage[]) => readonly WireMessage[],
): ProxyMutant {
  return writeMutant(summary, () => {
    const answers = new Map<
      string,
      { readonly by: ProxiedConnection; readonly answer: readonly WireMessage[] }
    >()
    return async (request, connection) => {
      const answer = await pass(request, connection)
      const form = formOfAnswer(request, answer)
      if (form === undefined) return answer
      const other = answers.get(form)
      answers.set(form, { by: connection, answer })
      return other && other.by !== connection ? mix(answer, other.answer) : answer
    }
  })
}

const COUNT = /(?<!\d)\d+$/

function countIn(answer: readonly WireMessage[]): string | undefined {
  return answer.flatMap((frame) => COUNT.exec(readCommandTag(frame) ?? '') ?? [])[0]
}

function replaceTagRowCount(answer: readonly WireMessage[], count: string): readonly WireMessage[] {
  return answer.map((frame) => {
    const tag = readCommandTag(frame)
    return tag === undefined ? frame : buildCommandComplete(tag.replace(COUNT, count))
  })
}
