/** A message about a target or a file. The event log stores it as an incident of kind `other`. */
export interface Note {
  readonly type: 'incident'
  readonly kind: 'other'
  readonly target: string
  readonly detail: string
  readonly isSkip: boolean
}

/** The summary shows this skip as a hint, because the user can lift it. */
export const RESTRICTED_WALK =
  "the walk skips new keys, indexes and type changes after a delete in the server's own database: --scratch <database> adds them"

export function buildNote(target: string, detail: string): Note {
  return { type: 'incident', kind: 'other', target, detail, isSkip: false }
}

/** A note about something that is not tested. The summary counts these, and `gate` compares them. */
export function buildSkipNote(target: string, detail: string): Note {
  return { ...buildNote(target, detail), isSkip: true }
}

interface LoggedIncident {
  readonly kind: string
  readonly isSkip?: boolean
}

export function isSkipNote({ kind, isSkip }: LoggedIncident): boolean {
  return kind === 'other' && isSkip === true
}
