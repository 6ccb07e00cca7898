import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { UsageError } from '../../../src/core/errors.js'
import {
  formatAddress,
  parsePgUrl,
} from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { parseUrlParameters } from '../../../src/targets/postgres-protocol/settings/url-parameters.js'

type Environment = Readonly<Record<string, string>>

const parse = (url: string, environment: Environment = {}) => parsePgUrl(url, { environment })

/** Returns the error message and hint for a URL. */
function refusalOf(url: string, environment?: Environment): string {
  try {
    parse(url, environment)
  } catch (error) {
    if (error instanceof UsageError) return `${error.message} ${error.hint}`
    throw error
  }
  return 'nothing is refused'
}

test.each<[string, string]>([
  ['postgres://h', 'h:5432'],
  ['postgres://h1,h2:1/db', 'h1:5432,h2:1'],
  ['postgres://h1,h2/db?port=7', 'h1:7,h2:7'],
  ['postgres://h1,h2/db?port=7,8', 'h1:7,h2:8'],
  ['postgres://h1,h2/db?port=7,', 'h1:7,h2:5432'],
  ['postgres:///db?host=h1,[x', 'h1:5432,[x:5432'],
  ['postgres://[::1]:3/db', '[::1]:3'],
  ['postgres://%2Ftmp:3/db', '/tmp/.s.PGSQL.3'],
  ['postgres://%40name/db', '@name/.s.PGSQL.5432'],
  ['postgres:///db?hostaddr=127.0.0.1', '127.0.0.1:5432'],
  ['postgres://here/db?hostaddr=127.0.0.1', 'here:5432'],
  ['postgres://before/db?host=behind', 'behind:5432'],
  ['POSTGRESQL://h?user=me@corp.example', 'h:5432'],
])('parses %s as %s', (url, addresses) => {
  expect(parse(url).map(formatAddress).join()).toBe(addresses)
})

test.each<[string, string]>([
  ['sslmod=verify-full', 'an unknown connection parameter: "sslmod". Did you mean sslmode?'],
  ['SSLMODE=require', '"SSLMODE". Did you mean sslmode?'],
  ['aplication_name=x', '"aplication_name". Did you mean application_name?'],
  ['colour=red', '"colour". Remove it, or see docs/guides/connecting.md'],
  ['sslmode', 'a parameter without a value. For example: ?sslmode=require.'],
  ['sslmode=strict', '"strict" is not a valid sslmode. Use one of disable, allow, prefer, require'],
  ['hostaddr=localhost', 'hostaddr "localhost" is not an IP address. Use host for host names.'],
  ['port=1,2', 'There are 2 ports for one host. Give one port for all hosts'],
  ['hostaddr=::1,::1', 'There are 1 hosts and 2 addresses in hostaddr.'],
  ['connect_timeout=soon', 'connect_timeout must be a whole number of seconds.'],
  [
    'gssencmode=require',
    'does not support this gssencmode setting. Remove gssencmode (it may come',
  ],
  ['requirepeer=postgres', 'does not support this requirepeer setting.'],
  ['sslnegotiation=direct', 'sslmode=prefer is too weak for sslnegotiation=direct'],
  ['sslrootcert=system&sslmode=require', 'sslmode=require is too weak for sslrootcert=system'],
  ['application_name=50%', 'invalid percent-encoding. Write % as %25.'],
  [
    'password=se&cret=1',
    'may be part of an unescaped password. Write / as %2F, ? as %3F, & as %26',
  ],
])('rejects ?%s and names the problem: %s', (query, expected) => {
  expect(refusalOf(`postgres://h/db?${query}`)).toContain(expected)
})

test('rejects unsupported settings from the environment and names the variable', () => {
  expect(refusalOf('postgres://h/db', { PGSSLNEGOTIATION: 'direct' })).toContain('PGSSLNEGOTIATION')
  expect(refusalOf('postgres://h/db', { PGREQUIREPEER: 'postgres' })).toContain('PGREQUIREPEER')
  expect(parse('postgres://h/db', { PGREQUIRESSL: '1' })).toMatchObject([{ sslMode: 'require' }])
})

test("sslrootcert=system uses the system's CA file and implies verify-full", () => {
  const environment = { SSL_CERT_FILE: '/c.pem' }
  expect(parse('postgres://h/db?sslrootcert=system', environment)).toMatchObject([
    { sslMode: 'verify-full', sslRootCert: '/c.pem' },
  ])
})

test('defaults to the system user and a database of the same name', () => {
  const around = { environment: {}, systemUser: 'me' }
  expect(parsePgUrl('postgres://h', around)).toMatchObject([{ user: 'me', database: 'me' }])
})

/** libpq cannot carry a NUL. */
const word = fc.string({ unit: 'binary', minLength: 1 }).filter((text) => !text.includes('\0'))

test('decodes every value, before or after the question mark', () =>
  fc.assert(
    fc.property(word, word, word, (user, password, dbname) => {
      const [u, p, d] = [user, password, dbname].map(encodeURIComponent)
      const before = parseUrlParameters(`postgres://${u}:${p}@h:1/${d}`)
      const behind = parseUrlParameters(`postgres://h:1/?user=${u}&password=${p}&dbname=${d}`)
      for (const read of [before, behind])
        expect(Object.fromEntries(read)).toEqual({ user, password, dbname, host: 'h', port: '1' })
    }),
  ))

const SECRET = 'Zq7secret'

test('parses or rejects an unencoded password, and never echoes it', () =>
  fc.assert(
    fc.property(fc.string(), fc.string(), (left, right) => {
      const url = `postgres://u:${left}${SECRET}${right}@h/db`
      expect(refusalOf(url)).not.toContain(SECRET)
      if (/^[^/%?]*$/.test(left + right))
        expect(parse(url)).toMatchObject([{ host: 'h', password: `${left}${SECRET}${right}` }])
    }),
  ))
