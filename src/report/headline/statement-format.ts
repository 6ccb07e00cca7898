import { clip } from '../../core/clip.js'
import { createLookupTable } from '../../core/word-table.js'
import { splitStatements } from '../../sql/split.js'
import { isDml } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { EventStep } from '../events.js'
import { formatFrontendMessages } from '../message-names.js'
import { escapeSignificantWhitespace } from '../visible.js'
import { isRejectedStep, type TypedFinding, type TypedStep } from './headline-input.js'
import { excerptSql } from './sql-excerpt.js'

export const STATEMENT_LENGTH_MAX = 70

/** Returns a phrase with a leading space that locates the mismatch. Empty if the statement is unknown. */
export function describeContext(finding: TypedFinding): string {
  // The reduction uses a query as a stand-in for any failing statement, so do not quote it.
  const isAny = ['SELECT', ''].includes(statementKind(getMismatchSql(finding)))
  if (isErrorExpected(finding))
    return ` instead of an error${isAny ? describeProtocolMode(getMismatchStep(finding)) : formatAtStatement(finding)}`
  return formatAtStatement(finding)
}

/** Appends a location such as ` at SELECT 1`, with a comma that separates it from the value before it. */
export function appendContext(sentence: string, context: string): string {
  return `${sentence}${/^ (?:at|after) /.test(context) ? ',' : ''}${context}`
}

export function isErrorExpected({ mismatch }: TypedFinding): boolean {
  return mismatch.expected.kind === 'error'
}

/** Phrases for the options of a `-- @delivery` line, in the terms of PostgreSQL's documentation. */
const PROTOCOL_MODE_PHRASES = createLookupTable({
  simple: '',
  extended: ' in the extended protocol',
  prepared: ' as a prepared statement',
  pipeline: ' in a pipeline',
  copy: ' through COPY TO STDOUT',
  'client=node-postgres': 'node-postgres',
  'results=binary': 'binary results',
  'params=binary': 'binary parameters',
  'sync=each': 'a Sync after each statement',
  abandon: 'a portal that stays open',
  describe: 'Describe and no Execute',
})

export function describeProtocolMode(step: Partial<EventStep> | undefined): string {
  const [kind = 'simple', ...options] = step?.delivery?.split(' ') ?? []
  const inWords = (option: string) =>
    PROTOCOL_MODE_PHRASES[option] ??
    option
      .replace(/^fetch=/, 'a row limit of ')
      .replace(/^declared=.*/, '')
      .replace(/^cancel=.*/, 'a cancel request')
      .replace(/^messages=(.*)/, (_, letters) => `the messages ${formatFrontendMessages(letters)}`)
  const parameter = step?.hasNull
    ? 'a NULL parameter'
    : step?.hasUndeclared && 'a parameter of undeclared type (OID 0)'
  const all = [...options.map(inWords), parameter].filter(Boolean)
  return `${PROTOCOL_MODE_PHRASES[kind] ?? ''}${all.length > 0 ? ` with ${all.join(' and ')}` : ''}`
}

/**
 * Returns ` at STATEMENT` with its context. With `isAtEnd`, a minimal statement may use the rest of
 * the headline.
 */
export function formatAtStatement(finding: TypedFinding, isAtEnd = false): string {
  const text = getMismatchSql(finding)
  // A plain table read only reveals the effect of an earlier statement, so name that one too.
  const isPlain = isPlainRead(text) || isRepeated(finding)
  // The same holds for an error whose minimal case needs a transaction, a setting, an earlier error
  // or a cancel request.
  const isLater =
    ['outcome', 'error-class'].includes(finding.mismatch.mismatch) &&
    finding.reduced?.minimal &&
    (isAfterError(finding) ||
      finding.steps?.some(
        ({ text }) => /^(?:BEGIN|SET)\b/.test(statementKind(text)) || SESSION_STEP.test(text),
      ))
  const before = (isPlain || isLater) && describeEarlierSteps(finding)
  const after = before && before !== text ? ` after ${clip(before, STATEMENT_LENGTH_MAX)}` : ''
  const { length } = finding.reduced?.minimal ? splitStatements(text) : []
  const count =
    length > 1 && !getMismatchStep(finding)?.delivery?.startsWith('pipeline')
      ? `${length} statements in one batch: `
      : ''
  const again = isRepeated(finding) ? 'a repeated ' : ''
  const shown = text ? `${count || again}${text}` : getMismatchStep(finding) && 'an empty statement'
  const rest =
    describeProtocolMode(getMismatchStep(finding)) + describeRequiredType(finding) + after
  const isWhole = isAtEnd && !rest && finding.reduced?.minimal
  if (!shown) return ''
  const focus = count || again ? undefined : findFocus(finding)
  return ` at ${isWhole ? shown : excerptSql(shown, focus, STATEMENT_LENGTH_MAX)}${rest}`
}

