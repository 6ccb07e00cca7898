import type { CaseHeader } from '../core/case.js'
import { ERROR_CLASSES, type ErrorClass } from '../core/error-class.js'
import { parseJson } from '../core/files/json.js'
import type { CaseId, Driver, NodeChoice } from '../core/plan.js'
import type { CellRule, ColumnRule, Comparison, Parameter } from '../core/statement.js'
import { splitAtCommas } from '../sql/brackets.js'
import { quoteString } from '../sql/identifiers.js'
import { isSignificant, type Token, tokenize } from '../sql/lexer.js'
import { type PartialKnown, printKnown, readKnownLine } from './known-header.js'
import { printOneLine, printSqlOnOneLine, readOneLine } from './one-line-text.js'

/**
 * Parses `2:bag,3:ulps=64,5:member=3`. Column numbers start at 1, as in SQL. Returns undefined if
 * malformed.
 */
function readColumnRules(text: string): readonly ColumnRule[] | undefined {
  const rules = text.split(',').map(readColumnRule)
  return rules.every((rule) => rule !== undefined) ? rules : undefined
}

function printColumnRules(rules: readonly ColumnRule[]): string {
  return rules.map(({ index, rule }) => `${index + 1}:${printRule(rule)}`).join(',')
}

function readColumnRule(text: string): ColumnRule | undefined {
  const found = /^([1-9]\d{0,5}):(\w+)(?:=(\S+))?$/.exec(text)
  if (!found) return undefined
  const rule = readRule(found[2] ?? '', found[3])
  return rule === undefined ? undefined : { index: Number(found[1]) - 1, rule }
}

const WORDS = ['exact', 'bag', 'presence', 'any'] as const

function readRule(word: string, value: string | undefined): CellRule | undefined {
  if (value === undefined) return WORDS.find((known) => known === word)
  const number = Number(value)
  if (!Number.isFinite(number) || number < 0) return undefined
  if (word === 'ulps') return { ulps: number }
  if (word === 'absolute') return { absolute: number }
  const isPosition = word === 'member' && Number.isInteger(number) && number >= 1
  return isPosition ? { memberOf: number - 1 } : undefined
}

function printRule(rule: CellRule): string {
  if (typeof rule === 'string') return rule
  if ('ulps' in rule) return `ulps=${rule.ulps}`
  if ('absolute' in rule) return `absolute=${rule.absolute}`
  return `member=${rule.memberOf + 1}`
}

export const DIRECTIVES = [
  'session',
  'node',
  'driver',
  'tenant',
  'open',
  'close',
  'cancel',
  'fault',
  'client',
  'delivery',
  'spelling',
  'varied',
  'same',
  'params',
  'postgres',
  'original',
  'data',
  'waits',
  'protocol',
  'expect',
  'compare',
  'via',
  'volatile',
  'may-reject',
  'combination',
  'batch',
  'end',
] as const

export type DirectiveName = (typeof DIRECTIVES)[number]

/** A comment with directive syntax: its name, which may be unknown, and the rest of the line. */
export interface DirectiveText {
  readonly name: string
  readonly value: string
}

/** A web page or a mail may turn every space into a no-break space. The first shows that; others may belong to a value. */
export function restoreSpaces(comment: string): string {
  return comment.startsWith('--\u00a0') ? comment.replaceAll('\u00a0', ' ') : comment
}

/** Reads `-- @name value`, whatever the value contains. Returns undefined for any other comment. */
export function readDirective(comment: string): DirectiveText | undefined {
  const found = /^--[ \t]*@([\w-]+)[ \t]*(.*)$/s.exec(restoreSpaces(comment))
  return found ? { name: found[1] ?? '', value: (found[2] ?? '').trimEnd() } : undefined
}

export function isDirectiveName(name: string): name is DirectiveName {
  return DIRECTIVES.some((known) => known === name)
}

export function readName(value: string): string | undefined {
  return /^[^\s,]+$/.test(value) ? value : undefined
}

const NODES = ['leader', 'follower', 'reader', 'writer', 'peer', 'any'] as const

export function readNode(value: string): NodeChoice | undefined {
  const named = NODES.find((node) => node === value)
  if (named) return named
  return /^\d{1,9}$/.test(value) ? Number(value) : undefined
}

