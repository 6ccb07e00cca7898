import { findClosingBracket } from './brackets.js'
import { isKeyword } from './keywords.js'
import { type Token, wordOf } from './lexer.js'
import { type Name, type PlacedName, readNameAt, readTargetAt } from './statement-target.js'

/** A change to one named object. */
export interface Write extends Name {
  /** `rows` also stands for the value of a sequence. A rename alters one name and creates another. */
  readonly action: 'create' | 'alter' | 'drop' | 'rows'
  /** As in DDL, such as `TABLE` or `SEQUENCE`. Also `VARIABLE`, `STATEMENT` and `CURSOR`. */
  readonly type: string
  /** The text shows that only its own session can see the object. */
  readonly isTemporary: boolean
  /** The name after `RENAME TO`, with the same qualifiers. */
  readonly renamed?: Name
}

type Tokens = readonly Token[]

/** Keeps the search linear in code with many unfinished statements. */
const SEARCH_TOKENS_MAX = 200
/** As in `UPDATE ONLY a.b.c * AS t SET`. */
const UPDATE_HEAD_TOKENS = 11

/** The statements that are not DDL or DML and name an object, each with the words before the name. */
const OTHER_HEADS: readonly (readonly [RegExp, Write['action'], string])[] = [
  [/^PREPARE(?! TRANSACTION )/, 'create', 'STATEMENT'],
  [/^DEALLOCATE(?: PREPARE)?/, 'drop', 'STATEMENT'],
  [/^DECLARE/, 'create', 'CURSOR'],
  [/^SET VARIABLE/, 'create', 'VARIABLE'],
  [/^RESET VARIABLE/, 'drop', 'VARIABLE'],
]
const ACTIONS: Readonly<Record<string, Write['action']>> = {
  CREATE: 'create',
  ALTER: 'alter',
  DROP: 'drop',
}
const TYPE = /\b(?:INDEX|MACRO|(?!IF|NOT|EXISTS|ONLY)\w+(?=(?: IF(?: NOT)? EXISTS)?(?: ONLY)?$))/

/** What the statement that starts at a token writes by name, without the statements in it. */
export function readWritesAt(tokens: Tokens, at: number): readonly Write[] {
  const target = readTargetAt(tokens, at)
  if (!target) return readOtherWrite(tokens, at)
  const { head, end } = target
  const action = ACTIONS[wordOf(tokens[at])] ?? 'rows'
  const type = action === 'rows' ? 'TABLE' : (TYPE.exec(head)?.[0] ?? '')
  const write = (name: Name, other?: Partial<Write>): Write => ({
    ...toWrite(name, action, type),
    ...(head.includes(' TEMP') && { isTemporary: true }),
    ...other,
  })
  if (head === 'COPY') return isCopyFrom(tokens, end) ? [write(target)] : []
  if (action === 'create' && /^(?:INDEX|TRIGGER|RULE|POLICY)$/.test(type)) {
    const table = readNameAfter(tokens, target.start, type === 'RULE' ? 'TO' : 'ON')
    return [write(target), ...(table ? [toWrite(table, 'alter', 'TABLE')] : [])]
  }
  const isRename = wordOf(tokens[end]) === 'RENAME' && wordOf(tokens[end + 1]) === 'TO'
  const next = isRename && readNameAt(tokens, end + 2)
  if (next) {
    const renamed = {
      name: next.name,
      last: next.last,
      text: target.text.slice(0, -target.last.length) + next.last,
    }
    return [write(target, { renamed }), write(renamed, { action: 'create' })]
  }
  const writes = [write(target)]
  for (let last: PlacedName | undefined = target; last && tokens[last.end]?.text === ',';) {
    last = readNameAt(tokens, last.end + (wordOf(tokens[last.end + 1]) === 'ONLY' ? 2 : 1))
    if (last) writes.push(write(last))
  }
  return writes
}

