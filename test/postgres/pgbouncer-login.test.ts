import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { TLSSocket } from 'node:tls'
import { expect, onTestFinished, test } from 'vitest'
import { connectEndpoint } from '../../src/targets/postgres-protocol/connection/connect.js'
import { startServer } from '../unit/targets/lab-server.js'
import { makeCertificate } from './certificate.js'
import { PGBOUNCER, startPgBouncer } from './pgbouncer.js'

test.skipIf(!PGBOUNCER)(
  'the default channel_binding logs in to PgBouncer over TLS',
  async ({ skip }) => {
    const folder = mkdtempSync(join(tmpdir(), 'goldeneye-pgbouncer-login-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const certificate = makeCertificate(folder)
    if (!certificate) return skip('there is no openssl to make a certificate with')
    const users = join(folder, 'users.txt')
    writeFileSync(users, '"u" "s3cret"\n')
    // PgBouncer does not run as root.
    for (const path of [folder, certificate.keyPath]) chmodSync(path, 0o755)
    const port = await startPgBouncer(
      { ...(await startServer()), user: 'u' },
      `auth_type = scram-sha-256
auth_file = ${users}
client_tls_sslmode = require
client_tls_cert_file = ${certificate.certificatePath}
client_tls_key_file = ${certificate.keyPath}`,
    )
    const { socket } = await connectEndpoint({
      host: '127.0.0.1',
      port,
      user: 'u',
      password: 's3cret',
      database: 'db',
      sslMode: 'prefer',
      requireAuth: 'scram-sha-256',
    })
    socket.destroy()
    expect(socket).toBeInstanceOf(TLSSocket)
  },
)
