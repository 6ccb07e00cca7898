import { fstatSync } from 'node:fs'

/** Control characters and bidirectional text controls. Line feeds match, but are printed unchanged. */
const CONTROL = /[\p{Cc}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu
const ESCAPE = '\u001b\\['
/**
 * The escape sequences that goldeneye emits itself: painter()'s colors, and those that repaint a
 * line or a block.
 */
const OWN_SEQUENCE = new RegExp(
  [`${ESCAPE}(?:1|2|22|33|34|35|39)m`, `${ESCAPE}\\d+A${ESCAPE}0J`, `\\r${ESCAPE}2K`].join('|'),
  'g',
)
/** GitHub Actions workflow commands: `::error` at the start of a line, or `##[error]` anywhere. */
const COMMAND = /^([^\S\n\r\u2028\u2029]*):(?=:)|#(?=#\[)/gm

export type OwnPart = 'colours' | 'commands'

/**
 * Escapes text, so that a file name, value or server message cannot control a terminal or a GitHub
 * Actions job.
 */
export function escapeForTerminal(text: string, own?: OwnPart): string {
  const shown =
    own === 'colours'
      ? escapeExceptOwnSequences(text)
      : text.replace(CONTROL, escapeControlCharacter)
  if (own === 'commands' || !process.env.GITHUB_ACTIONS) return shown
  return shown.replace(COMMAND, (found) => `${found} `)
}

function escapeExceptOwnSequences(text: string): string {
  const others = text
    .split(OWN_SEQUENCE)
    .map((part) => part.replace(CONTROL, escapeControlCharacter))
  const own = text.match(OWN_SEQUENCE) ?? []
  return others.map((part, at) => part + (own[at] ?? '')).join('')
}

function escapeControlCharacter(character: string): string {
  if (character === '\n') return character
  if (character === '\t') return '    '
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
}

type Write = NodeJS.WriteStream['write']

const unguarded = new WeakMap<NodeJS.WriteStream, Write>()

/** Patches the stream so that every string written to it is escaped. */
export function escapeStreamWrites(stream: NodeJS.WriteStream): void {
  const write = stream.write.bind(stream) as Write
  unguarded.set(stream, write)
  stream.write = ((chunk: string | Uint8Array, ...rest: []) =>
    write(typeof chunk === 'string' ? escapeForTerminal(chunk) : chunk, ...rest)) as Write
}

/** The streams that got a summary, which only repeats the exit code and the reports. */
export const summaryStreams = new Set<NodeJS.WriteStream>()

export function writeOwn(stream: NodeJS.WriteStream, text: string, own: OwnPart): void {
  summaryStreams.add(stream)
  writeUnescaped(stream, escapeForTerminal(text, own))
}

/**
 * Writes a case to stdout byte for byte, except on a terminal or in a GitHub Actions log, where it
 * is escaped.
 */
export function writeCaseText(text: string): void {
  const { stdout, stderr } = process
  const isInLog = process.env.GITHUB_ACTIONS && !fstatSync(stdout.fd).isFile()
  if (stdout.isTTY || isInLog) stdout.write(text)
  else writeUnescaped(stdout, text)
  if (isInLog && escapeForTerminal(text) !== text)
    stderr.write(
      'some text was escaped so that GitHub Actions does not run it as a command; --output FILE writes the exact text\n',
    )
}

function writeUnescaped(stream: NodeJS.WriteStream, text: string): void {
  const write = unguarded.get(stream) ?? stream.write.bind(stream)
  write(text)
}
