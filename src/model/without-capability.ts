import type { Capability } from './profile.js'

/** What is different on a target without a capability, for people. Files and flags have the names. */
const WITHOUT: Readonly<Record<Capability, string>> = {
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

/** Says what a target cannot do that lacks these capabilities, as the rest of a sentence. */
export function withoutCapabilities(missing: readonly Capability[]): string {
  return missing.map((capability) => WITHOUT[capability]).join('; ')
}
