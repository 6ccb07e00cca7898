import {
  closeSync,
  fstatSync,
  openSync,
  readFileSync,
  readSync,
  type Stats,
  statSync,
} from 'node:fs'
import { UsageError } from '../errors.js'

/**
 * Reads a file. Throws UsageError if it is too large, or if it is a pipe or device, which might
 * never end. System errors are passed on.
 */
export function readBytes(path: string, bytesMax: number): Buffer {
  const facts = statSync(path)
  rejectSpecialFile(path, facts)
  rejectTooLarge(path, facts.size, bytesMax)
  return facts.isFile() && facts.size > 0 ? readFileSync(path) : readUpTo(path, bytesMax)
}

/** Like `readBytes`, for a stream such as standard input. */
export async function collectBytes(
  chunks: AsyncIterable<Buffer | string>,
  name: string,
  bytesMax: number,
): Promise<Buffer> {
  const parts: Buffer[] = []
  let length = 0
  for await (const chunk of chunks) {
    const part = Buffer.from(chunk)
    parts.push(part)
    length += part.length
    rejectTooLarge(name, length, bytesMax)
  }
  return Buffer.concat(parts)
}

const WORDS: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file',
  ENOTDIR: 'a part of this path is a file, not a folder',
  EISDIR: 'this is a folder',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  ELOOP: 'this is a symbolic link that leads back to itself',
  ENAMETOOLONG: 'this name is too long',
}

export function describeReadError(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? String(error.code) : 'unknown'
  return WORDS[code] ?? `this file cannot be read (${code})`
}

/**
 * The paths that a shell passes for `<(...)` and standard input. They are allowed even though they
 * are pipes or devices.
 */
const SHELL_PIPE_PATH = /^\/(?:dev\/(?:stdin|null|fd\/\d+)|proc\/self\/fd\/\d+)$/

function rejectSpecialFile(path: string, facts: Stats): void {
  const kind = facts.isFIFO() ? 'named pipe' : facts.isSocket() ? 'socket' : 'device'
  if (facts.isFile() || facts.isDirectory() || SHELL_PIPE_PATH.test(path)) return
  throw new UsageError(
    `${path}: this is a ${kind}, not a regular file.`,
    'Pass a regular file, or save the data to one first.',
  )
}

function rejectTooLarge(name: string, bytes: number, bytesMax: number): void {
  if (bytes <= bytesMax) return
  const inMegabytes = (count: number) => Math.ceil(count / 1024 / 1024)
  throw new UsageError(
    `${name}: this file is ${inMegabytes(bytes)} MB or more, and the limit is ${inMegabytes(bytesMax)} MB.`,
    'Split it, or remove what is not needed.',
  )
}

/** Reads a pipe or a /proc file, whose size is unknown. */
function readUpTo(path: string, bytesMax: number): Buffer {
  const file = openSync(path, 'r')
  try {
    if (fstatSync(file).isDirectory()) readSync(file, Buffer.alloc(1)) // Throws EISDIR.
    const parts: Buffer[] = []
    let length = 0
    for (;;) {
      const part = Buffer.alloc(64 * 1024)
      const count = readSync(file, part)
      if (count === 0) return Buffer.concat(parts)
      parts.push(part.subarray(0, count))
      length += count
      rejectTooLarge(path, length, bytesMax)
    }
  } finally {
    closeSync(file)
  }
}

/** Reads at most `count` bytes from the start of a regular file. */
export function readFirstBytes(path: string, count: number): Buffer {
  const file = openSync(path, 'r')
  try {
    const bytes = Buffer.alloc(count)
    return bytes.subarray(0, readSync(file, bytes, 0, count, 0))
  } finally {
    closeSync(file)
  }
}