/** The word of the statement that the mismatch is about: its column, RETURNING, or what an error quotes. */
export function findFocus({ mismatch }: TypedFinding): string | undefined {
  const { code, facts } = mismatch
  if (code === 'missing-result-set') return 'RETURNING'
  return code === 'unexpected-error' ? /"(\w+)"/.exec(facts.detail ?? '')?.[1] : facts.name
}

/** Names the type that a failing write depends on. The reduction makes columns and parameters INTEGER where it can, so any other type matters. */
function describeRequiredType(finding: TypedFinding): string {
  const { mismatch, reduced, steps, sighting } = finding
  const kind = statementKind(getMismatchSql(finding))
  const isWrite = isDml(kind) || kind === 'COPY'
  if (!reduced?.minimal || !isWrite || !FAILS.includes(mismatch.mismatch)) return ''
  const columns = steps.flatMap(
    ({ text }) => ONE_COLUMN.exec(text)?.[1]?.replaceAll(' [', '[') ?? [],
  )
  const parameters = sighting?.skeleton.includes('?') ? sighting.types : []
  const [type, ...more] = new Set([...columns, ...parameters].filter((one) => one !== 'INTEGER'))
  return type && more.length === 0 ? `, with type ${type}` : ''
}

const FAILS = ['outcome', 'crash', 'hang']

/** Matches a table with a single, unconstrained column. */
const ONE_COLUMN = /^CREATE TABLE [^(]+\(\w+ (\w+(?:\(.*\))?(?: ?\[\d*\])*)\)$/

/** Whether the minimal case needs to run the same statement twice, as a stale plan or cache would require. */
function isRepeated({ steps, mismatch: { stepIndex = 0 }, reduced }: TypedFinding): boolean {
  const { text, delivery, session } = steps[stepIndex] ?? {}
  const isSame = (one: EventStep) =>
    one.text === text && one.delivery === delivery && one.session === session
  return reduced?.minimal === true && steps.slice(0, stepIndex).some(isSame)
}

export const SESSION_STEP = /^-- (\w+ session \S+)$/

/**
 * Describes the step before the mismatch. If that is a session step, lists the kinds of all earlier
 * steps except CREATE.
 */
function describeEarlierSteps(finding: TypedFinding): string | undefined {
  const { steps, mismatch } = finding
  const before = steps.slice(0, mismatch.stepIndex ?? 0).map(getSqlSentToSubject)
  const last = before.at(-1)
  if (isAfterError(finding)) return `a failed ${statementKind(last ?? '')}`
  // The reducer replaces a simple query whose text does not matter with `SELECT 0`.
  if (last === 'SELECT 0' && !steps[before.length - 1]?.delivery) return 'a simple query'
  if (last === undefined || statementKind(last) === 'SELECT') return undefined
  if (!SESSION_STEP.test(last)) return last + describeProtocolMode(steps[before.length - 1])
  const kinds = before.map((text) => SESSION_STEP.exec(text)?.[1] ?? statementKind(text))
  return kinds.filter((kind) => !kind.startsWith('CREATE')).join(', ')
}

function isAfterError({ steps, mismatch: { stepIndex = 0 } }: TypedFinding): boolean {
  return isRejectedStep(steps[stepIndex - 1])
}

export function getMismatchStep({ mismatch, steps }: TypedFinding): TypedStep | undefined {
  return steps[mismatch.stepIndex ?? steps.length - 1]
}

/** Returns the SQL of the statement with the mismatch, or an empty string if it is unknown. */
export function getMismatchSql(finding: TypedFinding): string {
  return getSqlSentToSubject(getMismatchStep(finding) ?? { text: finding.statement ?? '' })
}

/** Returns the SQL that the subject got. A driver session sends the PostgreSQL form, not the reference's. */
function getSqlSentToSubject({ text, driver }: Pick<EventStep, 'text' | 'driver'>): string {
  const sent = driver ? text.replace(/^.*\n-- in PostgreSQL's words:/s, '') : text
  return escapeSignificantWhitespace(sent.trim().replace(/^;$/, ''))
}

export function formatAfterStep(step: TypedStep | undefined): string {
  const text = step && getSqlSentToSubject(step).replace(SESSION_STEP, '$1')
  // Leave room for the difference that follows.
  const sent = describeProtocolMode(step)
  const room = Math.max(STATEMENT_LENGTH_MAX - sent.length, STATEMENT_LENGTH_MAX / 2)
  const answer = step?.actual[0]
  const hasSucceeded = answer?.kind === 'done' || (answer?.kind === 'other' && answer.text !== '')
  // If the two sides disagree, the sentence describes the server.
  const hasFailed = answer?.kind === 'error' || (isRejectedStep(step) && !hasSucceeded)
  const failed = hasFailed ? 'a failed ' : ''
  return text ? ` after ${failed}${clip(text, room)}${sent}` : ''
}

/** Whether a query only lists the rows of a table, and so shows the effect of earlier statements. */
export function isPlainRead(sql: string): boolean {
  return /^SELECT [^()]+ FROM \S+(?: ORDER BY [^()]+)?$/.test(sql)
}
