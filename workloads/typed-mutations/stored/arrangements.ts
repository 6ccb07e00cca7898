import {
  type Entry,
  type Line,
  listEntries,
  type StagedScript,
  type StoredTable,
  sendIn,
} from '../../../src/building-blocks.js'

/** Statements, and the table after them. */
export interface Change {
  readonly lines: readonly Line[]
  readonly table: StoredTable
}

/** Two changes to one table. */
export interface Pair {
  readonly create: readonly Line[]
  readonly fill: Change
  readonly first: Change
  readonly second: Change
  /** Writes to the table once more. `hasChanged` is false after a rollback. */
  readonly probe: (hasChanged: boolean) => readonly Line[]
}

/** How the changes of a pair are divided among transactions and stages. */
export interface Arrangement extends Entry {
  readonly arrange: (pair: Pair) => StagedScript['stages']
  /** The second change does not see the first. */
  readonly overlaps?: true
}

const NOTHING = { lines: [] }

/** A transaction reads its own changes before it ends, because they are not yet stored like the others. */
export const ARRANGEMENTS = listEntries<Arrangement>({
  autocommit: { isCommon: true, arrange: separate },
  'committed transaction': {
    isCommon: true,
    arrange: (pair) => join(pair, ['BEGIN', ...listChanges(pair), 'COMMIT']),
  },
  rollback: {
    arrange: (pair) => {
      const { table } = pair.fill
      return {
        ...join(pair, []),
        second: { lines: ['BEGIN', ...listChanges(pair), 'ROLLBACK'], table },
        probe: { lines: pair.probe(false), table },
      }
    },
  },
  'transaction that creates the table': {
    arrange: (pair) => ({
      ...join(pair, ['BEGIN', ...pair.create, ...pair.fill.lines, ...listChanges(pair), 'COMMIT']),
      create: NOTHING,
      fill: NOTHING,
      first: NOTHING,
    }),
  },
  'overlapping transactions': {
    needs: ['optimistic-writes'],
    overlaps: true,
    arrange: (pair) =>
      join(pair, ['BEGIN', ...pair.first.lines, ...sendIn('b', ...pair.second.lines), 'COMMIT']),
  },
  'older snapshot': {
    needs: ['optimistic-writes'],
    arrange: (pair) => {
      const read = scan(pair.fill.table)
      const changes = [...pair.first.lines, ...pair.second.lines]
      return join(pair, [...sendIn('b', 'BEGIN', read), ...changes, ...sendIn('b', read, 'COMMIT')])
    },
  },
})

function separate({ create, fill, first, second, probe }: Pair): StagedScript['stages'] {
  const [before, after] = [fill.table, second.table]
  return {
    create: { lines: create, table: before },
    fill,
    first,
    second,
    probe: { lines: probe(true), table: after },
  }
}

/** Sends both changes in one stage, so that no storage step meets an open transaction. */
function join(pair: Pair, lines: readonly Line[]): StagedScript['stages'] {
  return {
    ...separate(pair),
    first: { lines: [], table: pair.fill.table },
    second: { lines, table: pair.second.table },
  }
}

function listChanges({ first, second }: Pair): readonly Line[] {
  return [...first.lines, ...second.lines, scan(second.table)]
}

function scan({ name }: StoredTable): string {
  return `SELECT * FROM ${name}`
}
