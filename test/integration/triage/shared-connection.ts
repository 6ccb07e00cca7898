import type { Session, Target } from '../../../src/core/target.js'
import { type Lie, mistakenTarget } from '../../unit/runner/lying-target.js'

export const ANY_TAG: Lie = (_sql, outcome) =>
  outcome.kind === 'done' ? { ...outcome, tag: undefined } : undefined

/** Simulates a server with one DuckDB connection for all clients. Like many such servers, it may always report an idle status. */
export function withOneConnection(target: Target, isAlwaysIdle: boolean): Target {
  const byScope = new Map<string, Promise<Session>>()
  const open: Target['open'] = async (node, scope) => {
    byScope.set(scope.schema, byScope.get(scope.schema) ?? target.open(node, scope))
    const session = await (byScope.get(scope.schema) as Promise<Session>)
    const send: Session['send'] = async (...sent) => {
      const reply = await session.send(...sent)
      return isAlwaysIdle ? { ...reply, status: 'I' } : reply
    }
    const close = async () => {
      if (byScope.delete(scope.schema)) await session.close()
    }
    return { send, cancel: () => session.cancel(), close }
  }
  return { ...mistakenTarget(target, (sql) => sql), open }
}
