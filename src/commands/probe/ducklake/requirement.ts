import type { ProbeSession } from '../session.js'

export interface DuckLakeRequirement {
  /**
   * Who needs it: every client that commits, or DuckDB's postgres extension, which
   * `ducklake:postgres:` uses.
   */
  readonly group: 'commits' | 'postgres'
  readonly what: string
  /** `other`: there are two valid behaviors, the endpoint has one of them, and clients support both. */
  readonly state: 'there' | 'missing' | 'other'
  readonly seen: string
  readonly consequence: string
  /** A DuckDB setting that removes the client's need for it, if there is one. */
  readonly setting?: string
}

/** Two clients of one endpoint in the same schema. Statements name tables without the schema. */
export interface Clients {
  readonly a: ProbeSession
  readonly b: ProbeSession
  /** Begins a transaction with a fixed snapshot; a plain BEGIN if the endpoint has no isolation levels. */
  readonly begin: string
}
