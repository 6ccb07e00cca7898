import { UsageError } from '../core/errors.js'

/** A placeholder in a text, which each target replaces when it sends the statement. `${schema}` has no name. */
export interface Placeholder {
  readonly kind: 'schema' | 'db' | 'dir' | 'secret'
  readonly name: string | undefined
}

const PLACEHOLDER = /\$\{(?:(schema)|(schema|db|dir|secret):([a-z][a-z0-9_]*))\}/g

/**
 * Replaces the placeholders in a text. Lookalikes such as `${x}` or `${dir:Lake}` stay, because
 * they may be part of a string.
 */
export function bindPlaceholders(
  text: string,
  resolve: (placeholder: Placeholder) => string,
): string {
  if (!text.includes('${')) return text
  return text.replace(PLACEHOLDER, (_, bare, kind, name) =>
    resolve(createPlaceholder(bare, kind, name)),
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
