import { iterateTopLevelIndexes } from './brackets.js'
import { foldPostgresIdentifier } from './identifiers.js'
import { getTokenEnd, significantTokens, wordOf } from './lexer.js'
import { isCursorKind } from './original.js'
import { statementKind } from './statement-kind.js'

/** A DECLARE, FETCH, MOVE or CLOSE. */
export interface CursorStatement {
  readonly kind: string
  /** Undefined for CLOSE ALL. */
  readonly name: string | undefined
  /** In upper case: the options of a DECLARE, or the direction of a FETCH or MOVE. */
  readonly words: readonly string[]
  /** The query of a DECLARE, without a final locking clause. Empty for the others. */
  readonly query: string
}

/** Returns undefined for any other statement. The words are not validated. */
export function parseCursorStatement(sql: string): CursorStatement | undefined {
  const kind = statementKind(sql)
  if (!isCursorKind(kind)) return undefined
  const tokens = significantTokens(sql).filter(({ text }) => text !== ';')
  const words = tokens.map((token) => wordOf(token) || token.text)
  const nameAt = (at: number): string => foldPostgresIdentifier(tokens.at(at)?.text ?? '')
  if (kind !== 'DECLARE') {
    const name = words.at(-1) === 'ALL' ? undefined : nameAt(-1)
    const direction = words.slice(1, -1).filter((word) => word !== 'FROM' && word !== 'IN')
    return { kind, name, words: direction, query: '' }
  }
  const start = words.indexOf('FOR') + 1
  const lock =
    [...iterateTopLevelIndexes(tokens, start)].find((at) => isLock(words[at], words[at + 1])) ?? -1
  const body = start > 0 ? tokens.slice(start, lock < 0 ? undefined : lock) : []
  const [first, last] = [body[0], body.at(-1)]
  const limit = lock < 0 ? undefined : tokens.slice(lock).find((one) => LIMITS.test(wordOf(one)))
  const rest = limit ? ` ${sql.slice(limit.start, getTokenEnd(tokens.at(-1) ?? limit))}` : ''
  const query = first && last ? sql.slice(first.start, getTokenEnd(last)) + rest : ''
  return { kind, name: nameAt(1), words: words.slice(2, start - 1), query }
}

/** These may follow a locking clause. */
const LIMITS = /^(?:LIMIT|OFFSET|FETCH)$/

function isLock(word = '', next = ''): boolean {
  return word === 'FOR' && /^(?:UPDATE|SHARE|NO|KEY)$/.test(next)
}
