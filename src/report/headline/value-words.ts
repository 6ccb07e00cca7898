import { clip } from '../../model/clip.js'
import { RAW_BYTES, UNQUOTED } from '../../model/diagnoses.js'
import { readWay } from '../../model/value-format.js'
import { isOfOneValue } from '../../sql/one-value.js'
import { pgTypeOf } from '../../types/sql-types.js'
import { isUnreadable } from '../../values/compare/value-difference.js'
import { plural } from '../numbers.js'
import { visible } from '../visible.js'
import type { Headlined } from './headline.js'
import { atStatement, stepOf, withDelivery } from './statement-words.js'

const NAMES_MAX = 4
/** How the value was asked for comes after it, and must still fit. */
const SENT_LENGTH_MAX = 45
/** The wrong value comes after its types, and must still fit. */
const TYPES_LENGTH_MAX = 45

export function wrongValueText(finding: Headlined): string {
  const { sighting } = finding
  const summary = wrongCellsOf(finding)
  // A value that is only selected says more than its statement.
  const where = /^SELECT \w+::/.test(sighting?.skeleton ?? '')
    ? withDelivery(stepOf(finding))
    : atStatement(finding, true)
  const [type, how] = sighting?.shows.split(': ') ?? []
  if (type === undefined || how === undefined) return `a wrong value: ${summary}${where}`
  // Other types say how far it reaches where they are wrong in the same way.
  const alike = inItsFormat(finding).filter((one) =>
    isUnreadable(how) ? isUnreadable(one) : one.endsWith(`: ${how}`),
  )
  // A list that is compared as a whole has no inner type in `shows`.
  const named = (one: string) => {
    if (one === 'LIST' && one === type && sighting?.types.length === 1) return sighting.types.join()
    // Where a whole MAP or STRUCT cannot be read, the type of its first part is there by chance.
    const whole = isUnreadable(how) ? one.replace(/^.* in (?=MAP|STRUCT)/, '') : one
    return whole.replaceAll(' in LIST', '[]')
  }
  const types = listed([...new Set([type, ...typesIn(alike)].map(named))], TYPES_LENGTH_MAX)
  if (sighting?.fault === RAW_BYTES)
    return `values of type ${types} are sent as raw bytes in place of their text${atStatement(finding)}`
  if (sighting?.fault === UNQUOTED)
    return `an element of an array is sent without the quotes that it needs: ${summary}${atStatement(finding)}`
  const manner = how.startsWith('another ') || isUnreadable(how) ? '' : ` (${how})`
  // The statement comes last, so that a long headline loses its end and not the values.
  return (
    unreadableText(finding, { summary, types }) ??
    `a wrong value of type ${types}${manner}: ${summary}${where}`
  )
}

/** For one cell whose text is no value: `(true) became (not BOOLEAN (psycopg reads False): true)`. */
function unreadableText(
  finding: Headlined,
  { summary, types }: { readonly summary: string; readonly types: string },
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
  if (reads?.startsWith('oid '))
    return `a value of type ${types} is not in the binary format of its OID: as ${pgNameOf(reads) ?? reads}, ${sent}`
  // Only where a client was seen to misread such a text is that claimed.
  const said = text === right ? `${text} is not PostgreSQL's spelling${needs}` : sent
  if (reads) return `clients misread values of type ${types}: ${said} (${reads})`
  // If no literal shows it, the engine has computed the text: 1 // 2 gives 0.5.
  const isComputed = reduced?.minimal && sighting.uses?.length && !isOfOneValue(sighting)
  // An ENUM has no format: a text that is none of its labels is another value.
  return isComputed || sighting.shows.startsWith('ENUM: ')
    ? `a wrong value of type ${types}: ${sent}`
    : `a value of type ${types} is not in PostgreSQL's text format: ${sent}`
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

/** These kinds name their statement, because only some values of its type may fail. */
const OF_UNSENT = ['row-count', 'crash', 'hang', 'outcome']

/** The other types with which a value that is only selected has failed in the same way. */
export function reachOf(finding: Headlined): string {
  const { mismatch, sighting, status } = finding
  // What could not be run again takes in all that looks like it, whatever its cause.
  if (status === 'unconfirmed') return ''
  if (!OF_UNSENT.includes(mismatch.mismatch) || !sighting || !isOfOneValue(sighting)) return ''
  const bare = (type: string) => visible(type.replace(/\(.*\)/s, ''))
  const own = sighting.types.map(bare)
  const others = [...new Set(typesIn(inItsFormat(finding)).map(bare))].filter(
    (type) => !own.includes(type),
  )
  // The text of the statement names the type of a literal, and not that of a parameter.
  if (sighting.skeleton === 'SELECT ?')
    return `; with parameters of type ${listed([...own, ...others], TYPES_LENGTH_MAX)}`
  return others.length > 0 ? `; also with values of type ${listed(others, TYPES_LENGTH_MAX)}` : ''
}

/** The other ways in which a finding showed. One that was seen in another format does not prove what the headline says. */
function inItsFormat({ sighting, shows = [] }: Headlined): readonly string[] {
  return shows.map(readWay).flatMap((one) => (one.format === sighting?.format ? one.shows : []))
}

/** `DATE` of `DATE: rounded`. */
function typesIn(shows: readonly string[]): readonly string[] {
  return shows.flatMap((one) => one.split(': ').slice(0, -1))
}

export function listed(names: readonly string[], lengthMax = Infinity): string {
  const fits = (at: number) => at === 0 || names.slice(0, at + 1).join(', ').length <= lengthMax
  const first = names.slice(0, NAMES_MAX).filter((_, at) => fits(at))
  const [shown, rest] = [first.join(', '), names.length - first.length]
  return rest > 0 ? `${shown} and ${plural(rest, 'other')}` : shown
}

/** PostgreSQL's name for the type in `oid 25`, or in `oid 25 modifier 0` from a server that sends no modifiers. */
export function pgNameOf(said = ''): string | undefined {
  const type = pgTypeOf(Number(/^oid (\d+)(?: modifier 0)?$/.exec(said)?.[1]))
  return type && `${type.kind}${type.isArray ? '[]' : ''}`
}
