import { expect, test } from 'vitest'
import { createShellMasker } from '../../../src/commands/gate/shell/secrets.js'
import { maskCommandSecrets } from '../../../src/core/secret.js'
import { createMasker } from '../../../src/report/mask.js'
import { redactSecrets } from '../../../src/sql/secrets.js'

// A pattern that uses stack for each character overflows at this length, and a quadratic one never ends.
const LENGTH = 12_000_000
const repeat = (unit: string, length = LENGTH) => unit.repeat(length / unit.length)

const maskShell = createShellMasker(
  { script: 'true', secretNames: [] },
  { env: {}, passwords: ['staple', 's3cret'] },
)

test.each([
  ['', 'xyz-', ''],
  ['', 'a.', '://u'],
  ['a://', 'u:', ''],
  ['', '-', ''],
  ['', 'token', ''],
  ['--key', ' ', ''],
  ['postgres://h/', 'key', ''],
])('long text without a secret stays: %j, many %j, %j', (before, unit, after) => {
  const text = `${before}${repeat(unit)}${after} . postgres://u`
  const expected = `${before === '--key' ? text.replace('.', '***') : text}:***@h`
  expect(maskCommandSecrets(`${text}:pw@h`) === expected).toBe(true)
  expect(maskShell(`${text}:pw@h`) === `${text}:***@h`).toBe(true)
})

test.each([
  ["'", 'a'],
  ["'", "\\'"],
  ["'", '\\\\'],
  ["''", 'é→'],
  ['', 'a'],
])('masks a long password in %j of many %j', (quote, unit) => {
  const text = `password=${quote}${repeat(unit)}${quote} user=u`
  expect(createMasker([])(text).slice(0, 99)).toBe('password=*** user=u')
})

test.each(['a', '\\a', "'a'", '"a\\""'])('masks a long shell word of many %j', (unit) => {
  expect(maskCommandSecrets(`TOKEN=${repeat(unit)} run`).slice(0, 99)).toBe('TOKEN=*** run')
})

test('masks a known secret that is too long for a regular expression', () => {
  const secret = repeat('a1', 1_000_000)
  expect(createMasker([secret])(`(${secret})`).slice(0, 99)).toBe('(***)')
})

const TAGS = Array.from({ length: 20_000 }, (_, at) => `$t${at}$`)

test.each([
  ['spaces', () => `CALL f('${repeat(' ')} password=hunter2')`],
  ['words', () => `CALL f('${repeat('xyz-')} password=hunter2')`],
  ['options', () => `CREATE SECRET ${repeat('a ', 400_000)} (TOKEN hunter2)`],
  ['bodies', () => `CALL ${TAGS.join(' ')} 'password=hunter2' ${TAGS.toReversed().join(' ')}`],
])('finds the secret in SQL after many %s', (_, build) => {
  expect(redactSecrets(build()).includes('hunter2')).toBe(false)
})
