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

/** Matches the password in a URL, unless it is a `${...}` placeholder. */
const URL_PASSWORD = /\b([a-z][a-z0-9+.-]*:\/\/[^\s:/?#@]*):(?!\$\{)([^\s/?#]+)@/gi
const PARAMETER_PASSWORD =
  /\b((?:ssl)?password|passwd|pwd)=(?!\$\{)(''(?:[^'\\]|\\.)+''|'(?:[^'\\]|\\.)*'|[^\s&;'"]+)/gi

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

/** A shell word that is not just a reference to a variable. */
const SHELL_VALUE = String.raw`(?!"?\$\{?\w+\}?"?(?:\s|$))(?:'[^']*'|"(?:[^"\\]|\\.)*"|\\.|[^\s;&|'"\\])+`
const SECRET_WORD = '(?:password|passwd|pass|pwd|secret|token|key)'
const COMMAND_SECRET = new RegExp(
  String.raw`(${SECRET_WORD}(?:_id)?=|--[\w-]*${SECRET_WORD}\s+|\bsshpass\s+-p\s*|\bBearer\s+)${SHELL_VALUE}`,
  'gi',
)

/** Masks the secrets that a shell command passes in variables and flags, such as `PGPASSWORD=...`. */
export function maskCommandSecrets(command: string): string {
  return maskPasswords(command.replace(COMMAND_SECRET, `$1${MASK}`))
}
