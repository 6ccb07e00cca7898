import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { type AddressInfo, connect as connectPlain } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createServer } from 'node:tls'
import { beforeAll, expect, onTestFinished, test } from 'vitest'
import type { ConnectionSettings } from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { asOwner } from './as-owner.js'
import { CERTIFIED_HOST, type Certificate, makeCertificate } from './certificate.js'
import { type Postgres, SEALED_USER } from './server.js'
import { openTarget, send } from './session.js'

const PASSWORD = 'pä$$ wörd'

/** Tests TLS and SCRAM-SHA-256 against a server that requires both for one user. */
export function secureConnections(postgres: Postgres): void {
  const { certificate } = postgres
  if (!certificate) {
    test.skip('TLS: there is no openssl to make a certificate with')
    return
  }
  const sslRootCert = certificate.certificatePath
  const sealed: ConnectionSettings = {
    ...postgres.settings,
    host: CERTIFIED_HOST,
    user: SEALED_USER,
    password: PASSWORD,
  }
  beforeAll(() => asOwner(postgres, `CREATE ROLE ${SEALED_USER} LOGIN PASSWORD '${PASSWORD}'`))
  const address = `${CERTIFIED_HOST}:${sealed.port}`

  /** Returns the connection's user and TLS state as the server sees them, or the connection error. */
  async function connect(settings: Partial<ConnectionSettings>): Promise<unknown> {
    try {
      const target = await openTarget(postgres, { endpoints: [{ ...sealed, ...settings }] })
      const session = await target.open('any', { schema: 'goldeneye_x' })
      const { outcomes } = await send(
        session,
        'SELECT current_user, ssl, version FROM pg_stat_ssl WHERE pid = pg_backend_pid()',
      )
      return outcomes[0]?.kind === 'rows' ? outcomes[0].rows[0]?.join(' ') : outcomes
    } catch (error) {
      return (error as Error).message
    }
  }

  test.each<Partial<ConnectionSettings>>([
    { sslMode: 'prefer' },
    { sslMode: 'require' },
    { sslMode: 'verify-ca', sslRootCert, host: '127.0.0.1' },
    { sslMode: 'verify-full', sslRootCert },
  ])('connects with sslmode $sslMode', async (settings) => {
    expect(await connect(settings)).toBe('sealed t TLSv1.3')
  })

  test('explains that the server requires TLS', async () => {
    expect(await connect({ sslMode: 'disable' })).toBe(`${address} requires TLS.`)
  })

  test('explains a wrong password', async () => {
    const refused = `${address} rejected the password for user "sealed".`
    expect(await connect({ sslMode: 'require', password: 'wrong' })).toBe(refused)
  })

  test('rejects an untrusted self-signed certificate', async () => {
    expect(await connect({ sslMode: 'verify-full' })).toMatch(
      /^The certificate of localhost:\d+ is not trusted: self-signed certificate\.$/,
    )
  })

  test('rejects a certificate from a different CA', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'goldeneye-certificate-'))
    onTestFinished(() => rmSync(directory, { recursive: true }))
    const other = makeCertificate(directory)?.certificatePath
    expect(await connect({ sslMode: 'verify-ca', sslRootCert: other })).toMatch(/is not trusted/)
  })

  test('rejects a certificate for a different host name', async () => {
    expect(await connect({ sslMode: 'verify-full', sslRootCert, host: '127.0.0.1' })).toMatch(
      /^The certificate of 127\.0\.0\.1:\d+ is not trusted: .*altnames/,
    )
  })

  test('cancels a statement in a TLS session', async () => {
    const target = await openTarget(postgres, { endpoints: [{ ...sealed, sslMode: 'require' }] })
    const session = await target.open('any', { schema: 'goldeneye_x' })
    const { outcomes } = await session.send(
      { sql: 'SELECT pg_sleep(30)', params: [], delivery: 'simple' },
      { timeoutMs: 50 },
    )
    expect(outcomes).toMatchObject([{ kind: 'unknown', detail: 'no answer in 50 ms; cancelled' }])
  })

  test.each([
    { protocols: ['postgresql'], expected: 'goldeneye f' },
    { protocols: ['http/1.1'], expected: /TLS handshake with \S+ failed: / },
  ])('direct TLS to a server that offers $protocols', async (one) => {
    const port = await startDirect(postgres, certificate, one.protocols)
    const { user } = postgres.settings
    const direct = { port, user, sslMode: 'verify-full', sslNegotiation: 'direct' } as const
    expect(await connect({ ...direct, sslRootCert })).toMatch(one.expected)
  })
}

/** Starts a proxy in front of PostgreSQL that accepts direct TLS, as PostgreSQL 17 does. */
async function startDirect(
  { settings }: Postgres,
  { certificatePath, keyPath }: Certificate,
  protocols: string[],
): Promise<number> {
  const [cert, key] = [certificatePath, keyPath].map((path) => readFileSync(path))
  const server = createServer({ cert, key, ALPNProtocols: protocols }, (secure) => {
    const plain = connectPlain(settings.port, settings.host)
    for (const one of [secure, plain]) one.on('error', () => undefined)
    secure.pipe(plain).pipe(secure)
  })
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => new Promise<void>((resolve) => void server.close(() => resolve())))
  return (server.address() as AddressInfo).port
}
