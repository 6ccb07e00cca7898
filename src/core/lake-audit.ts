import type { Outcome } from './outcome.js'

export const LAKE_ORACLE = 'lake-model'

export type LakeQuestion =
  /** Returns the id and the time of each snapshot. */
  | { readonly about: 'snapshots' }
  /** Returns the files that a snapshot refers to and that the storage lacks. */
  | { readonly about: 'missing-files' }
  /** Returns the schema and the name of each table. */
  | { readonly about: 'tables'; readonly snapshotId: number }
  | {
      readonly about: 'rows'
      readonly snapshotId: number
      readonly schema: string
      readonly name: string
    }

/** What a newly attached client reads through one catalog node, after a case with faults. */
export interface LakeRead {
  readonly node: string
  readonly question: LakeQuestion
  readonly outcome: Outcome
}

/** How httpfs reports a request that got an error or no response. */
export const STORAGE_ERROR =
  /\bHTTP (?:Error|GET|PUT|POST|HEAD|DELETE|\d{3})\b|Unable to connect to URL/
