import fc from 'fast-check'
import type { Language } from './language.js'
import type { Move, Outline } from './moves.js'
import {
  anyAction,
  anyBlueprint,
  generateWeightedBoolean,
  meetsDialectRequirements,
  type Swarm,
  type Trait,
} from './swarm.js'
import type { Action } from './world.js'

/** More than fit into a case, because a move that does not suit its table sends nothing. */
const TRANSACTION_COUNT = 24
const STEP_COUNT = 56
/** The other tables start without keys, so that the DDL can add them. */
const KEYS_PERCENT = 40
const NO_KEYS = { primaryKey: [], uniqueKeys: [] }
const PLAIN_WRITES = ['insert', 'update', 'delete']
/** An index or a foreign key makes DuckDB reject most ALTERs, and the table has to stay tiny. */
const DISABLED_TRAITS: readonly Trait[] = ['index', 'foreign-key', 'write-many']

/**
 * A case made of short transactions that write to one tiny table and then change its definition, as a migration does.
 * The DDL has to combine committed rows with the transaction's own changes. With independent transaction boundaries
 * that is rare, and in a full table the committed rows alone decide whether a new constraint holds.
 */
export function anyMigration(
  language: Language,
  base: Swarm,
  all: readonly Action[],
): fc.Arbitrary<Outline> {
  const supported = all.filter((action) => meetsDialectRequirements(language, action))
  const actions = [
    ...base.actions,
    ...supported
      .filter(({ name, scansRows }) => scansRows || PLAIN_WRITES.includes(name))
      .map((action) => ({ ...action, weight: 4 })),
  ]
  const ofKind = (...kinds: readonly Action['kind'][]) =>
    anyAction(actions.filter(({ kind }) => kinds.includes(kind)))
  const transaction = anyTransaction(ofKind('insert', 'change'), ofKind('ddl'))
  const read = anyAction(supported.filter(({ kind }) => kind === 'read'))
  const sessionCount = base.sessionCount > 2 ? 2 : 1
  const traits = new Set([...base.traits].filter((trait) => !DISABLED_TRAITS.includes(trait)))
  const shape = { isSmall: true, isSparse: true, stepCount: STEP_COUNT }
  const swarm = { ...base, ...shape, traits, sessionCount }
  return fc.record({
    swarm: fc.constant(swarm),
    // With two columns, a write and the DDL after it often concern the same one.
    blueprints: fc
      .tuple(anyBlueprint(language, swarm), generateWeightedBoolean(KEYS_PERCENT))
      .map(([one, keepsKeys]) => [
        { ...one, ...(!keepsKeys && NO_KEYS), columns: one.columns.slice(1, 3) },
      ]),
    moves: fc
      .array(sessionCount > 1 ? maybeAddOldSnapshotReader(transaction, read) : transaction, {
        minLength: TRANSACTION_COUNT,
        maxLength: TRANSACTION_COUNT,
      })
      .map((transactions) => transactions.flat()),
  })
}

function anyMoveOf(action: fc.Arbitrary<Action>, more: Partial<Move>): fc.Arbitrary<Move> {
  return fc
    .record({ action, salt: fc.nat() })
    .map((drawn) => ({ ...drawn, sessionIndex: 0, begins: false, finishes: false, ...more }))
}

/** Most transactions roll back, so that the table stays tiny and the next one can add the same constraint. */
function anyTransaction(
  write: fc.Arbitrary<Action>,
  ddl: fc.Arbitrary<Action>,
): fc.Arbitrary<readonly Move[]> {
  const writes = (minLength: number, maxLength: number) =>
    fc.array(anyMoveOf(write, { begins: true }), { minLength, maxLength })
  return fc
    .tuple(
      writes(1, 2),
      anyMoveOf(ddl, {}),
      fc.oneof(writes(0, 0), writes(0, 1)),
      generateWeightedBoolean(25),
    )
    .map(([before, change, after, commits]) =>
      [...before, change, ...after].map(
        (move, index, moves): Move =>
          index < moves.length - 1
            ? move
            : { ...move, finishes: true, finishesWith: commits ? 'COMMIT' : 'ROLLBACK' },
      ),
    )
}

/** Now and then a second session takes a snapshot before the transaction, and holds it during the next ones. */
function maybeAddOldSnapshotReader(
  transaction: fc.Arbitrary<readonly Move[]>,
  read: fc.Arbitrary<Action>,
): fc.Arbitrary<readonly Move[]> {
  const begin = anyMoveOf(read, { sessionIndex: 1, begins: true })
  const finish = anyMoveOf(read, { sessionIndex: 1, finishes: true })
  return fc.oneof(
    { weight: 3, arbitrary: transaction },
    fc.tuple(fc.oneof(begin, finish), transaction).map(([move, moves]) => [move, ...moves]),
  )
}