/** Parses `pgjdbc 42.7.15 {"DateStyle":"ISO"}`: a driver's name, version and startup parameters. */
export function readDriver(value: string): Driver | undefined {
  const [, name, json] = /^([^{]*[^{ \t])[ \t]+(\{.*\})$/s.exec(value) ?? []
  if (name === undefined || json === undefined) return undefined
  try {
    const startup = parseJson(json) as Driver['startup']
    return Object.values(startup).every((one) => typeof one === 'string')
      ? { name, startup }
      : undefined
  } catch {
    return undefined // The caller reports the expected syntax.
  }
}

export function printDriver({ name, startup }: Driver): string {
  return `${name} ${JSON.stringify(startup)}`
}

export function readExpect(value: string): ErrorClass | 'ok' | undefined {
  return value === 'ok' ? 'ok' : ERROR_CLASSES.find((known) => known === value)
}

/** Reads `rows=bag columns=2:ulps=64 because no ORDER BY`. */
export function readCompare(value: string): Comparison | undefined {
  const found =
    /^rows=(ordered|bag|count|none)(?:[ \t]+columns=(\S+))?(?:[ \t]+because[ \t]+(.*))?$/s.exec(
      value,
    )
  if (!found) return undefined
  const because = readOneLine(found[3] ?? '')
  const columns = found[2] === undefined ? undefined : readColumnRules(found[2])
  if (because === undefined || (found[2] !== undefined && !columns)) return undefined
  const rows = found[1] as Comparison['rows']
  return columns ? { rows, because, columns } : { rows, because }
}

export function printCompare({ rows, because, columns = [] }: Comparison): string {
  const words = [
    `rows=${rows}`,
    ...(columns.length > 0 ? [`columns=${printColumnRules(columns)}`] : []),
    ...(because === '' ? [] : [`because ${printOneLine(because)}`]),
  ]
  return words.join(' ')
}

/** Reads `DECIMAL(18,2) '1.50', INTEGER NULL`. */
export function readParams(value: string): readonly Parameter[] | undefined {
  const params = splitAtCommas(tokenize(value)).map(readParam)
  return params.every((param) => param !== undefined) ? params : undefined
}

export function printParams(params: readonly Parameter[]): string {
  return params.map(({ type, text }) => `${type} ${printValue(text)}`).join(', ')
}

function printValue(text: string | null): string {
  if (text === null) return 'NULL'
  if (!ESCAPED.test(text)) return quoteString(text)
  const escaped = text.replaceAll(/[\\'\r\n\0]/g, (char) => ESCAPES[char] ?? char)
  return `E'${escaped}'`
}

const ESCAPED = /[\r\n\0]/

const ESCAPES: Readonly<Record<string, string>> = {
  '\\': '\\\\',
  "'": "\\'",
  '\r': '\\r',
  '\n': '\\n',
  '\0': '\\0',
}

function readValue(token: Token): string | null | undefined {
  if (token.kind === 'word' && token.text.toUpperCase() === 'NULL') return null
  if (token.kind !== 'string') return undefined
  if (token.text.startsWith("'")) return token.text.slice(1, -1).replaceAll("''", "'")
  if (!/^E'/i.test(token.text)) return undefined
  const inside = token.text.slice(2, -1)
  return inside.replaceAll(/\\([rn0\\'])|''/g, (both, char) => UNESCAPES[char ?? both] ?? both)
}

const UNESCAPES: Readonly<Record<string, string>> = {
  r: '\r',
  n: '\n',
  '0': '\0',
  '\\': '\\',
  "'": "'",
  "''": "'",
}

function readParam(tokens: readonly Token[]): Parameter | undefined {
  const at = tokens.findLastIndex(isSignificant)
  const last = tokens[at]
  const text = last && readValue(last)
  const type = tokens
    .slice(0, at)
    .map((token) => token.text)
    .join('')
    .trim()
  return text === undefined || type === '' ? undefined : { type, text }
}

export const TITLE = '-- goldeneye case 1'

export function printHeader(header: CaseHeader, features: readonly string[]): readonly string[] {
  const facts = (['finding', 'oracle', 'kind'] as const).flatMap((key) =>
    header[key] === undefined ? [] : [`${key}: ${header[key]}`],
  )
  const { from, repeat, known } = header
  const source = from?.source === undefined ? '' : ` source=${printSqlOnOneLine(from.source)}`
  return [
    ...(facts.length > 0 ? [`-- ${facts.join('   ')}`] : []),
    ...(from ? [`-- from: ${from.workload} seed=${from.seed} index=${from.index}${source}`] : []),
    ...(repeat ? [`-- @repeat ${repeat}`] : []),
    ...(features.length > 0 ? [`-- features: ${features.join(', ')}`] : []),
    ...(known ? printKnown(known) : []),
  ]
}

export type HeaderLine = Omit<Partial<CaseHeader>, 'known'> & {
  readonly features?: readonly string[]
  readonly known?: PartialKnown
}

export interface MalformedLine {
  readonly write: string | undefined
}

export function readHeaderLine(comment: string): HeaderLine | MalformedLine | undefined {
  const known = readKnownLine(comment)
  if (known) return known
  const { name, value: times = '' } = readDirective(comment) ?? {}
  if (name === 'repeat') return /^[1-9]\d{0,8}$/.test(times) ? { repeat: Number(times) } : NO_REPEAT
  const found = /^--[ \t]*(finding|oracle|kind|from|features):[ \t]*(.*)$/s.exec(comment)
  if (!found) return undefined
  const value = (found[2] ?? '').trim()
  if (found[1] === 'from') {
    const from = readCaseId(value)
    return from ? { from } : MALFORMED
  }
  if (found[1] === 'features')
    return { features: value.split(/(?:(?<!\s)\s+)?,\s*/).filter(Boolean) }
  return readFacts(comment.replace(/^--\s*/, ''))
}

const MALFORMED: MalformedLine = { write: undefined }
const NO_REPEAT: MalformedLine = { write: '`-- @repeat 149`, with a whole number from 1' }

function readFacts(text: string): HeaderLine | MalformedLine {
  const pairs = [...text.matchAll(/(finding|oracle|kind):[ \t]*(\S+)/g)]
  const rest = text.replaceAll(/(finding|oracle|kind):[ \t]*(\S+)/g, '').trim()
  if (rest !== '') return MALFORMED
  return Object.fromEntries(pairs.map(([, key, value]) => [key, value]))
}

function readCaseId(text: string): CaseId | undefined {
  const found = /^(\S+)[ \t]+seed=(\S+)[ \t]+index=(\d{1,15})(?:[ \t]+source=(.+))?$/s.exec(text)
  if (!found) return undefined
  const source = readOneLine(found[4] ?? '')
  const id = { workload: found[1] ?? '', seed: found[2] ?? '', index: Number(found[3]) }
  return source ? { ...id, source } : id
}
