import { fileURLToPath } from 'node:url'
import type { Product } from './releases.js'

/**
 * `listed`: known when the generators were written. `unfixed`: also known then, and still in the newest DuckLake.
 * `added`: collected afterwards. `earlier`: once blind, and tuned on since. `blind`: sampled last, without reading the
 * generators. Never tune a generator on the added or blind bugs, because they estimate recall on unknown bugs.
 */
export const BUG_SETS = ['listed', 'unfixed', 'added', 'earlier', 'blind'] as const

export type BugSet = (typeof BUG_SETS)[number]

export interface BugDescription {
  /** The name of its example file: product, number of the public issue or pull request, and title. */
  readonly name: string
  /** The searched releases that have the bug, while their reference does not. */
  readonly brokenIn: readonly string[]
  /** The first release with the fix, or null if there is none. */
  readonly fixedIn: string | null
  /**
   * The SQL of a finding must match all of these. It has one statement on each line and ends at the mismatch. A pattern
   * must also match the unreduced case, so it must allow other statements and clauses in between.
   */
  readonly sql: readonly RegExp[]
  /** The reduced case must have several sessions. */
  readonly isConcurrent?: boolean
  /** Matched against the mismatch's kind, summary and results. */
  readonly symptom: RegExp
}

export interface Bug extends BugDescription {
  readonly set: BugSet
  readonly product: Product
}

export function defineBugs(set: BugSet, descriptions: readonly BugDescription[]): readonly Bug[] {
  return descriptions.map((one) => ({
    ...one,
    set,
    product: one.name.startsWith('ducklake-') ? 'ducklake' : 'duckdb',
  }))
}

export function findExampleFolder(set: BugSet): string {
  return fileURLToPath(new URL(`examples/${set}`, import.meta.url))
}

/** Matches SQL that has these patterns in this order, with anything in between. */
export function inOrder(...patterns: readonly RegExp[]): RegExp {
  return new RegExp(patterns.map(({ source }) => `(?:${source})`).join('[^]*?'), 'i')
}

/** Matches SQL whose last statement, the one with the mismatch, has this pattern. */
export function atEnd({ source }: RegExp): RegExp {
  return new RegExp(`(?:${source}).*$`, 'i')
}

/** Different rows or row counts, as opposed to an error, a crash, or a definition that a release prints differently. */
export const WRONG_RESULT =
  /^(?:row-count|value|order|state(?=: rows)|affected-rows|invariant):(?![\s\S]*\ngot error)/

/** For a bug that corrupts a table, so that a later statement can also fail or succeed wrongly. */
export const WRONG_RESULT_OR_ERROR = new RegExp(`${WRONG_RESULT.source}|^(?:outcome|invariant):`)
