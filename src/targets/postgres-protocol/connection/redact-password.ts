import type { Outcome } from '../../../core/outcome.js'
import { maskEchoedSecret } from '../../../core/secret.js'
import type { ConnectionSettings } from '../settings/connection-settings.js'
import type { WireReply, WireStatement } from './message-batch.js'

/**
 * Redacts the password if the server echoes it in an error or notice. Text that comes from the
 * statement itself is kept.
 */
export function redactPassword(
  reply: WireReply,
  { text, parameters }: WireStatement,
  { password, user, database, host }: ConnectionSettings,
): WireReply {
  if (!password) return reply
  const knownTexts = () => [text, user, database, host, ...parameters.map(({ text }) => text ?? '')]
  const clean = (words: string) =>
    words.includes(password) ? maskEchoedSecret(words, password, knownTexts()) : words
  return {
    ...reply,
    outcomes: reply.outcomes.map((outcome) => redactOutcome(outcome, clean)),
    notices: reply.notices?.map((one) => ({ ...one, message: clean(one.message) })),
  }
}

function redactOutcome(outcome: Outcome, clean: (words: string) => string): Outcome {
  switch (outcome.kind) {
    case 'error':
      return { ...outcome, message: clean(outcome.message) }
    case 'unknown':
      return { ...outcome, detail: clean(outcome.detail) }
    default:
      return outcome
  }
}
