import { listResetSessions, printFault } from '../../core/fault-step.js'
import type { Outcome, TransactionStatus } from '../../core/outcome.js'
import type { Plan } from '../../core/plan.js'
import { identifierName, normalizeIdentifier } from '../../sql/identifiers.js'
import { isKeyword } from '../../sql/keywords.js'
import { type Token, wordOf } from '../../sql/lexer.js'
import { controlsTransaction } from '../../sql/statement-kind.js'
import { listAssignmentFeatures } from './assignment-features.js'
import { listProtocolFeatures, listSessionFeatures } from './delivery-features.js'
import {
  type FunctionNames,
  formatOutcomeLabel,
  type Observation,
  type ParsedPlanStatement,
  readStatements,
} from './reading.js'
import { listSyntaxFeatures } from './statement-features.js'
import { listTypeFeatures } from './type-features.js'
import { listValueClasses } from './value-features.js'

const CATALOG_KIND = /^(?:CREATE|DROP|ALTER|ATTACH|DETACH|USE|COMMENT|TRUNCATE)\b/

const DDL_MODIFIERS = new Set(
  `REPLACE TEMP TEMPORARY EXISTS AS CASCADE RESTRICT UNIQUE PRIMARY FOREIGN CHECK DEFAULT GENERATED
  NULL ADD DROP RENAME TO COLUMN TYPE SET RESET CONSTRAINT READ_ONLY RECURSIVE`.split(/\s+/),
)

/** `catalog:DROP TABLE in transaction: ok`, and for a variant `catalog:CREATE TABLE TEMP` */
function* listCatalogFeatures(read: ParsedPlanStatement): Generator<string> {
  const { kind, tokens, before, outcome } = read
  if (!CATALOG_KIND.test(kind)) return
  const where = before === 'I' ? '' : ' in transaction'
  yield `catalog:${kind}${where}: ${formatOutcomeLabel(outcome)}`
  const kindWords = new Set(kind.split(' '))
  for (const word of tokens.map(wordOf)) {
    if (DDL_MODIFIERS.has(word) && !kindWords.has(word)) yield `catalog:${kind} ${word}`
  }
}

/** `answer:SELECT none`, `answer:UPDATE one`, `answer:SELECT NULL` for a result with a NULL. */
function* listResultFeatures({ kind, outcome }: ParsedPlanStatement): Generator<string> {
  const count = outcome?.kind === 'rows' ? outcome.rows.length : getAffectedRowCount(outcome)
  if (count !== undefined) yield `answer:${kind} ${classifyRowCount(count)}`
  if (outcome?.kind !== 'rows') return
  if (outcome.rows.some((row) => row.includes(null))) yield `answer:${kind} NULL`
  const rows = outcome.rows.slice(0, VECTOR_ROWS).map((row) => JSON.stringify(row))
  if (new Set(rows).size < rows.length) yield `answer:${kind} duplicates`
}

function getAffectedRowCount(outcome: Outcome | undefined): number | undefined {
  return outcome?.kind === 'done' ? outcome.affected : undefined
}

/** DuckDB's vector size. A result with more rows spans several vectors. */
const VECTOR_ROWS = 2048

function classifyRowCount(count: number): string {
  if (count === 0) return 'none'
  if (count === 1) return 'one'
  return count > VECTOR_ROWS ? 'more than a vector' : 'some'
}

/** Increment this whenever the features of an existing case would change. */
export const FEATURE_VERSION = 5

/**
 * Lists a case's features. Their names come from SQL keywords and the reference, never from the
 * case's identifiers, so the total number of features stays bounded.
 */
export function listCaseFeatures(
  plan: Plan,
  observed: Observation,
  known: FunctionNames,
): readonly string[] {
  const reads = readStatements(plan, observed)
  const features = [
    ...plan.features.map((feature) => `feature:${feature}`),
    ...reads.flatMap((read) => [...listStatementFeatures(read, known)]),
    ...observed.explained.flatMap(planFeatures),
    ...listCrossSessionFeatures(reads),
    ...listFaultFeatures(plan, observed),
    ...listSessionFeatures(plan),
  ]
  return [...new Set(features)].sort()
}

