import { createHash } from 'node:crypto'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import type { Case } from '../core/case.js'
import { UsageError } from '../core/errors.js'
import { parseCase, printCase } from './case-file.js'

const BLOB_PREFIX = 'ge1:'

/** The longest blob that a report prints, so that the command line can still be selected and pasted. */
export const BLOB_SHOWN_MAX = 1_500

/** Limit on the decompressed size. Without it, a few bytes could expand to gigabytes. */
export const BLOB_TEXT_BYTES_MAX = 16 * 1024 * 1024

const CHECKSUM_BYTES = 6
const NAME_PREFIX_LENGTH = 12

export function isBlob(word: string): boolean {
  return /^ge\d+:/.test(word.trimStart())
}

/** Abbreviates a blob for use as its name in reports and messages. */
export function abbreviateBlob(word: string): string {
  const { version, payload } = splitBlob(word)
  return `ge${version}:${payload.slice(0, NAME_PREFIX_LENGTH)}${payload.length > NAME_PREFIX_LENGTH ? '…' : ''}`
}

/** Encodes a case as one argument: `ge1:`, then base64url of a checksum and the compressed case file. */
export function encodeBlob(whole: Case): string {
  return encodeText(printCase(whole))
}

export function encodeText(text: string): string {
  const bytes = Buffer.concat([
    computeChecksum(text),
    deflateRawSync(Buffer.from(text, 'utf8'), { level: 9 }),
  ])
  return BLOB_PREFIX + bytes.toString('base64url')
}

/** Ignores line breaks that a terminal has inserted. Throws UsageError if the blob is invalid. */
export function decodeBlob(word: string): Case {
  return parseCase(decodeText(word), abbreviateBlob(word))
}

export function decodeText(word: string): string {
  const { version, payload } = splitBlob(word)
  const name = abbreviateBlob(word)
  if (version !== '1') throw new UsageError(`${name} was made by a newer goldeneye`, UPDATE_HINT)
  const foreign = /[^\w-]/.exec(payload)?.[0]
  if (foreign !== undefined)
    throw damagedBlobError(`${name} contains the invalid character ${JSON.stringify(foreign)}`)
  const bytes = Buffer.from(payload, 'base64url')
  const text = inflateBlob(bytes.subarray(CHECKSUM_BYTES), name)
  if (bytes.toString('base64url') !== payload)
    throw damagedBlobError(`${name} is damaged at its end`)
  if (computeChecksum(text).equals(bytes.subarray(0, CHECKSUM_BYTES))) return text
  throw damagedBlobError(`${name} is damaged: its checksum does not match`)
}

function splitBlob(word: string): { readonly version: string; readonly payload: string } {
  const found = /^ge(\d+):([\s\S]*)$/.exec(word.replaceAll(/\s+/g, ''))
  if (found) return { version: found[1] ?? '', payload: found[2] ?? '' }
  throw new UsageError(
    `${JSON.stringify(word.slice(0, NAME_PREFIX_LENGTH))} is not a case blob`,
    COPY_WHOLE_HINT,
  )
}

/** The result of zlib with the `info` option, which is missing from its type declarations. */
interface Inflated {
  readonly buffer: Buffer
  readonly engine: { readonly bytesWritten: number }
}

function inflateBlob(bytes: Buffer, name: string): string {
  try {
    const options = { maxOutputLength: BLOB_TEXT_BYTES_MAX, info: true }
    const { buffer, engine } = inflateRawSync(bytes, options) as unknown as Inflated
    if (engine.bytesWritten < bytes.length)
      throw damagedBlobError(`${name} has extra data after its end`)
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(buffer)
  } catch (error) {
    if (error instanceof UsageError) throw error
    const code = error instanceof Error && 'code' in error ? error.code : undefined
    if (code === 'Z_BUF_ERROR') throw damagedBlobError(`${name} is truncated`)
    if (code !== 'ERR_BUFFER_TOO_LARGE') throw damagedBlobError(`${name} is damaged`)
    throw new UsageError(
      `${name} contains more than ${BLOB_TEXT_BYTES_MAX / 1024 / 1024} MB of text, which is too large for a case`,
      'ask whoever made it for the case file',
    )
  }
}

function damagedBlobError(what: string): UsageError {
  return new UsageError(what, COPY_WHOLE_HINT)
}

function computeChecksum(text: string): Buffer {
  return createHash('sha256').update(text).digest().subarray(0, CHECKSUM_BYTES)
}

const UPDATE_HINT = `update goldeneye; this one reads ${BLOB_PREFIX}…`
const COPY_WHOLE_HINT = `copy the whole blob, from ${BLOB_PREFIX} to its last character, or pass the case file`
