import type { Session, Target } from '../core/target.js'
import { wrapWithOverrides } from '../core/wrap.js'

/** Wraps a target so that each session it opens has the overrides that `change` returns. */
export function overrideTargetSessions(
  target: Target,
  change: (session: Session) => Partial<Session>,
): Target {
  return wrapWithOverrides(target, {
    open: async (...where) => {
      const session = await target.open(...where)
      // The changed session may send statements of its own, which a batch would overtake.
      return wrapWithOverrides(session, { ...change(session), announce: undefined })
    },
  })
}