function* listStatementFeatures(
  read: ParsedPlanStatement,
  known: FunctionNames,
): Generator<string> {
  yield* listSyntaxFeatures(read, known)
  yield* listTypeFeatures(read)
  yield* listErrorFeatures(read)
  yield* listProtocolFeatures(read)
  yield* listCatalogFeatures(read)
  yield* listTransactionFeatures(read)
  yield* listResultFeatures(read)
  for (const label of listValueClasses(read.outcome)) yield `value:${label}`
  yield* listAssignmentFeatures(read)
}

const BEFORE_TABLE = /^(?:FROM|JOIN|INTO|UPDATE|TABLE|VIEW)$/
const BETWEEN = /^(?:IF|NOT|EXISTS|ONLY)$/

/**
 * Returns the tables and views that a statement names, in lower case and unqualified. Table
 * functions are excluded.
 */
export function collectTableNames(tokens: readonly Token[]): ReadonlySet<string> {
  const names = new Set<string>()
  for (const [at, token] of tokens.entries()) {
    if (!BEFORE_TABLE.test(wordOf(token))) continue
    const name = readTableName(tokens, at + 1)
    if (name !== undefined) names.add(name)
  }
  return names
}

function readTableName(tokens: readonly Token[], from: number): string | undefined {
  let at = from
  while (BETWEEN.test(wordOf(tokens[at]))) at += 1
  while (tokens[at + 1]?.text === '.') at += 2
  const token = tokens[at]
  const isCall = tokens[at + 1]?.text === '(' && wordOf(tokens[from - 1]) !== 'INTO'
  if (!token || !isName(token)) return undefined
  const isDefined = wordOf(tokens[from - 1]) === 'TABLE'
  return isCall && !isDefined ? undefined : normalizeIdentifier(token.text)
}

function isName({ kind, text }: Token): boolean {
  if (kind === 'quoted-identifier' || kind === 'placeholder') return true
  return kind === 'word' && !isKeyword(text)
}

const STATUS_WORDS: Readonly<Record<TransactionStatus, string>> = {
  I: 'idle',
  T: 'open',
  E: 'failed',
}

/** `transaction:COMMIT when open: ok`, `transaction:INSERT fails it` */
function* listTransactionFeatures(read: ParsedPlanStatement): Generator<string> {
  const { kind, before, after, outcome } = read
  if (controlsTransaction(kind) || kind === 'SAVEPOINT' || kind === 'RELEASE') {
    yield `transaction:${kind} when ${STATUS_WORDS[before]}: ${formatOutcomeLabel(outcome)}`
  } else if (before !== 'I') {
    yield `transaction:${kind} when ${STATUS_WORDS[before]}`
    if (before === 'T' && after === 'E') yield `transaction:${kind} fails it`
  }
}

/** Two successive statements on one table from different sessions: `meeting:INSERT > SELECT`. */
function* listCrossSessionFeatures(reads: readonly ParsedPlanStatement[]): Generator<string> {
  const last = new Map<string, ParsedPlanStatement>()
  const status = new Map<string, TransactionStatus>()
  for (const read of reads) {
    for (const table of collectTableNames(read.tokens)) {
      const other = last.get(table)
      last.set(table, read)
      if (!other || other.session === read.session) continue
      yield `meeting:${formatKindWithStatus(other, status.get(other.session))} > ${formatKindWithStatus(read, read.before)}`
    }
    status.set(read.session, read.after)
  }
}

function formatKindWithStatus(
  { kind }: ParsedPlanStatement,
  status: TransactionStatus = 'I',
): string {
  return status === 'I' ? kind : `${kind} ${STATUS_WORDS[status]}`
}

/** `fault:close when open`, `fault:cancel`, and `fault:left open` for a transaction that was never ended. */
function* listFaultFeatures({ steps }: Plan, { records }: Observation): Generator<string> {
  const status = new Map<string, TransactionStatus>()
  for (const [index, step] of steps.entries()) {
    const before = status.get(step.session) ?? 'I'
    if (step.kind === 'statement') {
      status.set(step.session, records[index]?.status ?? before)
      if (step.statement.wire?.cancelAfterMs !== undefined) yield `fault:cancel of a statement`
      continue
    }
    yield `fault:${step.kind === 'fault' ? printFault(step.fault) : step.kind} when ${STATUS_WORDS[before]}`
    for (const name of listResetSessions(step, records[index])) status.set(name, 'I')
  }
  for (const left of status.values()) if (left !== 'I') yield `fault:left ${STATUS_WORDS[left]}`
}

