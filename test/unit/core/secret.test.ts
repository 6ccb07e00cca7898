import { expect, test } from 'vitest'
import { isOrdinaryWord, maskCommandSecrets, maskEchoedSecret } from '../../../src/core/secret.js'

test.each(['x', 'postgres', 'Passwort', 'lake_reader', '2024', 'a+b'])(
  '%s could be an ordinary word',
  (word) => {
    expect(isOrdinaryWord(word)).toBe(true)
  },
)

test.each(['s3cret', 'hunter2', 'correct-horse-battery', 'Xk9!', 'a b c', '1234567890123456'])(
  '%s is never treated as an ordinary word',
  (secret) => {
    expect(isOrdinaryWord(secret)).toBe(false)
  },
)

test.each([
  ['SASL: server exceeds scramMaxIterations', 'x', [], undefined],
  ['wrong is staple', 'staple', [], 'wrong is ***'],
  ['role "postgres" is not permitted to log in', 'postgres', ['postgres'], undefined],
  ['table orders does not exist', 'orders', ['SELECT * FROM orders'], undefined],
  ['cannot log in with s3cret', 's3cret', ["SELECT 's3cret'"], 'cannot log in with ***'],
])('masks "%s" correctly if the password is %s', (message, secret, sent, expected = message) => {
  expect(maskEchoedSecret(message, secret, sent)).toBe(expected)
})

test.each([
  ['PGPASSWORD=abc pg_ctl start', 'PGPASSWORD=*** pg_ctl start'],
  ["export API_TOKEN='a b'; start", 'export API_TOKEN=***; start'],
  ['AWS_SECRET_ACCESS_KEY="a\\"b" start', 'AWS_SECRET_ACCESS_KEY=*** start'],
  ['ctl --password abc start', 'ctl --password *** start'],
  ['sshpass -p abc ssh n1 start', 'sshpass -p *** ssh n1 start'],
  ['psql postgres://me:abc@n1/db', 'psql postgres://me:***@n1/db'],
  ['TOKEN=$TOKEN ssh -p 2222 n1 start', 'TOKEN=$TOKEN ssh -p 2222 n1 start'],
])('prints the command %s as %s', (command, expected) => {
  expect(maskCommandSecrets(command)).toBe(expected)
})
