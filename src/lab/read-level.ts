import { significantTokens } from '../sql/lexer.js'
import { EngineError, type EngineResult } from './engine.js'

/** `local` reads see what this node has applied, `linearizable` ones every acknowledged write. */
export type ReadLevel = 'local' | 'linearizable'

const READ_LEVEL_SETTING = 'goldeneye_lab.reads'

/**
 * Handles SET, RESET and SHOW of the read level. Returns undefined for other statements, and throws
 * for an unknown level.
 */
export function readLevelStatement(
  sql: string,
  present: ReadLevel,
): { readonly level: ReadLevel; readonly result: EngineResult } | undefined {
  if (!sql.includes('goldeneye_lab')) return undefined
  const words = significantTokens(sql).map(({ text }) => text)
  const [first = '', ...rest] = words.filter((word) => !/^(session|local|;)$/i.test(word))
  const verb = first.toUpperCase()
  if (rest.slice(0, 3).join('').replaceAll('"', '') !== READ_LEVEL_SETTING) return undefined
  if (verb === 'SHOW') return { level: present, result: showResult(present) }
  if (verb === 'RESET') return { level: 'local', result: buildEmptyResult('RESET') }
  if (verb !== 'SET') return undefined
  return { level: toReadLevel(rest[4] ?? ''), result: buildEmptyResult('SET') }
}

/** Throws EngineError if the text is not a read level. */
function toReadLevel(text: string): ReadLevel {
  const level = text.replaceAll("'", '').toLowerCase()
  if (level === 'local' || level === 'linearizable') return level
  throw new EngineError(
    `Invalid Input Error: ${READ_LEVEL_SETTING} is local or linearizable, not ${text}`,
    'invalid-input',
    '22023',
  )
}

function showResult(level: ReadLevel): EngineResult {
  const columns = [{ name: READ_LEVEL_SETTING, type: 'VARCHAR' }]
  return { columns, rows: [[level]], verb: 'SHOW', affected: undefined }
}

function buildEmptyResult(verb: string): EngineResult {
  return { columns: undefined, rows: [], verb, affected: undefined }
}
