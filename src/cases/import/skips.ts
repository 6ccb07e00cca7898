import { clipLine } from '../../core/clip.js'
import type { GapReason } from '../../core/gap.js'
import { type InputUnit, LIMITATION, PLACES_MAX, type SourcePlace } from '../../core/input.js'
import { shortHash } from '../../core/short-hash.js'
import { redactSecrets } from '../../sql/secrets.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import { describeLoss, type LostStatement } from './lost/lost-statement.js'

export interface SkippedInput {
  /** Set if the results of a run decided the skip. */
  readonly gap?: GapReason
  readonly reason: string
  readonly unit: InputUnit
  readonly count: number
  readonly examples: readonly string[]
  readonly places: readonly SourcePlace[]
  /** The statements among them that may matter. Of those that have the same effect, only the first is listed. */
  readonly lost?: readonly LostStatement[]
}

interface SkippedPlace extends SourcePlace {
  readonly unit?: InputUnit
  /** The input itself does not run the statement, or says that it had no effect. */
  readonly isIdle?: boolean
  /** It has no effect on the statements that are replayed. */
  readonly isElsewhere?: boolean
}

/** The reasons to skip a statement that has no bearing on what its case tests. */
export const INERT = {
  downMigration: 'is part of a down migration',
  verification: 'configures the internal verification of DuckDB',
  disabled: 'comes after "mode skip"',
  sleep: 'only sleeps',
  canceled: 'was canceled with Ctrl+C',
  recovered: 'failed after a SAVEPOINT, and changed nothing',
  localSetting: 'only PostgreSQL has SET LOCAL without BEGIN',
} as const

const INERT_REASONS: ReadonlySet<string> = new Set(Object.values(INERT))
const KEY_LENGTH = 16
const EXAMPLES_MAX = 3
const EXAMPLE_LENGTH_MAX = 120

interface Skipped extends SkippedInput {
  count: number
  readonly lost: LostStatement[]
  readonly examples: string[]
  readonly places: SourcePlace[]
}

/** Records the input that a reader skips, by reason. */
export class SkipCount {
  /** The number of skipped statements. */
  total = 0
  private readonly groups = new Map<string, Skipped>()
  private readonly losses = new Set<string>()

  add(reason: string, text: string, place: SkippedPlace): void {
    const { line, file, unit = 'statement' } = place
    const key = `${unit} ${reason}`
    const group = this.groups.get(key) ?? {
      reason,
      unit,
      count: 0,
      examples: [],
      places: [],
      lost: [],
    }
    this.groups.set(key, group)
    group.count += 1
    if (unit === 'statement') this.total += 1
    if (group.places.length < PLACES_MAX) group.places.push({ line, file })
    if (unit === 'statement') this.trackLosses(group, splitTexts(text), place)
    if (group.examples.length >= EXAMPLES_MAX) return
    const example = clipLine(redactSecrets(text), EXAMPLE_LENGTH_MAX)
    if (!group.examples.includes(example)) group.examples.push(example)
  }

  /**
   * Records what translation removed from one statement or batch, of which `kept` remains. It counts once, and
   * only if nothing of it runs.
   */
  addRemoved(
    reasons: readonly string[],
    text: string,
    { kept, ...place }: SkippedPlace & { readonly kept: readonly { readonly sql: string }[] },
  ): void {
    for (const [index, reason] of reasons.entries())
      this.add(reason, text, {
        ...place,
        unit: kept.length > 0 || index > 0 ? 'clause' : 'statement',
      })
    const group = kept.length > 0 && this.groups.get(`clause ${reasons[0]}`)
    if (group) this.trackLosses(group, listRemovedFromBatch(text, kept), place)
  }

  private trackLosses(
    { reason, lost }: Skipped,
    texts: readonly string[],
    place: SkippedPlace,
  ): void {
    if ((place.isIdle && !reason.endsWith(LIMITATION)) || INERT_REASONS.has(reason)) return
    for (const sql of texts) {
      const one = lost.length < PLACES_MAX && describeLoss(sql, reason, place)
      if (!one || (place.isElsewhere && !one.query)) continue
      const effect = place.isElsewhere ? undefined : one.effect
      const key = shortHash(JSON.stringify([reason, one.query, one.harmless, effect]), KEY_LENGTH)
      if (!this.losses.has(key)) lost.push({ ...one, effect })
      this.losses.add(key)
    }
  }

  list(): readonly SkippedInput[] {
    return [...this.groups.values()].toSorted((a, b) => b.count - a.count)
  }
}

function splitTexts(text: string): readonly string[] {
  return /^[\\.]/.test(text) ? [text] : splitStatements(text).map((one) => one.text)
}

/** Translation changes the text of a statement, but not its kind. */
function listRemovedFromBatch(
  text: string,
  kept: readonly { readonly sql: string }[],
): readonly string[] {
  const all = splitTexts(text)
  const left = kept.flatMap(({ sql }) => splitTexts(sql))
  const changed = all.length > 1 ? all.filter((sql) => !left.includes(sql)) : []
  const count = (texts: readonly string[], kind: string): number =>
    texts.filter((sql) => statementKind(sql) === kind).length
  return changed.filter((sql) => count(left, statementKind(sql)) < count(all, statementKind(sql)))
}
