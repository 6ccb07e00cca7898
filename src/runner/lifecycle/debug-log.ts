import { join } from 'node:path'
import { type DestinationStream, type Logger, pino } from 'pino'
import { clip } from '../../core/clip.js'
import { MASK } from '../../core/secret.js'
import { excerptDeep } from '../../report/excerpts.js'
import { createMasker, type Masker, maskDeep } from '../../report/mask.js'

const SQL_LENGTH_MAX = 2_000
/** Lines beyond this number are dropped while the run has no folder yet. */
const EARLY_LINES_MAX = 1_000

export interface DebugLogOptions {
  readonly level: string
  /** Whether statements may contain the user's data, which must stay out of the run's folder. */
  readonly hidesSql: boolean
  /** The secrets that are known so far. The list grows while the sides are opened. */
  readonly secrets: readonly string[]
}

/**
 * `goldeneye.log`: what a run is doing, for diagnosis. Unlike the event log, nothing is computed
 * from it. Lines are kept in memory until the run's folder exists.
 */
export class DebugLog {
  readonly logger: Logger
  private readonly early: string[] = []
  private file: (DestinationStream & { end(): void }) | undefined
  private mask: Masker | undefined
  private isClosed = false

  constructor(private readonly options: DebugLogOptions) {
    const mask: Masker = (text) => (this.mask ?? createMasker(options.secrets))(text)
    this.logger = pino(
      {
        level: options.level,
        base: null,
        timestamp: pino.stdTimeFunctions.isoTime,
        formatters: {
          level: (label) => ({ level: label }),
          log: (fields) => excerptDeep(maskDeep(fields, mask)) as Record<string, unknown>,
        },
        // pino formats before it serializes, so clipping cannot split a secret.
        serializers: { sql: (sql: string) => clip(sql, SQL_LENGTH_MAX) },
        redact: { paths: options.hidesSql ? ['sql'] : [], censor: MASK },
      },
      { write: (line) => this.write(line) },
    )
  }

  openIn(folder: string): void {
    this.mask = createMasker(this.options.secrets)
    // Write synchronously, so that the last line survives if the run is killed.
    const file = pino.destination({ dest: join(folder, 'goldeneye.log'), sync: true })
    // A full disk is already reported when the events and reports are written.
    file.on('error', () => undefined)
    this.file = file
    for (const line of this.early.splice(0)) file.write(line)
  }

  close(): void {
    this.isClosed = true
    this.file?.end()
  }

  private write(line: string): void {
    if (this.isClosed) return
    if (this.file) this.file.write(line)
    else if (this.early.length < EARLY_LINES_MAX) this.early.push(line)
  }
}
