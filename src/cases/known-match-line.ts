import { diagnoseNoEffect, findRootCause } from '../core/diagnosis.js'
import { type KnownMatch, LOSS_EXTENTS } from '../core/known.js'
import { DATA_EFFECTS } from '../core/mismatch-code.js'
import { VALUE_FORMATS } from '../core/value-format.js'
import { MISMATCH_KINDS, type MismatchKind } from '../core/verdict.js'
import { splitAtCommas } from '../sql/brackets.js'
import { tokenize } from '../sql/lexer.js'
import { readOneLine } from './one-line-text.js'

/** One pair such as `oracle=differential` or `skeleton="SELECT ..."`. A quoted value is a JSON string. */
const PAIR =
  /(oracle|kind|skeleton|types|shows|edge|format|limit|missing|change|uses|after|effect|cause|request|alike|lost|running|exact)=("[^"\\]*(?:\\.[^"\\]*)*"|[^\s"]+)(?:[ \t]+|$)/y

export const ANY_STATEMENT = 'any'

/** Reads `oracle=differential kind=type,value skeleton="..." types="..." shows="..."`; undefined for any other text. */
export function readMatch(text: string): KnownMatch | undefined {
  const pairs = readPairs(text)
  const kinds = pairs && readKinds(pairs.get('kind') ?? '')
  const skeleton = pairs?.get('skeleton')?.trim()
  if (!pairs || !kinds || skeleton === undefined) return undefined
  const { kind: _, types, uses, running, alike, ...rest } = Object.fromEntries(pairs)
  const { format: named, effect: given, lost: extent, ...texts } = rest
  const lost = LOSS_EXTENTS.find((one) => one === extent)
  const effect = DATA_EFFECTS.find((one) => one === given)
  if (effect !== given || lost !== extent) return undefined
  const format = VALUE_FORMATS.find((one) => one === named)
  if (format !== named || (texts.cause !== undefined && !isCause(texts.cause))) return undefined
  // A mismatch between concurrent clients has no single statement, so its skeleton is empty.
  const isAny = skeleton === ANY_STATEMENT || skeleton === ''
  if (texts.request !== undefined && !texts.shows) return undefined
  if (isAny && !texts.change && !uses && !texts.shows) return undefined
  return {
    ...texts,
    kinds,
    skeleton,
    ...(format && { format }),
    ...(effect && { effect }),
    ...(lost && { lost }),
    ...(running !== undefined && { running: splitList(running) }),
    ...(alike !== undefined && { alike: splitList(alike) }),
    ...(types !== undefined && { types: splitList(types) }),
    ...(uses !== undefined && { uses: uses.split(' ').filter((use) => use !== '') }),
  }
}

function isCause(text: string): boolean {
  const [, repeated, kind] = /^(?:an earlier|(a second)) (.*) has no effect$/s.exec(text) ?? []
  return (
    findRootCause(kind ? diagnoseNoEffect(kind, Boolean(repeated)) : { diagnosis: text }) === text
  )
}

function readPairs(text: string): ReadonlyMap<string, string> | undefined {
  const pairs = new Map<string, string>()
  PAIR.lastIndex = 0
  for (let at = 0; at < text.length; at = PAIR.lastIndex) {
    const [, name = '', written = ''] = PAIR.exec(text) ?? []
    const value = readOneLine(written)
    if (name === '' || value === undefined || pairs.has(name)) return undefined
    pairs.set(name, value)
  }
  return pairs
}

function readKinds(text: string): KnownMatch['kinds'] | undefined {
  if (text === 'any') return 'any'
  const kinds = text.split(',').map((word) => MISMATCH_KINDS.find((kind) => kind === word))
  return kinds.every((kind): kind is MismatchKind => kind !== undefined) ? kinds : undefined
}

function splitList(text: string): readonly string[] {
  return splitAtCommas(tokenize(text))
    .map((tokens) =>
      tokens
        .map((token) => token.text)
        .join('')
        .trim(),
    )
    .filter((type) => type !== '')
}

export function printMatch(match: KnownMatch): string {
  const { oracle, kinds, skeleton, types, shows, limit, missing, change, uses, after } = match
  const quoted = {
    types: types?.join(', '),
    shows,
    edge: match.edge,
    format: match.format,
    limit,
    missing,
    change,
    uses: uses?.join(' '),
    after,
    effect: match.effect,
    cause: match.cause,
    request: match.request,
    alike: match.alike?.join(', '),
    lost: match.lost,
    running: match.running?.join(', '),
    exact: match.exact,
  }
  return [
    ...(oracle === undefined ? [] : [`oracle=${oracle}`]),
    `kind=${kinds === 'any' ? kinds : kinds.join(',')}`,
    `skeleton=${skeleton === ANY_STATEMENT ? skeleton : JSON.stringify(skeleton)}`,
    ...Object.entries(quoted).flatMap(([name, text]) =>
      text === undefined ? [] : [`${name}=${JSON.stringify(text)}`],
    ),
  ].join(' ')
}
