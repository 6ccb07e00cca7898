import { expect, test } from 'vitest'
import { toStoredConnectFailure } from '../../../../src/core/compat/connect-failures.js'
import { connectFailureToOutcome } from '../../../../src/targets/postgres-protocol/connection/connect-outcome.js'
import * as explain from '../../../../src/targets/postgres-protocol/connection/explain.js'
import type { ConnectionSettings } from '../../../../src/targets/postgres-protocol/settings/connection-settings.js'

const AT = {
  host: 'h',
  port: 1,
  user: 'u',
  database: 'd',
  sslMode: 'require',
} as ConnectionSettings
const rejected = (message: string) => explain.buildLoginFailure(AT, { message })

test.each([
  ['The host of h:1 is not known.', explain.buildUnreachableFailure(AT, 'ENOTFOUND')],
  [
    'The server on h:1 ends when a client connects: it closed the connection, and now nothing listens there.',
    explain.buildExitedOnConnectFailure(AT),
  ],
  [
    'h:1 is not a PostgreSQL server: its answer is not of the protocol.',
    explain.buildNotPostgresFailure(AT, 'hello'),
  ],
  ['h:1 does not offer TLS, and sslmode=require demands it.', explain.buildNoTlsFailure(AT)],
  [
    'h:1 offers TLS, and then there is none: x.',
    explain.buildTlsHandshakeFailure(AT, { message: 'x' }),
  ],
  ['h:1 wants TLS from the first byte.', explain.buildDirectTlsFailure(AT)],
  ['h:1 demands TLS.', rejected('SSL required')],
  ['h:1 asks for a certificate of the client, and there is none.', rejected('client certificate')],
  [
    'h:1 asks for a way to log in, which goldeneye does not speak.',
    explain.buildUnsupportedAuthFailure(AT, 99),
  ],
  ['h:1 refuses the password of user "u".', rejected('password authentication failed')],
  ['h:1 asks for a password of user "u", and none was given.', rejected('no password')],
  [
    'The pg_hba.conf of h:1 has no line that lets user "u" into database "d" from here with TLS.',
    rejected('no pg_hba.conf entry'),
  ],
  ['no answer to the login', explain.buildLoginDeadlineFailure(AT)],
])('a failed login keeps its released match key: %s', (stored, failure) => {
  const outcome = connectFailureToOutcome(failure)
  expect(outcome.kind === 'unknown' && toStoredConnectFailure(outcome.detail)).toBe(stored)
})
