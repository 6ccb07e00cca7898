import { aroundChange, clip } from '../model/clip.js'
import { staleCause } from '../model/diagnoses.js'
import { UNFINISHED } from '../model/outcome.js'
import { OUTAGE_ORACLE } from '../model/verdict.js'
import { wordTable } from '../model/word-table.js'
import { isOfOneValue } from '../sql/one-value.js'
import { splitStatements } from '../sql/split.js'
import { statementKind } from '../sql/statement-kind.js'
import { pgTypeOf } from '../types/sql-types.js'
import { isUnreadable } from '../values/compare/value-difference.js'
import type { EventMismatch, EventOf, EventStep } from './events.js'
import { withMessageNames } from './message-names.js'
import { plural } from './numbers.js'
import { oneLine, visible, withVisibleStrings } from './visible.js'

const HEADLINE_LENGTH_MAX = 200
const STATEMENT_LENGTH_MAX = 70
const CHANGED_LENGTH_MAX = 30
const NAMES_MAX = 4
/** The wrong value comes after its types, and must still fit. */
const TYPES_LENGTH_MAX = 45

/** Values of `fault` in a sighting that have words of their own. */
export const RAW_BYTES = 'raw bytes as text'
export const UNQUOTED = 'elements without quotes'
export const GOES_ON = 'answers after an error'

/** These judge a promise and compare no answers, so their summary says what a client suffers. */
const HAVE_OWN_WORDS = ['acknowledged-writes', 'commit-protocol', 'isolation', OUTAGE_ORACLE]

/** What a headline is made from: the mismatch of the smallest case, its steps, and the other ways in which it showed. */
export interface Headlined {
  readonly oracle?: string
  readonly mismatch: EventMismatch
  readonly steps?: readonly EventStep[]
  /** The text of the statement, where nothing else is known of the case. */
  readonly statement?: string
  readonly sighting?: EventOf<'finding-closed'>['sighting']
  /** `DATE became oid 25`, `INSERT n n became UPDATE n`. */
  readonly shows?: readonly string[]
  readonly write?: EventOf<'finding-closed'>['write']
  readonly diagnosis?: string
  readonly status?: string
  readonly reduced?: { readonly minimal: boolean }
}

/** One sentence, on one line: what a client sees, and so what is to be mended. */
export function headlineOf(finding: Headlined): string {
  const { mismatch, oracle = '' } = finding
  const stale = staleCause(finding.diagnosis)
  if (stale) return `${stale}; a short case written for this fault shows it`
  const ofKind = HAVE_OWN_WORDS.includes(oracle) ? undefined : WORDS[mismatch.mismatch]
  const sentence = rowsLeft(finding) ?? ofKind?.(finding) ?? mismatch.summary
  const words = mismatch.mismatch === 'protocol' ? withMessageNames(sentence) : sentence
  const driver = mismatch.stepIndex !== undefined && stepOf(finding)?.driver
  const said = [
    driver && `${driver} is affected`,
    finding.status === 'flaky' && 'at times',
    sessionsOf(finding),
    finding.diagnosis,
    words,
  ]
    .filter(Boolean)
    .join(': ')
  return clip(oneLine(said), HEADLINE_LENGTH_MAX) + reachOf(finding)
}

/** These kinds name their statement, because only some values of its type may fail. */
const OF_UNSENT = ['row-count', 'crash', 'hang', 'outcome']

/** The other types with which a value that is only selected has failed in the same way. */
function reachOf({ mismatch, sighting, shows = [] }: Headlined): string {
  if (!OF_UNSENT.includes(mismatch.mismatch) || !sighting || !isOfOneValue(sighting)) return ''
  const bare = (type: string) => visible(type.replace(/\(.*\)/s, ''))
  const own = sighting.types.map(bare)
  const others = [...new Set(typesIn(shows).map(bare))].filter((type) => !own.includes(type))
  const what = sighting.skeleton === 'SELECT ?' ? 'parameters' : 'values'
  return others.length > 0 ? `; also with ${what} of type ${listed(others, TYPES_LENGTH_MAX)}` : ''
}

const ROW_COUNTS = /^the reference has (\S+) rows?, the subject (\S+)$/

