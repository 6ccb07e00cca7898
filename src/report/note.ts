/** A message about a target or a file. The event log stores it as an incident of kind `other`. */
export interface Note {
  readonly type: 'incident'
  readonly kind: 'other'
  readonly target: string
  readonly detail: string
}

export function buildNote(target: string, detail: string): Note {
  return { type: 'incident', kind: 'other', target, detail }
}
