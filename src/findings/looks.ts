import { CLOSES_ALL } from '../judge/outage.js'
import { causeOf, DIAGNOSES, FINITE, GOES_ON, NOT_READY, RAW_BYTES } from '../model/diagnoses.js'
import { gravityOf, isOfRows } from '../model/gravity.js'
import { type Plan, statementsOf } from '../model/plan.js'
import { type MismatchKind, OUTAGE_ORACLE } from '../model/verdict.js'
import { isOfOneValue } from '../sql/one-value.js'
import { statementKind } from '../sql/statement-kind.js'
import { waitsAtFlush } from '../targets/postgres-protocol/connection/script.js'
import { UNSENT } from './attribution/votes.js'
import { isSeveralInOne } from './identity/case-features.js'
import {
  constantFault,
  type DifferenceKey,
  isOfAnyStatement,
  symptomOf,
} from './identity/difference-key.js'
import {
  NO_RESULT,
  NO_SESSION,
  OF_ELEMENTS,
  withoutStrayBytes,
} from './identity/difference-pattern.js'
import { isUnanswered } from './unanswered.js'

/** One of the ways to describe a difference, from its exact form to its kind. Undefined where that way does not apply. */
export type Look = string | undefined | false

/**
 * How it looks in any statement. A value that is wrong by itself is wrong inside of a list, too, and a commit that is lost while
 * all nodes are well is lost after a kill.
 */
export function symptomsOf(key: DifferenceKey): readonly Look[] {
  const alone = { ...key, shows: key.shows.replace(/(?: in [A-Z]+)+(?=:)|(?<=^\S+) after .*/, '') }
  const both = [key, alone].flatMap((one) => [symptomOf(one), mannerOf(one)])
  return [...both, alwaysOf(key), alwaysOf(asUndue(key)), silenceOf(key)]
}

/** Treats a wrong error as an error in place of rows, so that one message has one cause in both places. */
function asUndue(key: DifferenceKey): DifferenceKey {
  const change = key.change?.replace(/^another error/, 'an error')
  return key.kind === 'error-class' ? { ...key, kind: 'outcome', change } : key
}

/**
 * Faults from which a smallest case may follow, although it looks different. An endpoint that leaves out statements of a text
 * answers anything after such a text. One that closes the connection at every error, or holds errors back, does so at its own errors, too.
 * Binary in place of text is seldom UTF-8. Where earlier statements leave wrong rows or definitions, a later one fails or succeeds because of these.
 * An endpoint that converts each parameter to text may refuse binary ones for that reason.
 */
export function upstreamOf(plan: Plan, key: DifferenceKey, isMinimal: boolean): readonly Look[] {
  const { kind, shows, change = '' } = key
  // `shows` has the first answer to a text, and `change` the last.
  const mayFail =
    kind === 'hang'
      ? statementsOf(plan).slice(-1).some(waitsAtFlush)
      : shows.includes(' done ') || change.startsWith('no error any more')
  return [
    isUnanswered({ mismatch: kind }) &&
      constantFault({
        kind,
        shows: mayFail ? shows.replace(/ where .*/, ' where error any was right') : shows,
      }),
    statementsOf(plan).some(isSeveralInOne) && LEAVES_OUT,
    shows.endsWith('not UTF-8') && constantFault({ kind, shows, fault: 'binary' }),
    isMinimal && isOfStored(key) && STORES_WRONG,
    isMinimal && refusedOf(plan, key) === BINARY_REFUSED && DIAGNOSES.parameterType,
  ]
}

const LEAVES_OUT = constantFault({ kind: 'outcome', shows: 'nothing where done was right' })
export const STORES_WRONG = 'stores wrong rows or definitions'

/** Whether it is an error that depends on what is stored. One of a parser or of a missing feature does not. */
export function isOfStored({ kind, shows }: Pick<DifferenceKey, 'kind' | 'shows'>): boolean {
  return kind === 'outcome' && /error (?:binder|catalog|conversion) /.test(shows)
}

/** What the endpoint always does, whatever would be right. The row count of a tag is ignored, and text[] counts as text. */
export function alwaysOf(key: DifferenceKey): Look {
  return constantFault(key)
    ?.replace(/ n$/, '')
    .replace(/ oid 1009$/, ' oid 25')
    .replace(BEFORE_DUCKDB_ERROR, '')
}

/** A server may put other words before the same error of DuckDB on each of its paths. */
const BEFORE_DUCKDB_ERROR = /(?<=an error: )[a-z ]+: (?=[\w ]+ Error: )/

export function silenceOf({ kind, oracle }: DifferenceKey): Look {
  return isUnanswered({ mismatch: kind }) && oracle !== OUTAGE_ORACLE && `no answer: ${kind}`
}