/** `0 rows in place of 1`, without the words for the two sides. */
function withCounts(summary: string): string {
  return summary.replace(
    ROW_COUNTS,
    (_, right, said) => `${said} row${said === '1' ? '' : 's'} in place of ${right}`,
  )
}

/** The server's own words, without the class that goldeneye has given them. */
function messageOf(error: string): string {
  return error.replace(/^error (?:[^:]*: )?/, '')
}

/** A smallest case has a second session only if the fault needs it, and the last statement alone would mislead. */
function sessionsOf({ steps = [], reduced }: Headlined): string | undefined {
  const { size } = new Set(steps.map(({ session }) => session))
  return reduced?.minimal && size > 1 ? `with ${size} sessions` : undefined
}

/** Names the write in place of the statement with the mismatch, where that only reads the wrong rows. */
function rowsLeft({ write, steps = [], mismatch }: Headlined): string | undefined {
  if (!write || write.stepIndex === mismatch.stepIndex) return undefined
  const where = mismatch.mismatch === 'nodes' ? ' on one node' : ''
  const table = shortName(write.table)
  const step = steps[write.stepIndex]
  const after = afterStep(step && { ...step, text: fromFirstOn(table, step.text) })
  if (write.summary.startsWith('the table '))
    return `${write.summary.replace('table', () => `table ${table}`)}${where}${after}`
  return `wrong rows are left in ${table}${where}${after}: ${withCounts(write.summary)}`
}

/** Only the beginning of a batch fits into a headline, so the statements before the first write to this table are left out. */
function fromFirstOn(table: string, batch: string): string {
  const name = table.slice(table.lastIndexOf('.') + 1)
  const all = splitStatements(batch)
  const onIt = all.filter(({ text }) => text.split(/\W+/).includes(name))
  const first =
    onIt.find(({ text }) => /^(?:INSERT|UPDATE|DELETE|MERGE)/.test(statementKind(text))) ?? onIt[0]
  return first && first !== all[0] ? `…; ${batch.slice(first.start)}` : batch
}

/** `rows:${schema}.t differs between reference and 127.0.0.1:5432` */
const END_STATE = /^([a-z ]+):(.*) differs between (\S+) and (\S+)$/s

function endState({ mismatch, steps = [], reduced }: Headlined): string | undefined {
  const [, kind, name, left, right] = END_STATE.exec(mismatch.summary) ?? []
  if (kind === undefined || name === undefined) return undefined
  const line = `${kind}:${name}: `
  const [ours = '', theirs = ''] = [mismatch.reference, mismatch.subject].map((text) => {
    const said = text.split('\n').find((one) => one.startsWith(line))
    // The digest behind the number of rows tells a reader nothing.
    return said?.slice(line.length).replace(/^(\d+) rows .*/, (_, n) => plural(Number(n), 'row'))
  })
  const what = `the ${kind} ${/s$/.test(kind) ? 'of ' : ''}${shortName(name)}`
  // Only in a smallest case is the last step known to matter.
  const after = reduced?.minimal ? afterStep(steps.at(-1)) : ''
  const isNodes = mismatch.mismatch === 'nodes'
  const how =
    ours === theirs
      ? 'other values'
      : shortened(ours || 'present', theirs || 'present').join(isNodes ? ' and ' : ' became ')
  return isNodes
    ? `${left} and ${right} differ in ${what}${after}: ${how}`
    : `the subject ends with a difference in ${what}${after}: ${how}`
}

/** Long texts are shown from shortly before the place at which they differ. */
function shortened(ours: string, theirs: string): readonly string[] {
  if (Math.max(ours.length, theirs.length) <= CHANGED_LENGTH_MAX) return [ours, theirs]
  const { left, right } = aroundChange(ours, theirs, CHANGED_LENGTH_MAX)
  return [left, right]
}

function afterStep(step: EventStep | undefined): string {
  const text = step && sentText(step).replace(OF_SESSION, '$1')
  // The difference follows, and must still fit.
  const sent = withDelivery(step)
  const room = Math.max(STATEMENT_LENGTH_MAX - sent.length, STATEMENT_LENGTH_MAX / 2)
  const failed = step?.reference?.startsWith('error ') ? 'a failed ' : ''
  return text ? ` after ${failed}${clip(text, room)}${sent}` : ''
}

