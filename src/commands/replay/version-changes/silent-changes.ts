import { significantTokens } from '../../../sql/lexer.js'

/**
 * A version change that a comparison cannot detect, because the results are the same or the
 * statement needs a network.
 */
export interface SilentChange {
  readonly since: string
  readonly says: string
  readonly isIn: (sql: string) => boolean
}

const S3_PARAMETERS = /^'s3:\/\/[^'?]*\?[^']*s3_/i

/** From DuckDB's page "Migrating to DuckDB 2.0". */
const SILENT_CHANGES: readonly SilentChange[] = [
  {
    since: '2.0.0',
    says: 'settings in an S3 URL are treated as part of the object name; use a secret, or SET s3_enable_deprecated_url_parameters = true',
    isIn: (sql) => significantTokens(sql).some(({ text }) => S3_PARAMETERS.test(text)),
  },
  {
    since: '2.0.0',
    says: 'the setting profiling_mode has no effect',
    isIn: (sql) => /^\s*(?:SET|PRAGMA)\b[^;]*\bprofiling_mode\b/i.test(sql),
  },
  {
    since: '2.0.0',
    says: 'new database files cannot be read by older versions; ATTACH ... (STORAGE_VERSION ...) writes files for them',
    isIn: (sql) =>
      /^\s*ATTACH\b/i.test(sql) &&
      !/\b(?:STORAGE_VERSION|READ_ONLY|TYPE)\b|:memory:|'\w{2,}:/i.test(sql),
  },
]

export function listSilentChangesBetween(
  from: string | undefined,
  to: string | undefined,
): readonly SilentChange[] {
  if (from === undefined || to === undefined) return []
  return SILENT_CHANGES.filter(
    ({ since }) => compareVersions(from, since) < 0 && compareVersions(since, to) <= 0,
  )
}

export function compareVersions(one: string, other: string): number {
  return one.localeCompare(other, 'en', { numeric: true })
}
