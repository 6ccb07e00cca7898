import { pickAny } from '../swarm.js'
import { type Clause, joinClauses } from './compile.js'
import { drawDefault } from './definitions.js'
import { findFreeName } from './names.js'
import { drawField, type Field, isStruct, replaceParts, type SmallType } from './small-types.js'
import type { Turn } from './world.js'

interface FieldChange {
  readonly action: Clause
  /** The new type. Undefined if the change must be rejected. */
  readonly changed: SmallType | undefined
}

export function containsStruct(type: SmallType): boolean {
  return isStruct(type) || (type.parts?.some(containsStruct) ?? false)
}

/** Adds, drops or renames a field of a struct at any depth of `type`, which must contain one. */
export function drawFieldChange(turn: Turn, type: SmallType, path: string): FieldChange {
  const { dice } = turn
  const { parts = [] } = type
  const replace = (old: Field, changes: Partial<Field>) =>
    replaceParts(
      type,
      parts.map((part) => (part === old ? { ...old, ...changes } : part)),
    )
  const inner =
    (!isStruct(type) || dice.chance(1, 2)) && pickAny(dice, parts.filter(containsStruct))
  if (inner) {
    const { action, changed } = drawFieldChange(turn, inner, `${path}.${inner.name}`)
    return { action, changed: changed && replace(inner, changed) }
  }
  const old = dice.pick(parts)
  const rest = parts.filter((part) => part !== old)
  const name = parts.some((part) => part.name === 'f') ? findFreeName('f', parts) : 'f'
  const added = drawField(name, dice, 1)
  const value = !added.parts && dice.chance(1, 3) && drawDefault(turn, { ...added, isSmall: true })
  return dice.pick([
    {
      action: joinClauses(`ADD COLUMN ${path}.${name} ${added.type}`, value),
      changed: replaceParts(type, [...parts, added]),
    },
    {
      action: `DROP COLUMN ${path}.${old.name}`,
      changed: rest.length > 0 ? replaceParts(type, rest) : undefined,
    },
    { action: `RENAME COLUMN ${path}.${old.name} TO ${name}`, changed: replace(old, { name }) },
  ])
}
