import { expect, test } from 'vitest'
import { createShellMasker } from '../../../src/commands/gate/shell/secrets.js'
import { toStorableUrl } from '../../../src/commands/init/storable-url.js'
import { parseTargetSpec } from '../../../src/config/target-spec.js'
import { createMasker } from '../../../src/report/mask.js'
import { buildPsqlRemovalCommand } from '../../../src/targets/postgres-protocol/cleanup/psql.js'
import { buildLoginFailure } from '../../../src/targets/postgres-protocol/connection/explain.js'
import {
  type ConnectionSettings,
  parsePgUrl,
} from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import {
  listUrlSecrets,
  stripUrlSecrets,
} from '../../../src/targets/postgres-protocol/settings/url-secrets.js'

const parse = (url: string, environment = {}) =>
  parsePgUrl(url, { environment })[0] as ConnectionSettings

test.each([
  ['u@h:1/db?options=--token%3Dhunter2', 'u@h:1/db?options=***'],
  ['u@h:1/db?opti%6Fns=-c auth=hunter2&sslmode=require', 'u@h:1/db?opti%6Fns=***&sslmode=require'],
  ['u@h:1/db?options=-c%20work_mem%3D1MB%20hunter2', 'u@h:1/db?options=***'],
  ['u@h:1/md:db%3Fmotherduck_token=hunter2', 'u@h:1/md%3Adb%3Fmotherduck_token%3D***'],
  ['u@h:1/db%3Fkey%3Dhunter2%26a%3D1', 'u@h:1/db%3Fkey%3D***'],
  ['u@h:1?dbname=md:db?TOKEN=%68unter2', 'u@h:1?dbname=md%3Adb%3FTOKEN%3D***'],
  ['h:1/db?application_name=api_key=hunter2', 'h:1/db?application_name=api_key%3D***'],
  ['token%3Dhunter2@h:1/db', 'token%3D***@h:1/db'],
  ['u@h:1/db?pass%77ord=hunter2', 'u@h:1/db'],
  ['u:hunter2@h:1/db?user=me@corp', 'u@h:1/db?user=me@corp'],
])('the secret in %s is neither stored nor shown', (rest, shown) => {
  const url = `postgres://${rest}`
  const settings = parse(url)
  expect(parseTargetSpec(url, '--subject').name).toBe(`postgres://${shown}`)
  expect(stripUrlSecrets(`postgres://${shown}`)).toBe(`postgres://${shown}`)
  const texts = [
    toStorableUrl(url).url,
    buildPsqlRemovalCommand(settings, 'DROP SCHEMA', 's'),
    createMasker(listUrlSecrets(url))(`${url} hunter2`),
    createShellMasker(
      { script: '', secretNames: [] },
      { env: { DB: url }, passwords: [] },
    )(`${url} hunter2`),
    ...['3D000', '28P01', '28000'].map(
      (code) =>
        buildLoginFailure(settings, Object.assign(new Error('no hunter2'), { code })).message,
    ),
  ]
  expect(texts.join('\n')).not.toContain('unter2')
})

test.each([
  'postgres://u@h/md:db?motherduck_token=hunter2',
  'postgres://u@h/db?oauth_client_secret=hunter2',
  'postgres://u:hunter2 x@h/db',
  'postgres://u:1/hunter2@h/db',
  'postgres://u:/hunter2==@h/db',
  'postgres://u:a@b/hunter2@h/db',
  'ducklake:postgres://u@h/db?options=hunter2%',
  'postgress://u@h/db?options=--token=hunter2',
])('the secret in the unusual URL %s is not shown', (url) => {
  expect(stripUrlSecrets(url)).not.toContain('hunter2')
})

test('a secret in a text that is not a target is not shown', () => {
  expect(() => parseTargetSpec('md:db?token=hunter2', '--subject')).toThrow('"md:db?token=***"')
})

test.each([
  'postgres://u@[::1]:1,h:2/db?sslkey=/a/key.pem&sslmode=require',
  'postgres://h:1/db?user=me@corp',
  'postgres://u@h/db?options=-c%20search_path%3Da1%20--statement-timeout%3D5s',
])('%s has no secret', (url) => {
  expect([stripUrlSecrets(url), listUrlSecrets(url), toStorableUrl(url).omitted]).toEqual([
    url,
    [],
    [],
  ])
})

test('masks a token that the server cuts off with the database name', () => {
  const database = `md:db?token=${'hunter2'.repeat(20)}`
  const settings = parse(`postgres://u@h/${encodeURIComponent(database)}`)
  const { message } = buildLoginFailure(settings, new Error(`no ${database.slice(0, 63)}`))
  expect(message).not.toContain('hunter2')
})

test('a printed URL connects only if the environment supplies its secret', () => {
  expect(parse('postgres://h/db?options=***', { PGOPTIONS: '--token=a' }).options).toBe('--token=a')
  const url = 'postgres://h/db%3Ftoken%3D***'
  expect(parse(url, { PGDATABASE: 'db?token=a' }).database).toBe('db?token=a')
  for (const environment of [{}, { PGDATABASE: 'production' }])
    expect(() => parse(url, environment)).toThrow('*** in place of the secret in dbname')
})

test.each(['!pasword', 'md5,!password', 'md5,md5', 'md5,'])('rejects require_auth=%s', (value) => {
  expect(() => parse(`postgres://h/db?require_auth=${value}`)).toThrow('not a valid require_auth')
})
