import type { Failure, Reply } from '../../../../../src/core/outcome.js'
import type { Scope, Session, Target } from '../../../../../src/core/target.js'

let count = 0

/** Returns a new scope on each call. */
export function nextScope(): Scope {
  count += 1
  return { schema: `goldeneye_contract_${count}` }
}

/** How a fake endpoint rejects some statements. */
export interface RejectionStyle {
  readonly refuses: RegExp
  readonly failure: Omit<Failure, 'kind'>
  /** Whether it executes the statement despite the error. */
  readonly doesIt?: boolean
  /** Whether the session is lost afterward. */
  readonly endsSession?: boolean
}

/** Wraps a target so that it rejects some statements. */
export function withRejections(target: Target, manners: RejectionStyle): Target {
  const open: Target['open'] = async (node, scope) =>
    withRejectionsInSession(await target.open(node, scope), manners)
  return new Proxy(target, {
    get: (real, name) => {
      if (name === 'open') return open
      const member: unknown = Reflect.get(real, name)
      return typeof member === 'function' ? member.bind(real) : member
    },
  })
}

const GONE: Reply = {
  outcomes: [{ kind: 'unknown', reason: 'connection-lost', detail: 'the connection was closed' }],
  status: undefined,
}

function withRejectionsInSession(
  session: Session,
  { refuses, failure, doesIt, endsSession }: RejectionStyle,
) {
  let isOver = false
  return {
    cancel: () => session.cancel(),
    close: () => session.close(),
    send: async (...sent: Parameters<Session['send']>): Promise<Reply> => {
      if (isOver) return GONE
      if (!refuses.test(sent[0].sql)) return session.send(...sent)
      if (doesIt) await session.send(...sent)
      isOver = endsSession === true
      return { outcomes: [{ kind: 'error', ...failure }], status: 'I' }
    },
  }
}
