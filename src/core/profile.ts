/** PostgreSQL's syntax that a server may add to DuckDB. Standalone DuckDB gets a translation. */
export const SYNTAX_CAPABILITIES = ['cursors', 'several-alter-actions', 'write-in-with'] as const

/**
 * `optimistic-writes`: if two transactions write the same key, neither blocks and one fails, as in
 * DuckDB.
 */
export const CAPABILITIES = [
  'multi-session',
  'schemas',
  'transactions',
  'attach-memory',
  'attach-file',
  'duckdb-catalog',
  'returning',
  'on-conflict',
  'duckdb-types',
  'binary-results',
  'binary-parameters',
  'portals',
  'cancel',
  'copy-to-stdout',
  'copy-binary',
  'copy-from-stdin',
  'copy-from-stdin-binary',
  'optimistic-writes',
  ...SYNTAX_CAPABILITIES,
] as const

export function isSyntaxCapability(capability: Capability): boolean {
  return SYNTAX_CAPABILITIES.some((one) => one === capability)
}

/** The capabilities of every DuckDB, whichever protocol exposes it. */
export const ENGINE_CAPABILITIES: readonly EndpointCapability[] = [
  'multi-session',
  'schemas',
  'transactions',
  'attach-memory',
  'duckdb-catalog',
  'returning',
  'on-conflict',
  'duckdb-types',
  'optimistic-writes',
]

/** Capabilities of a side that is itself a client of an endpoint. No endpoint has them, and no probe tests them. */
export const CLIENT_CAPABILITIES = ['ducklake-client'] as const

export type EndpointCapability = (typeof CAPABILITIES)[number]
/** Capabilities that follow from the URL and the config file. Only the subject needs them. */
type DeclaredCapability = 'second-login' | 'replicas'
export type Capability =
  EndpointCapability | (typeof CLIENT_CAPABILITIES)[number] | DeclaredCapability

/**
 * Ways to simplify the values of both sides before comparing them, for types that an endpoint
 * cannot represent fully (values/compare/projection.ts).
 *
 * - `spelling`: parse the value even though its text differs from PostgreSQL's.
 * - `untagged`: compare the text of a UNION or VARIANT without its tag or type.
 * - `milliseconds`, `microseconds`: truncate finer digits.
 * - `double`: round to the nearest double.
 * - `json-value`: compare JSON regardless of its formatting.
 * - `any-field-order`: sort the fields of a struct.
 * - `text`: compare DuckDB's text for the value.
 * - `presence`: compare only whether the value is NULL.
 */
export const PROJECTIONS = [
  'spelling',
  'untagged',
  'milliseconds',
  'microseconds',
  'double',
  'json-value',
  'any-field-order',
  'text',
  'presence',
] as const

export type Projection = (typeof PROJECTIONS)[number]

/** Information that an endpoint is known to lose from the values of a type. */
export interface Loss {
  readonly as: Projection
  /** The reason, as a sentence for the report. */
  readonly because: string
}

/** How an endpoint represents one DuckDB type in the protocol. */
export interface TypeSpelling {
  readonly oids: readonly number[]
  /** Set if the endpoint is known to lose part of the value. The report mentions this once. */
  readonly lossy?: Loss
  /** The directions in which this type has no binary format. */
  readonly textOnly?: readonly ('results' | 'parameters')[]
}

/**
 * The lowercase names of the functions that duckdb_functions() reports as VOLATILE or
 * CONSISTENT_WITHIN_QUERY on either side.
 */
export interface UnstableFunctions {
  readonly volatile: ReadonlySet<string>
  readonly withinQuery: ReadonlySet<string>
}

/**
 * A combination of features, such as `function:sum` or `cast:HUGEINT`, at least one of which the
 * endpoint does not support.
 */
export interface Refused {
  readonly needs: readonly string[]
  /** The reason for the report, with the endpoint's error message. */
  readonly because: string
}

/** What a kind of target supports, and how it deviates from DuckDB. */
export interface Profile {
  readonly name: string
  readonly summary: string
  readonly capabilities: ReadonlySet<Capability>
  /** The dialect to send if a statement has both texts (`Statement.postgres`). Default: DuckDB's. */
  readonly sql?: 'postgres'
  /**
   * Keyed by DuckDB type name, without parameters. An unlisted type may use any compatible OID
   * (types/fitting-oid.ts).
   */
  readonly types: ReadonlyMap<string, TypeSpelling>
  /** `duckdb`: a transaction continues after a compile error. `postgres`: every error fails the transaction. */
  readonly statusAfterError: 'duckdb' | 'postgres'
  /** `untold`: the target does not report open transactions, so its transaction status is not compared. */
  readonly status?: 'untold'
  /**
   * Features that the target is known to reject. A statement that uses all features of an entry is
   * skipped.
   */
  readonly refused?: readonly Refused[]
  /** The catalog functions and columns that the target lacks, such as `duckdb_views.comment`. Final states omit them on both sides. */
  readonly missingCatalog?: readonly string[]
  /** `extended`: the target fails statements without a result as simple queries, so they use the extended protocol. */
  readonly commands?: 'extended'
  /** The parameters that the server reported at the first login. */
  readonly reported?: ReadonlyMap<string, string>
  /** Set if `capabilities` is complete. Any other rejection is then a finding instead of being ignored. */
  readonly isComplete?: true
  /** How a batch outside of a transaction is committed: `each` statement (the default), or as one `transaction`. */
  readonly batches?: 'each' | 'transaction'
  /** `read-only`: followers reject writes, so only sessions that never write are opened on them. */
  readonly followers?: 'read-only'
  /** `linearizable`: after the statements of `sessionSetup`, a session on any node sees every acknowledged write. */
  readonly reads: 'linearizable' | 'local'
  /**
   * Whether a new table is visible on all nodes or only on the one that created it. Default:
   * `shared`.
   */
  readonly tables?: 'shared' | 'local'
  /**
   * The target may change a session's search path at any time, so all names are schema-qualified
   * and the path is not compared.
   */
  readonly movesSessions?: true
  /** The connect timeout, unless the connection settings specify one. */
  readonly connectMsMax?: number
  /** How long the target may be unreachable before it counts as lost. `--wait` overrides this. */
  readonly awayMsMax?: number
  /** Statements that every new session sends first. */
  readonly sessionSetup: readonly string[]
  /** A query whose first cell is true on the leader. Undefined if nodes cannot report their role. */
  readonly leaderQuery?: string
  /** Read from both sides when they are opened. Without it, the oracles know only a few built-in names. */
  readonly unstable?: UnstableFunctions
}
