import { expect, test } from 'vitest'
import { buildConfigJsonSchema } from '../../../src/config/config.js'

/** Lists the keys that a schema defines at any depth, each with its description. */
function listKeys(node: unknown): readonly (readonly [string, string | undefined])[] {
  if (typeof node !== 'object' || node === null) return []
  const { properties = {} } = node as { properties?: Record<string, { description?: string }> }
  return [
    ...Object.entries(properties).map(([key, { description }]) => [key, description] as const),
    ...Object.values(node).flatMap(listKeys),
  ]
}

test('every key has a description', () => {
  const keys = listKeys(buildConfigJsonSchema())
  expect(keys.map(([key]) => key)).toEqual(expect.arrayContaining(['$schema', 'env', 'verify']))
  expect(keys.filter(([, description]) => !description)).toEqual([])
})

test('the schema refers to nothing outside itself', () => {
  expect(JSON.stringify(buildConfigJsonSchema())).not.toMatch(/https?:|"\$ref"/)
})

test('the schema requires no key and rejects unknown keys, like the loader', () => {
  const { required = [], additionalProperties } = buildConfigJsonSchema()
  expect({ required, additionalProperties }).toEqual({ required: [], additionalProperties: false })
})
