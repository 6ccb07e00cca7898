import { clipLine } from '../../core/clip.js'
import type { GapReason } from '../../core/gap.js'
import { type InputUnit, LIMITATION, PLACES_MAX, type SourcePlace } from '../../core/input.js'
import { redactSecrets } from '../../sql/secrets.js'
import {
  describeSkippedSetup,
  isUserQuery,
  printInputSql,
  SETUPS_MAX,
  type SkippedSetup,
} from './skipped-setup.js'

export interface SkippedInput {
  /** Set if the results of a run decided the skip. */
  readonly gap?: GapReason
  readonly reason: string
  readonly unit: InputUnit
  readonly count: number
  readonly examples: readonly string[]
  readonly places: readonly SourcePlace[]
  readonly setups?: readonly SkippedSetup[]
  /** The first of them that queries the input's own tables. */
  readonly query?: SourcePlace & { readonly sql: string }
}

interface SkippedPlace extends SourcePlace {
  readonly unit?: InputUnit
  /** The input relies on the statement, unlike on a down migration, for example. */
  readonly isNeeded?: boolean
}

/** The reasons to skip a statement that has no bearing on what its case tests. */
export const INERT = {
  downMigration: 'is part of a down migration',
  verification: 'configures the internal verification of DuckDB',
  sleep: 'only sleeps',
  canceled: 'was canceled with Ctrl+C',
} as const

const EXAMPLES_MAX = 3
const EXAMPLE_LENGTH_MAX = 120

interface Skipped extends SkippedInput {
  count: number
  setups?: readonly SkippedSetup[]
  query?: SkippedInput['query']
  readonly examples: string[]
  readonly places: SourcePlace[]
}

/** Records the input that a reader skips, by reason. */
export class SkipCount {
  /** The number of skipped statements. */
  total = 0
  private readonly groups = new Map<string, Skipped>()

  add(reason: string, text: string, place: SkippedPlace): void {
    const { line, file, unit = 'statement' } = place
    const key = `${unit} ${reason}`
    const group = this.groups.get(key) ?? { reason, unit, count: 0, examples: [], places: [] }
    this.groups.set(key, group)
    group.count += 1
    if (unit === 'statement') this.total += 1
    if (group.places.length < PLACES_MAX) group.places.push({ line, file })
    const { setups = [] } = group
    const isNeeded = place.isNeeded || reason.endsWith(LIMITATION)
    if (place.isNeeded && unit === 'statement' && !group.query && isUserQuery(text))
      group.query = { line, file, sql: printInputSql(text) }
    const isTracked = isNeeded && unit === 'statement' && setups.length < SETUPS_MAX
    const setup = isTracked && describeSkippedSetup(text, reason, place)
    if (setup) group.setups = [...setups, setup]
    if (group.examples.length >= EXAMPLES_MAX) return
    const example = clipLine(redactSecrets(text), EXAMPLE_LENGTH_MAX)
    if (!group.examples.includes(example)) group.examples.push(example)
  }

  /** Records what translation removed from one statement. The statement counts once, and only if nothing of it runs. */
  addRemoved(
    reasons: readonly string[],
    text: string,
    place: SkippedPlace & { readonly runs: boolean },
  ): void {
    for (const [index, reason] of reasons.entries())
      this.add(reason, text, { ...place, unit: place.runs || index > 0 ? 'clause' : 'statement' })
  }

  list(): readonly SkippedInput[] {
    return [...this.groups.values()].toSorted((a, b) => b.count - a.count)
  }
}
