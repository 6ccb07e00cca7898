import { expect, test } from 'vitest'
import { maskSecretParameters } from '../../../../src/commands/record/proxy/secret-parameters.js'

test.each([
  ['CREATE SECRET s (TYPE s3, REGION $1, SECRET $2)', ['eu', "it's"], ['eu', '***']],
  ['CREATE SECRET s (TYPE s3, REGION ?, SECRET ?)', ['eu', 'x'], ['eu', '***']],
  ['SELECT set_config($1::text, $2::text, true)', ['app.token', 'x'], ['app.token', '***']],
  ['SELECT set_config($1, $2, true)', ['app.tenant', 'x'], ['app.tenant', 'x']],
  ['UPDATE users SET password = $1', ['data'], ['data']],
])('%s with %j', (sql, values, expected) => {
  const masked = maskSecretParameters(
    sql,
    values.map((text) => ({ text })),
  )
  expect(masked.map(({ text }) => text)).toEqual(expected)
})

test('masks a secret that was not decoded', () => {
  expect(maskSecretParameters('SET s3_secret_access_key = $1', [{ hex: '6162' }])).toEqual([
    { text: '***' },
  ])
})
