import { closeSync, ftruncateSync, mkdirSync, openSync, writeSync } from 'node:fs'
import { dirname } from 'node:path'
import type { Statement } from '../../core/statement.js'

/** When the file would grow beyond this size, it is emptied first. */
const LOG_BYTES_MAX = 1 << 20

/**
 * Logs recent statements before they are sent, so that the cause of a crash is on disk.
 * Placeholders stay unbound to hide secrets.
 */
export class StatementLog {
  private readonly file: number
  private size = 0

  constructor(readonly path: string) {
    mkdirSync(dirname(path), { recursive: true })
    this.file = openSync(path, 'w')
  }

  write(session: string, { sql, params }: Statement): void {
    const bound = params.map(
      ({ type, text }, i) => `-- $${i + 1} ${type} ${JSON.stringify(text)}\n`,
    )
    const entry = Buffer.from(`-- @session ${session}\n${bound.join('')}${sql};\n`)
    if (this.size + entry.length > LOG_BYTES_MAX && this.size > 0) {
      ftruncateSync(this.file)
      this.size = 0
    }
    this.size += writeSync(this.file, entry, 0, entry.length, this.size)
  }

  close(): void {
    closeSync(this.file)
  }
}
