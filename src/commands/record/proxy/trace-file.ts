import { closeSync, ftruncateSync, openSync, unlinkSync, writeSync } from 'node:fs'
import type { TraceLine } from '../../../cases/import/trace/trace-lines.js'

/** Only the owner may read what an application sends. */
const MODE = 0o600

/** A trace file. Writes are synchronous, so each line survives even if this process is killed. */
export class TraceFile {
  private readonly file: number
  private size = 0
  private isBroken = false

  /**
   * Throws if the file cannot be created. `onFailure` is called on the first write error, after
   * which nothing is written.
   */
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
      for (let at = 0; at < bytes.length;) at += writeSync(this.file, bytes, at)
      this.size += bytes.length
    } catch (error) {
      this.isBroken = true
      // Half a line would make the file unreadable.
      ftruncateSync(this.file, this.size)
      this.onFailure(error)
    }
  }

  /** Closes the file, and removes it if nothing was recorded. */
  close(): void {
    closeSync(this.file)
    if (this.isEmpty) unlinkSync(this.path)
  }
}
