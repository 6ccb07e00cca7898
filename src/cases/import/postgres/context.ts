import type { Origin } from './origin.js'
import { SessionState } from './session-state.js'
import { Tables } from './tables.js'
import { Types } from './types.js'

const SIMPLER_DEFINITION = /^(?:partitions|materialized views|collations|ON COMMIT) /

/** What the translator has learned from the earlier statements of an input. */
export class Context {
  /** The session of the current statement. */
  session = new SessionState((sql) => [{ sql }])
  readonly tables = new Tables(() => this.session)
  readonly types: Types
  /** The functions that the input defines. */
  readonly functions = new Map<string, 'macro' | 'skipped'>()
  private readonly notes = new Map<string, number>()
  private readonly nameUses = new Map<string, number>()

  constructor(readonly origin: Origin) {
    this.types = new Types(origin.isPostgres)
  }

  /** Records a deviation from the input that applies to both sides. */
  note(deviation: string): void {
    this.notes.set(deviation, (this.notes.get(deviation) ?? 0) + 1)
  }

  /** Returns a name that was not returned before: `mood` the first time, then `v2_mood`. PostgreSQL would cut off a suffix. */
  claimName(name: string, schema = ''): string {
    const uses = (this.nameUses.get(`${schema}.${name}`) ?? 0) + 1
    this.nameUses.set(`${schema}.${name}`, uses)
    return uses === 1 ? name : `v${uses}_${name}`
  }

  /** The types and the kinds of definitions that both sides get in a simpler form. */
  listSimplified(): readonly string[] {
    const definitions = [...this.notes.keys()].filter((note) => SIMPLER_DEFINITION.test(note))
    return [...this.types.changed.keys(), ...definitions]
  }

  remarks(): readonly string[] {
    const types = [...this.types.changed].map(([from, to]) => `${from} is ${to}`)
    const notes = [...this.notes].map(([deviation, count]) => `${deviation} (${count})`)
    return [
      ...(types.length > 0 ? [`types that DuckDB does not have: ${types.join(', ')}`] : []),
      ...(notes.length > 0 ? [`on both sides, ${notes.join(', ')}`] : []),
    ]
  }
}
