import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { quoteIdentifier } from '../../src/sql/identifiers.js'
import { PgLink } from '../../src/targets/postgres-protocol/pg-link.js'
import { parsePgUrl } from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { asOwner } from './as-owner.js'
import { makeCertificate } from './certificate.js'
import { findPsql, REFUSED } from './psql.js'
import { scramVerifier } from './scram-verifier.js'
import { type Postgres, startPostgres } from './server.js'

/** Describes the connection as the server sees it. */
const SEEN = `SELECT concat_ws(' ', current_user, CASE WHEN ssl THEN 'TLS' ELSE 'plain' END,
  CASE WHEN inet_server_addr() IS NULL THEN 'socket' END,
  nullif(current_setting('work_mem'), '4MB'),
  substring(current_setting('application_name') from '^me$'))
  FROM pg_stat_ssl WHERE pid = pg_backend_pid()`

const PASSWORD = 'a+b %c:d\\e'

/** A high SCRAM iteration count. The default is 4096, and some clients enforce a maximum. */
const ITERATIONS = 150_000

const LIMITS = { timeoutMs: 20_000, cancelGraceMs: 1000, expects: [] }

interface Way {
  /** Placeholders such as `{port}` and `{home}` are filled in once the server is running. */
  readonly url: string
  readonly environment?: Readonly<Record<string, string>>
  readonly sees: string
  /** The first psql major version that supports the parameter. */
  readonly psql?: number
}

const H = '127.0.0.1'
const TO = `postgres://goldeneye@${H}:{port}/postgres`
const SEALED = `postgres://sealed@${H}:{port}/postgres`
const CERTIFIED = `postgres://certified@${H}:{port}/postgres`
const TLS = 'goldeneye TLS'
const PLAIN = 'goldeneye plain'
const SOCKET = 'goldeneye plain socket'

