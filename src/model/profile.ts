/** `optimistic-writes`: of two transactions that write one key, neither waits and one fails, as in DuckDB. */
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
] as const

/** What any DuckDB has, whatever protocol is in front of it. */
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
export type Capability = EndpointCapability | (typeof CLIENT_CAPABILITIES)[number]

/**
 * How the values of both sides are simplified before they are compared, where the endpoint loses a part of a type
 * (values/compare/projection.ts). `spelling`: the text is not what PostgreSQL writes, and the value is read from it all
 * the same; `untagged`: the text of a UNION or VARIANT without its tag or type; `milliseconds`,
 * `microseconds`: finer digits are cut off; `double`: the nearest double; `json-value`: JSON regardless of its
 * spelling; `any-field-order`: the fields of a struct are sorted; `text`: DuckDB's text of the value; `presence`: only
 * whether the value is NULL.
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

/** What an endpoint is known to lose of the values of a type. */
export interface Loss {
  readonly as: Projection
  /** The reason, as a sentence for the report. */
  readonly because: string
}

/** How an endpoint represents one DuckDB type in the protocol. */
export interface TypeSpelling {
  readonly oids: readonly number[]
  /** Set where the endpoint is known to lose a part of the value. The report says so once. */
  readonly lossy?: Loss
  /** Where results or parameters of this type do not go in binary. */
  readonly textOnly?: readonly ('results' | 'parameters')[]
}

/** What duckdb_functions() of either side reports as VOLATILE or CONSISTENT_WITHIN_QUERY, in lower case. */
export interface UnstableFunctions {
  readonly volatile: ReadonlySet<string>
  readonly withinQuery: ReadonlySet<string>
}

/** Features, such as `function:sum` or `cast:HUGEINT`, of which an endpoint does not support at least one. */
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
  /** The dialect that the target expects where a statement has two texts (`Statement.postgres`); absent: DuckDB's. */
  readonly sql?: 'postgres'
  /** By DuckDB's name without parameters. An absent type may have every OID of its kind (types/fitting-oid.ts). */
  readonly types: ReadonlyMap<string, TypeSpelling>
  /** `duckdb`: a transaction continues after a compile error. `postgres`: every error fails the transaction. */
  readonly statusAfterError: 'duckdb' | 'postgres'
  /** `untold`: it reports no transaction while one is open, so its status is not compared. */
  readonly status?: 'untold'
  /** What the target was seen to refuse. A statement that needs every feature of one entry is not sent. */
  readonly refused?: readonly Refused[]
  /** Set where `capabilities` is complete: any other refusal is a finding and is not ignored. */
  readonly isComplete?: true
  /** How a batch outside of a transaction is committed: `each` statement (the default), or as one `transaction`. */
  readonly batches?: 'each' | 'transaction'
  /** `read-only`: followers refuse writes, so only sessions that write nothing are opened on a follower. */
  readonly followers?: 'read-only'
  /** `linearizable`: after the statements of `sessionSetup`, a session on any node sees every acknowledged write. */
  readonly reads: 'linearizable' | 'local'
  /** Whether all nodes see a new table, or only its session's. Absent: found out when the endpoint is opened. */
  readonly tables?: 'shared' | 'local'
  /** The target may change a session's search path at any time, so every name is sent with its schema, and the path is not compared. */
  readonly movesSessions?: true
  /** How long to wait for a connection, unless its own settings say it. */
  readonly connectMsMax?: number
  /** How long it may be unreachable before it counts as lost, unless `--wait` says it. */
  readonly awayMsMax?: number
  /** Statements that every new session sends first. */
  readonly sessionSetup: readonly string[]
  /** A query whose first cell is true on the node that takes writes; undefined where a node cannot tell. */
  readonly leaderQuery?: string
  /** Read from both sides when they are opened. The oracles know a few of these functions without it. */
  readonly unstable?: UnstableFunctions
}
