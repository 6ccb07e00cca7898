import { aroundChange, clip } from '../../model/clip.js'
import { causeOf, DIAGNOSES, diagnosisText, GOES_ON, staleCause } from '../../model/diagnoses.js'
import { OUTAGE_ORACLE } from '../../model/verdict.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { EventMismatch, EventOf, EventStep } from '../events.js'
import { withMessageNames } from '../message-names.js'
import { plural } from '../numbers.js'
import { oneLine, visible } from '../visible.js'
import { hangText, lostText, notCancelled, outcomeText, wrongErrorText } from './error-words.js'
import { listed, reachOf } from './reach.js'
import {
  afterStep,
  atStatement,
  during,
  STATEMENT_LENGTH_MAX,
  statementOf,
  stepOf,
  withDelivery,
} from './statement-words.js'
import { pgNameOf, wrongValueText } from './value-words.js'

const HEADLINE_LENGTH_MAX = 200
const CHANGED_LENGTH_MAX = 30

/** These judge a promise and compare no answers, so their summary says what a client suffers. */
const HAVE_OWN_WORDS = ['acknowledged-writes', 'commit-protocol', 'isolation', OUTAGE_ORACLE]

/** The summary of `commit-order` names the commit first, which would leave no room for what is wrong. */
const OF_WRITERS = /^at snapshot (\d+).*? it parts from its serial replay: (.*)$/s

/** What a headline is made from: the mismatch of the smallest case, its steps, and the other ways in which it showed. */
export interface Headlined {
  readonly headline?: string
  readonly oracle?: string
  readonly mismatch: EventMismatch
  readonly steps?: readonly EventStep[]
  /** The text of the statement, where nothing else is known of the case. */
  readonly statement?: string
  readonly sighting?: EventOf<'finding-closed'>['sighting']
  /** `DATE became oid 25`, `INSERT n n became UPDATE n`. */
  readonly shows?: readonly string[]
  /** The kinds of the statements that showed it in the same way. */
  readonly seenAt?: readonly string[]
  readonly write?: EventOf<'finding-closed'>['write']
  readonly diagnosis?: string
  readonly rewritten?: string
  readonly status?: string
  readonly observed?: string
  readonly votes?: EventOf<'finding-closed'>['votes']
  readonly reduced?: { readonly minimal: boolean }
}

/** One sentence, on one line: what a client sees, and so what is to be mended. */
export function headlineOf(asLogged: Headlined): string {
  if (asLogged.headline !== undefined) return visible(asLogged.headline)
  const [, snapshot, summary = asLogged.mismatch.summary] =
    OF_WRITERS.exec(asLogged.mismatch.summary) ?? []
  const finding = { ...asLogged, mismatch: { ...asLogged.mismatch, summary } }
  const { mismatch, oracle = '' } = finding
  const stale = staleCause(finding.diagnosis)
  if (stale) return `${stale}; a short case written for this fault shows it`
  const ofKind = HAVE_OWN_WORDS.includes(oracle) ? withNeededDelivery : WORDS[mismatch.mismatch]
  const sentence =
    rowsLeft(finding) ?? notCancelled(finding) ?? ofKind?.(finding) ?? mismatch.summary
  const words = mismatch.mismatch === 'protocol' ? withMessageNames(sentence) : sentence
  const said = [
    causeOf(finding.diagnosis) ? undefined : driverOf(finding),
    ofEngine(finding),
    finding.status === 'flaky' && 'at times',
    snapshot ? `with concurrent writers, from snapshot ${snapshot} on` : sessionsOf(finding),
    diagnosisOf(finding),
    words,
  ]
    .filter(Boolean)
    .join(': ')
  const clipped = clip(oneLine(withPlainNames(said)), HEADLINE_LENGTH_MAX)
  return clipped + rewriteOf(finding) + reachOf(finding, said)
}

/** A smallest case sends its statement as a simple query unless the fault needs another delivery. */
function withNeededDelivery(finding: Headlined): string | undefined {
  const isNeeded = finding.reduced?.minimal && withDelivery(stepOf(finding))
  return isNeeded ? `${finding.mismatch.summary},${atStatement(finding)}` : undefined
}

