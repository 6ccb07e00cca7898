import { readWay } from '../../model/value-format.js'
import { isOfOneValue } from '../../sql/one-value.js'
import { statementKind } from '../../sql/statement-kind.js'
import { plural } from '../numbers.js'
import { visible } from '../visible.js'
import type { Headlined } from './headline.js'
import { statementOf } from './statement-words.js'

const NAMES_MAX = 4
/** Long statements are clipped, so a sentence is searched only for their first characters. */
const NAMED_LENGTH = 10
/** The wrong value comes after its types, and must still fit. */
export const TYPES_LENGTH_MAX = 45

/** These kinds name their statement, because only some values of its type may fail. */
const OF_UNSENT = ['row-count', 'crash', 'hang', 'outcome']

/** Wrong rows may come from any earlier step, so only these kinds belong to the statement that shows them. */
const OF_STATEMENT = ['outcome', 'status', 'protocol', 'affected-rows', 'crash', 'hang']

/** How far a cause reaches beyond its smallest case, to stand behind the sentence of its headline; empty where nothing more was seen. */
export function reachOf(finding: Headlined, sentence: string): string {
  const { mismatch, sighting, status } = finding
  // What could not be run again takes in all that looks like it, whatever its cause.
  if (status === 'unconfirmed' || !sighting) return ''
  if (OF_UNSENT.includes(mismatch.mismatch) && isOfOneValue(sighting)) {
    const types = otherTypes(finding, sighting.types)
    // The text of the statement names the type of a literal, and not that of a parameter.
    if (sighting.skeleton === 'SELECT ?')
      return `; with parameters of type ${listed([...sighting.types.map(bare), ...types], TYPES_LENGTH_MAX)}`
    if (types.length > 0) return `; also with values of type ${listed(types, TYPES_LENGTH_MAX)}`
  }
  const text = statementOf(finding)
  // A sentence without the statement speaks of all statements already.
  const isNamed = sentence.includes(text.slice(0, NAMED_LENGTH))
  if (!OF_STATEMENT.includes(mismatch.mismatch) || !isNamed) return ''
  const kinds = finding.seenAt?.filter((kind) => kind !== statementKind(text)) ?? []
  return kinds.length > 0
    ? `; also in some statements: ${visible(listed(kinds, TYPES_LENGTH_MAX))}`
    : ''
}

/** A list or a struct of a type that fails is left out: it fails because of that type, and would hide the others. */
function otherTypes(finding: Headlined, own: readonly string[]): readonly string[] {
  const all = [...new Set([...own, ...typesIn(inItsFormat(finding))])]
  const plain = new Set(all.filter((type) => !NESTED.test(type)).map(bare))
  const follows = (type: string) => NESTED.test(type) && partsOf(type).some((one) => plain.has(one))
  const names = all.filter((type) => !follows(type)).map(bare)
  return varied([...new Set(names)].filter((name) => !own.map(bare).includes(name)))
}

/** Only a few are shown, so the first of each family comes before TIMESTAMP_S and its like. */
function varied(types: readonly string[]): readonly string[] {
  const familyOf = (type: string) => (type.endsWith(']') ? 'LIST' : type.replace(/^TIME.*/, 'TIME'))
  const isFirst = (type: string) => types.find((one) => familyOf(one) === familyOf(type)) === type
  return [...new Set([...types.filter(isFirst), ...types])]
}

export const NESTED = /\]$|^(?:STRUCT|MAP|UNION)\b/

/** `STRUCT`, `a` and `BIT` of `STRUCT(a BIT)`. */
function partsOf(type: string): readonly string[] {
  return type.match(/\w+(?: WITH TIME ZONE)?/g) ?? []
}

function bare(type: string): string {
  return visible(type.replace(/^STRUCT(?=\(""\s)/, 'unnamed STRUCT').replace(/\(.*\)/s, ''))
}

/** The other ways in which a finding showed. One that was seen in another format does not prove what the headline says. */
export function inItsFormat({ sighting, shows = [] }: Headlined): readonly string[] {
  return shows.map(readWay).flatMap((one) => (one.format === sighting?.format ? one.shows : []))
}

/** `DATE` of `DATE: rounded`. */
export function typesIn(shows: readonly string[]): readonly string[] {
  return shows.flatMap((one) => one.split(': ').slice(0, -1))
}

export function listed(names: readonly string[], lengthMax = Infinity): string {
  const fits = (at: number) => at === 0 || names.slice(0, at + 1).join(', ').length <= lengthMax
  const first = names.slice(0, NAMES_MAX).filter((_, at) => fits(at))
  const [shown, rest] = [first.join(', '), names.length - first.length]
  return rest > 0 ? `${shown} and ${plural(rest, 'other')}` : shown
}
