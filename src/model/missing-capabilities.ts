import type { Capability } from './profile.js'

/** Describes the absence of each capability, for messages. Files and flags use the capability names. */
const MISSING_CAPABILITY_TEXT: Readonly<Record<Capability, string>> = {
  'multi-session': 'there cannot be several sessions at once',
  schemas: 'no schema can be made',
  transactions: 'BEGIN and ROLLBACK are not understood',
  'attach-memory': "ATTACH ':memory:' or DETACH is not understood",
  'attach-file': 'no folder is known whose files both sides see (--subject-files)',
  'duckdb-catalog': "duckdb_tables() and DuckDB's other catalog functions are missing",
  returning: 'INSERT ... RETURNING is not understood',
  'on-conflict': 'INSERT ... ON CONFLICT is not understood',
  'duckdb-types': "DuckDB's own types, such as HUGEINT, are missing",
  'binary-results': 'results are not sent in binary',
  'binary-parameters': 'parameters in binary are not understood',
  portals: 'a result cannot be fetched in pages',
  cancel: 'a running statement cannot be cancelled',
  'copy-to-stdout': 'COPY ... TO STDOUT is not understood',
  'copy-binary': 'COPY ... TO STDOUT does not send the binary format',
  'copy-from-stdin': 'COPY ... FROM STDIN is not understood',
  'copy-from-stdin-binary': 'COPY ... FROM STDIN does not take the binary format',
  'optimistic-writes': 'a transaction waits for another one that writes the same key',
  'ducklake-client': "ATTACH 'ducklake:...' is not understood",
}

/** Describes missing capabilities, as a clause to embed in a sentence. */
export function describeMissingCapabilities(missing: readonly Capability[]): string {
  return missing.map((capability) => MISSING_CAPABILITY_TEXT[capability]).join('; ')
}
