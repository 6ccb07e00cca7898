import type { Outcome } from '../../../core/outcome.js'
import { maskEchoedSecret } from '../../../core/secret.js'
import {
  type ConnectionSettings,
  formatLogin,
  listEndpointSecrets,
} from '../settings/connection-settings.js'
import type { WireReply, WireStatement } from './message-batch.js'

/** Masks the endpoint's secrets in a message from the server. Ordinary words from `sentTexts` are kept. */
export function maskEchoes(
  message: string,
  settings: ConnectionSettings,
  sentTexts: readonly string[] = [],
): string {
  const known = [...sentTexts, ...Object.values(formatLogin(settings)), settings.host]
  return listEndpointSecrets(settings).reduce(
    (left, secret) => maskEchoedSecret(left, secret, known),
    message,
  )
}

/** Masks the secrets that the server echoes in an error or notice. */
export function redactEchoes(
  reply: WireReply,
  { text, parameters }: WireStatement,
  settings: ConnectionSettings,
): WireReply {
  const clean = (words: string) =>
    maskEchoes(words, settings, [text, ...parameters.map(({ text }) => text ?? '')])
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
