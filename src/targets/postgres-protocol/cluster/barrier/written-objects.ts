import { readEffects } from '../../../../sql/effects.js'
import { normalizeQualifiedName } from '../../../../sql/identifiers.js'
import type { Write } from '../../../../sql/named-writes.js'
import { splitStatements } from '../../../../sql/split.js'

/** A part of a case's state that a statement may change. Equal keys mean the same part. */
export type WrittenObject = { readonly key: string } & (
  | { readonly kind: 'rows'; readonly table: Write }
  /** The catalog entries of a type such as `TABLE`: all of them, or those with one name. */
  | { readonly kind: 'definition'; readonly type: string; readonly name?: string }
  | { readonly kind: 'everything' }
)

export const EVERYTHING: WrittenObject = { kind: 'everything', key: '*' }

/** Macros are slow to list, so `EVERYTHING` omits them. */
export const ALL_MACROS = nameDefinition('MACRO')

function nameDefinition(type: string, name?: string): WrittenObject {
  return { kind: 'definition', type, name, key: `${type} ${name}` }
}

/** The whole state takes two queries, and each object one. */
const SEPARATE_OBJECTS_MAX = 2

/** Returns the objects, or the whole state if that is quicker to read. */
export function summarizeObjects(objects: readonly WrittenObject[]): readonly WrittenObject[] {
  if (objects.length <= SEPARATE_OBJECTS_MAX) return objects
  const hasMacro = objects.some(
    (one) => one.kind === 'definition' && /^(?:MACRO|FUNCTION)$/.test(one.type),
  )
  return hasMacro ? [EVERYTHING, ALL_MACROS] : [EVERYTHING]
}

/** Omits temporary objects, which only their own session can read, and the values of sequences. */
export function listAwaitedObjects(sql: string): readonly WrittenObject[] {
  return splitStatements(sql).flatMap(({ text }) => {
    const { writes, writesAnything } = readEffects(text)
    const { action = 'rows' } = writes[0] ?? {}
    if (writesAnything && action === 'rows') return [EVERYTHING]
    // The other half of a rename, or the table of an index, changes together with the target.
    return writes.flatMap((one) =>
      one.action === action && !one.isTemporary ? toObjects(one, text) : [],
    )
  })
}

function toObjects(write: Write, sql: string): readonly WrittenObject[] {
  const { action, type, name, text } = write
  const rows = { kind: 'rows', table: write, key: `rows ${normalizeQualifiedName(text)}` } as const
  if (action === 'rows') return type === 'TABLE' ? [rows] : []
  // These can change the rows and leave the definition as it was.
  const rewritesRows = type === 'TABLE' && /\b(?:REPLACE|USING)\b/i.test(sql)
  const definition = nameDefinition(type, /^(?:DATABASE|COLUMN)$/.test(type) ? undefined : name)
  return [definition, ...(rewritesRows ? [rows] : [])]
}
