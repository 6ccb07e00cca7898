import { createReadStream } from 'node:fs'
import { UsageError } from '../../core/errors.js'
import { type DecodeOptions, decodeText } from '../../core/files/decode-text.js'
import { isFile, isZip, readTreeFile } from '../../core/files/file-tree.js'
import { collectBytes, describeReadError } from '../../core/files/read-bytes.js'
import { streamText } from '../../core/files/stream-text.js'
import { TEXT_LENGTH_MAX } from '../../core/limits.js'
import { HEAD_LENGTH, isStandardInput } from './format.js'

/** Reads, unpacks and decodes a file or standard input. Throws UsageError. */
export async function readInput(path: string, options: DecodeOptions = {}): Promise<string> {
  const bytes = await readAllBytes(path).catch((error) => rejectUnreadable(path, error))
  return decodeText(bytes, isStandardInput(path) ? 'stdin' : path, options)
}

async function readAllBytes(path: string): Promise<Uint8Array> {
  if (!isStandardInput(path)) return readTreeFile(path)
  return collectBytes(
    path === '-' ? process.stdin : createReadStream(path),
    'stdin',
    TEXT_LENGTH_MAX,
  )
}

/** Reads enough of a file to detect its format. Invalid bytes are replaced. Throws UsageError. */
export async function readHead(path: string, { encoding }: DecodeOptions = {}): Promise<string> {
  const options = { encoding, isLossy: true, pieceLength: HEAD_LENGTH }
  try {
    if (!isFile(path) || isZip(path)) return await readInput(path, options)
    let head = ''
    for await (const { text } of streamText(path, options)) {
      head += text
      if (head.length * 2 > HEAD_LENGTH) break
    }
    return head
  } catch (error) {
    return rejectUnreadable(path, error)
  }
}

function rejectUnreadable(path: string, error: unknown): never {
  if (error instanceof UsageError) throw error
  throw new UsageError(`${path || "''"}: ${describeReadError(error)}.`, 'Name a readable file.')
}
