import type { KnownMatch } from '../../../core/known.js'
import type { EventBody } from '../../../report/events.js'
import { describeChangeCause, listCauseMatches } from '../../../triage/excuse/known/cause-match.js'
import { buildDifferenceKey } from '../../../triage/key/key.js'
import type { ReplayRun } from '../files/replay-run.js'
import type { WindowDifference } from '../streaming/window-context.js'
import type { ChangedStep } from './all-changes.js'

/** A longer list of locations would be unreadable. */
const PLACES_SHOWN_MAX = 500
/** These limits bound memory use, however large the file is. */
const PLACES_KEPT_MAX = 10_000
const GROUPS_MAX = 1_000

/** Statements that change in the same way with another version of DuckDB. */
export interface Change {
  /** Example: `an error: Division by zero in expression; lines 2, 4-7`. */
  readonly because: string
  readonly count: number
}

class Changes {
  private readonly groups = new Map<string, { readonly places: Set<number>; count: number }>()

  constructor(private readonly placeNoun: 'line' | 'statement') {}

  add(what: string, place: number): void {
    const key = this.groups.has(what) || this.groups.size < GROUPS_MAX ? what : 'other changes'
    const group = this.groups.getOrInsertComputed(key, () => ({ places: new Set(), count: 0 }))
    if (group.places.has(place)) return
    group.count += 1
    if (group.places.size < PLACES_KEPT_MAX) group.places.add(place)
  }

  get all(): readonly Change[] {
    return [...this.groups]
      .sort(([, one], [, other]) => other.count - one.count)
      .map(([what, { places, count }]) => {
        const sorted = formatNumberRanges([...places].sort((one, other) => one - other))
        const shown = sorted.slice(0, PLACES_SHOWN_MAX).join(', ')
        const isCut = sorted.length > PLACES_SHOWN_MAX || places.size < count
        const where = `${this.placeNoun}${count === 1 ? '' : 's'} ${shown}${isCut ? ', ...' : ''}`
        return { because: `${what}; ${where}`, count }
      })
  }
}

/** Groups the changes of a file that was not streamed. `lines` holds each step's line number, if known. */
export function groupChangedSteps(
  changed: readonly ChangedStep[],
  lines: readonly number[] | undefined,
): readonly Change[] {
  const changes = new Changes(lines ? 'line' : 'statement')
  for (const { what, stepIndex } of changed) changes.add(what, lines?.[stepIndex] ?? stepIndex + 1)
  return changes.all
}

/** Formats sorted numbers, collapsing three or more consecutive ones into a range: `2, 4-7, 9`. */
function formatNumberRanges(numbers: readonly number[]): readonly string[] {
  const runs: number[][] = []
  for (const number of numbers) {
    const last = runs.at(-1)
    if (last?.at(-1) === number - 1) last.push(number)
    else runs.push([number])
  }
  return runs.flatMap((run) => (run.length > 2 ? `${run[0]}-${run.at(-1)}` : run.map(String)))
}

export class ChangedLines {
  private readonly changes = new Changes('line')
  private readonly causes: KnownMatch[] = []

  constructor(private readonly run: Pick<ReplayRun, 'opened' | 'known'>) {}

  learn(events: readonly EventBody[]): void {
    this.causes.push(...listCauseMatches(events))
  }

  see({ oracle, mismatch, evidence, line }: WindowDifference): void {
    const { types } = this.run.opened.sides.profile
    const sighting = buildDifferenceKey(oracle.name, mismatch, { evidence, types })
    const known = this.run.known.find(sighting)
    const what = describeChangeCause(sighting, known ? [known.known.match] : this.causes)
    this.changes.add(known ? `accepted: ${what}` : what, line)
  }

  get all(): readonly Change[] {
    return this.changes.all
  }
}
