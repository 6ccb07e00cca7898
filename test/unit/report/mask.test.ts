import { expect, test } from 'vitest'
import { createMasker, maskDeep } from '../../../src/report/mask.js'

test.each([
  ['postgres://user:s3cret@host:5432/db', 'postgres://user:***@host:5432/db'],
  ['postgres://user@host/db', 'postgres://user@host/db'],
  ['postgresql://:only@host', 'postgresql://:***@host'],
  ['host=h password=abc user=u', 'host=h password=*** user=u'],
  ["host=h password='a b\\'c' user=u", 'host=h password=*** user=u'],
  ['postgres://h/db?password=abc&x=1', 'postgres://h/db?password=***&x=1'],
  ['postgres://h/db?sslpassword=abc', 'postgres://h/db?sslpassword=***'],
  ['at 10:24:07, a@b', 'at 10:24:07, a@b'],
])('masks a password in a URL or connection string: %s', (text, expected) => {
  expect(createMasker([])(text)).toBe(expected)
})

test('masks a secret in every encoding', () => {
  const mask = createMasker(['o\'Brien "/@'])
  expect(mask('raw o\'Brien "/@.')).toBe('raw ***.')
  expect(mask("quoted 'o''Brien \"/@'")).toBe("quoted '***'")
  expect(mask("url o'Brien%20%22%2F%40")).toBe('url ***')
  expect(mask('json o\'Brien \\"/@')).toBe('json ***')
})

test('the longer secret wins', () => {
  expect(createMasker(['p4ss', 'p4ssw0rd'])('a p4ssw0rd p4ss')).toBe('a *** ***')
})

test.each([
  ['postgres', "SELECT 'postgres' FROM postgres.x", "SELECT 'postgres' FROM postgres.x"],
  ['x', 'ATTACH x; SELECT max(x)', 'ATTACH x; SELECT max(x)'],
  ['postgres', 'postgres://postgres:postgres@h/postgres', 'postgres://postgres:***@h/postgres'],
  ['lake_reader', "ALTER ROLE r PASSWORD 'lake_reader'", "ALTER ROLE r PASSWORD '***'"],
  [
    'lake',
    "ATTACH 'postgres:password=''lake'' dbname=lake'",
    "ATTACH 'postgres:password=*** dbname=lake'",
  ],
  ['staple', 'wrong password "staple"', 'wrong password "***"'],
])(
  'a password that is an ordinary word is masked only in password positions: %s in %s',
  (...one) => {
    const [secret, text, expected] = one
    expect(createMasker([secret])(text)).toBe(expected)
  },
)

test('a password equal to an event type does not break the log', () => {
  const mask = (text: string) => text.replaceAll('incident', '***')
  expect(maskDeep({ type: 'incident', text: ['incident'] }, mask)).toEqual({
    type: 'incident',
    text: ['***'],
  })
})
