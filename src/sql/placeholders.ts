import { UsageError } from '../core/errors.js'

/** A placeholder in a text, which each target replaces when it sends the statement. `${schema}` has no name. */
export interface Placeholder {
  readonly kind: 'schema' | 'db' | 'dir' | 'secret'
  readonly name: string | undefined
}

const PLACEHOLDER = /\$\{(?:(schema)|(schema|db|dir|secret):([a-z][a-z0-9_]*))\}/g

/** `${literal:schema}` is the text `${schema}`, and `${literal:literal:schema}` is the text `${literal:schema}`. */
const LOOKALIKE = String.raw`(?=(?:literal:)*(?:schema|(?:schema|db|dir|secret):[a-z][a-z0-9_]*)\})`
const UNESCAPED = new RegExp(String.raw`\$\{${LOOKALIKE}`, 'g')
const ESCAPED_OR_PLACEHOLDER = new RegExp(
  String.raw`\$\{literal:${LOOKALIKE}|${PLACEHOLDER.source}`,
  'g',
)

/** Protects a user's text, so that `bindPlaceholders` returns it unchanged. */
export function escapePlaceholders(text: string): string {
  return text.includes('${') ? text.replace(UNESCAPED, '$&literal:') : text
}

/**
 * Produces the text to send: replaces its placeholders and removes its escapes. Lookalikes such as
 * `${x}` or `${dir:Lake}` stay, because they may be part of a string.
 */
export function bindPlaceholders(
  text: string,
  resolve: (placeholder: Placeholder) => string,
): string {
  if (!text.includes('${')) return text
  return text.replace(ESCAPED_OR_PLACEHOLDER, (_, bare, kind, name) =>
    bare || kind ? resolve(createPlaceholder(bare, kind, name)) : '${',
  )
}

/** Replaces placeholders with other placeholders, and keeps the escapes. */
export function mapPlaceholders(
  text: string,
  change: (placeholder: Placeholder) => Placeholder,
): string {
  return text.replace(PLACEHOLDER, (_, bare, kind, name) =>
    formatPlaceholder(change(createPlaceholder(bare, kind, name))),
  )
}

/** The placeholders of a text in order of appearance, repeated ones included. */
export function findPlaceholders(text: string): readonly Placeholder[] {
  return [...text.matchAll(PLACEHOLDER)].map(([, bare, kind, name]) =>
    createPlaceholder(bare, kind, name),
  )
}

function createPlaceholder(bare?: string, kind?: string, name?: string): Placeholder {
  return { kind: (bare ?? kind) as Placeholder['kind'], name }
}

export function formatPlaceholder({ kind, name }: Placeholder): string {
  return name === undefined ? `\${${kind}}` : `\${${kind}:${name}}`
}

/** What placeholders stand for: `${schema}` is the scope's schema, `${schema:x}` and `${db:x}` are `<scope>_x`. */
export interface PlaceholderNames {
  readonly schema: string
  /** Returns the directory for `${dir:x}`, and creates it if necessary. */
  readonly directory: (name: string) => string
  /** Undefined for a secret that was not set. */
  readonly secret: (name: string) => string | undefined
}

/** The rule by which every target replaces placeholders. Throws UsageError for an unknown secret. */
export function resolvePlaceholder(
  placeholder: Placeholder,
  { schema, directory, secret }: PlaceholderNames,
): string {
  const name = placeholder.name
  if (name === undefined) return schema
  switch (placeholder.kind) {
    case 'schema':
    case 'db':
      return `${schema}_${name}`
    case 'dir':
      return directory(name)
    case 'secret':
      return secret(name) ?? throwMissingSecret(name)
  }
}

function throwMissingSecret(name: string): never {
  throw new UsageError(
    `The secret "${name}" is not set.`,
    `Export GOLDENEYE_SECRET_${name.toUpperCase()}, or remove the statements that use it.`,
  )
}
