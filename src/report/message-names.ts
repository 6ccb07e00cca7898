/** The messages of a server by their type, with the names that PostgreSQL's manual and the code of servers have. */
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
 * A violation itself has only the type, because ids and known differences are made of its text. Bytes with an impossible length
 * may be no message at all, so they get no name.
 */
export function withMessageNames(text: string): string {
  return text.replace(
    /a message of type '(\w)'(?! cannot have the length)/,
    (whole, type: string) => (NAMES[type] ? `the message ${NAMES[type]}` : whole),
  )
}

/** The messages of a client, by the letters of a `-- @delivery` line. */
const OF_CLIENT: Readonly<Record<string, string>> = {
  P: 'Parse',
  B: 'Bind',
  D: 'Describe',
  E: 'Execute',
  S: 'Sync',
  H: 'Flush',
}

export function clientMessages(letters: string): string {
  return [...letters].map((letter) => OF_CLIENT[letter] ?? letter).join(', ')
}