const WAYS: readonly Way[] = [
  { url: TO, sees: TLS },
  { url: `${TO}?sslmode=disable`, sees: PLAIN },
  { url: `${TO}?sslmode=allow`, sees: PLAIN },
  { url: `${TO}?ssl=true`, sees: TLS },
  { url: TO, environment: { PGSSLMODE: 'disable' }, sees: PLAIN },
  { url: `postgres://plainly@${H}:{port}/postgres`, sees: 'plainly plain' },
  { url: `postgres://plainly@${H}:{port}/postgres?sslmode=require`, sees: REFUSED },

  { url: 'postgres://goldeneye@{socket}:{port}/postgres', sees: SOCKET },
  { url: 'postgres://goldeneye@/postgres?host={directory}&port={port}', sees: SOCKET },
  {
    url: 'postgres://goldeneye@:{port}/postgres',
    environment: { PGHOST: '{directory}' },
    sees: SOCKET,
  },
  { url: 'postgres://goldeneye@{socket}:{port}/postgres?sslmode=require', sees: SOCKET },
  { url: `postgres://goldeneye@db.invalid:{port}/postgres?hostaddr=${H}`, sees: TLS },
  { url: `postgres://goldeneye@/postgres?hostaddr=${H}&port={port}`, sees: TLS },
  { url: `${TO}?port={port},{port}&host=${H},${H}`, sees: TLS },
  { url: `${TO}?port={port},{port}`, sees: REFUSED },
  { url: `${TO}?hostaddr=localhost`, sees: REFUSED },

  { url: `${TO}?target_session_attrs=primary`, sees: TLS },
  { url: `${TO}?target_session_attrs=prefer-standby`, sees: TLS },
  { url: `${TO}?target_session_attrs=read-only`, sees: REFUSED },
  { url: `${TO}?target_session_attrs=master`, sees: REFUSED },

  { url: 'postgres:///?service=here', sees: TLS },
  { url: 'postgres:///?service=here&sslmode=disable', sees: PLAIN },
  { url: 'postgres://', environment: { PGSERVICE: 'here', PGPORT: '1' }, sees: TLS },
  {
    url: 'postgres:///?service=there',
    environment: { PGSERVICEFILE: '{home}/other.conf' },
    sees: `${PLAIN} 5MB`,
  },
  { url: 'postgres:///?service=nowhere', sees: REFUSED },
  { url: 'postgres:///?service=misspelled', sees: REFUSED },

  { url: `${TO}?sslmod=verify-full`, sees: REFUSED },
  { url: `${TO}?sslmode=maybe`, sees: REFUSED },
  { url: `${TO}?options=-c%20work_mem%3D6MB&application_name=me`, sees: `${TLS} 6MB me` },
  { url: TO, environment: { PGOPTIONS: '-c work_mem=7MB' }, sees: `${TLS} 7MB` },

  { url: `postgres://${H}:{port}/postgres`, sees: `${userInfo().username} TLS` },

  { url: SEALED, sees: REFUSED },
  { url: `${SEALED}?password=a+b%20%25c:d%5Ce`, sees: 'sealed TLS' },
  { url: `postgres://sealed:a+b%20%25c:d%5Ce@${H}:{port}/postgres`, sees: 'sealed TLS' },
  { url: SEALED, environment: { PGPASSWORD: PASSWORD }, sees: 'sealed TLS' },
  { url: SEALED, environment: { PGPASSFILE: '{home}/own' }, sees: 'sealed TLS' },
  { url: SEALED, environment: { PGPASSFILE: '{home}/own', PGPASSWORD: '' }, sees: 'sealed TLS' },
  { url: SEALED, environment: { PGPASSFILE: '{home}/open' }, sees: REFUSED },
  { url: `${SEALED}?passfile={home}/own&channel_binding=require`, sees: 'sealed TLS' },
  { url: `${TO}?channel_binding=require`, sees: REFUSED },
  { url: `postgres://iterated:x@${H}:{port}/postgres`, sees: 'iterated TLS' },
  { url: `${SEALED}?passfile={home}/own&require_auth=scram-sha-256`, sees: 'sealed TLS', psql: 16 },
  { url: `${SEALED}?passfile={home}/own&require_auth=!scram-sha-256`, sees: REFUSED, psql: 16 },
  { url: `${TO}?require_auth=md5,password`, sees: REFUSED, psql: 16 },

  { url: CERTIFIED, sees: REFUSED },
  { url: `${CERTIFIED}?sslcert={home}/me.crt&sslkey={home}/me.key`, sees: 'certified TLS' },
  { url: `${CERTIFIED}?sslcert={home}/me.crt&sslkey={home}/open.key`, sees: REFUSED },
  { url: `${CERTIFIED}?sslcert={home}/me.crt`, sees: REFUSED },
  { url: CERTIFIED, environment: { HOME: '{home}/complete' }, sees: 'certified TLS' },

  { url: `${TO}?sslmode=verify-ca`, sees: REFUSED },
  { url: `${TO}?sslmode=verify-ca&sslrootcert={authority}`, sees: TLS },
  { url: `${TO}?sslmode=verify-full&sslrootcert={authority}`, sees: REFUSED },
  {
    url: `${TO}?host=localhost&hostaddr=${H}&sslmode=verify-full&sslrootcert={authority}`,
    sees: TLS,
  },
  { url: `${TO}?sslmode=verify-ca`, environment: { HOME: '{home}/complete' }, sees: TLS },
  { url: `${TO}?sslmode=require&sslrootcert={home}/me.crt`, sees: REFUSED },
  { url: `${TO}?sslmode=require&sslrootcert={home}/none.crt`, sees: TLS },
  { url: `${TO}?sslrootcert=system&sslmode=require`, sees: REFUSED, psql: 16 },
  {
    url: `${TO}?host=localhost&hostaddr=${H}&sslrootcert=system`,
    environment: { SSL_CERT_FILE: '{authority}' },
    sees: TLS,
    psql: 16,
  },
  { url: `${TO}?sslmode=disable&sslnegotiation=direct`, sees: REFUSED, psql: 17 },
]

