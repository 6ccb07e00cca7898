/** Reads the fields of a `finding-closed` event that the event log stores as sentences. These sentences must never change. */
import { LOST_SINCE } from '../model/diagnoses.js'

/** Whether `observed` says that the server never responded again. */
export function isServerLost(observed = ''): boolean {
  return observed.includes(LOST_SINCE)
}

/** The settings in the name of an attribution run on the reference: `its optimizers off`. */
export function parseReferenceSettings(voter: string): string | undefined {
  return /^the reference with (.*)$/s.exec(voter)?.[1]
}

const TABLE_PRESENCE: ReadonlyMap<string, 'missing' | 'unexpected'> = new Map([
  ['the table is missing', 'missing'],
  ['the table should not exist', 'unexpected'],
])

/** Reads `write.summary`; undefined if the table exists on both sides. */
export function parseTablePresence(summary: string): 'missing' | 'unexpected' | undefined {
  return TABLE_PRESENCE.get(summary)
}
