/** Reads the fields of a `finding-closed` event that the event log stores as sentences. These sentences must never change. */

/** `observed` contains this if the server never responded again after the statement. */
export const LOST_SINCE = '; since then '

/** Whether `observed` says that the server never responded again. */
export function isServerLost(observed = ''): boolean {
  return observed.includes(LOST_SINCE)
}

/** The settings in the name of an attribution run on the reference: `its optimizers off`. */
export function parseReferenceSettings(voter: string): string | undefined {
  return /^the reference with (.*)$/s.exec(voter)?.[1]
}

/** The attribution run that changes nothing, and so is the control of the others. */
export const REFERENCE_AGAIN = 'the reference again'

/** The values of `write.summary` for a table that exists on one side only. */
export const TABLE_PRESENCE = {
  missing: 'the table is missing',
  unexpected: 'the table should not exist',
} as const

/** Undefined if the table exists on both sides. */
export function parseTablePresence(summary: string): keyof typeof TABLE_PRESENCE | undefined {
  return (['missing', 'unexpected'] as const).find((code) => TABLE_PRESENCE[code] === summary)
}

/** Whether the stored `observed` text of a finding includes how often it occurred. */
export function hasOccurrenceCount(observed: string): boolean {
  return / \d+ times /.test(observed)
}

/** Whether an incident that was stored without `isSkip` says that a workload, oracle or case was skipped. */
export function isAboutSkipping(detail: string): boolean {
  return /\b(?:left out|leaves out|skips|(?:is|are) skipped)\b/.test(detail)
}

/** Generalizes the stored reason of a contract difference, so that it is the same for every column. */
export function omitColumnName(reason: string): string {
  return reason.replace(/^column \S+ has (?:another|the wrong) /, 'a column has the wrong ')
}

/** Whether the stored reason of an exit code is the number of findings. */
export function isFindingCount(reason: string): boolean {
  return /^[\d,]+ findings?$/.test(reason)
}
