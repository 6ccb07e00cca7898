/** A text that says which session sends the next statements. */
export interface Label {
  /** Counted from 1. `other` and `new` are relative to the current session. */
  readonly session: number | 'other' | 'new'
  /** `session`: the word names a connection. `transaction`: it may name a part of one. `weak`: it may be data. */
  readonly noun: 'session' | 'transaction' | 'weak'
  /** The words as written. */
  readonly text: string
  /** Nothing but filler words precedes it. */
  readonly isLeading: boolean
  /** It ends its phrase, unlike in "Session 1 hangs". */
  readonly isClosed: boolean
  /** It follows a word such as "in". */
  readonly isPlace: boolean
}

const SESSION = 'session|sess|connection|conn|con|terminal|term|psql'
const TRANSACTION = 'transaction|txn|trx|tx'
const WEAK = 'client|console|shell|window|tab|process|thread|backend|worker|user'
const NUMBERS = ['one', 'two', 'three', 'four']
const ORDINALS = ['first|1st|original|main', 'second|2nd', 'third|3rd', 'fourth|4th']

const NUMBERED = new RegExp(
  String.raw`\b(${SESSION}|${TRANSACTION}|${WEAK})[ _#(-]{0,2}(\d{1,2}|[a-f]|${NUMBERS.join('|')})(?![\w'])`,
  'gi',
)
const ABBREVIATED = /\b([TSC])(\d)\b/g
const DESCRIBED = new RegExp(
  String.raw`\b(${ORDINALS.join('|')}|another|other|new|separate|different|fresh) (?:(?:psql|database|db|client) )?(${SESSION}|${TRANSACTION}|${WEAK})\b`,
  'gi',
)
const FILLER =
  /^(?:in|on|from|now|then|back|to|the|an?|meanwhile|switch|open|start|using|go|step|and|next|finally|again|at|same|time|run)$/i
const LABEL_LENGTH_MAX = 300

/** Lists the sessions that a line of prose, a comment or a prompt names, in order. */
export function listLabels(line: string): readonly Label[] {
  const text = line.slice(0, LABEL_LENGTH_MAX)
  const found = [
    ...[...text.matchAll(NUMBERED)].map((match) => readNumbered(match, text)),
    ...[...text.matchAll(ABBREVIATED)].map((match) => ({
      match,
      noun: 'tx',
      session: Number(match[2]),
    })),
    ...[...text.matchAll(DESCRIBED)].map(readDescribed),
  ].filter((one) => one !== undefined)
  return found
    .sort((a, b) => a.match.index - b.match.index)
    .map(({ match: { 0: words, index }, noun, session }) => {
      const before = text.slice(0, index)
      return {
        session,
        noun: classifyNoun(noun),
        text: words,
        isLeading: (before.match(/[a-z]+/gi) ?? []).every((word) => FILLER.test(word)),
        isClosed: /^[\s*_`'"]*(?:$|[^\w\s*_`'"])/.test(text.slice(index + words.length)),
        isPlace: /\b(?:in|on|from|to|using|open|start)\W+(?:(?:the|an?)\W+)?$/i.test(before),
      }
    })
}

/** Returns the label with which a text starts. */
export function readLabel(text: string): Label | undefined {
  const [first] = listLabels(text)
  return first?.isLeading ? first : undefined
}

interface Found {
  readonly match: RegExpExecArray
  readonly noun: string
  readonly session: Label['session']
}

function readNumbered(match: RegExpExecArray, text: string): Found | undefined {
  const [words, noun = '', id = ''] = match
  if (/\d/.test(id)) return { match, noun, session: Number(id) }
  if (id.length > 1) return { match, noun, session: NUMBERS.indexOf(id.toLowerCase()) + 1 }
  // Neither "terma" nor "the connection a client opens" names a session.
  const isWord =
    /[a-z]/.test(id) && (words === noun + id || /^ \w/.test(text.slice(match.index + words.length)))
  return isWord ? undefined : { match, noun, session: Number.parseInt(id, 36) - 9 }
}

function readDescribed(match: RegExpExecArray): Found | undefined {
  const [, word = '', noun = ''] = match
  const ordinal = ORDINALS.findIndex((words) => words.split('|').includes(word.toLowerCase()))
  if (/^(?:user|worker|thread)$/i.test(noun)) return undefined
  if (ordinal >= 0) return { match, noun, session: ordinal + 1 }
  if (classifyNoun(noun) === 'transaction' && !/other$/i.test(word)) return undefined
  return { match, noun, session: /^other$/i.test(word) ? 'other' : 'new' }
}

function classifyNoun(noun: string): Label['noun'] {
  const isOneOf = (nouns: string): boolean => nouns.split('|').includes(noun.toLowerCase())
  return isOneOf(SESSION) ? 'session' : isOneOf(TRANSACTION) ? 'transaction' : 'weak'
}
