import { LIVENESS_CHECK, OWN_SESSION } from '../../core/liveness-check.js'
import { createLookupTable } from '../../core/word-table.js'
import { isSingleValueSelect } from '../../sql/one-value.js'
import { listStatementKinds, statementKind } from '../../sql/statement-kind.js'
import type { EventStep } from '../events.js'
import { formatFrontendMessages } from '../message-names.js'
import { escapeSignificantWhitespace } from '../visible.js'
import { shortenTypeName } from './change-format.js'
import { isRejectedStep, type TypedFinding, type TypedStep } from './headline-input.js'

/** Alternative headlines, from the most specific to the most general. A falsy entry does not apply. */
export type Sentences = readonly (string | false | undefined)[]

export const SESSION_STEP = /^-- (\w+ session \S+)$/

/** Returns two names for a step: its SQL, and a phrase such as `an INSERT`. */
export function nameStatement(step: Pick<EventStep, 'text' | 'driver'>): readonly string[] {
  const sql = getSqlSentToSubject(step)
  const action = SESSION_STEP.exec(sql)?.[1]?.split(' ', 1)[0]
  if (action) return Array(2).fill(SESSION_ACTIONS[action] ?? 'a change of session')
  const [kind, ...more] = listStatementKinds(sql).filter(Boolean)
  if (!kind) return Array(2).fill(sql ? 'a query that is only a comment' : 'an empty statement')
  if (more.length > 0) return [`the batch ${sql}`, 'a batch']
  const general = kind === 'SELECT' ? 'a query' : addArticle(kind)
  // On one line, a leading comment would seem to include the statement.
  return [sql.startsWith('--') ? general : sql, general]
}

const SESSION_ACTIONS = createLookupTable({
  close: 'a disconnect',
  open: 'a new connection',
  cancel: 'a cancel request',
})

export function addArticle(noun: string): string {
  return `${/^(?!U[^NP]|UNI)[AEIOU]/i.test(noun) ? 'an' : 'a'} ${noun}`
}

/**
 * Builds a sentence about the mismatch's statement in each length. `after` is a phrase such as
 * ` after an error`, or empty. It says more than the statement's SQL, so it is dropped last.
 */
export function describeStatement(
  finding: TypedFinding,
  build: (name: string, after: string) => string | undefined,
): Sentences {
  if (finding.request) return [build(nameRequest(finding.request.form), '')]
  const step = getMismatchStep(finding) ?? (finding.statement && { text: finding.statement })
  const [sql = 'a statement', general = sql] = step ? nameStatement(step) : []
  const { sighting } = finding
  const isOfValue = general === 'a query' && sighting && isSingleValueSelect(sighting)
  const typed = isOfValue
    ? [`a query for ${addArticle(shortenTypeName(sighting.types.join()))}`]
    : []
  const names = [sql, ...typed, general]
  return [...describePrecondition(finding), ''].flatMap((after) =>
    names.map((name) => build(name, after)),
  )
}

/** A form has only what its failure needs, so its rarest part names it. */
const REQUEST_NAMES: readonly (readonly [form: RegExp, name: string])[] = [
  [/messages=\w*H/, 'any request with a Flush'],
  [/messages=\w*S/, 'any Sync before Execute'],
  [/^prepared.* (?:messages=PD|describe)/, 'Describe of a named statement'],
  [/ (?:messages=PD|describe)/, 'Describe of a statement'],
  [/messages=B/, 'any reuse of a named statement'],
  [/messages=[^D ]*(?: |$)/, 'any Execute without Describe'],
  [/fetch=/, 'any row limit'],
  [/results=binary/, 'any request for binary results'],
  [/params=binary/, 'any binary parameter'],
  [/declared=/, 'any parameter of undeclared type'],
  [/parameters/, 'any statement with parameters'],
  [/later-write/, 'any batch with a write'],
  [/batch/, 'any batch'],
  [/RETURNING/, 'any write with RETURNING'],
  [/^prepared/, 'any named statement'],
  [/^pipeline/, 'any pipeline'],
  [/^copy/, 'any COPY TO STDOUT'],
]

function nameRequest(form: string): string {
  return (
    REQUEST_NAMES.find(([pattern]) => pattern.test(form))?.[1] ??
    'any statement in the extended protocol'
  )
}

/** Every case needs some of these, so they are no part of its bug. */
const SETUP = /^(?:CREATE|INSERT|SELECT|ATTACH|$)/

/** A minimal case needs each of its steps. Names the last one that is more than setup. */
function describePrecondition({ steps, mismatch, reduced }: TypedFinding): readonly string[] {
  if (!reduced?.minimal) return []
  const earlier = steps.slice(0, mismatch.stepIndex ?? 0)
  const sent = earlier.filter(({ actual }) => actual[0]?.kind !== 'not-sent')
  const last = sent.findLast(
    (step) =>
      isRejectedStep(step) || SESSION_STEP.test(step.text) || !SETUP.test(statementKind(step.text)),
  )
  if (!last) return []
  if (isRejectedStep(last)) return [' after an error']
  if (last.text === 'BEGIN')
    return last.session === steps[earlier.length]?.session ? [' in a transaction'] : []
  return nameStatement(last).map((name) => ` after ${name}`)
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

export function getMismatchStep({ mismatch, steps }: TypedFinding): TypedStep | undefined {
  return steps[mismatch.stepIndex ?? steps.length - 1]
}

/** Returns the SQL of the statement with the mismatch, or an empty string if it is unknown. */
export function getMismatchSql(finding: TypedFinding): string {
  return getSqlSentToSubject(getMismatchStep(finding) ?? { text: finding.statement ?? '' })
}

/** Returns the SQL that the subject got. A driver session sends the PostgreSQL form, not the reference's. */
export function getSentText({ text, driver }: Pick<EventStep, 'text' | 'driver'>): string {
  return driver ? text.replace(/^.*\n-- in PostgreSQL's words:/s, '') : text
}

/** Like `getSentText`, for use within one line. */
export function getSqlSentToSubject(step: Pick<EventStep, 'text' | 'driver'>): string {
  return escapeSignificantWhitespace(getSentText(step).trim().replace(/^;$/, ''))
}

/** Whether a step is one of goldeneye's own, which only noticed that an earlier one had ended the connection. */
export function isAftermath(
  step: TypedStep | undefined,
  { mismatch, steps }: TypedFinding,
): boolean {
  const isOwn = step?.session === OWN_SESSION || step?.text === LIVENESS_CHECK
  const { stepIndex = 0 } = mismatch
  return isOwn && mismatch.mismatch === 'crash' && stepIndex > 0 && step === steps[stepIndex]
}
