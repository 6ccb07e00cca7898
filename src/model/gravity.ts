import type { MismatchKind } from './verdict.js'

/** What a client suffers, the gravest first: lost rows, wrong values, no answer, wrong errors, details, spelling. */
const CLASSES: readonly (readonly MismatchKind[])[] = [
  ['lost-commit', 'double-commit', 'stray-commit', 'state', 'invariant', 'nodes', 'stale-read'],
  ['row-count', 'value', 'order', 'affected-rows'],
  ['crash', 'server-report', 'hang', 'stall', 'leak'],
  ['outcome', 'error-class', 'status'],
  ['protocol', 'tag', 'column-names'],
  ['type'],
]

/** 0 for the gravest kinds of mismatch. A kind that is not known, from another version, comes last. */
export function gravityOf(kind: string): number {
  const at = CLASSES.findIndex((kinds) => kinds.some((one) => one === kind))
  return at < 0 ? CLASSES.length : at
}

/** The gravity of its kind. The tag that `commit-protocol` judges tells a client that rows are committed which are lost. */
export function gravityIn(oracle: string, kind: string): number {
  return gravityOf(oracle === 'commit-protocol' && kind === 'tag' ? 'lost-commit' : kind)
}

/** Whether rows are lost, or their values, their number or their order is wrong. */
export function isOfRows(kind: string): boolean {
  return gravityOf(kind) <= gravityOf('value')
}

/** From this class on, a difference may be left when a run is over. */
export const MAY_WAIT = 3