/** In a pipeline, the next answer comes in place of one that never comes, or of a ReadyForQuery. */
export function skippedOf(plan: Plan, key: DifferenceKey): readonly Look[] {
  const { delivery, wire } = statementsOf(plan).at(-1) ?? {}
  if (delivery !== 'pipeline' || !key.shows.endsWith('has no place here')) return []
  const isAtSync = wire?.sync === 'each' && `manner: ${notReady(key.fault === GOES_ON)}`
  return [silenceOf({ ...key, kind: 'hang' }), isAtSync]
}

/** A server answers errors with other code than results, so a ReadyForQuery that is missing after each may have two causes. */
function notReady(isAfterError: boolean): string {
  return `${NOT_READY} after ${isAfterError ? 'an error' : 'an answer'}`
}

/** A fault in the data or in a query shows as lost rows, as wrong values, or in what OF_ROWS names. */
export function familyOf({ kind, shows, oracle, change = '' }: DifferenceKey): Look {
  if (oracle === OUTAGE_ORACLE) return shows
  const isOfContents = isOfRows(kind) || OF_ROWS.test(shows) || AT_COMMIT.test(change)
  return isOfContents ? OF_CONTENTS : `family: ${kind}`
}

export const OF_CONTENTS = 'family: contents'

/** Whether wrong rows in a table can lead to a difference. A cast fails or succeeds by the rows that it meets. */
export function mayFollowWrite(key: DifferenceKey): boolean {
  return (
    familyOf(key) === OF_CONTENTS ||
    (key.kind === 'outcome' && key.shows.includes('error conversion '))
  )
}

/** Whether a constraint is violated, and messages that count other rows than have come. */
const OF_ROWS = /error constraint|counts n rows|suspends a page/

/** A constraint that is violated only at the COMMIT gives an error of the class `transaction`. */
const AT_COMMIT = /Failed to commit: .*constraint/

/** The subject acknowledges a write that must fail because of another one: which conflict it misses. */
export function missedConflictOf({ shows, change = '' }: DifferenceKey): Look {
  if (!/^(?:done|rows) where error (?:constraint|transaction) /.test(shows)) return undefined
  if (/duplicate key/i.test(change)) return 'missed: a duplicate key'
  return /conflict/i.test(change) && 'missed: a write conflict'
}

/** The type of the wrong value, without the lists around it. Undefined for infinity, which is one cause in all types. */
export function wrongTypeOf({ kind, shows, types, fault }: DifferenceKey): Look {
  const [type] =
    /MAP|STRUCT|^\w+(?!.* in (?:MAP|STRUCT))/.exec(types.length === 1 ? types.join() : shows) ?? []
  return kind === 'value' && fault !== FINITE && `wrong type: ${type}`
}

/**
 * The functions and operators of a smallest case. A reduction puts a constant in place of each that does not matter, so what is
 * wrong with `>` needs it in a CHECK, in a DELETE and in a query, and nothing else is in all of them.
 */
export function computedOf(key: DifferenceKey, features: ReadonlySet<string>): Look {
  const computed = [...features].filter((one) => OPERATION.test(one))
  const isOfResult = key.kind === 'type' || familyOf(key) === OF_CONTENTS
  return isOfResult && computed.length > 0 && `computed: ${computed.toSorted().join(' ')}`
}

export const OPERATION = /^(?:function:|operator:|(?:IS|IN|BETWEEN|I?LIKE|SIMILAR|GLOB)$)/

/** The family, for rules that hold without a reduction. What is graver than a wrong value is always looked into. */
export function atSight(key: DifferenceKey): Look {
  return gravityOf(key.kind) === gravityOf('value') && `at sight: ${familyOf(key)}`
}

export function divergenceOf({ kind, shows }: DifferenceKey): Look {
  return kind === 'nodes' && `nodes differ: ${shows}`
}

/** The error of the subject, whether rows or another error would have been right, also if the connection is closed after it. */
export function errorOf({ kind, change = '', fault }: DifferenceKey): Look {
  return kind === 'crash' ? fault : /^an(?:other)? (error: .*)/.exec(change)?.[1]
}

/** That error, with each feature that may lead to it. */
export function errorsOf(key: DifferenceKey, features: ReadonlySet<string>): readonly Look[] {
  const error = errorOf(key)
  return [...features].map((one) => error && one !== UNREDUCED && `${error} with ${one}`)
}

/** Stands among the features of a case that did not become small in time. */
export const UNREDUCED = 'unreduced'