/** Nearly every object of a case is in its own schema. Other schemas and databases have the name that their case gave them. */
function shortName(name: string): string {
  return name.replace('${schema}.', '').replaceAll(/\$\{(?:schema|db):(\w+)\}/g, '$1')
}

type Words = (finding: Headlined) => string | undefined

const WORDS: Readonly<Record<string, Words>> = {
  value: (finding) => {
    const { sighting, shows = [] } = finding
    const summary = wrongCellsOf(finding)
    // A value that is only selected says more than its statement.
    const where = /^SELECT \w+::/.test(sighting?.skeleton ?? '')
      ? withDelivery(stepOf(finding))
      : atStatement(finding, true)
    const [type, how] = sighting?.shows.split(': ') ?? []
    if (type === undefined || how === undefined) return `a wrong value: ${summary}${where}`
    // Other types say how far it reaches where they are wrong in the same way.
    const alike = shows.filter((one) =>
      isUnreadable(how) ? isUnreadable(one) : one.endsWith(`: ${how}`),
    )
    // A list that is compared as a whole has no inner type in `shows`.
    const named = (one: string) =>
      one === 'LIST' && one === type && sighting?.types.length === 1
        ? sighting.types.join()
        : one.replaceAll(' in LIST', '[]')
    const types = listed([...new Set([type, ...typesIn(alike)])].map(named), TYPES_LENGTH_MAX)
    if (sighting?.fault === RAW_BYTES)
      return `values of type ${types} are sent as raw bytes in place of their text${atStatement(finding)}`
    if (sighting?.fault === UNQUOTED)
      return `an element of an array is sent without the quotes that it needs: ${summary}${atStatement(finding)}`
    // One cell whose text is no value: `(true) became (not BOOLEAN (psycopg reads False): true)`.
    const halves = sighting?.types.map((one) => summary.slice(1).split(`) became (not ${one}`))
    const [right = '', rest = ''] =
      halves?.find(([one = '', other]) => other && !one.includes(' | ')) ?? []
    const [, reads, text] = /^( \([^()]*\))?: (.*)\)$/s.exec(rest) ?? []
    const manner = how.startsWith('another ') || isUnreadable(how) ? '' : ` (${how})`
    // The statement comes last, so that a long headline loses its end and not the values.
    if (text === undefined) return `a wrong value of type ${types}${manner}: ${summary}${where}`
    const needs = sighting?.uses?.length ? atStatement(finding) : withDelivery(stepOf(finding))
    const sent = `${right} is sent as ${text || 'an empty text'}${needs}`
    // If no literal shows it, the engine has computed the text: 1 // 2 gives 0.5.
    const computed = finding.reduced?.minimal && sighting?.uses?.length && !isOfOneValue(sighting)
    // An ENUM has no format: a text that is none of its labels is another value.
    if ((computed || type === 'ENUM') && !reads) return `a wrong value of type ${types}: ${sent}`
    // Only where a client was seen to misread such a text is that claimed.
    if (reads === undefined || reads.startsWith(' (oid '))
      return `a value of type ${types} is not in PostgreSQL's text format: ${sent}`
    const said = text === right ? `${text} is not PostgreSQL's spelling${needs}` : sent
    return `clients misread values of type ${types}: ${said}${reads}`
  },
  'row-count': (finding) =>
    `the number of rows is wrong${during(finding)}: ${withCounts(finding.mismatch.summary)}`,
  'affected-rows': (finding) =>
    `the number of changed rows is wrong${during(finding)}: ${finding.mismatch.summary}`,
  order: (finding) => `the rows come in the wrong order${during(finding)}`,
  'column-names': (finding) => {
    const { summary, reference, subject } = finding.mismatch
    const how = summary.startsWith('column ')
      ? shortened(reference, subject).join(' became ')
      : summary
    return `a column has the wrong name${atStatement(finding)}: ${how}`
  },
  crash: (finding) => {
    const { summary, subject } = finding.mismatch
    if (summary.startsWith('no session ')) return `no session can be opened: ${subject}`
    // The connection may be there still, and the database behind it not.
    if (subject.includes('(crash)')) return `${summary}: ${statementOf(finding) || 'a statement'}`
    const [, error] = /^(error .*); unknown /.exec(stepOf(finding)?.subject ?? '') ?? []
    return `the connection is closed${during(finding)}${error ? `, after the error: ${messageOf(error)}` : ''}`
  },
  hang: (finding) =>
    `${finding.mismatch.subject.includes(UNFINISHED) ? UNFINISHED : 'no answer comes'}${during(finding)}`,
  outcome: (finding) => {
    const { mismatch } = finding
    if (mismatch.subject.startsWith('error '))
      return `an error comes${during(finding)}: ${messageOf(mismatch.subject)}`
    if (mismatch.reference.startsWith('error '))
      return `no error comes${atStatement(finding)}, where this one is due: ${messageOf(mismatch.reference)}`
    return `${mismatch.summary}: ${statementOf(finding) || 'a statement'}`
  },
  'error-class': (finding) => {
    const { summary, subject } = finding.mismatch
    const [, right] = /^(\S+) became (?:\S+(?: or \S+)*$|an internal error)/.exec(summary) ?? []
    if (right === undefined) return undefined
    return `an error of class ${right} is due${atStatement(finding)}, and another comes: ${subject.replace(/^error /, '')}`
  },
  status: (finding) => {
    const hasFailed = stepOf(finding)?.subject.startsWith('error ')
    const how = finding.mismatch.summary.replace('the transaction is', 'it is')
    return `the wrong transaction status is reported${hasFailed ? ' after an error' : ''}${atStatement(finding)}: ${how}`
  },
  tag: (finding) => {
    const [said = '', kinds] = changesOf(finding)
    if (said === '') return undefined
    if (
      kinds.every((one) => one.startsWith('ROLLBACK')) &&
      statementKind(statementOf(finding)) === 'COMMIT'
    )
      return `the command tag is ${said} where a transaction has failed, and clients take it for committed`
    // One kind of statement may have the wrong tag only with certain words in it.
    const only = kinds.length === 1 && clip(statementOf(finding), STATEMENT_LENGTH_MAX)
    return `the command tag is ${said} after ${only || listed(kinds.map(withoutNumbers))}`
  },
  type: (finding) => {
    const [said = '', types] = changesOf(finding)
    if (said === '') return `${finding.mismatch.summary}${atStatement(finding)}`
    if (finding.mismatch.summary.endsWith('lost its precision'))
      return `columns of type ${listed(types)} are described without their precision${withDelivery(stepOf(finding))}`
    // The smallest case needs the function, so other columns of that type are right.
    if (finding.sighting?.uses?.length)
      return `a column of type ${listed(types)} is described as ${said}${atStatement(finding)}`
    return `columns of type ${listed(types)} are described as ${said}`
  },
  protocol: (finding) => {
    const { summary, subject } = finding.mismatch
    // A format may be wrong for one type or one delivery only.
    if (subject === 'text' || subject === 'binary') return `${summary}${atStatement(finding)}`
    if (finding.sighting?.fault === GOES_ON)
      return `the endpoint goes on answering after an error, where only ReadyForQuery is due, and drivers lose track${atStatement(finding)}`
    // A message that can be read may still say something wrong.
    if (!subject.includes('bytes ')) return undefined
    const kind = statementKind(statementOf(finding))
    if (kind === 'COPY' && summary.includes("type 'Z'"))
      return 'COPY FROM STDIN loads nothing: the endpoint ends the command before a client can send its rows'
    if (summary.includes('COPY TO STDOUT that has not begun'))
      return 'COPY TO STDOUT sends no data: the endpoint ends the command without a CopyOutResponse'
    const before = finding.steps?.[(finding.mismatch.stepIndex ?? 0) - 1]
    if (summary.includes("type 'Z' has no place") && before?.delivery?.includes('fetch='))
      return `a ReadyForQuery comes in place of the next answer${afterStep(before)}`
    const asked = atStatement(finding).replace(/^ at /, '') || 'a statement'
    if (summary.includes('no message has the type'))
      return `a message has a wrong length, or stray bytes follow it, in the answer to ${asked}`
    const due = /; \w+ is not answered$/.exec(subject) ?? ''
    return `the answer to ${asked} breaks the protocol: ${summary.replace(/^the endpoint broke the protocol: /, '')}${due}`
  },
  state: endState,
  nodes: endState,
}

