import { buildNote } from '../../../report/note.js'
import type { RunRecord } from '../../../runner/lifecycle/run-record.js'
import type { OpenedSides } from '../../../runner/open-targets/sides.js'
import type { Investigation } from '../../../triage/confirm/investigation.js'
import type { KnownDifferences } from '../../../triage/excuse/known/known-differences.js'

/** A run of existing cases. `investigation.signal` is aborted by Ctrl-C. */
export interface ReplayRun {
  readonly opened: OpenedSides
  readonly record: Pick<RunRecord, 'emit' | 'within' | 'withholding' | 'folder' | 'ledger'>
  readonly investigation: Investigation
  readonly known: KnownDifferences
}

/** Logs a note about the subject. */
export function emitSubjectNote({ record, opened }: ReplayRun, detail: string): void {
  const target = opened.sides.subject.facts.name
  record.emit(buildNote(target, detail))
}
