import { expect, test } from 'vitest'
import { toStorableUrl } from '../../../src/commands/init/storable-url.js'
import { parseUrlParameters } from '../../../src/targets/postgres-protocol/settings/url-parameters.js'

test.each([
  ['postgres://me:hunter2@h:1/db', ['password']],
  ['postgres://me:hun ter@2#?@h:1/db', ['password']],
  ['postgres://me@h:1/db?password=hun#ter2', ['password']],
  ['postgres://me@h:1/db?pass%77ord=hunter2', ['password']],
  ['postgresql://me:a@h:1/db?password=b&sslpassword=c', ['password', 'sslpassword']],
  ['postgres://me@h:1/db?options=-c%20auth%3Dhunter2', ['options']],
  ['postgres://me@h:1/db?application_name=api_token%3Dhunter2', ['application_name']],
])('removes the secrets from %s', (text, omitted) => {
  expect(toStorableUrl(text)).toEqual({ url: 'postgres://me@h:1/db', omitted })
})

test.each([
  'postgres://me@n1:5432,n2,[::1]:5433/lake?sslmode=verify-full&sslrootcert=/etc/ca.pem',
  'postgres://me%40corp@%2Fvar%2Frun/a%2Fb%3F',
  'postgres:///?service=staging',
  'postgres:///db?host=a,b&port=5433',
  'postgres://:5433',
  'postgres://h?user=&dbname=$(x)"\'',
])('keeps the meaning of %s', (text) => {
  const { url, omitted } = toStorableUrl(text)
  expect(omitted).toEqual([])
  expect(Object.fromEntries(parseUrlParameters(url))).toEqual(
    Object.fromEntries(parseUrlParameters(text)),
  )
})
