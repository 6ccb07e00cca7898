import {
  type CombinationScript,
  type Entry,
  type Family,
  listEntries,
  nameCombination,
  type SharedTable,
  VOLATILE_COLUMN,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { listObjects } from './objects.js'
import { listRareForms } from './rare-forms.js'
import { listRowWrites } from './row-combinations.js'
import { listTableChanges } from './table-combinations.js'
import { allowRejection, expectError } from './writes.js'

/** State that only a restart or a copy can lose. */
interface StoredState extends Entry {
  readonly write: (key: number) => CombinationScript
}

/** A server may skip values after a crash, but must not hand one out twice. */
const NUMBERED: SharedTable = {
  name: 't_numbered',
  create: [
    'CREATE SEQUENCE t_numbered_ids',
    `CREATE TABLE t_numbered (k INTEGER, ${VOLATILE_COLUMN} BIGINT DEFAULT nextval('t_numbered_ids'))`,
  ],
  columns: 'k',
  read: `SELECT k, count(*) OVER (PARTITION BY ${VOLATILE_COLUMN}) AS copies FROM t_numbered`,
}

const STATES = listEntries<StoredState>({
  'sequence position': {
    write: (key) => ({
      lines: [allowRejection(`INSERT INTO t_numbered (k) VALUES (${key + 1})`)],
      shared: { table: NUMBERED, rows: [`(${key})`] },
    }),
  },
  'empty schema': {
    write: () => ({
      lines: [
        'CREATE SCHEMA ${schema:empty#}',
        'CREATE SCHEMA ${schema:s#}',
        'CREATE VIEW ${schema:s#}.v AS SELECT 1 AS k',
        'SELECT k FROM ${schema:s#}.v',
      ],
    }),
  },
  'deleted rows': {
    write: () => ({
      lines: [
        'CREATE TABLE t# (k INTEGER)',
        'INSERT INTO t# SELECT i FROM generate_series(1, 3000) AS s(i)',
        'DELETE FROM t# WHERE k > 10',
        'SELECT k FROM t#',
      ],
    }),
  },
  'database file': { needs: ['attach-file'], write: () => useDatabase('${dir:files}/d#.duckdb') },
  'database in memory': { needs: ['attach-memory'], write: () => useDatabase(':memory:') },
})

function useDatabase(path: string): CombinationScript {
  const table = '${db:d#}.main.t'
  return {
    lines: [
      `ATTACH '${path}' AS \${db:d#}`,
      "CREATE TYPE ${db:d#}.main.size AS ENUM ('small', 'large')",
      `CREATE TABLE ${table} (k INTEGER PRIMARY KEY)`,
      `INSERT INTO ${table} VALUES (1), (2)`,
      `DELETE FROM ${table} WHERE k = 1`,
      `COMMENT ON TABLE ${table} IS 'changed'`,
      `INSERT INTO ${table} VALUES (1)`,
      expectError('constraint', `INSERT INTO ${table} VALUES (2)`),
    ],
  }
}

const ROW_WRITES =
  /^(?:(?:insert|update|delete|upsert) \/ primary key \/ autocommit|merge \/ primary key \/ committed transaction|insert-duplicate-key \/ (?:primary key|unique key|indexes) \/ autocommit|insert \/ (?:generated column|defaults and checks) \/ autocommit)$/
const DEFINITIONS =
  /^(?:WITH NO DATA|collation and compression|named constraints|foreign key actions|struct type) \/ autocommit$/

/** The part of the list that goes through every fault: each kind of object that DuckDB persists, and each change to it. */
export function listLastingObjects(subject: WorkloadContext): readonly Family[] {
  return [
    select(listRowWrites(), ROW_WRITES),
    select(listTableChanges(subject), / \/ no key \/ autocommit$/),
    select(listObjects(), / \/ autocommit$/),
    select(listRareForms(subject), DEFINITIONS),
    {
      name: 'stored state',
      combinations: STATES.map((state) => ({ parts: [state], write: state.write })),
    },
  ]
}

function select(family: Family, names: RegExp): Family {
  const combinations = family.combinations.filter((one) => names.test(nameCombination(one)))
  return { ...family, combinations }
}
