import { drawEnabled } from '../swarm.js'
import type { Operation } from './operation.js'
import { ALTERS } from './operations/alters.js'
import { DATABASE_OPERATIONS } from './operations/databases.js'
import { OBJECT_OPERATIONS } from './operations/objects.js'
import { READS } from './operations/reads.js'
import { SESSION_OPERATIONS } from './operations/sessions.js'
import { TABLE_OPERATIONS } from './operations/tables.js'
import { toOperation, WRITES } from './operations/writes.js'
import type { Walker } from './walker.js'

export interface Family {
  readonly operations: readonly Operation[]
  readonly weight: number
  /** Every episode has all of its operations, with this weight. */
  readonly isFixed?: boolean
}

export const FAMILIES = {
  writes: { operations: WRITES.map(toOperation), weight: 20 },
  alters: { operations: ALTERS, weight: 10 },
  tables: { operations: TABLE_OPERATIONS, weight: 5 },
  objects: { operations: OBJECT_OPERATIONS, weight: 3 },
  sessions: { operations: SESSION_OPERATIONS, weight: 3 },
  reads: { operations: READS, weight: 2 },
  databases: { operations: DATABASE_OPERATIONS, weight: 4 },
} as const satisfies Readonly<Record<string, Family>>

/** Every episode has these, if it has their family. */
const USUAL: readonly string[] = [
  'insert',
  'upsert',
  'update',
  'delete',
  'create-table',
  'rename-table',
  'drop-table',
  'attach',
]

/**
 * Gives an episode its own operations and mix. With only a few of them, a rare sequence of three or four
 * becomes likely. The first family has the writes, starting with INSERT. It and the second are never left out.
 */
export function drawSubset(families: readonly Family[], walker: Walker): readonly Family[] {
  const { dice } = walker.pools
  const percent = dice.pick([40, 70, 100])
  return families
    .map(({ operations, weight, isFixed }, at) => {
      const available = operations.filter((one) => walker.isAvailable(one))
      if (isFixed) return { operations: available, weight }
      const enabled = drawEnabled(dice, available, ({ name }) =>
        USUAL.includes(name) ? 100 : percent,
      )
      return {
        operations: [...enabled],
        weight: weight * (at === 0 ? 2 : dice.pick(at === 1 ? [1, 2, 2, 6] : [0, 1, 2, 2, 6])),
      }
    })
    .filter(({ operations, weight }) => operations.length > 0 && weight > 0)
}
