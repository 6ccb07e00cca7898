import type { AnyMismatch, PostgresRule } from '../../core/mismatch-code.js'

const NOTES: Readonly<Record<PostgresRule, string>> = {
  'command-tag': "The expected command tag follows PostgreSQL's rules; DuckDB has no command tags.",
  'transaction-status':
    "The expected status is DuckDB's transaction state, reported by PostgreSQL's rules; DuckDB has no status byte.",
  batch:
    "The expected results follow PostgreSQL's rules for batches and pipelines, which goldeneye imitates on DuckDB.",
  copy: "The expected result follows PostgreSQL's rules for COPY FROM STDIN, which goldeneye imitates on DuckDB.",
  'type-oid':
    "The expected type is DuckDB's; the OIDs and modifiers that may describe it follow PostgreSQL's rules.",
  'value-format':
    "The expected value is DuckDB's; its expected wire format follows PostgreSQL's rules.",
  sqlstate: "The expected SQLSTATE follows PostgreSQL's rules; DuckDB has no SQLSTATEs.",
  'message-flow':
    "The expected messages follow PostgreSQL's protocol rules, not a result from DuckDB.",
  'translated-sql':
    "The subject got PostgreSQL's form of this statement; the expected result is that of an equivalent on DuckDB.",
}

/** Says that the expected result comes from PostgreSQL's rules. Undefined if it comes from the reference alone. */
export function describeExpectedSource(mismatch: AnyMismatch): string | undefined {
  const { postgresRule } = mismatch.facts ?? {}
  return postgresRule && NOTES[postgresRule]
}
