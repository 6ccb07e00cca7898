import { significantTokens } from '../../src/building-blocks.js'

/** A constraint or an index. Names and expressions are SQL, as the statement wrote them. */
export interface Declaration {
  readonly kind: 'not-null' | 'unique' | 'check' | 'foreign-key' | 'index'
  readonly table: string
  /** Its columns or expressions. */
  readonly terms: readonly string[]
  readonly index?: string
  readonly parent?: { readonly table: string; readonly terms: readonly string[] }
}

/** Splits SQL into words. A qualified name or a bracketed group is one word. */
export function splitWords(sql: string): readonly string[] {
  const spans: { start: number; end: number }[] = []
  let depth = 0
  let isAfterDot = false
  for (const { text, start } of significantTokens(sql)) {
    const last = spans.at(-1)
    const end = start + text.length
    if (last && (depth > 0 || isAfterDot || text === '.')) last.end = end
    else spans.push({ start, end })
    if (/^[([{]$/.test(text)) depth += 1
    if (/^[)\]}]$/.test(text)) depth -= 1
    isAfterDot = text === '.'
  }
  return spans.map(({ start, end }) => sql.slice(start, end))
}

/** The words of each item of `(a, b)`. Empty for anything else. */
function splitList(group = ''): readonly (readonly string[])[] {
  if (!group.startsWith('(')) return []
  const items: string[][] = [[]]
  for (const word of splitWords(group.slice(1, -1))) {
    if (word === ',') items.push([])
    else items.at(-1)?.push(word)
  }
  return items
}

function readTerms(group: string | undefined): readonly string[] {
  return splitList(group).map((words) => words.join(' ').replace(/ (?:ASC|DESC)$/i, ''))
}

/** The words after a phrase; undefined if it does not occur. */
export function findAfter(words: readonly string[], phrase: string): readonly string[] | undefined {
  const wanted = phrase.split(' ')
  const start = words.findIndex((_, at) =>
    wanted.every((one, offset) => words[at + offset]?.toUpperCase() === one),
  )
  return start < 0 ? undefined : words.slice(start + wanted.length)
}

/** After these, a successful statement does not prove that all rows satisfy the constraint as plain SQL reads it. */
const UNCERTAIN = /\b(?:EXISTS|NOT\s+(?:VALID|ENFORCED)|WHERE|COLLATE\s+(?!"C"))/i

export function readDeclarations(kind: string, sql: string): readonly Declaration[] {
  if (!['CREATE TABLE', 'ALTER TABLE', 'CREATE INDEX'].includes(kind) || UNCERTAIN.test(sql))
    return []
  const words = splitWords(sql)
  if (kind === 'CREATE INDEX') return readIndex(words)
  const [table = '', ...rest] = findAfter(words, 'TABLE') ?? []
  if (kind === 'CREATE TABLE') return splitList(rest[0]).flatMap((item) => readElement(table, item))
  if (rest.includes(',')) return []
  if (findAfter(rest, 'SET NOT NULL'))
    return [{ kind: 'not-null', table, terms: rest.slice(-4, -3) }]
  return readElement(table, findAfter(rest, 'ADD COLUMN') ?? findAfter(rest, 'ADD') ?? [])
}

function readIndex(words: readonly string[]): readonly Declaration[] {
  const [table = '', ...rest] = findAfter(words, 'ON') ?? []
  const terms = readTerms(rest.find((word) => word.startsWith('(')))
  const kind = findAfter(words, 'UNIQUE') ? 'unique' : 'index'
  return [{ kind, table, terms, index: findAfter(words, 'INDEX')?.[0] }]
}

/** Reads a column definition or a table constraint. */
function readElement(table: string, words: readonly string[]): readonly Declaration[] {
  const termsAfter = (phrase: string) => {
    const rest = findAfter(words, phrase)
    return rest && (rest[0]?.startsWith('(') ? readTerms(rest[0]) : words.slice(0, 1))
  }
  const declare = (kind: Declaration['kind'], terms: readonly string[] | undefined) =>
    terms ? [{ kind, table, terms }] : []
  const primary = termsAfter('PRIMARY KEY')
  const [parent = '', referenced] = findAfter(words, 'REFERENCES') ?? []
  const parentTerms = readTerms(referenced)
  const referencing =
    parentTerms.length > 0 ? (termsAfter('FOREIGN KEY') ?? words.slice(0, 1)) : undefined
  return [
    ...declare('unique', primary ?? termsAfter('UNIQUE')),
    ...declare('not-null', primary ?? termsAfter('NOT NULL')),
    ...declare('check', findAfter(words, 'CHECK')?.slice(0, 1)),
    ...declare('foreign-key', referencing).map((one) => ({
      ...one,
      parent: { table: parent, terms: parentTerms },
    })),
  ]
}
