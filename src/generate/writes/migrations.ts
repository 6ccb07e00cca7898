import type { Dice } from '../dice.js'
import { pickWeighted } from '../swarm.js'
import { ROW_WRITES, SCHEMA_CHANGES } from './actions.js'
import { drawBlueprint } from './blueprints.js'
import type { Language } from './language.js'
import type { Move, Outline } from './moves.js'
import { TABLE_READS } from './reads.js'
import { isAvailable } from './style.js'
import type { Trait } from './traits.js'
import type { Action, WriteStyle } from './world.js'

/** More than fit into a case, because a move that does not suit its table sends nothing. */
const TRANSACTION_COUNT = 24
const STEP_COUNT = 56
/** The other tables start without keys, so that the DDL can add them. */
const KEYS_PERCENT = 40
const NO_KEYS = { primaryKey: [], uniqueKeys: [] }
const PLAIN_WRITES = ['insert', 'update', 'delete']
/** An index or a foreign key makes DuckDB reject most ALTERs, and the table has to stay tiny. */
const DISABLED_TRAITS: readonly Trait[] = ['index', 'foreign-key', 'write-many', 'write-dozens']

/**
 * A case made of short transactions that write to one tiny table and then change its definition, as a migration does.
 * The DDL has to combine committed rows with the transaction's own changes. With independent transaction boundaries
 * that is rare, and in a full table the committed rows alone decide whether a new constraint holds.
 */
export function drawMigration(language: Language, base: WriteStyle, dice: Dice): Outline {
  const always = [...ROW_WRITES, ...SCHEMA_CHANGES]
    .filter((action) => isAvailable(language, action))
    .filter(({ name, scansRows }) => scansRows || PLAIN_WRITES.includes(name))
  const style = {
    ...base,
    actions: [...base.actions, ...always.map((action) => ({ ...action, weight: 4 }))],
    traits: new Set([...base.traits].filter((trait) => !DISABLED_TRAITS.includes(trait))),
    sessionCount: base.sessionCount > 2 ? 2 : 1,
    isSmall: true,
    isSparse: true,
    stepCount: STEP_COUNT,
  }
  const blueprint = drawBlueprint(language, style, dice)
  // With two columns, a write and the DDL after it often concern the same one.
  const columns = blueprint.columns.slice(0, 2)
  return {
    style,
    blueprints: [{ ...blueprint, ...(!dice.chance(KEYS_PERCENT, 100) && NO_KEYS), columns }],
    moves: Array.from({ length: TRANSACTION_COUNT }).flatMap(() => [
      ...drawOldSnapshotReads(style, dice),
      ...drawTransaction(style, dice),
    ]),
  }
}

/** Most transactions roll back, so that the table stays tiny and the next one can add the same constraint. */
function drawTransaction({ actions }: WriteStyle, dice: Dice): readonly Move[] {
  const some = (length: number, ...kinds: readonly Action['kind'][]) =>
    Array.from({ length }, () =>
      pickWeighted(
        dice,
        actions.filter(({ kind }) => kinds.includes(kind)),
      ),
    )
  const chosen = [
    ...some(1 + dice.below(2), 'insert', 'change'),
    ...some(1, 'ddl'),
    ...some(dice.pick([0, 0, 0, 1]), 'insert', 'change'),
  ]
  const finishesWith = dice.chance(1, 4) ? 'COMMIT' : 'ROLLBACK'
  return chosen.map((action, index) => ({
    action,
    sessionIndex: 0,
    begins: true,
    finishes: index === chosen.length - 1,
    finishesWith,
  }))
}

/** Now and then a second session takes a snapshot before a transaction, and holds it during the next ones. */
function drawOldSnapshotReads({ sessionCount }: WriteStyle, dice: Dice): readonly Move[] {
  if (sessionCount === 1 || dice.chance(3, 4)) return []
  const begins = dice.chance(1, 2)
  return [{ action: pickWeighted(dice, TABLE_READS), sessionIndex: 1, begins, finishes: !begins }]
}
