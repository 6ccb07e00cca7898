import { clip } from '../../model/clip.js'
import { AS_NESTED_TEXT, FINITE, RAW_BYTES, UNQUOTED } from '../../model/diagnoses.js'
import { isOfOneValue } from '../../sql/one-value.js'
import { nameOfOid } from '../../types/sql-types.js'
import { isUnreadable } from '../../values/compare/value-difference.js'
import type { Headlined } from './headline.js'
import { inItsFormat, listed, NESTED, TYPES_LENGTH_MAX, typesIn } from './reach.js'
import { atStatement, statementOf, stepOf, withDelivery } from './statement-words.js'

/** How the value was asked for comes after it, and must still fit. */
const SENT_LENGTH_MAX = 45

export function wrongValueText(finding: Headlined): string {
  const { sighting } = finding
  const summary = wrongCellsOf(finding)
  // A value that is only selected says more than its statement.
  const where = /^SELECT \w+::/.test(sighting?.skeleton ?? '')
    ? withDelivery(stepOf(finding))
    : atStatement(finding, true)
  const [type, how] = sighting?.shows.split(': ') ?? []
  const isNestedText = sighting?.fault === AS_NESTED_TEXT
  if (type === undefined || how === undefined)
    return isNestedText
      ? `lists come as PostgreSQL's arrays and in DuckDB's brackets: ${summary}${where}`
      : (betweenDeliveries(finding) ?? `a wrong value: ${summary}${where}`)
  if (type === 'UNION' && summary === '(the text NULL) became (NULL)')
    return `a UNION whose member is NULL is sent as NULL, although it is not NULL itself${where}`
  const names = typeNames(finding, { type, how })
  const types = listed(names, TYPES_LENGTH_MAX)
  if (sighting?.fault === RAW_BYTES)
    return `values of type ${types} are sent as raw bytes in place of their text${atStatement(finding)}`
  if (sighting?.fault === UNQUOTED)
    return `an element of an array is sent without the quotes that it needs: ${summary}${atStatement(finding)}`
  if (isNestedText && /^VARCHAR.*\[\d+\]/.test(sighting.types.join()) && !describedAs(finding))
    return `DuckDB's own text of a ${sighting.types.join()} is passed on, whose elements have no quotes and cannot be read back: ${summary}${where}`
  const manner = mannerOf(finding, { type, how })
  // The statement comes last, so that a long headline loses its end and not the values.
  return (
    unreadableText(finding, { summary, names }) ??
    `a wrong value of type ${types}${manner}: ${summary}${where}`
  )
}

/** Either of the two may be the wrong one, so both deliveries are named. The first line of a side is `simple, step 1, ...`. */
function betweenDeliveries(finding: Headlined): string | undefined {
  const { summary, reference, subject } = finding.mismatch
  const [, ...values] = /^sent in two ways, (.*) became (.*)$/s.exec(summary) ?? []
  const ways = [reference, subject].map((side) => /^(.+?), step \d/.exec(side)?.[1])
  if (values.length === 0 || ways[0] === ways[1]) return undefined
  const both = ways.map(
    (delivery, at) => values[at] + (withDelivery({ delivery }) || ' in a simple query'),
  )
  return `a value depends on how it is asked for: ${both.join(', ')}, at ${statementOf(finding)}`
}

/** The type of the wrong value, and how it is wrong: the two halves of `DATE: rounded`. */
interface WrongValue {
  readonly type: string
  readonly how: string
}

function becameFinite({ sighting }: Headlined): boolean {
  return sighting?.fault === FINITE || sighting?.shows.endsWith(FINITE) === true
}

/** The type of the finding, and the others that are wrong in the same way. */
function typeNames(finding: Headlined, { type, how }: WrongValue): readonly string[] {
  const { sighting } = finding
  const isAlike = (one: string) => {
    if (sighting?.fault === RAW_BYTES) return true
    if (becameFinite(finding)) return one.includes(': infinity became ')
    return isUnreadable(how) ? isUnreadable(one) : one.endsWith(`: ${how}`)
  }
  // Where a whole MAP or STRUCT cannot be read, the type of its first part is there by chance.
  const named = (one: string) =>
    (isUnreadable(how) ? one.replace(/^.* in (?=MAP|STRUCT)/, '') : one).replaceAll(
      ' in LIST',
      '[]',
    )
  // `shows` has no inner type for a list that is compared as a whole, and takes an array for a list.
  const only = sighting?.types.length === 1 ? sighting.types.join() : ''
  const isArray = /^\w+\[\d+\]$/.test(only)
  const own = (type === 'LIST' || isArray ? only : '') || named(type)
  const others = typesIn(inItsFormat(finding).filter(isAlike))
    .filter((one) => one !== type && !(isArray && one.endsWith(' in LIST')))
    .map(named)
  // Only a few are shown, and plain types say more than lists of them.
  return [...new Set([own, ...others.filter((one) => !NESTED.test(one)), ...others])]
}

