import type { Cell } from '../../core/outcome.js'
import { foldCanonical } from '../canonical-tree.js'
import type { DuckType } from '../types/duck-type.js'

/** A canonical value split into its parts. Scalars, NULLs and values that are compared as a whole are leaves. */
export type ValueTree =
  | { readonly kind: 'leaf'; readonly type: string; readonly cell: Cell }
  | { readonly kind: 'list'; readonly items: readonly ValueTree[] }
  /** The fields of a struct or the entries of a map, in order. */
  | {
      readonly kind: 'struct' | 'map'
      readonly entries: readonly (readonly [key: string, value: ValueTree])[]
    }

/** Splits a canonical cell into its parts by type; undefined if the text is not canonical. */
export function parseValueTree(cell: Cell, type: DuckType): ValueTree | undefined {
  if (cell === null) return createLeafNode(cell, type)
  const text = foldCanonical(cell, type, {
    leaf: (value, of) => JSON.stringify(createLeafNode(value, of)),
    element: (value, of) => value ?? JSON.stringify(createLeafNode(null, of)),
    list: (items) => `{"kind":"list","items":[${items.join()}]}`,
    map: (entries) => serializeEntries('map', entries),
    struct: (entries) => serializeEntries('struct', entries),
  })
  return text === cell || text === null ? undefined : (JSON.parse(text) as ValueTree)
}

function createLeafNode(cell: Cell, type: DuckType): ValueTree {
  return { kind: 'leaf', type: type.name, cell }
}

function serializeEntries(
  kind: 'struct' | 'map',
  entries: readonly (readonly [key: string, value: string])[],
): string {
  const pairs = entries.map(([key, value]) => `[${JSON.stringify(key)},${value}]`)
  return `{"kind":"${kind}","entries":[${pairs.join()}]}`
}
