import { join } from 'node:path'
import { constants, gzipSync, zstdCompressSync } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { openCaseStream } from '../../../../src/cases/import/stream/case-stream.js'
import { UsageError } from '../../../../src/core/errors.js'
import { type DecodeOptions, decodeText } from '../../../../src/core/files/decode-text.js'
import { streamText } from '../../../../src/core/files/stream-text.js'
import { logLine, writeFolder } from '../../cases/import/inputs.js'

const SQL = "SELECT 'Grüße, 東京';\nSELECT 2;\n"
const WESTERN = `${'SELECT 1;\n'.repeat(20)}SELECT 'café';\n`
const DUMP = `SET client_encoding = 'WIN1252';\n${WESTERN}`
const SKIPPABLE_FRAME = Buffer.from('502a4d180400000001020304', 'hex')

const littleEndian = (text: string) => Buffer.from(text, 'utf16le')
const bigEndian = (text: string) => littleEndian(text).swap16()
const latin1 = (text: string) => Buffer.from(text, 'latin1')
const zstd = (text: string) =>
  zstdCompressSync(text, { params: { [constants.ZSTD_c_checksumFlag]: 1 } })
const write = (bytes: Uint8Array) => join(writeFolder({ 'a.sql': bytes }), 'a.sql')

async function readWhole(bytes: Uint8Array, options?: DecodeOptions): Promise<string> {
  return decodeText(bytes, 'a.sql', options)
}

async function readStreamed(bytes: Uint8Array, options?: DecodeOptions): Promise<string> {
  const pieces = await Array.fromAsync(streamText(write(bytes), { ...options, pieceLength: 65 }))
  return pieces.map(({ text }) => text).join('')
}

describe.each([
  ['a whole file', readWhole],
  ['a streamed file', readStreamed],
])('%s', (_, read) => {
  test.each<[string, Uint8Array, string?]>([
    ['UTF-8', Buffer.from(SQL)],
    ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${SQL}`)],
    ['Windows line ends', Buffer.from(SQL.replaceAll('\n', '\r\n'))],
    ['UTF-16 LE with a mark', littleEndian(`\ufeff${SQL.replaceAll('\n', '\r\n')}`)],
    ['UTF-16 BE with a mark', bigEndian(`\ufeff${SQL}`)],
    ['UTF-16 with a mark that contradicts --encoding', bigEndian(`\ufeff${SQL}`), 'latin1'],
    ['UTF-16 LE with --encoding', littleEndian(SQL), 'utf-16le'],
    ['UTF-16 BE with --encoding', bigEndian(SQL), 'utf-16be'],
    ['gzip', gzipSync(SQL)],
    ['UTF-16 in gzip', gzipSync(littleEndian(`\ufeff${SQL}`))],
    [
      'several zstd frames',
      Buffer.concat([SKIPPABLE_FRAME, zstd(SQL.slice(0, 9)), SKIPPABLE_FRAME, zstd(SQL.slice(9))]),
    ],
  ])('is decoded from %s', async (_, bytes, encoding) => {
    expect(await read(bytes, { encoding })).toBe(SQL)
  })

  test('keeps an isolated CR LF, which is part of a value', async () => {
    const text = "SELECT 'a\r\nb';\n"
    expect(await read(Buffer.from(text))).toBe(text)
  })

  test('has the encoding that the user or the file names', async () => {
    expect(await read(latin1(DUMP))).toBe(DUMP)
    expect(await read(gzipSync(latin1(DUMP)))).toBe(DUMP)
    expect(await read(latin1(`\\encoding WIN1251\r\n${WESTERN}`))).toContain("'caf\u0439'")
    expect(await read(latin1(WESTERN), { encoding: 'cp1252' })).toBe(WESTERN)
    expect(await read(latin1(DUMP), { encoding: 'WIN1251' })).toContain("'caf\u0439'")
    expect(await read(Buffer.from(DUMP), { encoding: 'utf-8' })).toBe(DUMP)
    expect(await read(Buffer.from(`\ufeff${DUMP}`))).toBe(DUMP)
    await expect(read(latin1(WESTERN), { encoding: 'x' })).rejects.toThrow('Unknown encoding "x"')
  })

  test.each([
    `SET client_encoding TO DEFAULT;\n${SQL}`,
    `SET client_encoding = 'SQL_ASCII';\n${SQL}`,
    `-- goldeneye case 1\n${DUMP}`,
  ])('is UTF-8 if its statement declares nothing (%#)', async (text) => {
    expect(await read(Buffer.from(text))).toBe(text)
  })

  test.each([
    ['windows-1252', latin1(WESTERN), 'a.sql:21: this is not UTF-8 text'],
    ['a character that is cut off', Buffer.from('-- 東').subarray(0, -1), 'not UTF-8 text'],
    ['half a UTF-16 unit', littleEndian(`\ufeff${SQL}`).subarray(0, -1), 'not UTF-16LE text'],
    ['UTF-16 LE without a mark', littleEndian('SELECT 1;'), 'UTF-16 without a byte order mark'],
    ['UTF-16 BE without a mark', bigEndian(`\n${SQL}`), 'UTF-16 without a byte order mark'],
    ['tar', Buffer.from(`${'a.sql'.padEnd(512, '\0')}SELECT 1;`), 'this is a binary file'],
    ['a dump that was converted', Buffer.from(DUMP), 'windows-1252, but looks like UTF-8'],
    ['a wrong declaration', latin1(`\\encoding SJIS\n${WESTERN}`), 'not SHIFT_JIS text'],
  ])('is rejected for %s', async (_, bytes, message) => {
    await expect(read(bytes)).rejects.toMatchObject({
      name: 'UsageError',
      message: expect.stringContaining(message),
      hint: expect.stringContaining('--encoding'),
    })
  })

  test('never yields other text if a byte of zstd is damaged', async () => {
    const packed = Buffer.concat([zstd('SELECT 4242;\n'), zstd('SELECT 2;\n')])
    for (const [at, byte] of packed.entries()) {
      const result = await read(packed.with(at, byte ^ 1)).catch((error) => error)
      if (!(result instanceof UsageError)) expect(result).toBe('SELECT 4242;\nSELECT 2;\n')
    }
  })

  test('is rejected if a zstd frame is cut off', async () => {
    const frame = zstd(SQL)
    for (let length = 1; length < frame.length; length += 1) {
      const cut = Buffer.concat([frame, frame.subarray(0, length)])
      await expect(read(cut)).rejects.toThrow('a.sql: this zstd file is damaged')
    }
  })
})

test.each([
  ['other SQL', '5'],
  ['invalid text', '\xff'],
])('a large zstd log whose damage gives %s is rejected before any step', async (_, byte) => {
  const filler = logLine('statement: SELECT 1').repeat(15_000)
  const last = zstd('\tSELECT 4242\n')
  const damaged = Buffer.concat([zstd(filler), last, zstd(filler)])
  damaged.write(byte, damaged.indexOf('4242'), 'latin1')
  await expect(openCaseStream(write(damaged))).rejects.toThrow('this zstd file is damaged')
})

test('rejects a damaged zip archive', () => {
  expect(() => decodeText(Buffer.from('PK\u0003\u0004'), 'a.csv')).toThrow('ZIP archive')
})

test('arbitrary bytes either decode or throw UsageError', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 60 }), (bytes) => {
      try {
        expect(typeof decodeText(bytes, 'a')).toBe('string')
      } catch (error) {
        expect(error).toBeInstanceOf(UsageError)
      }
    }),
    { numRuns: 300 },
  )
})