/** In parentheses. It is left out where the cause makes values of this type wrong in no particular way, too. */
function mannerOf(finding: Headlined, { type, how }: WrongValue): string {
  const isVague = [`${type}: ${how}`, ...inItsFormat(finding)].some((one) =>
    one.startsWith(`${type}: another `),
  )
  return isVague || isUnreadable(how) ? '' : ` (${how})`
}

/** For one cell whose text is no value: `(true) became (not BOOLEAN (psycopg reads False): true)`. */
function unreadableText(
  finding: Headlined,
  { summary, names }: { readonly summary: string; readonly names: readonly string[] },
): string | undefined {
  const { sighting, reduced } = finding
  if (!sighting) return undefined
  const halves = sighting.types.map((one) => summary.slice(1).split(`) became (not ${one}`))
  const [right = '', rest = ''] =
    halves.find(([one = '', other]) => other && !one.includes(' | ')) ?? []
  const [, reads, text] = /^(?: \(([^()]*)\))?: (.*)\)$/s.exec(rest) ?? []
  if (text === undefined) return undefined
  const needs = sighting.uses?.length ? atStatement(finding) : withDelivery(stepOf(finding))
  const sent = `${right} is sent as ${clip(text, SENT_LENGTH_MAX) || 'an empty text'}${needs}`
  const types = listed(names, TYPES_LENGTH_MAX)
  const these = names.length > 1 ? `values of type ${types} are` : `a value of type ${types} is`
  if (becameFinite(finding)) return `a wrong value of type ${types} (${FINITE}): ${sent}`
  if (reads?.startsWith('oid '))
    return `${these} not in the binary format of the described OID: as ${pgNameOf(reads) ?? reads}, ${sent}`
  // Only where a client was seen to misread such a text is that claimed.
  const said = text === right ? `${text} is not PostgreSQL's spelling${needs}` : sent
  if (reads) return `clients misread values of type ${types}: ${said} (${reads})`
  // If no literal shows it, the engine has computed the text: 1 // 2 gives 0.5.
  const isComputed = reduced?.minimal && sighting.uses?.length && !isOfOneValue(sighting)
  // An ENUM has no format: a text that is none of its labels is another value.
  if (isComputed || sighting.shows.startsWith('ENUM: '))
    return `a wrong value of type ${types}: ${sent}`
  const other = describedAs(finding)
  if (other) return `${these} described and sent as ${other}: ${sent}`
  return sighting.types.some((one) => ONLY_IN_DUCKDB.test(one))
    ? `${these} sent as a text that cannot be read back: ${sent}`
    : `${these} not in PostgreSQL's text format: ${sent}`
}

/** PostgreSQL has no text format for these types, so a headline must not ask for one. */
const ONLY_IN_DUCKDB = /^(?:MAP|UNION)\(|\[\d+\]/

/** The type that the server takes this one for. Its text may then be right for that type. */
function describedAs(finding: Headlined): string | undefined {
  const { sighting, shows = [] } = finding
  // goldeneye accepts any OID for a type that only DuckDB has, so `shows` cannot have this one.
  const own = nameOfOid(stepOf(finding)?.oid ?? 0)
  if (sighting?.fault === AS_NESTED_TEXT && /^jsonb?$/.test(own ?? '')) return own
  const type = `${sighting?.types.join()} became `
  return pgNameOf(shows.find((one) => one.startsWith(`${type}oid `))?.slice(type.length))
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

/** PostgreSQL's name for the type in `oid 25`, or in `oid 25 modifier 0` from a server that sends no modifiers. */
export function pgNameOf(said = ''): string | undefined {
  return nameOfOid(Number(/^oid (\d+)(?: modifier 0)?$/.exec(said)?.[1]))
}
