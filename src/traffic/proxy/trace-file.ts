import { closeSync, ftruncateSync, openSync, unlinkSync, writeSync } from 'node:fs'
import type { TraceLine } from '../../cases/import/trace/trace-lines.js'

/** Only the owner may read what an application sends. */
const MODE = 0o600

/** A line is with the operating system when `write` returns, so it is there even if this process is killed. */
export class TraceFile {
  private readonly file: number
  private size = 0
  private isBroken = false

  /** `onFailure` is called once, when a line cannot be written; nothing is written afterwards. Throws for a bad path. */
  constructor(
    readonly path: string,
    private readonly onFailure: (error: unknown) => void,
  ) {
    this.file = openSync(path, 'wx', MODE)
  }

  get isEmpty(): boolean {
    return this.size === 0
  }

  write(line: TraceLine): void {
    if (this.isBroken) return
    const bytes = Buffer.from(`${JSON.stringify(line)}\n`)
    try {
      for (let at = 0; at < bytes.length; ) at += writeSync(this.file, bytes, at)
      this.size += bytes.length
    } catch (error) {
      this.isBroken = true
      // Half a line would make the file unreadable.
      ftruncateSync(this.file, this.size)
      this.onFailure(error)
    }
  }

  /** Removes the file where nothing was recorded. */
  close(): void {
    closeSync(this.file)
    if (this.isEmpty) unlinkSync(this.path)
  }
}
