import { mkdirSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { type Outcome, type Reply, type Rows, TOLERATED } from '../core/outcome.js'
import { isOrdinaryWord, wholeWordPattern } from '../core/secret.js'
import { mayCreateMacro } from '../sql/macros.js'
import {
  bindPlaceholders,
  formatPlaceholder,
  type Placeholder,
  type PlaceholderNames,
  resolvePlaceholder,
} from '../sql/placeholders.js'
import { readPaths } from '../sql/read-paths.js'
import { parseStringLiteral } from '../sql/string-value.js'
import { MessageReader } from '../wire/server/message-reader.js'
import { MessageWriter } from '../wire/server/message-writer.js'
import { ProtocolError } from '../wire/server/protocol-error.js'
import { redirectPathsToCopies } from './user-files.js'

/** Size of a binary array's flags and element type, which follow its dimension count. */
const ARRAY_HEADER_BYTES = 8
const DIMENSION_BYTES = 8

/**
 * Maps the elements of a binary array (array_send format) and updates their lengths. Returns
 * undefined if the cell is not such an array.
 */
function mapBinaryArray(cell: string, change: (element: string) => string): string | undefined {
  const reader = new MessageReader(Buffer.from(cell, 'latin1'))
  const writer = new MessageWriter()
  try {
    const dimensions = reader.uint32()
    const header = reader.bytes(ARRAY_HEADER_BYTES + DIMENSION_BYTES * dimensions)
    writer.uint32(dimensions).bytes(header)
    while (!reader.atEnd) {
      const element = reader.nullableBytes()
      writer.cell(element && Buffer.from(change(element.toString('latin1')), 'latin1'))
    }
    return writer.take().toString('latin1')
  } catch (error) {
    if (error instanceof ProtocolError) return undefined
    throw error
  }
}

export type SecretSource = (name: string) => string | undefined

/**
 * `${dir:x}` resolves to `<directory>/<scope>/<x>`. This process (`shared`) or the endpoint
 * (`endpoint`) creates it.
 */
export interface FilesDirectory {
  readonly kind: 'shared' | 'endpoint'
  readonly directory: string
  /**
   * The folder with copies of the user's files, for a DuckDB that goldeneye runs. An external
   * endpoint gets them in the case's part of the shared folder.
   */
  readonly copies?: string
}

export interface BinderOptions {
  readonly files: FilesDirectory
  readonly secrets?: SecretSource
  /** Moves some of the case's folders elsewhere, before the placeholders are bound. */
  readonly redirectPaths?: (text: string) => string
}

/**
 * Truncated text may keep this many characters of a secret, because such a short match can be a
 * coincidence.
 */
const SECRET_FRAGMENT_MAX = 2

/**
 * Replaces a scope's placeholders with real values in statements, and restores them in results.
 * Results must not contain secrets, or names that differ between the sides.
 */
export class Binder {
  mayHaveMacros = false
  private readonly directories = new Set<string>()
  private readonly names: PlaceholderNames
  /**
   * Maps each bound value to its placeholder, longest first, so that no value is replaced inside a
   * longer one.
   */
  private bound: ReadonlyMap<string, string>
  /** The bound values that are secrets. All others contain the scope's name, so one search detects them. */
  private readonly secrets: string[] = []
  /** The folder of file copies. Set once a statement has used a copy. */
  private copies: string | undefined

  constructor(
    readonly schema: string,
    private readonly options: BinderOptions,
  ) {
    this.bound = new Map([[schema, '${schema}']])
    this.names = {
      schema,
      directory: (name) => this.makeDirectory(name),
      secret: (name) => options.secrets?.(name),
    }
  }

  /** Throws UsageError when the text names a secret that was not given. */
  bind(text: string): string {
    this.mayHaveMacros ||= mayCreateMacro(text)
    return bindPlaceholders(this.options.redirectPaths?.(text) ?? text, (placeholder) => {
      const replacement = resolvePlaceholder(placeholder, this.names)
      this.remember(replacement, placeholder)
      return replacement
    })
  }

  /**
   * Replaces paths of the user's files with paths of copies. Without such paths it returns
   * synchronously, which preserves statement order.
   */
  withCopies(sql: string): string | Promise<string> {
    const { copies, kind } = this.options.files
    const paths = copies === undefined && kind === 'endpoint' ? [] : readPaths(sql)
    if (paths.length === 0) return sql
    this.copies = copies ?? this.makeDirectory('copies')
    return redirectPathsToCopies(sql, paths, this.copies)
  }

  /** Replaces bound values with their placeholders, and paths of copies with the original paths. */
  redact(original: string): string {
    const text = this.copies === undefined ? original : original.replaceAll(this.copies, '')
    if (!text.includes(this.schema) && !this.secrets.some((secret) => text.includes(secret))) {
      return text
    }
    let clean = text
    for (const [bound, placeholder] of this.bound) {
      clean = this.secrets.includes(bound)
        ? replaceSecret(clean, bound, placeholder)
        : replaceName(clean, bound, placeholder)
    }
    return clean
  }

  /** Redacts a message, which may quote a truncated statement: `LINE 1: ...TOKEN 'abc...`. */
  private redactMessage(text: string): string {
    const whole = this.redact(text)
    return this.secrets.reduce((left, secret) => removeSecretFragments(left, secret), whole)
  }

  /** Does the same as `redactOutcome` for a whole reply, including its notices. */
  redactReply(reply: Reply): Reply {
    const { outcomes, notices } = reply
    const redact = (all: Reply['outcomes']) => all.map((outcome) => this.redactOutcome(outcome))
    const repeated = reply.repeated?.map(
      (attempt) => new Map([...attempt].map(([first, again]) => [first, redact(again)])),
    )
    const messages = notices?.map((one) => ({ ...one, message: this.redactMessage(one.message) }))
    return {
      ...reply,
      outcomes: redact(outcomes),
      ...(messages && { notices: messages }),
      ...(repeated && { repeated }),
    }
  }

  redactOutcome(given: Outcome): Outcome {
    const tolerated = given[TOLERATED]?.map((one) => ({ ...one, hex: this.redactHex(one.hex) }))
    const outcome = tolerated ? { ...given, [TOLERATED]: tolerated } : given
    if (outcome.kind === 'error') {
      const readable = outcome.readable && { readable: this.redactRows(outcome.readable) }
      return { ...outcome, message: this.redactMessage(outcome.message), ...readable }
    }
    if (outcome.kind === 'unknown')
      return { ...outcome, detail: this.redactMessage(outcome.detail) }
    if (outcome.kind === 'violation') return { ...outcome, hex: this.redactHex(outcome.hex) }
    return outcome.kind === 'rows' ? this.redactRows(outcome) : outcome
  }

  private redactRows(outcome: Rows): Rows {
    const isBinary = outcome.columns.map(
      ({ type }) => type.kind === 'pg' && type.format !== undefined,
    )
    const rows = outcome.rows.map((row) =>
      row.map((cell, at) => (cell === null ? null : this.redactCell(cell, isBinary[at] === true))),
    )
    return { ...outcome, rows }
  }

  /** In a binary array, each element has a length prefix that must change with the element. */
  private redactCell(cell: string, isBinary: boolean): string {
    const clean = this.redact(cell)
    if (!isBinary || clean === cell) return clean
    return mapBinaryArray(cell, (element) => this.redact(element)) ?? clean
  }

  /**
   * The hex dump of a protocol violation may end inside a secret, so a trailing prefix of a secret
   * is removed, too.
   */
  private redactHex(hex: string): string {
    let clean = hex
    for (const [value, placeholder] of this.bound)
      clean = clean.replaceAll(encodeUtf8AsHex(value), encodeUtf8AsHex(placeholder))
    const begun = this.secrets.flatMap((secret) =>
      Array.from(secret, (_, i) => encodeUtf8AsHex(secret.slice(0, i + 1)))
        .slice(SECRET_FRAGMENT_MAX)
        .filter((part) => clean.endsWith(part)),
    )
    return clean.slice(0, clean.length - Math.max(0, ...begun.map(({ length }) => length)))
  }

  private remember(replacement: string, placeholder: Placeholder): void {
    if (replacement === '' || this.bound.has(replacement)) return
    // An endpoint may echo a literal's value instead of its source text.
    const text = formatPlaceholder(placeholder)
    const forms =
      placeholder.kind === 'secret'
        ? listSecretForms(replacement, text)
        : [[replacement, text] as const]
    if (placeholder.kind === 'secret') this.secrets.push(...forms.map(([form]) => form))
    const all = [...this.bound, ...forms]
    this.bound = new Map(all.sort(([a], [b]) => b.length - a.length))
  }

  /** The parent folder of all directories that this binder created, or undefined if it created none. */
  get madeFolder(): string | undefined {
    if (this.directories.size === 0) return undefined
    return join(resolve(this.options.files.directory), this.schema)
  }

  removeDirectories(): void {
    const made = this.madeFolder
    if (made !== undefined) rmSync(made, { recursive: true, force: true })
    this.directories.clear()
  }

  private makeDirectory(name: string): string {
    const { kind, directory } = this.options.files
    if (kind === 'endpoint') return join(directory, this.schema, name)
    const path = join(resolve(directory), this.schema, name)
    if (!this.directories.has(path)) mkdirSync(path, { recursive: true })
    this.directories.add(path)
    return path
  }
}

function encodeUtf8AsHex(text: string): string {
  return Buffer.from(text, 'utf8').toString('hex')
}

/** The forms in which a secret can appear (as written, unquoted, decoded, hex), each with its replacement. */
function listSecretForms(
  secret: string,
  placeholder: string,
): readonly (readonly [string, string])[] {
  const values = [`'${secret}'`, `E'${secret}'`].map(parseStringLiteral)
  const forms = new Set([
    secret,
    secret.replaceAll(/^'+|'+$/g, ''),
    ...values,
    decodeUrlText(secret),
  ])
  const texts = [...forms].filter(Boolean).map((form) => [form, placeholder] as const)
  if (isOrdinaryWord(secret)) return texts
  return [
    ...texts,
    ...texts.map(([form]) => [encodeUtf8AsHex(form), encodeUtf8AsHex(placeholder)] as const),
  ]
}

/** Decodes a percent-encoded password. */
function decodeUrlText(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/** A numeric or very short secret is replaced only if it appears as a whole word. */
function replaceSecret(text: string, secret: string, placeholder: string): string {
  if (!isOrdinaryWord(secret)) return text.replaceAll(secret, placeholder)
  // A cell that equals such a secret is ordinary data.
  if (text === secret && !/\p{L}{2}/u.test(secret)) return text
  return text.replaceAll(new RegExp(wholeWordPattern(secret), 'gu'), () => placeholder)
}

/** Removes the fragments of a secret that remain when a message truncates the statement it quotes. */
function removeSecretFragments(message: string, secret: string): string {
  if (isOrdinaryWord(secret) || !message.includes(ELLIPSIS)) return message
  const parts = message.split(ELLIPSIS)
  const clean = parts.map((part, at) => {
    const [isAfter, isBefore] = [at > 0, at < parts.length - 1]
    if (isAfter && isBefore && part.length > SECRET_FRAGMENT_MAX && secret.includes(part)) return ''
    const begun = isAfter ? measureOverlap(secret, part) : 0
    const ended = isBefore ? measureOverlap(part, secret) : 0
    return part.slice(begun, part.length - ended)
  })
  return clean.join(ELLIPSIS)
}

const ELLIPSIS = '...'

/**
 * The length of the longest suffix of `left` that is a prefix of `right`, or 0 if it is short
 * enough to be a coincidence.
 */
function measureOverlap(left: string, right: string): number {
  for (let length = Math.min(left.length, right.length); length > SECRET_FRAGMENT_MAX; length -= 1)
    if (right.startsWith(left.slice(-length))) return length
  return 0
}

/** Replaces whole names only: `goldeneye_1` is not a part of `goldeneye_10`. */
function replaceName(text: string, name: string, placeholder: string): string {
  return text
    .split(name)
    .reduce((before, after) => before + (/^[A-Za-z0-9]/.test(after) ? name : placeholder) + after)
}