/** What the server does wrong, as far as a smallest case says more than its features. */
export function faultsOf(plan: Plan, key: DifferenceKey, diagnosis?: string): readonly Look[] {
  const isLiteral = key.kind === 'value' && plan.steps.length === 1 && !key.uses?.length
  return [
    diagnosis === UNSENT ? unsent(plan, key) : (causeOf(diagnosis) ?? diagnosis),
    // A server decides in one place whether a statement has a result.
    (key.shows === 'done where rows was right' || key.fault === NO_RESULT) && NO_RESULT,
    plan.steps.length === 1 && signOf(key),
    refusedOf(plan, key),
    missedConflictOf(key),
    // A value may be wrong only beside another column, and many types can be that one.
    isLiteral && mannerOf(key) && `${symptomOf(key)} by ${deliveryOf(plan)}`,
    ...valueFaults(plan, key),
    ...specialValuesOf(plan, key),
  ]
}

/** What a server refuses with an error of its own, whose words differ with the type or the statement. */
function refusedOf(plan: Plan, { shows }: DifferenceKey): Look {
  if (!OWN_ERROR.test(shows.replace(' done ', ' rows '))) return undefined
  const { sql = '', params, wire } = statementsOf(plan).at(-1) ?? {}
  if (params?.length === 1 && wire?.parameters === 'binary') return BINARY_REFUSED
  const [, name] = /^(?:RE)?SET (?:SESSION |LOCAL |GLOBAL )?(\w+)/i.exec(sql) ?? []
  return name && `refused: SET ${name.toUpperCase()}`
}

const BINARY_REFUSED = 'refused: a binary parameter'

/** The diagnosis that explains a difference, although the difference does not prove it. */
export function signOf({ shows, skeleton }: DifferenceKey): string | undefined {
  const isNotBegun = shows === 'T (open) became I (idle)' && statementKind(skeleton) === 'BEGIN'
  return isNotBegun ? 'an earlier BEGIN has no effect' : undefined
}

/**
 * Where one session disturbs another even in turns, or none has a connection of its own, clients at once may read anything. That
 * ends no server, breaks no message, and loses no commit at a kill.
 */
export function behindClientsOf({ clients }: Plan, key: DifferenceKey): readonly Look[] {
  const isOwn =
    key.kind === 'crash' ||
    key.oracle === OUTAGE_ORACLE ||
    isOfAnyStatement(key) ||
    AFTER_FAULT.test(key.shows)
  if (!clients) return []
  const twice = key.kind === 'double-commit' && DIAGNOSES.executedTwice
  if (isOwn && key.shows !== CLOSES_ALL) return [twice]
  const ofContents = familyOf(key) === OF_CONTENTS && BETWEEN_SESSIONS
  const isOfRead = key.kind === 'stale-read' || gravityOf(key.kind) === gravityOf('value')
  return [twice, isOfRead && DIAGNOSES.node, ofContents, ...OF_CONNECTIONS]
}

export const OF_CONNECTIONS = [DIAGNOSES.sharedConnection, DIAGNOSES.newConnection]
const AFTER_FAULT = /^\S+ after /

export const BETWEEN_SESSIONS = 'wrong rows that need two sessions'

/** An element of a list; not the text 'NULL', JSON's null, or a field that a reduction has left. */
const NULL_INSIDE = /(?<=\[|, )null(?=[,\]])/

/** Values that take code of their own, in any type that has them and inside of any list. */
function specialValuesOf(plan: Plan, key: DifferenceKey): readonly Look[] {
  if (key.kind !== 'value' || !selectsValue(plan, key)) return []
  const { sql = '' } = statementsOf(plan)[0] ?? {}
  const quoted = sql.slice(sql.indexOf("'") + 1, sql.lastIndexOf("'") + 1).toLowerCase()
  // A list that was not reduced may have a NULL beside the value that matters.
  const words =
    quoted.match(/\b(?:inf|infinity|nan|24:00:00)\b/g) ?? quoted.match(NULL_INSIDE) ?? []
  return words.map((word) => `the value ${word}`)
}

/** How a difference is wrong, whatever its statement and types; undefined for a kind that is not in MANNERS. */
export function mannerOf(key: DifferenceKey): Look {
  const manner = MANNERS[key.kind]?.(key)
  return manner && `manner: ${manner}`
}

/** These belong to no statement, so their text is all that can be compared. */
const asShown = ({ shows }: DifferenceKey) => shows

