import { ANY_STATEMENT } from '../../cases/known-match-line.js'
import type { KnownMatch } from '../../model/known.js'
import { MISMATCH_KINDS, type MismatchKind } from '../../model/verdict.js'
import type { EventBody } from '../../report/events.js'
import type { DifferenceKey } from '../identity/difference-key.js'
import { covers } from './covers.js'

/** Where the values of an expression change, so may these. */
const VALUES: readonly MismatchKind[] = ['value', 'row-count', 'affected-rows', 'order']
const ANSWERS: readonly MismatchKind[] = ['outcome', 'error-class', 'status']

/**
 * Covers a change between two versions in any statement, so that one acceptance is enough for each cause: a message, the types of
 * a column, or an operator or function with other values. Undefined where the cause is not clear.
 */
export function causeMatch(
  key: Pick<DifferenceKey, 'oracle' | 'kind' | 'shows' | 'change' | 'uses'>,
): KnownMatch | undefined {
  const { oracle, kind, shows, change } = key
  // Several oracles notice what an error does, for example to the transaction of a DuckLake client.
  if (ANSWERS.includes(kind))
    return change ? { kinds: [kind], skeleton: ANY_STATEMENT, change } : undefined
  const any = { oracle, kinds: [kind], skeleton: ANY_STATEMENT }
  const uses = mainUses(key.uses ?? [])
  if (kind === 'type') return { ...any, shows, ...(uses.length > 0 && { uses }) }
  if (kind === 'state') return uses.length > 0 ? { ...any, shows, uses } : undefined
  return VALUES.includes(kind) && uses.length > 0 ? { ...any, kinds: VALUES, uses } : undefined
}

/**
 * What changes, as far as possible by its cause: `other values with ~`, `another type: VARCHAR became BLOB`. `causes` are those that
 * findings have shown.
 */
export function causeText(key: DifferenceKey, causes: readonly KnownMatch[] = []): string {
  const { kind, shows, change = kind } = key
  if (kind === 'type') return `another type: ${shows}`
  if (!VALUES.includes(kind)) return change
  const cause = causes.find((one) => one.uses !== undefined && covers(one, key))
  return cause?.uses ? `other values with ${cause.uses.join(' ')}` : change
}

export function causesIn(events: readonly EventBody[]): readonly KnownMatch[] {
  return events.flatMap((event) => {
    if (event.type !== 'finding-closed' || !event.sighting) return []
    const kind = MISMATCH_KINDS.find((one) => one === event.mismatch.mismatch)
    const cause = kind && causeMatch({ oracle: 'differential', kind, ...event.sighting })
    return cause ?? []
  })
}

/** The operators, or else the functions: the smallest statement may need a function only to show the value of an operator. */
function mainUses(uses: readonly string[]): readonly string[] {
  const operators = uses.filter((use) => /\W/.test(use))
  return operators.length > 0 ? operators : uses
}
