import { setTimeout as pause } from 'node:timers/promises'
import type { WireMessage } from '../wire/server/frame-reader.js'
import { completed, formOf, isError, isRow, ready, tagOf } from '../wire/server/messages.js'
import { type Interceptor, ofRequests, type ProxyMutant, pass } from './proxy/fault.js'
import { type ClientRequest, onlyStatement, type ProxiedConnection } from './proxy/requests.js'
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

/** Mutants that affect small concurrent writes. */
export const BURSTS = {
  'group-half-committed': ofWrites(
    'of the writes that come together only the first half is there, and all are acknowledged',
    () => {
      const together = groups()
      return async (asked, talk) => {
        const { group, at } = await together()
        return doneOrUndone(asked, talk, () => at > 0 && at >= group.size / 2)
      }
    },
  ),
  'count-of-another-write': ofMixedAnswers(
    "a write is now and then answered with the count of another session's write",
    (_, answer) => (countIn(answer) === undefined || answer.some(isRow) ? undefined : 'no rows'),
    (right, other) => withCount(right, countIn(other) ?? ''),
  ),
  'returning-of-another-write': ofMixedAnswers(
    "RETURNING now and then gives the rows of another session's write",
    ({ frames }, answer) => {
      const row = answer.find(isRow)
      return row && `${frames.map(formOf).join(' ')} ${row.body.readInt16BE(0)}`
    },
    (right, other) => {
      const rows = other.filter(isRow)
      const first = right.findIndex(isRow)
      const mixed = right.flatMap((frame, at) =>
        !isRow(frame) ? [frame] : at === first ? rows : [],
      )
      return withCount(mixed, String(rows.length))
    },
  ),
  'refused-write-undoes-others': ofWrites(
    'a write that is refused undoes those that came together with it and are acknowledged',
    () => {
      const together = groups()
      return async (asked, talk) => {
        const { group } = await together()
        const answer = group.last.then(async () => {
          const frames = await doneOrUndone(asked, talk, () => group.isRefused)
          group.isRefused ||= frames.some(isError)
          return frames
        })
        group.last = answer.catch(() => undefined)
        return answer
      }
    },
  ),
  'write-lost': ofWrites(
    'a write outside of a transaction is now and then acknowledged and lost',
    () => (asked, talk) => doneOrUndone(asked, talk, () => true),
    WRONG_EVERY,
  ),
  'write-done-twice': ofWrites(
    'a write outside of a transaction is now and then done twice',
    () => async (asked, talk) => {
      const answer = await pass(asked, talk)
      if (!answer.some(isError)) await pass(asked, talk)
      return answer
    },
    WRONG_EVERY,
  ),
}

/** Defines a mutant that affects single writes outside a transaction: one in `every` per session. */
function ofWrites(summary: string, fault: () => Interceptor, every = 1): ProxyMutant {
  return ofRequests(summary, () => {
    const answer = fault()
    return () => {
      let count = 0
      return (asked, talk) => {
        const isWrite = talk.status === 'I' && CHANGES_ROWS.test(onlyStatement(asked) ?? '')
        if (isWrite) count += 1
        return (isWrite && count % every === 0 ? answer : pass)(asked, talk)
      }
    }
  })
}

/** Returns the server's real response, but rolls the write back if `isUndone` returns true. */
async function doneOrUndone(
  { frames }: ClientRequest,
  talk: ProxiedConnection,
  isUndone: () => boolean,
): Promise<readonly WireMessage[]> {
  await talk.ask('BEGIN')
  const answer = await talk.exchange(frames)
  await talk.ask(answer.some(isError) || isUndone() ? 'ROLLBACK' : 'COMMIT')
  return [...answer.slice(0, -1), ready(talk.status)]
}

/**
 * Returns a function that adds a write to the open group, or opens one. It resolves with the
 * write's index once the group closes.
 */
function groups(): () => Promise<{ readonly group: Group; readonly at: number }> {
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
function ofMixedAnswers(
  summary: string,
  formOfAnswer: (asked: ClientRequest, answer: readonly WireMessage[]) => string | undefined,
  mix: (right: readonly WireMessage[], other: readonly WireMessage[]) => readonly WireMessage[],
): ProxyMutant {
  return ofWrites(summary, () => {
    const answers = new Map<
      string,
      { readonly by: ProxiedConnection; readonly answer: readonly WireMessage[] }
    >()
    return async (asked, talk) => {
      const answer = await pass(asked, talk)
      const form = formOfAnswer(asked, answer)
      if (form === undefined) return answer
      const other = answers.get(form)
      answers.set(form, { by: talk, answer })
      return other && other.by !== talk ? mix(answer, other.answer) : answer
    }
  })
}

const COUNT = /\d+$/

function countIn(answer: readonly WireMessage[]): string | undefined {
  return answer.flatMap((frame) => COUNT.exec(tagOf(frame) ?? '') ?? [])[0]
}

function withCount(answer: readonly WireMessage[], count: string): readonly WireMessage[] {
  return answer.map((frame) => {
    const tag = tagOf(frame)
    return tag === undefined ? frame : completed(tag.replace(COUNT, count))
  })
}
