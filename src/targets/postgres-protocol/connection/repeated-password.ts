import type { Outcome } from '../../../model/outcome.js'
import { withoutSecret } from '../../../model/secret.js'
import type { ConnectionSettings } from '../settings/connection-settings.js'
import type { WireReply, WireStatement } from './script.js'

/**
 * Redacts the password if the server echoes it in an error or notice. Text that comes from the
 * statement itself is kept.
 */
export function withoutPassword(
  reply: WireReply,
  { text, parameters }: WireStatement,
  { password, user, database, host }: ConnectionSettings,
): WireReply {
  if (!password) return reply
  const said = () => [text, user, database, host, ...parameters.map(({ text }) => text ?? '')]
  const clean = (words: string) =>
    words.includes(password) ? withoutSecret(words, password, said()) : words
  return {
    ...reply,
    outcomes: reply.outcomes.map((outcome) => withCleanWords(outcome, clean)),
    notices: reply.notices?.map((one) => ({ ...one, message: clean(one.message) })),
  }
}

function withCleanWords(outcome: Outcome, clean: (words: string) => string): Outcome {
  switch (outcome.kind) {
    case 'error':
      return { ...outcome, message: clean(outcome.message) }
    case 'unknown':
      return { ...outcome, detail: clean(outcome.detail) }
    default:
      return outcome
  }
}
