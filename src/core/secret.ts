export const MASK = '***'

/** A longer secret is never treated as an ordinary word, whatever its characters. */
const ORDINARY_LENGTH_MAX = 15

/** Whether a secret could be an ordinary word: masking each `postgres` would make a report unreadable. */
export function isOrdinaryWord(secret: string): boolean {
  if (secret.length > ORDINARY_LENGTH_MAX) return false
  return secret.length < 4 || /^(?:\p{L}+(?:[_-]\p{L}+)*|\d+)$/u.test(secret)
}

/** A regular expression for a literal text that is not part of a longer word. */
export function wholeWordPattern(text: string): string {
  return `(?<![\\p{L}\\p{N}_])${RegExp.escape(text)}(?![\\p{L}\\p{N}_])`
}

/**
 * Masks a secret that a program may have echoed in `message`. It stays if it is an ordinary word
 * that also occurs in the other texts sent to that program (`sentTexts`).
 */
export function maskEchoedSecret(
  message: string,
  secret: string | undefined,
  sentTexts: readonly string[],
): string {
  if (!secret || !message.includes(secret)) return message
  if (!isOrdinaryWord(secret)) return message.replaceAll(secret, MASK)
  const word = new RegExp(wholeWordPattern(secret), 'gu')
  return sentTexts.some((text) => text.search(word) >= 0) ? message : message.replace(word, MASK)
}

/** Masks each of the literal texts. A regular expression could not hold a very long one. */
export function createLiteralMasker(secrets: readonly string[]): (text: string) => string {
  const longestFirst = [...new Set(secrets)].sort((a, b) => b.length - a.length)
  return (text) => longestFirst.reduce((left, secret) => left.replaceAll(secret, MASK), text)
}

/**
 * Matches the password in a URL, unless it is a `${...}` placeholder. It starts at `://` and looks
 * back for the scheme, because trying each word as a scheme takes quadratic time.
 * These patterns avoid `+`, which uses stack for each character once a process has compiled many patterns.
 */
const URL_PASSWORD =
  /(:\/\/(?<=\b[a-z][a-z0-9+.-]*:\/\/)[^\s:/?#@]*):(?!\$\{)([^\s/?#][^\s/?#]*)@/gi
/** The text up to a quote that no backslash escapes. `(?:[^'\\]|\\.)*` would use stack for each character. */
const QUOTED = String.raw`[^]*?(?<!\\)(?:\\\\)*`
/** Inside a SQL string, the quotes around the value are doubled. */
const PARAMETER_PASSWORD = new RegExp(
  String.raw`\b((?:ssl)?password|passwd|pwd)=(?!\$\{)(''(?!')(?=(${QUOTED})')\3''|'${QUOTED}'|[^\s&;'"][^\s&;'"]*)`,
  'gi',
)

/** Replaces the passwords in URLs (`postgres://user:password@host`) and in connection strings (`password=...`). */
export function replacePasswords(
  text: string,
  replace: (option: string, password: string) => string,
): string {
  return text
    .replace(URL_PASSWORD, (_, before: string, value: string) => {
      return `${before}:${replace('password', value)}@`
    })
    .replace(PARAMETER_PASSWORD, (_, option: string, value: string) => {
      return `${option}=${replace(option, value)}`
    })
}

/** Replaces the passwords in a non-SQL text with `***`. */
export function maskPasswords(text: string): string {
  return replacePasswords(text, () => MASK)
}

const SECRET_WORD = '(?:password|passwd|pass|pwd|secret|token|key)'
/** The text before a secret in a shell command. A mere reference to a variable is not a secret. */
const BEFORE_COMMAND_SECRET = new RegExp(
  String.raw`(?:${SECRET_WORD}(?:_id)?=|${SECRET_WORD}(?=\s)(?<=--[\w-]*)\s\s*|\bsshpass\s+-p\s*|\bBearer\s+)(?!"?\$\{?\w+\}?"?(?:\s|$))`,
  'gi',
)
const SHELL_WORD_PART = new RegExp(String.raw`'[^']*'|"${QUOTED}"|\\.|[^\s;&|'"\\]{1,1000}`, 'y')

/** Masks the secrets that a shell command passes in variables and flags, such as `PGPASSWORD=...`. */
export function maskCommandSecrets(command: string): string {
  let masked = ''
  let copied = 0
  for (const { index, 0: before } of command.matchAll(BEFORE_COMMAND_SECRET)) {
    if (index < copied) continue
    const start = index + before.length
    const end = findShellWordEnd(command, start)
    if (end === start) continue
    masked += command.slice(copied, start) + MASK
    copied = end
  }
  return maskPasswords(masked + command.slice(copied))
}

function findShellWordEnd(command: string, start: number): number {
  let end = start
  SHELL_WORD_PART.lastIndex = start
  while (SHELL_WORD_PART.test(command)) end = SHELL_WORD_PART.lastIndex
  return end
}
