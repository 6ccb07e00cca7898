import type { Session, Target } from '../model/target.js'
import { wrap } from '../model/wrap.js'

/** Wraps a target so that each session it opens has the overrides that `change` returns. */
export function withSessions(
  target: Target,
  change: (session: Session) => Partial<Session>,
): Target {
  return wrap(target, {
    open: async (...where) => {
      const session = await target.open(...where)
      return wrap(session, change(session))
    },
  })
}