const MANNERS: Readonly<Partial<Record<MismatchKind, (key: DifferenceKey) => Look>>> = {
  invariant: asShown,
  'lost-commit': asShown,
  'double-commit': asShown,
  'stray-commit': asShown,
  'stale-read': asShown,
  // Types share the code that drops a fraction or forgets infinity.
  value: ({ shows, fault = '' }) => {
    if ([...OF_ELEMENTS, FINITE].includes(fault)) return fault
    // The UBIGINT 2^63 wraps to -2^63, which looks like a wrong sign.
    const how = shows.replace(/^U\w*INT\w*\b.*: sign$/, 'wrapped').replace(/^.*: /, '')
    return !VAGUE.test(how) && how
  },
  // NoData describes a statement without rows.
  protocol: ({ shows }) =>
    withoutStrayBytes(shows)
      .replace("'n'", "'T'")
      .replace(DESCRIBED_AS_BINARY, 'described as binary'),
  // A node that lets nobody in fails any statement.
  crash: ({ fault }) => fault?.startsWith(NO_SESSION) && fault,
  hang: ({ fault, shows }) => fault === NOT_READY && notReady(shows.includes(' where error ')),
  // In a text of several statements, `shows` may be of another one than that with the error.
  'error-class': ({ fault }) => fault,
  type: ({ fault }) => fault,
  // Several oracles notice what an error does to its transaction, each in its own words.
  status: ({ change }) => change?.startsWith('an error ') && change,
  tag: ({ shows }) => /^ROLLBACK\b.* became COMMIT$/s.test(shows) && 'committed after an error',
}

/** A NULL or a string has the same bytes in both formats, so one wrong description shows in two ways. */
const DESCRIBED_AS_BINARY = /^results (?:are described as|come in) binary.*/

const VAGUE = /^(?:another|misread|NULL became|.* became no value|a value became NULL)/

/** What a server does wrong with values of more types than this one, or with all of this type. Most needs a value that is only selected. */
export function valueFaults(plan: Plan, key: DifferenceKey): readonly Look[] {
  const { kind, shows, types, fault } = key
  const unread = unreadOf(plan, key)
  const raw = (AS_BYTES.test(shows) || fault === RAW_BYTES) && RAW_BYTES
  if (!selectsValue(plan, key)) return [unread]
  if (isUnsent(plan, key)) return [unsent(plan, key)]
  // Where it takes a type for another one, and not for text, it both describes and writes the values as that one.
  const name = types.join().replace(/\(.*\)/s, '')
  const type = `type: ${deliveryOf(plan)} ${name.replace(/\[.*/, '[]')}`
  const isMistaken =
    kind === 'type'
      ? !/ oid (?:25|1043)$/.test(shows)
      : shows.endsWith('no value') && fault !== FINITE
  const manner = mannerOf(key)
  return [unread || (manner && `${manner}, alone`), (isMistaken || raw) && type, raw]
}

/**
 * A server writes binary results and the data of COPY with code of their own, which is wrong for many types at once. Dates and
 * times in the form of ISO 8601 come from one library.
 */
function unreadOf(plan: Plan, { shows, fault }: DifferenceKey): Look {
  const ofMoment = OF_MOMENT.test(shows) && AS_ISO.test(fault ?? '') && 'moments as in ISO 8601'
  if (!/became (?:no value|an empty text)$/.test(shows) && fault !== RAW_BYTES) return ofMoment
  const isAsked = statementsOf(plan).some(({ wire }) => wire?.results === 'binary')
  if (isAsked || fault?.startsWith('bytes ')) return 'unreadable in binary'
  return deliveryOf(plan) === 'copy' ? 'unreadable in COPY' : ofMoment
}

const OF_MOMENT =
  /^(?:DATE|TIME)[\w ]*(?<! in [A-Z]+): (?:a value became no value|misread by clients)$/

/** The shape of `-0043-03-15`, `00:00Z` or `2000-01-01T00:00Z`. */
const AS_ISO = /^[n:T]+Z?$/

const AS_BYTES = /not UTF-8$|described as text and come as binary$/

/** A server has one way to fail at what it cannot send. It may have another for prepared statements, for COPY, and for a parameter that it cannot read. */
function unsent(plan: Plan, { kind }: DifferenceKey): Look {
  const isBound = statementsOf(plan).at(-1)?.params.length
  return `unsent: ${kind} ${isBound ? 'parameter' : deliveryOf(plan)}`
}

function deliveryOf(plan: Plan): string | undefined {
  return statementsOf(plan)
    .at(-1)
    ?.delivery.replace(/prepared|pipeline/, 'extended')
}

/** Whether the server cannot send a value of this type. An INTEGER does not count: a reduction leaves one where the value does not matter. */
export function isUnsent(plan: Plan, key: DifferenceKey): boolean {
  const isSilent = isUnanswered({ mismatch: key.kind }) || key.kind === 'row-count'
  const isLost = isSilent || OWN_ERROR.test(key.shows)
  return isLost && selectsValue(plan, key) && key.types.join() !== 'INTEGER'
}

const OWN_ERROR = /^error (?:other|internal|not-implemented) where rows was right$/

export function selectsValue(plan: Plan, key: DifferenceKey): boolean {
  return statementsOf(plan).length === 1 && isOfOneValue(key)
}