/** The summary of a wrong row. For a smallest case it shows only the wrong cells, and opaque values without quotes. */
function wrongCellsOf({ mismatch: { summary }, reduced }: Headlined): string {
  const [, ...rows] = /^\((.*)\) became \((.*)\)$/s.exec(summary) ?? []
  const [ours, theirs] = rows.map((row) => row.split(' | '))
  if (!reduced?.minimal || !ours || ours.length !== theirs?.length || rows[0] === rows[1])
    return summary
  const isWrong = (_: string, at: number) => ours[at] !== theirs[at]
  const plain = (cell: string) =>
    /^\?"(?!NULL")((?:[^"\\]|\\.)*)"$/s.exec(cell)?.[1]?.replaceAll(/\\(["\\])/g, '$1') ??
    (cell.replace(/^\?"NULL"/, 'the text NULL') || 'an empty text')
  return [ours, theirs]
    .map((cells) => `(${cells.filter(isWrong).map(plain).join(' | ')})`)
    .join(' became ')
}

/** What the subject says always, and what would have been right each time. */
function changesOf({ sighting, shows = [] }: Headlined): readonly [string, readonly string[]] {
  const pairs = [sighting?.shows ?? '', ...shows].map((one) => one.split(' became '))
  if (pairs[0]?.[1] === undefined) return ['', []]
  const names = pairs.flatMap(([, said]) => {
    const type = pgTypeOf(Number(/^oid (\d+)$/.exec(said ?? '')?.[1]))
    return type ? `${type.kind}${type.isArray ? '[]' : ''}` : []
  })
  const name = [...new Set(names)].join(' or ') || withoutNumbers(pairs[0][1])
  // A cause may also show as differences of other kinds.
  const wordOf = (said = '') => said.split(' ', 1)[0]
  const alike = pairs.filter(([, said]) => wordOf(said) === wordOf(pairs[0]?.[1]))
  return [name, [...new Set(alike.map(([right = '']) => right))]]
}

/** `INSERT n n` is `INSERT`. */
function withoutNumbers(tag: string): string {
  return tag.replaceAll(/ n\b/g, '')
}

function listed(names: readonly string[], lengthMax = HEADLINE_LENGTH_MAX): string {
  const fits = (at: number) => at === 0 || names.slice(0, at + 1).join(', ').length <= lengthMax
  const first = names.slice(0, NAMES_MAX).filter((_, at) => fits(at))
  const [shown, rest] = [first.join(', '), names.length - first.length]
  return rest > 0 ? `${shown} and ${plural(rest, 'other')}` : shown
}

/** Where it happens, with a space before it; empty where nothing is known of the case. */
function during(finding: Headlined): string {
  const { reference } = finding.mismatch
  // An answer that goldeneye could not read from the reference is no error.
  const isError = /^error (?!not-sent)/.test(reference)
  // A query stands for any statement that fails.
  const isAny = ['SELECT', ''].includes(statementKind(statementOf(finding)))
  if (isError)
    return ` in place of an error${isAny ? withDelivery(stepOf(finding)) : atStatement(finding)}`
  return atStatement(finding)
}

/** The words of a `-- @delivery` line, as the documentation of PostgreSQL has them. */
const DELIVERY_WORDS = wordTable({
  simple: '',
  extended: ' in the extended protocol',
  prepared: ' as a prepared statement',
  pipeline: ' in a pipeline',
  copy: ' through COPY TO STDOUT',
  'results=binary': 'binary results',
  'params=binary': 'binary parameters',
  'sync=each': 'a Sync after each statement',
  abandon: 'a portal that stays open',
  describe: 'Describe and no Execute',
})

function withDelivery(step: EventStep | undefined): string {
  const [kind = 'simple', ...options] = step?.delivery?.split(' ') ?? []
  const inWords = (option: string) =>
    DELIVERY_WORDS[option] ??
    option.replace(/^fetch=/, 'a row limit of ').replace(/^cancel=.*/, 'a cancel request')
  const all = [...options.map(inWords), ...(step?.hasNull ? ['a NULL parameter'] : [])]
  return `${DELIVERY_WORDS[kind] ?? ''}${all.length > 0 ? ` with ${all.join(' and ')}` : ''}`
}

/** At the end of a headline, a smallest statement may fill all that is left. */
function atStatement(finding: Headlined, isAtEnd = false): string {
  const text = statementOf(finding)
  // A query that only reads a table shows what has happened before it.
  const isPlain = /^SELECT [^()]+ FROM \S+(?: ORDER BY [^()]+)?$/.test(text) || isRepeated(finding)
  // So does an error whose smallest case needs a transaction or a setting.
  const isLater =
    ['outcome', 'error-class'].includes(finding.mismatch.mismatch) &&
    finding.reduced?.minimal &&
    finding.steps?.some((step) => /^(?:BEGIN|SET)\b/.test(statementKind(step.text)))
  const before = (isPlain || isLater) && historyOf(finding)
  const after = before && before !== text ? ` after ${clip(before, STATEMENT_LENGTH_MAX)}` : ''
  const { length } = finding.reduced?.minimal ? splitStatements(text) : []
  const count =
    length > 1 && !stepOf(finding)?.delivery?.startsWith('pipeline')
      ? `${length} statements in one text: `
      : ''
  const again = isRepeated(finding) ? 'a repeated ' : ''
  const shown = text ? `${count || again}${text}` : stepOf(finding) && 'an empty statement'
  const rest = withDelivery(stepOf(finding)) + after
  const isWhole = isAtEnd && !rest && finding.reduced?.minimal
  return shown ? ` at ${isWhole ? shown : clip(shown, STATEMENT_LENGTH_MAX)}${rest}` : ''
}

/** Whether a smallest case needs its statement twice in the same way, as a stale plan or a cache does. */
function isRepeated({ steps = [], mismatch: { stepIndex = 0 }, reduced }: Headlined): boolean {
  const { text, delivery, session } = steps[stepIndex] ?? {}
  const isSame = (one: EventStep) =>
    one.text === text && one.delivery === delivery && one.session === session
  return reduced?.minimal === true && steps.slice(0, stepIndex).some(isSame)
}

const OF_SESSION = /^-- (\w+ session \S+)$/

/** The statement before the mismatch. Where that is the opening of a session, the kinds of all steps but those that create. */
function historyOf({ steps = [], mismatch }: Headlined): string | undefined {
  const before = steps.slice(0, mismatch.stepIndex ?? 0).map(sentText)
  const last = before.at(-1)
  if (steps[before.length - 1]?.reference.startsWith('error '))
    return `a failed ${statementKind(last ?? '')}`
  if (last === undefined || statementKind(last) === 'SELECT') return undefined
  if (!OF_SESSION.test(last)) return last
  const kinds = before.map((text) => OF_SESSION.exec(text)?.[1] ?? statementKind(text))
  return kinds.filter((kind) => !kind.startsWith('CREATE')).join(', ')
}

/** `DATE` of `DATE: rounded`. */
function typesIn(shows: readonly string[]): readonly string[] {
  return shows.flatMap((one) => one.split(': ').slice(0, -1))
}

function stepOf({ mismatch, steps = [] }: Headlined): EventStep | undefined {
  return steps[mismatch.stepIndex ?? steps.length - 1]
}

/** Empty where it is not known. */
function statementOf(finding: Headlined): string {
  return sentText(stepOf(finding) ?? { text: finding.statement ?? '' })
}

/** A driver sends PostgreSQL's words, whatever the reference is asked in their place. */
function sentText({ text, driver }: Pick<EventStep, 'text' | 'driver'>): string {
  const sent = driver ? text.replace(/^.*\n-- in PostgreSQL's words:/s, '') : text
  return withVisibleStrings(sent.trim().replace(/^;$/, ''))
}
