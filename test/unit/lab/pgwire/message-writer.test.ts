import { expect, test } from 'vitest'
import { MessageWriter } from '../../../../src/wire/server/message-writer.js'

test.each([230, 240, 241, 242, 243, 244, 245, 256, 5_000])(
  'keeps all bytes when the buffer grows: a cell of %i bytes between two others',
  (length) => {
    const writer = new MessageWriter()
    writer.int16(3).cell('é').cell('x'.repeat(length)).cell(Buffer.alloc(length, 7))
    const written = writer.take()
    expect(written.readInt32BE(8)).toBe(length)
    expect(written.toString('utf8', 12, 12 + length)).toBe('x'.repeat(length))
    expect(written.readInt32BE(12 + length)).toBe(length)
    expect(written.subarray(16 + length)).toEqual(Buffer.alloc(length, 7))
  },
)
