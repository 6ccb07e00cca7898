import { type DuckType, getBaseTypeName } from './duck-type.js'

const sentences = new WeakMap<DuckType, { readonly sentence: string | undefined }>()

/**
 * Describes what the protocol loses of a type, if anything. Such columns are compared with the
 * `untagged` projection.
 */
export function lostOnWire(type: DuckType): string | undefined {
  const known = sentences.get(type)
  if (known) return known.sentence
  const lost = [...collectLossyTypeKinds(type)]
  const sentence = lost.length === 0 ? undefined : lost.map((part) => LOST[part]).join(', and ')
  sentences.set(type, { sentence })
  return sentence
}

const LOST = {
  UNION: "a UNION's text has no tag",
  VARIANT: "a VARIANT's text has no type",
} as const

function collectLossyTypeKinds(type: DuckType): ReadonlySet<keyof typeof LOST> {
  const lost = new Set<keyof typeof LOST>()
  const visit = (inner: DuckType): void => {
    const key = getBaseTypeName(inner)
    if (key === 'UNION' || key === 'VARIANT') lost.add(key)
    for (const child of listChildTypes(inner)) visit(child)
  }
  visit(type)
  return lost
}

/** The types that are directly inside of a type. */
export function listChildTypes(type: DuckType): readonly DuckType[] {
  switch (type.id) {
    case 'LIST':
    case 'ARRAY':
      return [type.child]
    case 'STRUCT':
    case 'UNION':
      return type.fields.map((field) => field.type)
    case 'MAP':
      return [type.key, type.value]
    case 'DECIMAL':
    case 'ENUM':
    case 'SCALAR':
      return []
  }
}