const home = mkdtempSync(join(tmpdir(), 'goldeneye-home-'))
const own = makeCertificate(home, 'me')
const postgres = own
  ? await startPostgres({
      rules: [
        'local all all trust',
        `hostnossl all plainly ${H}/32 trust`,
        `host all iterated ${H}/32 scram-sha-256`,
        `host all ${quoteIdentifier(userInfo().username)} ${H}/32 trust`,
        `hostssl all certified ${H}/32 trust clientcert=verify-ca`,
      ],
      settings: ({ directory }) => {
        const authority = join(directory, 'clients.crt')
        copyFileSync(own.certificatePath, authority)
        return { unix_socket_directories: directory, ssl_ca_file: authority }
      },
    })
  : { reason: 'there is no openssl to make a certificate with' }

afterAll(async () => {
  if (!('reason' in postgres)) await postgres.stop()
  rmSync(home, { recursive: true })
})

if ('reason' in postgres) test.skip(`connecting as psql does: ${postgres.reason}`)
else describe('connects the same way as psql', () => besidePsql(postgres))

function besidePsql(server: Postgres): void {
  const { settings, directory, certificate } = server
  const known: Readonly<Record<string, string>> = {
    port: String(settings.port),
    home,
    directory,
    socket: encodeURIComponent(directory),
    authority: certificate?.certificatePath ?? '',
  }
  const filled = (text: string) => text.replace(/\{(\w+)\}/g, (_, name) => known[name] ?? '')
  const psql = findPsql()

  beforeAll(async () => {
    writeHome(filled)
    const password = PASSWORD.replaceAll("'", "''")
    await asOwner(
      server,
      `CREATE ROLE sealed LOGIN PASSWORD '${password}'`,
      'CREATE ROLE plainly LOGIN',
      'CREATE ROLE certified LOGIN',
      `CREATE ROLE iterated LOGIN PASSWORD '${scramVerifier('x', ITERATIONS)}'`,
      `CREATE ROLE ${quoteIdentifier(userInfo().username)} LOGIN`,
    )
  })

  test.each(WAYS)(
    '$url $environment: $sees',
    async ({ url, environment = {}, sees, psql: since = 0 }) => {
      const given = Object.fromEntries(
        Object.entries({ HOME: home, ...environment }).map(([name, value]) => [
          name,
          filled(value),
        ]),
      )
      expect(await seenByGoldeneye(filled(url), given)).toBe(sees)
      if (psql && psql.major >= since) expect(psql.answer(filled(url), SEEN, given)).toBe(sees)
    },
  )
}

async function seenByGoldeneye(
  url: string,
  environment: Readonly<Record<string, string>>,
): Promise<string> {
  const around = { environment, home: environment.HOME, systemUser: userInfo().username }
  try {
    const [endpoint] = parsePgUrl(url, around)
    if (!endpoint) return 'no endpoint'
    const link = await PgLink.open(endpoint)
    const outcome = await link.query(SEEN, LIMITS)
    await link.close()
    return outcome.kind === 'rows' ? String(outcome.rows[0]?.[0]) : outcome.kind
  } catch (error) {
    return ['UsageError', 'ConnectFailure'].includes((error as Error).name)
      ? REFUSED
      : String(error)
  }
}

function writeHome(filled: (text: string) => string): void {
  const write = (name: string, text: string, mode = 0o600) =>
    writeFileSync(join(home, name), filled(text), { mode })
  write(
    '.pg_service.conf',
    `
# services
[other]
host=db.invalid

[here]
host=127.0.0.1
port={port}
user=goldeneye
dbname=postgres
dbname=ignored

[misspelled]
hots=127.0.0.1
`,
  )
  write(
    'other.conf',
    '[there]\nhost=127.0.0.1\nport={port}\nuser=goldeneye\ndbname=postgres\nsslmode=disable\noptions=-c work_mem=5MB\n',
  )
  const line = '127.0.0.1:{port}:*:sealed:a+b %c\\:d\\\\e\n'
  write('own', line)
  write('open', line, 0o644)
  const read = (path: string) => readFileSync(path, 'utf8')
  write('open.key', read(join(home, 'me.key')), 0o644)
  mkdirSync(join(home, 'complete', '.postgresql'), { recursive: true })
  write('complete/.postgresql/postgresql.crt', read(join(home, 'me.crt')))
  write('complete/.postgresql/postgresql.key', read(join(home, 'me.key')))
  write('complete/.postgresql/root.crt', read(filled('{authority}')))
}