/** The headline does not claim that the real client fails. It may ignore the error, or send other messages for the reduced statement. */
function driverOf(finding: Headlined): string | undefined {
  const { driver } = (finding.mismatch.stepIndex !== undefined && stepOf(finding)) || {}
  return driver && `in a session like that of the client ${driver}`
}

/** If standalone DuckDB differs under other settings, the fault is in DuckDB and not in the server. */
function ofEngine({ votes = [] }: Headlined): string | undefined {
  const vote = votes.find(
    ({ voter, says }) => says === 'differs' && voter.startsWith('the reference with '),
  )
  return vote && `DuckDB itself differs ${vote.voter.replace('the reference ', '')}`
}

/** The rewritten text is added after the headline is clipped, so that a long error does not cut it off. */
function rewriteOf({ rewritten }: Headlined): string {
  const text = rewritten && clip(oneLine(withPlainNames(rewritten)), HEADLINE_LENGTH_MAX / 2)
  return text ? `; the server rewrites the statement to ${text}` : ''
}

/** Other settings than that of the smallest case may have their effect. The only effect of a failed statement is on its transaction. */
function diagnosisOf({ diagnosis, steps = [], mismatch }: Headlined): string | undefined {
  const [, kind] = /^an earlier (.*) has no effect$/.exec(diagnosis ?? '') ?? []
  const meant = steps
    .slice(0, mismatch.stepIndex)
    .filter(({ text }) => statementKind(text) === kind)
  if (meant.length > 0 && meant.every(({ reference }) => reference.startsWith('error ')))
    return 'an error does not abort its transaction'
  const names = steps.flatMap(({ text }) => SETTING.exec(text)?.[1] ?? [])
  const text = diagnosis && diagnosisText(diagnosis)
  return names.length === 1 ? text?.replace(/ SET(?= has no )/, ` SET ${names}`) : text
}

const SETTING = /^SET (?:SESSION |LOCAL |GLOBAL )?(TIME ZONE|\w+)/i

const ROW_COUNTS = /^the reference has (\S+) rows?, the subject (\S+)$/

/** `0 rows in place of 1`, without the words for the two sides. */
function withCounts(summary: string): string {
  return summary.replace(
    ROW_COUNTS,
    (_, right, said) => `${said} row${said === '1' ? '' : 's'} in place of ${right}`,
  )
}

/** A smallest case has a second session only if the fault needs it, and the last statement alone would mislead. */
function sessionsOf({ steps = [], reduced, diagnosis }: Headlined): string | undefined {
  if (diagnosis === DIAGNOSES.sharedConnection) return undefined
  const { size } = new Set(steps.map(({ session }) => session))
  return reduced?.minimal && size > 1 ? `with ${size} sessions` : undefined
}

