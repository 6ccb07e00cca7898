import type { Logger } from 'pino'
import type { NodeControl } from '../../core/node-control.js'
import type { Outcome, Reply } from '../../core/outcome.js'
import type { Scope, Session, Target } from '../../core/target.js'
import { wrapWithOverrides } from '../../core/wrap.js'
import type { PendingOperations } from './pending-operations.js'

/**
 * Logs a target's connections, statements, retries and fault commands. Parameters, rows and the
 * server's messages are never logged, and neither is the text of a fault command.
 */
export function logTarget(target: Target, log: Logger, pending: PendingOperations): Target {
  let connections = 0
  let failedResets = 0
  const trackInScope = <T>(name: string, { schema }: Scope, act: () => Promise<T>, more = {}) =>
    pending.track({ log, name, fields: { schema, ...more } }, act)
  const logNextConnection = ({ schema }: Scope): Logger => {
    connections += 1
    return log.child({ connection: connections, schema })
  }
  const { attempt, control, lake } = target
  return wrapWithOverrides(target, {
    // A target that is unreachable is retried by resetting it again.
    reset: async (...given) => {
      const retry = failedResets > 0 ? { retry: failedResets } : {}
      failedResets += 1
      await trackInScope('setup', given[0], () => target.reset(...given), retry)
      if ('retry' in retry) log.info(retry, 'setup: the target is reachable again')
      failedResets = 0
    },
    state: (...given) =>
      trackInScope(given[1]?.tables ? 'tables' : 'state', given[0], () => target.state(...given)),
    clean: (...given) => trackInScope('cleanup', given[0], () => target.clean(...given)),
    open: async (...given) => {
      const [node, scope] = given
      const operation = { log: logNextConnection(scope), name: 'connect', fields: { node } }
      const open = () => target.open(...given)
      const session = await pending.track(operation, open, ({ node }) => ({ address: node }))
      return logSession(session, operation.log, pending)
    },
    ...(attempt && {
      attempt: async (...given) => {
        const [node, scope] = given
        const operation = { log: logNextConnection(scope), name: 'connect', fields: { node } }
        const made = await pending.track(
          operation,
          () => attempt.call(target, ...given),
          (result) => (result.kind === 'open' ? {} : { refused: describeOutcome(result.outcome) }),
        )
        if (made.kind !== 'open') return made
        return { ...made, session: logSession(made.session, operation.log, pending) }
      },
    }),
    ...(lake && {
      lake: {
        ...lake,
        storage: lake.storage && logControl(lake.storage, log, pending),
        audit: (...given) => trackInScope('snapshots', given[0], () => lake.audit(...given)),
      },
    }),
    ...(control && { control: logControl(control, log, pending) }),
  })
}

function logSession(session: Session, log: Logger, pending: PendingOperations): Session {
  return wrapWithOverrides(session, {
    send: async (statement, limits) => {
      const fields = { sql: statement.sql }
      const send = () => session.send(statement, limits)
      const reply = await pending.track({ log, name: 'statement', fields }, send, describeReply)
      const lost = reply.outcomes.find((one) => one.kind === 'unknown' && one.isSent !== false)
      if (lost) log.warn({ ...fields, result: describeOutcome(lost) }, 'statement: no response')
      return reply
    },
    cancel: () => pending.track({ log, name: 'cancel', fields: {} }, () => session.cancel()),
    close: () => pending.track({ log, name: 'disconnect', fields: {} }, () => session.close()),
  })
}

function logControl(control: NodeControl, log: Logger, pending: PendingOperations): NodeControl {
  return wrapWithOverrides(control, {
    act: async (...given) => {
      const [action, node] = given
      const fields = { action, node }
      log.info(fields, 'fault command: running')
      await pending.track({ log, name: 'fault command', fields }, () => control.act(...given))
    },
    isReady: (node) =>
      pending.track(
        { log, name: 'readiness check', fields: { node } },
        () => control.isReady(node),
        (isReady) => ({ node, result: isReady ? 'ready' : 'not ready' }),
      ),
    whyUnhealthy: () =>
      pending.track(
        { log, name: 'health check', fields: {} },
        () => control.whyUnhealthy(),
        (reason) => ({ result: reason ?? 'healthy' }),
      ),
  })
}

function describeReply({ outcomes, status }: Reply): object {
  return { result: outcomes.map(describeOutcome).join(', '), status }
}

function describeOutcome(outcome: Outcome): string {
  switch (outcome.kind) {
    case 'rows':
      return `${outcome.rows.length} rows`
    case 'error':
      return `error ${outcome.sqlstate ?? outcome.errorClass}`
    case 'unknown':
      return outcome.isCut ? 'abandoned, because the run ended' : outcome.reason
    default:
      return outcome.kind
  }
}
