import { expect, test } from 'vitest'
import { Binder } from '../../../src/targets/binder.js'
import { createBinaryReader } from '../../../src/values/postgres/from-pg-binary.js'
import { parseDuckType } from '../../../src/values/types/duck-type.js'

const TEXT_ARRAY = 1009
const TEXT = 25

test('replaces names in a binary array with placeholders and keeps the array readable', () => {
  const binder = new Binder('goldeneye_x1', { files: { kind: 'shared', directory: '.' } })
  binder.bind('${schema} ${db:other}')
  const sent = arrayOf(['main', 'goldeneye_x1', null, 'goldeneye_x1_other'])
  const outcome = binder.redactOutcome({
    kind: 'rows',
    columns: [{ name: 'a', type: { kind: 'pg', oid: TEXT_ARRAY, modifier: -1, format: 'binary' } }],
    rows: [[sent]],
  })
  const cell = outcome.kind === 'rows' ? outcome.rows[0]?.[0] : undefined
  expect(createBinaryReader(parseDuckType('VARCHAR[]'), TEXT_ARRAY)(cell as string)).toBe(
    '["main", "${schema}", NULL, "${db:other}"]',
  )
})

/** Encodes an array as array_send does. */
function arrayOf(elements: readonly (string | null)[]): string {
  const numbers = (...values: readonly number[]) => {
    const bytes = Buffer.alloc(4 * values.length)
    for (const [at, value] of values.entries()) bytes.writeInt32BE(value, 4 * at)
    return bytes
  }
  const parts = elements.map((element) =>
    element === null
      ? numbers(-1)
      : Buffer.concat([numbers(Buffer.byteLength(element)), Buffer.from(element)]),
  )
  return Buffer.concat([numbers(1, 1, TEXT, elements.length, 1), ...parts]).toString('latin1')
}
