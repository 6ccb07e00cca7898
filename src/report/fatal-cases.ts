import type { RunEvent } from './events.js'

interface CaseName {
  readonly workload: string
  readonly index: number
}

/**
 * Returns a test for whether a case killed the server: an idle connection closed with its own, or it
 * lost a connection and the server had to be restarted before any other case finished.
 */
export function createFatalCaseFilter(events: readonly RunEvent[]): (one: CaseName) => boolean {
  const toKey = ({ workload, index }: CaseName): string => `${workload} ${index}`
  const fatal = new Set<string>()
  let suspect: string | undefined
  // The idle connection is checked before the lost statement is logged.
  let hasCrashed = false
  for (const event of events) {
    if (event.type === 'incident' && event.kind === 'crashed') hasCrashed = true
    if (event.type === 'case-finished' || event.type === 'finding-closed') hasCrashed = false
    if (hasCrashed && event.type === 'mismatch-seen' && event.mismatch.mismatch === 'crash')
      fatal.add(toKey(event))
    if (event.type === 'mismatch-seen' && event.mismatch.mismatch === 'crash')
      suspect = toKey(event)
    if (event.type === 'case-finished' && toKey(event) !== suspect) suspect = undefined
    if (event.type === 'incident' && event.kind === 'node-restarted' && suspect) fatal.add(suspect)
  }
  return (one) => fatal.has(toKey(one))
}
