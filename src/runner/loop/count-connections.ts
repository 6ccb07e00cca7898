import { nextScope } from '../../config/surroundings.js'
import type { Session, Target } from '../../core/target.js'

const LOGINS_AT_ONCE = 10

/**
 * Returns how many of the wanted connections a server accepts at the same time. It logs in until the
 * first refusal, and then closes them all. A target without connections accepts any number.
 */
export async function countConnections(target: Target, wanted: number): Promise<number> {
  const { attempt } = target
  if (!attempt) return wanted
  const scope = nextScope()
  const sessions: Session[] = []
  try {
    for (let isFull = false; !isFull && sessions.length < wanted;) {
      const length = Math.min(LOGINS_AT_ONCE, wanted - sessions.length)
      const made = await Promise.all(
        Array.from({ length }, () => attempt.call(target, 'leader', scope, () => undefined)),
      )
      sessions.push(...made.flatMap((one) => (one.kind === 'open' ? one.session : [])))
      isFull = made.some(({ kind }) => kind === 'refused')
    }
    return sessions.length
  } finally {
    await Promise.all(sessions.map((session) => session.close()))
  }
}