/** Names the write in place of the statement with the mismatch, where that only reads the wrong rows. */
function rowsLeft({ write, steps = [], mismatch }: Headlined): string | undefined {
  if (!write || write.stepIndex === mismatch.stepIndex) return undefined
  const where = mismatch.mismatch === 'nodes' ? ' on one node' : ''
  const table = shortName(write.table)
  const step = steps[write.stepIndex]
  const before = steps.slice(0, write.stepIndex).findLast((one) => one.session === step?.session)
  const isAborted =
    /^(?:COMMIT|ROLLBACK)$/.test(statementKind(step?.text ?? '')) &&
    /(?:^|; )error /.test(before?.reference ?? '')
  const text = `${isAborted ? 'an error and ' : ''}${fromFirstOn(table, step?.text ?? '')}`
  const after = afterStep(step && { ...step, text })
  if (write.summary.startsWith('the table '))
    return `${write.summary.replace('table', () => `table ${table}`)}${where}${after}`
  return `the rows of ${table} are wrong${where}${after}: ${withCounts(write.summary)}`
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

/** Nearly every object of a case is in its own schema. */
function shortName(name: string): string {
  return withPlainNames(name.replace('${schema}.', ''))
}

/** Other schemas and databases have the name that their case gave them. Its own schema has another one in each run. */
function withPlainNames(text: string): string {
  return text.replaceAll(/\$\{(?:schema|db):(\w+)\}/g, '$1').replaceAll('${schema}', 'goldeneye_…')
}

type Words = (finding: Headlined) => string | undefined

const WORDS: Readonly<Record<string, Words>> = {
  value: wrongValueText,
  'row-count': (finding) =>
    `the number of rows is wrong${during(finding)}: ${withCounts(finding.mismatch.summary)}`,
  'affected-rows': (finding) =>
    `the number of changed rows is wrong${during(finding)}: ${finding.mismatch.summary}`,
  order: (finding) =>
    `${movedNulls(finding) ?? 'the rows come in the wrong order'}${during(finding)}`,
  'column-names': (finding) => {
    const { summary, reference, subject } = finding.mismatch
    const how = summary.startsWith('column ')
      ? shortened(reference, subject).join(' became ')
      : summary
    return `a column has the wrong name${atStatement(finding)}: ${how}`
  },
  crash: lostText,
  hang: hangText,
  outcome: outcomeText,
  'error-class': wrongErrorText,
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
      return `COPY FROM STDIN loads nothing in the ${copyFormatOf(finding)} format: the endpoint ends the command before a client can send its rows`
    if (summary.includes('COPY TO STDOUT that has not begun'))
      return 'COPY TO STDOUT sends no data: the endpoint ends the command without a CopyOutResponse'
    const before = finding.steps?.[(finding.mismatch.stepIndex ?? 0) - 1]
    if (summary.includes("type 'Z' has no place") && before?.delivery?.includes('fetch='))
      return `a ReadyForQuery comes in place of the next answer${afterStep(before)}`
    const asked = atStatement(finding).replace(/^ at /, '') || 'a statement'
    if (summary.includes('no message has the type'))
      return `a message has a wrong length, or stray bytes follow it, in the answer to ${asked}`
    const due = /; \w+ is not answered$/.exec(subject) ?? ''
    // ParseComplete and BindComplete begin the answer to the next statement.
    if (
      !due &&
      /type '[12]' has no place/.test(summary) &&
      stepOf(finding)?.delivery?.startsWith('pipeline')
    )
      return `an Execute is not answered, and the answer to the next statement comes in its place, at ${asked}`
    return `the answer to ${asked} breaks the protocol: ${summary.replace(/^the endpoint broke the protocol: /, '')}${due}`
  },
  state: endState,
  nodes: endState,
}

/** Undefined unless the result has one column, and only its NULLs stand at the other end. */
function movedNulls(finding: Headlined): string | undefined {
  const { reference, subject } = finding.mismatch
  const [ours = [], theirs = []] = [reference, subject].map((rows) => rows.split('\n').slice(1))
  const values = (rows: readonly string[]) => rows.filter((one) => one !== 'NULL').join('\n')
  const [right, said] = [ours, theirs].map((rows) =>
    rows[0] === 'NULL' ? 'first' : rows.at(-1) === 'NULL' && 'last',
  )
  const isMoved = right && said && right !== said && values(ours) === values(theirs)
  if (!isMoved) return undefined
  // A server may follow PostgreSQL on purpose. Its developers then know to accept the finding.
  const isAsPostgres = said === 'first' && /\bDESC$/.test(statementOf(finding))
  return `NULLs are sorted ${said}${isAsPostgres ? ', as in PostgreSQL and unlike DuckDB,' : ` in place of ${right}`}`
}

/** A server may have only some of the formats. */
function copyFormatOf(finding: Headlined): string {
  return /\bSTDIN\b.*\b(CSV|BINARY)\b/is.exec(statementOf(finding))?.[1]?.toLowerCase() ?? 'text'
}

/** What the subject says always, and what would have been right each time. */
function changesOf({ sighting, shows = [] }: Headlined): readonly [string, readonly string[]] {
  const pairs = [sighting?.shows ?? '', ...shows].map((one) => one.split(' became '))
  if (pairs[0]?.[1] === undefined) return ['', []]
  const names = pairs.flatMap(([, said]) => pgNameOf(said) ?? [])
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
