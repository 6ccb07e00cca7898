import type { Capability } from './profile.js'

/** Describes the absence of each capability, for messages. Files and flags use the capability names. */
const MISSING_CAPABILITY_TEXT: Readonly<Record<Capability, string>> = {
  'multi-session': 'concurrent sessions are not supported',
  schemas: 'schemas cannot be created',
  transactions: 'BEGIN and ROLLBACK are not supported',
  'attach-memory': "ATTACH ':memory:' or DETACH is not supported",
  'attach-file': 'no folder is configured that both sides can access (--subject-files)',
  'duckdb-catalog': "duckdb_tables() and DuckDB's other catalog functions are missing",
  returning: 'INSERT ... RETURNING is not supported',
  'on-conflict': 'INSERT ... ON CONFLICT is not supported',
  'duckdb-types': "DuckDB's own types, such as HUGEINT, are missing",
  'binary-results': 'results are not sent in binary',
  'binary-parameters': 'binary parameters are not supported',
  portals: 'a result cannot be fetched in pages',
  cancel: 'a running statement cannot be canceled',
  'copy-to-stdout': 'COPY ... TO STDOUT is not supported',
  'copy-binary': 'COPY ... TO STDOUT does not send the binary format',
  'copy-from-stdin': 'COPY ... FROM STDIN is not supported',
  'copy-from-stdin-binary': 'COPY ... FROM STDIN does not accept the binary format',
  'optimistic-writes': 'a transaction waits for another one that writes the same key',
  cursors: 'DECLARE and FETCH are not supported',
  'several-alter-actions': 'an ALTER TABLE cannot have several actions',
  'write-in-with': 'a WITH clause cannot contain a write',
  'ducklake-client': "ATTACH 'ducklake:...' is not supported",
  replicas: 'the target has no replicated nodes (docs/guides/clusters.md)',
  'second-login': 'the target has no "secondLogin" in the config file (docs/guides/tenants.md)',
}

/** Describes missing capabilities, as a clause to embed in a sentence. */
export function describeMissingCapabilities(missing: readonly Capability[]): string {
  return missing.map((capability) => MISSING_CAPABILITY_TEXT[capability]).join('; ')
}

/** Whether a sentence gives a missing capability as its reason. */
export function endsWithMissingCapability(sentence: string): boolean {
  return Object.values(MISSING_CAPABILITY_TEXT).some((text) => sentence.endsWith(text))
}