/** The writes in a CTE, in a prepared statement or in procedural code, and the table of `SELECT INTO`. */
export function readNestedWritesAt(tokens: Tokens, at: number): readonly Write[] {
  const word = wordOf(tokens[at])
  if (!/^(?:INSERT|UPDATE|DELETE|MERGE|TRUNCATE|COPY|CREATE|ALTER|DROP|INTO)$/.test(word)) return []
  const before = tokens[at - 1]?.text.toUpperCase() ?? ''
  if (word === 'INTO') {
    const isUnpivot = wordOf(tokens[at + 1]) === 'NAME' && wordOf(tokens[at + 2]) !== 'FROM'
    if (isUnpivot || /^(?:INSERT|MERGE|REPLACE|IGNORE)$/.test(before)) return []
    let start = at + 1
    for (const optional of [/^(?:TEMP|TEMPORARY|UNLOGGED)$/, /^TABLE$/])
      if (optional.test(wordOf(tokens[start]))) start += 1
    const table = readNameAt(tokens, start)
    return table ? [toWrite(table, 'create', 'TABLE')] : []
  }
  if (
    !/^(?:[();]|AS|BEGIN|ATOMIC|THEN|ELSE|LOOP|IN|QUERY|ROW|STATEMENT|INSTEAD|ALSO)$/.test(before)
  )
    return []
  // A column may have the name of a verb, and the UPDATE of a MERGE names no table.
  const following = tokens.slice(at + 1, at + UPDATE_HEAD_TOKENS).map(wordOf)
  const [next = ''] = following
  const isStatement =
    word === 'UPDATE'
      ? following.indexOf('SET') > 0 && !/^(?:WHEN|BY)$/.test(next)
      : !/^(?:COPY|TRUNCATE)$/.test(word) || next === 'TABLE' || !isKeyword(next)
  return isStatement ? readWritesAt(tokens, at) : []
}

export function toWrite({ text, last, name }: Name, action: Write['action'], type: string): Write {
  const isTemporary =
    /^"?(?:pg_)?temp"?\./i.test(text) || /^(?:STATEMENT|CURSOR|VARIABLE)$/.test(type)
  return { text, last, name, action, type, isTemporary }
}

function readOtherWrite(tokens: Tokens, at: number): readonly Write[] {
  const words = tokens
    .slice(at, at + 4)
    .map(wordOf)
    .join(' ')
  const write = (start: number, action: Write['action'], type: string): readonly Write[] => {
    const name = readNameAt(tokens, start)
    return name ? [toWrite(name, action, type)] : []
  }
  for (const [pattern, action, type] of OTHER_HEADS) {
    const head = pattern.exec(words)?.[0]
    if (head) return write(at + head.split(' ').length, action, type)
  }
  if (words.startsWith('DETACH')) return write(tokens.length - 1, 'drop', 'DATABASE')
  if (words.startsWith('ATTACH')) {
    const alias = readNameAfter(tokens, at, 'AS')
    return alias ? [toWrite(alias, 'create', 'DATABASE')] : []
  }
  if (!words.startsWith('COMMENT ON')) return []
  const type = wordOf(tokens[at + 2])
  const start = at + (/^COMMENT ON (?:MACRO TABLE|MATERIALIZED VIEW)/.test(words) ? 4 : 3)
  const object = readNameAt(tokens, start)
  // A column's comment belongs to its table.
  const owner =
    type === 'COLUMN' ? object && readNameAt(tokens.slice(start, object.end - 2), 0) : object
  return owner ? [toWrite(owner, 'alter', type)] : []
}

function readNameAfter(tokens: Tokens, from: number, word: string): Name | undefined {
  for (let at = from; at < Math.min(tokens.length, from + SEARCH_TOKENS_MAX); at += 1)
    if (wordOf(tokens[at]) === word)
      return readNameAt(tokens, at + (wordOf(tokens[at + 1]) === 'ONLY' ? 2 : 1))
  return undefined
}

function isCopyFrom(tokens: Tokens, at: number): boolean {
  const next = tokens[at]?.text === '(' ? findClosingBracket(tokens, at) + 1 : at
  return wordOf(tokens[next]) !== 'TO'
}
