import { gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { UsageError } from '../../../../src/core/errors.js'
import { decodeText } from '../../../../src/core/files/decode-text.js'

const SQL = "SELECT 'Grüße, 東京';\nSELECT 2;\n"

const littleEndian = (text: string) => Buffer.from(text, 'utf16le')
const bigEndian = (text: string) => littleEndian(text).swap16()

test.each([
  ['UTF-8', Buffer.from(SQL)],
  ['UTF-8 with a byte-order mark', Buffer.from(`\ufeff${SQL}`)],
  ['Windows line ends', Buffer.from(SQL.replaceAll('\n', '\r\n'))],
  ['UTF-16 LE with a mark', littleEndian(`\ufeff${SQL.replaceAll('\n', '\r\n')}`)],
  ['UTF-16 BE with a mark', bigEndian(`\ufeff${SQL}`)],
  ['UTF-16 LE without a mark', littleEndian(SQL)],
  ['UTF-16 BE without a mark', bigEndian(SQL)],
  ['gzip', gzipSync(SQL)],
])('decodes %s', (_, bytes) => {
  expect(decodeText(bytes, 'a.sql')).toBe(SQL)
})

test('keeps an isolated CR LF, which is part of a value', () => {
  const text = "SELECT 'a\r\nb';\n"
  expect(decodeText(Buffer.from(text), 'a.sql')).toBe(text)
})

test('uses another encoding only if the file or the user names it', () => {
  const dump = "SET client_encoding = 'WIN1252';\nSELECT 'caf\u00e9';\n"
  expect(decodeText(Buffer.from(dump, 'latin1'), 'a.sql')).toBe(dump)
  const plain = Buffer.from("SELECT 1;\nSELECT 'caf\u00e9';\n", 'latin1')
  expect(decodeText(plain, 'a.sql', { encoding: 'cp1252' })).toContain("'caf\u00e9'")
  expect(decodeText(plain, 'a.sql', { encoding: 'WIN1251' })).toContain("'caf\u0439'")
  expect(() => decodeText(plain, 'a.sql')).toThrow('a.sql:2: this is not UTF-8 text')
  expect(() => decodeText(plain, 'a.sql', { encoding: 'x' })).toThrow('Unknown encoding "x"')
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
