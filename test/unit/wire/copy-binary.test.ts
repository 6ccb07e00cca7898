import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseBinaryCopy } from '../../../src/wire/client/copy-binary.js'

type Cells = readonly (string | null)[]

const HEADER = Buffer.from('PGCOPY\n\xff\r\n\0\0\0\0\0\0\0\0\0', 'latin1')
const TRAILER = Buffer.from([0xff, 0xff])

function int(bytes: 2 | 4, value: number): Buffer {
  const buffer = Buffer.alloc(bytes)
  if (bytes === 2) buffer.writeInt16BE(value)
  else buffer.writeInt32BE(value)
  return buffer
}

function rowBytes(cells: Cells): Buffer {
  const fields = cells.map((cell) =>
    cell === null ? int(4, -1) : Buffer.concat([int(4, cell.length), Buffer.from(cell, 'latin1')]),
  )
  return Buffer.concat([int(2, cells.length), ...fields])
}

const bytes = fc.uint8Array({ maxLength: 9 }).map((all) => Buffer.from(all).toString('latin1'))
const rows = fc.array(fc.array(fc.option(bytes), { minLength: 2, maxLength: 2 }), { maxLength: 5 })

test('parses rows', async () => {
  await fc.assert(
    fc.property(rows, (all) => {
      const sent = Buffer.concat([HEADER, ...all.map(rowBytes), TRAILER])
      expect(parseBinaryCopy(sent, 2)).toEqual(all)
    }),
  )
})

test.each<[what: string, sent: Buffer]>([
  ['begin with its signature', Buffer.from('PGCOPX\n\xff\r\n\0\0\0\0\0\0\0\0\0', 'latin1')],
  ['a row of 1 columns where 2 were announced', Buffer.concat([HEADER, rowBytes(['a'])])],
  ['a value of -2 bytes', Buffer.concat([HEADER, int(2, 2), int(4, -2)])],
  ['trailing bytes', Buffer.concat([HEADER, TRAILER, TRAILER])],
  ['no end', Buffer.concat([HEADER, rowBytes(['a', null])])],
  ['no end', Buffer.concat([HEADER, rowBytes(['a', null]), int(2, 2)])],
])('rejects malformed data: %s', (what, sent) => {
  expect(() => parseBinaryCopy(sent, 2)).toThrow(what)
})
