import {
  type Client,
  isSuccess,
  type Reply,
  type Request,
  type Statement,
  statement,
} from '../../../src/building-blocks.js'

export type { Client }
export type ClientRoutine<T> = Generator<Request, T, Reply>

export function* waitMilliseconds(ms: number): ClientRoutine<void> {
  if (ms > 0) yield { kind: 'wait', ms }
}

/** Makes one connection attempt, which is recorded. Returns false if it fails. */
function* openConnection(): ClientRoutine<boolean> {
  return isDone(yield { kind: 'open' })
}

/** Sends a statement that should succeed. A failure throws, which ends the work of this connection. */
export function* sendOrThrow(what: string | Statement): ClientRoutine<Reply> {
  const sent = typeof what === 'string' ? statement(what, { expect: 'ok' }) : what
  const reply = yield { kind: 'send', statement: sent }
  if (!isDone(reply)) throw new StatementFailed()
  return reply
}

/** Sends a query with a note that says what it checks, so that an oracle can judge the result. */
export function* sendCheckedQuery(
  about: string,
  what: string | Statement,
  row?: readonly (string | null)[],
): ClientRoutine<Reply> {
  yield { kind: 'note', note: { kind: 'asks', about, row } }
  return yield* sendOrThrow(what)
}

/** Runs `work` in a new connection, and closes it afterwards. Returns false if the work did not complete. */
export function* withConnection(work: () => ClientRoutine<unknown>): ClientRoutine<boolean> {
  if (!(yield* openConnection())) return false
  let isWhole = true
  try {
    yield* work()
  } catch (error) {
    if (!(error instanceof StatementFailed)) throw error
    isWhole = false
  }
  yield { kind: 'close' }
  return isWhole
}

export function* runRoutineUntil(
  isOver: () => boolean,
  work: ClientRoutine<unknown>,
): ClientRoutine<void> {
  for (let next = work.next(NOTHING); !next.done; next = work.next(yield next.value))
    if (isOver()) return
}

const NOTHING: Reply = { outcomes: [], status: undefined }

export function isDone({ outcomes }: Reply): boolean {
  return outcomes.every(isSuccess)
}

/** Aborts the work of a connection from any depth. The failed reply is already recorded. */
class StatementFailed extends Error {
  override readonly name = 'Refused'
}
