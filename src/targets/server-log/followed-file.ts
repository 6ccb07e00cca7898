import { closeSync, fstatSync, openSync, readSync, statSync } from 'node:fs'
import { StringDecoder } from 'node:string_decoder'
import { UsageError } from '../../core/errors.js'
import { describeReadError } from '../../core/files/read-bytes.js'
import { quoteShellWord } from '../../core/shell-word.js'

const CHUNK_BYTES = 1_048_576

/** Reads what is appended to a file from now on. Like `tail -F`, it handles rotation and truncation. */
export class FollowedFile {
  private descriptor: number | undefined
  private at = 0
  private decoder = new StringDecoder('utf8')
  /** The start of an incomplete line. */
  private rest = ''

  constructor(private readonly path: string) {
    const now = statSync(path, { throwIfNoEntry: false })
    if (now && !now.isFile())
      throw new UsageError(
        `--server-log: ${path} is not a file`,
        `give a file, or a command that prints the log, such as ${quoteShellWord(`cat ${quoteShellWord(path)}`)}`,
      )
    this.open()
    this.at = now?.size ?? 0
  }

  /** Returns the complete lines added since the last call. */
  lines(): readonly string[] {
    let text = this.rest + this.readAppended()
    if (this.isReplaced()) {
      this.close()
      this.open()
      text += this.readAppended()
    }
    const lines = text.split('\n')
    this.rest = lines.pop() ?? ''
    return lines
  }

  close(): void {
    if (this.descriptor !== undefined) closeSync(this.descriptor)
    this.descriptor = undefined
  }

  private open(): void {
    this.at = 0
    this.decoder = new StringDecoder('utf8')
    try {
      this.descriptor = openSync(this.path, 'r')
    } catch (error) {
      throw new UsageError(
        `--server-log: ${this.path} cannot be read: ${describeReadError(error)}`,
        'name a file that this user may read, or a command that prints the log',
      )
    }
  }

  /** Compares inodes. The old file stays open, so a new file cannot reuse its inode. */
  private isReplaced(): boolean {
    const now = statSync(this.path, { throwIfNoEntry: false })
    if (!now?.isFile()) return false
    return this.descriptor === undefined || fstatSync(this.descriptor).ino !== now.ino
  }

  private readAppended(): string {
    if (this.descriptor === undefined) return ''
    const { size } = fstatSync(this.descriptor)
    if (size < this.at) this.at = 0
    let text = ''
    while (this.at < size) {
      const bytes = Buffer.alloc(Math.min(size - this.at, CHUNK_BYTES))
      const count = readSync(this.descriptor, bytes, 0, bytes.length, this.at)
      if (count === 0) break
      this.at += count
      text += this.decoder.write(bytes.subarray(0, count))
    }
    return text
  }
}
