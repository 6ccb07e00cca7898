import type { DuckLakeVersion } from '../../src/building-blocks.js'

/**
 * A catalog that violates a `hard` invariant is corrupt. Clients violate `soft` ones harmlessly, so
 * those are never findings.
 */
export interface Invariant {
  /** The name in reports: a letter for the topic, and a number. */
  readonly id: string
  readonly severity: 'hard' | 'soft'
  /** The rule, as a sentence without a final period. */
  readonly says: string
  /** What a violation breaks, or why the invariant is soft. A sentence without a final period. */
  readonly why: string
  /**
   * A query, valid in both DuckDB and PostgreSQL, that returns one row per violation: the snapshot
   * (BIGINT or NULL) and a description that is the same on both sides. `{M}` stands for the
   * metadata tables' qualifier, and `ge_...` are the relations in relations.ts.
   */
  readonly sql: string
  /**
   * Why the DuckLake client itself violates the invariant. If set, a violation on both sides is
   * reported as ignored.
   */
  readonly clientBreaks?: string
  /** The first DuckLake specification version to which it applies. Undefined means 1.0. */
  readonly since?: DuckLakeVersion
  /** The invariant no longer holds once snapshots have expired, so it is skipped then. */
  readonly onlyUnexpired?: true
}

export function defineInvariant(
  id: string,
  definition: Pick<Invariant, 'says' | 'why' | 'sql'> & Partial<Invariant>,
): Invariant {
  return { severity: 'hard', ...definition, id }
}
