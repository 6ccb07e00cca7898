import { getBracketDepthChange } from './brackets.js'
import { normalizeIdentifier } from './identifiers.js'
import { isIdentifier, significantTokens, type Token, wordOf } from './lexer.js'
import { toWrite, type Write } from './named-writes.js'
import { mentionsWrite } from './side-effects.js'
import { readNameAt } from './statement-target.js'
import { parseStringLiteral } from './string-value.js'

interface UsedNames {
  readonly names: Set<string>
  /** The sequences that it advances or sets. */
  readonly advanced: Write[]
  /** What its functions may do without naming an object. */
  readonly hidden: Set<'read' | 'write' | 'session'>
}

const TAKES_NAME = /^(?:nextval|setval|currval|getvariable|query_table)$/
const CHANGES_SESSION = /^(?:set_config|setseed|pg_\w{0,20}lock\w*)$/
const STARTS_TABLES = /^(?:FROM|JOIN|USING|TABLE|DESCRIBE|SUMMARIZE|PIVOT|UNPIVOT|COPY)$/
const ENDS_TABLES = /^(?:SELECT|VALUES|WHERE|GROUP|ORDER|SET|RETURNING|FOR)$/

/** Lists the identifiers of a statement, and the strings that stand for objects. */
export function readNames(tokens: readonly Token[]): UsedNames {
  const used: UsedNames = { names: new Set(), advanced: [], hidden: new Set() }
  /** For each open bracket, whether a comma in it is followed by a table. */
  const listsTables = [false]
  for (const [at, token] of tokens.entries()) {
    if (token.kind === 'number' || token.text === ',') continue
    const [word, before] = [wordOf(token), tokens[at - 1]]
    const change = getBracketDepthChange(token)
    if (change === 1) listsTables.push(false)
    else if (change === -1) listsTables.pop()
    else if (STARTS_TABLES.test(word) || ENDS_TABLES.test(word))
      listsTables.splice(-1, 1, STARTS_TABLES.test(word))
    const isTable =
      token.kind === 'string' &&
      (before?.text === ',' ? listsTables.at(-1) : STARTS_TABLES.test(wordOf(before)))
    if (isTable) used.names.add(parseStringLiteral(token.text).toLowerCase())
    if (!isIdentifier(token) && token.kind !== 'placeholder') continue
    const name = normalizeIdentifier(token.text)
    used.names.add(name)
    if (tokens[at + 1]?.text === '(') readCall(name, tokens.slice(at + 2, at + 6), used)
    else if (name.includes('rejects') && mentionsWrite(name)) used.hidden.add('write')
  }
  return used
}

/** `following` has the first tokens of the arguments. */
function readCall(called: string, following: readonly Token[], used: UsedNames): void {
  const [first, ...rest] = following
  const after = rest[0]?.text === '::' ? rest[2] : rest[0]
  const isLiteral = first?.kind === 'string' && /^[),]$/.test(after?.text ?? '')
  const literal = isLiteral ? parseStringLiteral(first.text) : undefined
  if (TAKES_NAME.test(called)) {
    const isWrite = called === 'nextval' || called === 'setval'
    const object = readNameAt(significantTokens(literal ?? ''), 0)
    if (!object) used.hidden.add(isWrite ? 'write' : 'read')
    else used.names.add(called === 'getvariable' ? `${literal}`.toLowerCase() : object.name)
    if (object && isWrite) used.advanced.push(toWrite(object, 'rows', 'SEQUENCE'))
  } else if (called === 'query')
    used.hidden.add(literal === undefined || mentionsWrite(literal) ? 'write' : 'read')
  else if (CHANGES_SESSION.test(called)) used.hidden.add('session')
  else if (mentionsWrite(`${called}(`)) used.hidden.add('write')
}
