import { UsageError } from '../../core/errors.js'
import { copyString } from '../../core/files/copy-string.js'
import type { SourcePlace } from '../../core/input.js'
import type { SkipCount } from './skips.js'
import type { TraceRecord } from './trace/trace-record.js'

const NAMED_MAX = 4

/**
 * Chooses which database of a log, trace or script to replay. Different databases often reuse table
 * names.
 */
export class DatabaseChoice {
  private readonly counts = new Map<string, number>()

  /** `asked` is the value of `--from-database`. The default is the database with the most statements. */
  constructor(
    private readonly fileName: string,
    private readonly asked: string | undefined,
  ) {}

  count(records: Iterable<Pick<TraceRecord, 'database'>>): void {
    for (const { database } of records) {
      if (database === undefined) continue
      const known = this.counts.get(database)
      this.counts.set(known === undefined ? copyString(database) : database, (known ?? 0) + 1)
    }
  }

  private chosen(): string | undefined {
    const all = this.sorted()
    if (this.asked === undefined) return all[0]?.[0]
    if (this.counts.has(this.asked)) return this.asked
    const known = all.slice(0, NAMED_MAX).map(([name]) => name)
    throw new UsageError(
      `${this.fileName}: no statement in it was sent to the database ${this.asked}.`,
      known.length > 0
        ? `It has statements for ${known.join(', ')}.`
        : 'It names no database at all.',
    )
  }

  /** Notes on the other databases, for the report. Call it after counting all records. Throws UsageError. */
  remarks(): readonly string[] {
    const chosen = this.chosen()
    const others = this.sorted().filter(([name]) => name !== chosen)
    if (others.length === 0) return []
    const named = others.slice(0, NAMED_MAX).map(([name, count]) => `${name} (${count})`)
    const more = others.length > NAMED_MAX ? ` and ${others.length - NAMED_MAX} more` : ''
    const chosenText = `those for ${chosen} (${this.counts.get(chosen ?? '')}) are replayed`
    const flag = `--from-database ${others[0]?.[0]}`
    return [
      `its statements are for several databases: ${chosenText}, ${named.join(', ')}${more} with ${flag}`,
    ]
  }

  /** Keeps the records that name the chosen database or none. The others are counted in `skips`. */
  select<T extends Pick<TraceRecord, 'database' | 'sql'> & SourcePlace & { isStatement?: boolean }>(
    records: readonly T[],
    skips: SkipCount,
  ): readonly T[] {
    const chosen = this.chosen()
    return records.filter(({ database, sql, line, file, isStatement = true }) => {
      const isOwn = database === undefined || database === chosen
      if (!isOwn && isStatement)
        skips.add('was sent to another database', sql, { line, file, isElsewhere: true })
      return isOwn
    })
  }

  private sorted(): readonly (readonly [string, number])[] {
    return [...this.counts].toSorted(([, a], [, b]) => b - a)
  }
}
