import { createHash } from 'node:crypto'
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, writeSync } from 'node:fs'
import { dirname, extname } from 'node:path'
import * as z from 'zod'
import { UsageError } from '../../../core/errors.js'

/** The conditions that decide whether a stored observation can be reused. */
export interface IndexFacts {
  readonly duckdb: string
  readonly version: number
  readonly timeoutMs: number
}

const observedLine = z.object({
  key: z.string(),
  ms: z.number(),
  statements: z.number(),
  features: z.array(z.string()).readonly(),
  /** The statement timeout, if one was hit. With a longer timeout the case may show more features. */
  timedOutMs: z.number().optional(),
  /** The line of the first statement that could not run. */
  gapLine: z.number().optional(),
  gapReason: z.string().optional(),
  /** The names of the objects that the case uses but does not create. */
  missing: z.array(z.string()).readonly().optional(),
  duckdb: z.string(),
  version: z.number(),
  since: z.number(),
})

/** The keys whose kept or removed status changed. For each key, the last line that mentions it wins. */
const choiceLine = z.object({ kept: z.array(z.string()).readonly(), gone: z.array(z.string()) })

const indexLine = z.union([observedLine, choiceLine])
type IndexLine = z.output<typeof indexLine>

export type ObservedCase = Readonly<z.output<typeof observedLine>>

const INDEX = /^\{"(?:key|kept)"/

/**
 * An append-only file that caches each case's features and cost by content hash, so that a second
 * run executes nothing.
 */
export class FeatureIndex {
  private readonly cases = new Map<string, ObservedCase>()
  private readonly kept = new Set<string>()
  private readonly since = new Map<string, number>()
  private readonly file: number
  private readonly run: number

  /** Reads the file or creates it. Throws UsageError if it cannot be written or is not an index. */
  constructor(
    path: string,
    private readonly facts: IndexFacts,
  ) {
    try {
      const text = existsSync(path) ? readFileSync(path, 'utf8') : ''
      if (text !== '' && !INDEX.test(text)) {
        throw new UsageError(
          `${path} is not a feature index`,
          'choose a different file with --index',
        )
      }
      mkdirSync(dirname(path), { recursive: true })
      this.file = openSync(path, 'a')
      for (const line of text.split('\n')) this.take(parseIndexLine(line))
      // End any line that an earlier process left unfinished, so that the next one is not appended to it.
      if (text !== '' && !text.endsWith('\n')) writeSync(this.file, '\n')
      this.run = Math.max(0, ...this.since.values()) + 1
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException
      if (code === undefined) throw error
      throw new UsageError(
        `${path} cannot be written (${code})`,
        'choose a different file with --index',
      )
    }
  }

  /**
   * Returns the stored observation for a key, if it was made with the current DuckDB and feature
   * versions.
   */
  get(key: string): ObservedCase | undefined {
    return this.cases.get(key)
  }

  wasKept(key: string): boolean {
    return this.kept.has(key)
  }

  /** Returns the number of the run that first saw this key. All keys new in this run get the same number. */
  ageOf(key: string): number {
    return this.since.get(key) ?? this.run
  }

  /** Adds an observation from this run and writes it to the file immediately. */
  add(observed: Omit<ObservedCase, 'since' | 'duckdb' | 'version'>): void {
    const { duckdb, version } = this.facts
    this.write({ ...observed, duckdb, version, since: this.ageOf(observed.key) })
  }

  /** Records the changes since the previous selection. */
  choose(kept: readonly string[], gone: readonly string[]): void {
    const changes = {
      kept: kept.filter((key) => !this.kept.has(key)),
      gone: gone.filter((key) => this.kept.has(key)),
    }
    if (changes.kept.length + changes.gone.length > 0) this.write(changes)
  }

  close(): void {
    closeSync(this.file)
  }

  private write(line: IndexLine): void {
    this.take(line)
    writeSync(this.file, `${JSON.stringify(line)}\n`)
  }

  private take(line: IndexLine | undefined): void {
    if (!line) return
    if ('key' in line) {
      this.remember(line)
      return
    }
    for (const key of line.kept) this.kept.add(key)
    for (const key of line.gone) this.kept.delete(key)
  }

  private remember(observed: ObservedCase): void {
    if (!this.since.has(observed.key)) this.since.set(observed.key, observed.since)
    const { duckdb, version, timeoutMs } = this.facts
    const isCurrent = observed.duckdb === duckdb && observed.version === version
    // An execution that timed out may show more features with this run's longer timeout.
    const isWhole = (observed.timedOutMs ?? timeoutMs) >= timeoutMs
    // Older indexes lack the reason for a gap.
    const isExplained = observed.gapLine === undefined || observed.gapReason !== undefined
    if (isCurrent && isWhole && isExplained) this.cases.set(observed.key, observed)
  }
}

/** Returns undefined for an incomplete line, or for a kind of line that only a newer goldeneye writes. */
function parseIndexLine(text: string): IndexLine | undefined {
  try {
    return indexLine.safeParse(JSON.parse(text)).data
  } catch {
    return undefined
  }
}

const KEY_DIGITS = 32

/** A hash of the file's contents and its extension, because the extension decides how the contents are read. */
export function hashCaseFile(path: string, contents: Uint8Array): string {
  const hash = createHash('sha256')
    .update(`${extname(path).toLowerCase()}\0`)
    .update(contents)
  return hash.digest('hex').slice(0, KEY_DIGITS)
}