interface Operator {
  readonly name: string
  readonly children: readonly Operator[]
  readonly extra_info?: Readonly<Record<string, unknown>>
}

/**
 * Lists parent-child operator pairs, such as `plan:PROJECTION > HASH_JOIN LEFT`. The number of
 * pairs is bounded, unlike the number of whole plans.
 */
export function planFeatures(explained: string): readonly string[] {
  try {
    const plans = JSON.parse(explained) as readonly Operator[]
    return plans.flatMap((top) => [`plan:${formatOperatorLabel(top)}`, ...listQueryPlanEdges(top)])
  } catch {
    return []
  }
}

function listQueryPlanEdges(parent: Operator): readonly string[] {
  return parent.children.flatMap((child) => [
    `plan:${formatOperatorLabel(parent)} > ${formatOperatorLabel(child)}`,
    ...listQueryPlanEdges(child),
  ])
}

function formatOperatorLabel({ name, extra_info: info }: Operator): string {
  const join = info?.['Join Type']
  const scan = info?.Type
  const label = name.trim().toUpperCase()
  if (typeof join === 'string') return `${label} ${join}`
  return typeof scan === 'string' && scan !== 'Sequential Scan' ? `${label} ${scan}` : label
}

/** `error:binder`, `message:Table with name _ does not exist!`, `refused:INSERT constraint` */
function* listErrorFeatures({ outcome, kind, tokens }: ParsedPlanStatement): Generator<string> {
  if (outcome?.kind !== 'error' && outcome?.kind !== 'unknown') return
  const end = formatOutcomeLabel(outcome)
  yield `error:${end}`
  yield `refused:${kind} ${end}`
  if (outcome.kind === 'error') yield `message:${toMessageTemplate(outcome.message, tokens)}`
}

/** A longer message usually quotes parts of the statement. */
const TEMPLATE_LENGTH_MAX = 100

const BEFORE_NAME =
  '(?:name|column|table|view|schema|type|function|macro|catalog|database|alias|sequence|index|key)'

/** Patterns can overflow the stack on a word of millions of characters. */
const MESSAGE_READ_MAX = 100_000

/** Replaces names, numbers, quoted text and strings from the statement with `_`. */
export function toMessageTemplate(message: string, tokens: readonly Token[]): string {
  const [line = ''] = message.slice(0, MESSAGE_READ_MAX).split(/\r?\n/)
  const sentence = line
    .replace(/^[A-Za-z ]+ Error: ?/, '')
    .replace(/ with expression .*$/, '')
    .replaceAll(/\$\{[^{}]*\}/g, '_')
    .replaceAll(/\b\w+(?:\.\w+)+\b/g, '_')
    .replaceAll(/"[^"]*(?:""[^"]*)*"|'[^']*(?:''[^']*)*'|`[^`]*`/g, '_')
  const plain = listQuotedTexts(tokens).reduce(
    (text, quoted) => text.replaceAll(quoted, '_'),
    sentence,
  )
  return plain
    .replaceAll(
      new RegExp(
        `\\b(${BEFORE_NAME}) (?!with\\b|does\\b|is\\b|name\\b|constraint\\b)[\\w.]+`,
        'gi',
      ),
      '$1 _',
    )
    .replaceAll(/\b\w*\d\w*\b/g, (word) => (isTypeLike(word) ? word : '_'))
    .replaceAll(/(?<![\s.,:(){}[\]-])[\s.,:(){}[\]-]*_[_\s.,:(){}[\]-]*/g, ' _ ')
    .replaceAll(/\s+/g, ' ')
    .trim()
    .slice(0, TEMPLATE_LENGTH_MAX)
}

/** `INT32` is a DuckDB type name, while `t0` and `42` come from the statement. */
function isTypeLike(word: string): boolean {
  return /^U?INT\d+$/.test(word)
}

/**
 * Lists a statement's strings and quoted identifiers, longest first. Short ones are omitted,
 * because they could occur within any word.
 */
function listQuotedTexts(tokens: readonly Token[]): readonly string[] {
  const strings = tokens.flatMap(({ kind, text }) => {
    if (kind === 'string') return [text.replace(/^\w?'|'$/g, '')]
    return kind === 'quoted-identifier' ? [identifierName(text)] : []
  })
  return strings.filter(({ length }) => length >= 4).sort((a, b) => b.length - a.length)
}
