import { readLeadingWords } from '../../sql/lexer.js'

const CHANGES_SETTINGS = new Set(['SET', 'RESET', 'PRAGMA', 'LOAD', 'INSTALL'])
/** Calls such as `CALL enable_logging()` change settings too. */
const SWITCHES = /^call\s+(?:en|dis)able_/i
/** In every DuckDB version, these belong to the connection. */
const CONNECTION_STATE = new Set(['VARIABLE', 'SEARCH_PATH', 'SCHEMA'])

/** Whether a statement may change settings that later cases could see. Replacing the instance costs as much as a short case. */
export function mayChangeInstance(sql: string): boolean {
  const [verb = '', name = ''] = readLeadingWords(sql, 2)
  if ((verb === 'SET' || verb === 'RESET') && CONNECTION_STATE.has(name)) return false
  return CHANGES_SETTINGS.has(verb) || SWITCHES.test(sql)
}
