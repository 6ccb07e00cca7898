import type { SourcePlace } from '../../../core/input.js'
import { printInputSql, type ReaderDoubt } from '../lost/lost-statement.js'

/** Types whose substitutes hold the same ordinary values. */
const SIMILAR_TYPE = /^(?:numeric|decimal|jsonb|oid)$|^(?:time|interval)/

/**
 * Follows what translation simplifies on both sides, which may be what a report is about: a type, a collation,
 * partitions or a materialized view.
 */
export class Simplifications {
  private readonly first = new Map<string, ReaderDoubt>()

  /** `features` has everything that has been simplified up to and including this statement. */
  follow(features: readonly string[], sql: string, place: SourcePlace): void {
    const reason = 'both sides got it with a simpler type or definition'
    for (const feature of features.filter((one) => !this.first.has(one)))
      this.first.set(feature, { kind: 'result', ...place, sql: printInputSql(sql), reason })
  }

  /** A similar type counts only if the report's own words mention it. */
  listDoubts(isMentioned: (word: string) => boolean): readonly ReaderDoubt[] {
    return [...this.first]
      .filter(
        ([feature]) => !SIMILAR_TYPE.test(feature) || isMentioned(feature.replace(/\W.*/s, '')),
      )
      .map(([, doubt]) => doubt)
      .slice(0, 1)
  }
}
