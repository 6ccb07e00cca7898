import type { Session, Target } from '../model/target.js'
import { wrap } from '../model/wrap.js'

/** Returns a target whose sessions have the members that `change` returns in place of their own. */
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
