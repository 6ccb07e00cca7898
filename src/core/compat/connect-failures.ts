import { applyRules, type Rule } from './wording.js'

/** The current wording, then the stored one. */
const RULES: readonly Rule[] = [
  [/^(The host of \S+) cannot be resolved/, '$1 is not known'],
  [/^TLS handshake with (\S+) failed:/, '$1 offers TLS, and then there is none:'],
  [/(sslmode=\S+) requires it/, '$1 demands it'],
  [/^(\S+) requires TLS/, '$1 demands TLS'],
  [
    /has no entry for user (".*?") and database (".*?") from this host/,
    'has no line that lets user $1 into database $2 from here',
  ],
  [/requests (.*?), which (require_auth=\S+) does not allow/, 'wants $1 where $2 was asked for'],
  [/does not match (target_session_attrs=[\w-]+)/, 'is not what $1 asks for'],
  [
    'exited when a client connected, and is no longer listening',
    'ends when a client connects: it closed the connection, and now nothing listens there',
  ],
  ['it sent an invalid response', 'its answer is not of the protocol'],
  ['requires direct TLS negotiation', 'wants TLS from the first byte'],
  [
    'requires a client certificate, but none was provided',
    'asks for a certificate of the client, and there is none',
  ],
  ['which goldeneye does not support', 'which goldeneye does not speak'],
  ['an unknown authentication method', 'a way to log in'],
  ['rejected the password for user', 'refuses the password of user'],
  ['requires a password for user', 'asks for a password of user'],
  [
    'does not offer channel binding, but channel_binding=require is set',
    'does not bind the password to the connection, which channel_binding=require asks for',
  ],
  ['accepted the login, but the first query failed', 'accepts the login and then does not answer'],
  ['No node accepts writes', 'No node takes writes'],
]

/** Restores the released wording of a connection error, which is part of a failed login's match key. */
export function toStoredConnectFailure(message: string): string {
  return applyRules(message, RULES)
}
