import { expect, test } from 'vitest'
import { UsageError } from '../../../src/core/errors.js'
import {
  bindPlaceholders,
  findPlaceholders,
  formatPlaceholder,
  resolvePlaceholder,
} from '../../../src/sql/placeholders.js'

const names = {
  schema: 'goldeneye_7',
  directory: (name: string) => `/data/${name}`,
  secret: (name: string) => (name === 'key' ? '${schema}' : undefined),
}
const bind = (text: string) => bindPlaceholders(text, (p) => resolvePlaceholder(p, names))

test.each([
  ['SELECT 1', 'SELECT 1'],
  ['${schema}.t', 'goldeneye_7.t'],
  ['${schema:x}.t, ${db:lake}.t', 'goldeneye_7_x.t, goldeneye_7_lake.t'],
  ["ATTACH '${dir:lake}/a.db'", "ATTACH '/data/lake/a.db'"],
  ['${dir:Lake} ${dir:} ${nothing:x} ${schema', '${dir:Lake} ${dir:} ${nothing:x} ${schema'],
])('%s', (text, bound) => {
  expect(bind(text)).toBe(bound)
})

test('does not expand placeholders in a substituted value', () => {
  expect(bind('${secret:key}')).toBe('${schema}')
})

test('an unknown secret is a usage error', () => {
  expect(() => bind('${secret:other}')).toThrow(UsageError)
})

test('lists placeholders in order and prints them unchanged', () => {
  const text = '${db:a} ${schema} ${db:a} ${x}'
  expect(findPlaceholders(text).map(formatPlaceholder)).toEqual(['${db:a}', '${schema}', '${db:a}'])
})
