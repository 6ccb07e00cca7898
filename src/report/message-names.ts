/** Backend message names by type byte, as in PostgreSQL's manual. */
const NAMES: Readonly<Record<string, string>> = {
  '1': 'ParseComplete',
  '2': 'BindComplete',
  '3': 'CloseComplete',
  C: 'CommandComplete',
  D: 'DataRow',
  E: 'ErrorResponse',
  G: 'CopyInResponse',
  H: 'CopyOutResponse',
  I: 'EmptyQueryResponse',
  T: 'RowDescription',
  Z: 'ReadyForQuery',
  c: 'CopyDone',
  d: 'CopyData',
  n: 'NoData',
  s: 'PortalSuspended',
  t: 'ParameterDescription',
}

/**
 * Replaces type bytes with message names for display. The stored violation keeps the byte, because
 * finding ids and known differences depend on its text. Bytes with an impossible length may not be
 * a message at all, so they get no name.
 */
export function expandMessageTypeBytes(text: string): string {
  return text.replace(
    /a message of type '(\w)'(?! cannot have the length)/,
    (whole, type: string) => (NAMES[type] ? `the message ${NAMES[type]}` : whole),
  )
}

/** Frontend message names, by the letters of a `-- @delivery` line. */
const FRONTEND_NAMES: Readonly<Record<string, string>> = {
  P: 'Parse',
  B: 'Bind',
  D: 'Describe',
  E: 'Execute',
  S: 'Sync',
  H: 'Flush',
}

export function formatFrontendMessages(letters: string): string {
  return [...letters].map((letter) => FRONTEND_NAMES[letter] ?? letter).join(', ')
}
