import { type BigIntStats, statSync } from 'node:fs'
import { readByteOrderMark } from '../../../core/files/decode-text.js'
import { describeReadError, readBytes } from '../../../core/files/read-bytes.js'
import type { Masker } from '../../../report/mask.js'
import { type JunitResult, parseJunit } from './junit.js'

const MEGABYTES_MAX = 32
const BYTES_MAX = MEGABYTES_MAX * 1024 * 1024

/**
 * Call this before the command starts, and the returned function after it ends. A file from an
 * earlier run is recognized by being unchanged, so it need not be deleted.
 */
export function expectJunitFile(file: string, mask: Masker): () => JunitResult {
  const before = statFile(file)
  return () => {
    const after = statFile(file)
    if (typeof after === 'string') return { problem: `cannot be read: ${after}` }
    if (!after.isFile()) return { problem: 'is not a regular file' }
    if (typeof before !== 'string' && isUnchanged(before, after))
      return { problem: 'is stale: the command did not rewrite it' }
    if (after.size > BYTES_MAX) return { problem: `is larger than ${MEGABYTES_MAX} MB` }
    return readJunitFile(file, mask)
  }
}

/** Returns the reason if the file cannot be examined. */
function statFile(file: string): BigIntStats | string {
  try {
    return statSync(file, { bigint: true })
  } catch (error) {
    return describeReadError(error)
  }
}

function isUnchanged(before: BigIntStats, after: BigIntStats): boolean {
  return before.ino === after.ino && before.mtimeNs === after.mtimeNs && before.size === after.size
}

function readJunitFile(file: string, mask: Masker): JunitResult {
  let bytes: Buffer
  try {
    bytes = readBytes(file, BYTES_MAX)
  } catch (error) {
    return { problem: `cannot be read: ${describeReadError(error)}` }
  }
  // Invalid bytes are replaced, because binary test output must not hide the results.
  return parseJunit(new TextDecoder(readByteOrderMark(bytes)).decode(bytes), mask)
}
