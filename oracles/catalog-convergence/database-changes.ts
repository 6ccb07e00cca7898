import {
  type ClientEvent,
  hasUnknownCommit,
  isSuccess,
  latestOf,
} from '../../src/building-blocks.js'

/** A statement that creates or drops a database, or a schema if the endpoint has no ATTACH. */
export interface DatabaseChange {
  readonly name: string
  readonly makes: boolean
  readonly session: string
  readonly invokedNs: bigint
  readonly completedNs: bigint
  /** `unknown`: the statement was not answered, so it may have been applied or may still be. */
  readonly end: 'done' | 'unknown'
}

const CHANGE =
  /^(?:(ATTACH\b.*\bAS|CREATE SCHEMA)|DETACH(?: DATABASE IF EXISTS)?|DROP SCHEMA)\s+(\$\{(?:db|schema):\w+\})/i

export function listDatabaseChanges(events: readonly ClientEvent[]): readonly DatabaseChange[] {
  return events.flatMap((event): readonly DatabaseChange[] => {
    if (event.kind !== 'statement') return []
    const [, makes, name] = CHANGE.exec(event.statement.sql) ?? []
    const last = event.outcomes.at(-1)
    if (name === undefined || (last?.kind === 'error' && !hasUnknownCommit(last))) return []
    if (last?.kind === 'unknown' && last.isSent === false) return []
    const { session, invokedNs, completedNs } = event
    const end = isSuccess(last) ? 'done' : 'unknown'
    return [{ name, makes: makes !== undefined, session, invokedNs, completedNs, end }]
  })
}

/**
 * Returns the possible final states of a database: true if it exists, false if not. Any change that
 * had not finished when the last one began may have taken effect last.
 */
export function listPossibleFinalStates(changes: readonly DatabaseChange[]): ReadonlySet<boolean> {
  const done = changes.filter(({ end }) => end === 'done')
  const lastBeganNs = latestOf(done.map(({ invokedNs }) => invokedNs))
  const mayBeLast = changes.filter(
    ({ end, completedNs }) => end === 'unknown' || completedNs > lastBeganNs,
  )
  const isUntouched = done.length === 0 ? [false] : []
  return new Set([...isUntouched, ...mayBeLast.map(({ makes }) => makes)])
}
