import {
  type Entry,
  listEntries,
  type Parameter,
  type Statement,
} from '../../../src/building-blocks.js'
import type { Shape } from './shapes.js'
import {
  allowRejection,
  copyIn,
  DUCKDB,
  expectError,
  integer,
  text,
  type Value,
  write,
} from './writes.js'

/** Chooses the keys and values of a write. */
export interface RowChooser {
  readonly table: string
  readonly shape: Shape
  /** The start of a condition on the key, which a value completes. */
  readonly keyIs: string
  /** The key of the row to change. Undefined if that row was deleted. */
  readonly current: Parameter | undefined
  /** The key of a second row. */
  readonly neighbor: Parameter
  /** Returns the key of a new row, which becomes the current one. */
  add(): Parameter
  /** Returns the key of the current row, which no longer exists afterward. */
  remove(): Parameter
  /** Gives the current row another key, and returns that key. */
  move(): Parameter
  /** Returns values for `k`, `v` and `n`. By default, the key is not the current one. */
  createRow(key?: Parameter): readonly Value[]
  createText(): Value
}

/** A statement that changes rows. */
export interface RowWrite extends Entry {
  /** Returns undefined if the row that it needs was deleted. */
  readonly print: (rows: RowChooser) => Statement | undefined
  /** The property that its table's shape must have. */
  readonly only?: 'key' | 'hasDuplicates' | 'hasDefaults'
  /** It has several source rows. If two of them match one row, either may win. */
  readonly joinsOnKey?: true
}

export const ROW_WRITES = listEntries<RowWrite>({
  insert: {
    isCommon: true,
    print: (r) => write`INSERT INTO ${r.table} (k, v, n) VALUES (${r.createRow(r.add())})`,
  },
  // The result shows whether this was applied twice, or in the wrong order.
  update: {
    isCommon: true,
    print: change(
      (r, key) =>
        write`UPDATE ${r.table} SET v = concat(v, n), n = n + ${integer(1)} WHERE ${r.keyIs} ${key}`,
    ),
  },
  delete: {
    isCommon: true,
    print: change((r) => write`DELETE FROM ${r.table} WHERE ${r.keyIs} ${r.remove()}`),
  },
  'update-key': {
    isCommon: true,
    print: change((r, key) => write`UPDATE ${r.table} SET k = ${r.move()} WHERE ${r.keyIs} ${key}`),
  },
  'update-to-null': {
    print: change(
      (r, key) => write`UPDATE ${r.table} SET v = ${text(null)} WHERE ${r.keyIs} ${key}`,
    ),
  },
  'update-from-null': {
    print: (r) => write`UPDATE ${r.table} SET v = ${r.createText()} WHERE ${r.keyIs} ${r.neighbor}`,
  },
  'update-to-default': {
    only: 'hasDefaults',
    print: change((r, key) => write`UPDATE ${r.table} SET n = DEFAULT WHERE ${r.keyIs} ${key}`),
  },
  'update-tuple': {
    print: change(
      (r, key) =>
        write`UPDATE ${r.table} AS u SET (v, n) = (${r.createText()}, u.n + 1) WHERE ${r.keyIs} ${key}`,
    ),
  },
  'update-from': {
    print: change(
      (r, key) =>
        write`UPDATE ${r.table} SET v = b, n = c FROM (VALUES (${r.createRow(key)})) AS s(a, b, c) WHERE ${r.keyIs} a`,
    ),
  },
  'delete-using': {
    print: change(
      (r) =>
        write`DELETE FROM ${r.table} USING (VALUES (${r.remove()}), (${r.neighbor})) AS s(a) WHERE a <> ${r.neighbor} AND ${r.keyIs} a`,
    ),
  },
  'insert-defaults': {
    only: 'hasDefaults',
    print: (r) => write`INSERT INTO ${r.table} (n, k) VALUES (DEFAULT, ${r.add()})`,
  },
  'insert-select': {
    print: (r) =>
      write`INSERT INTO ${r.table} (n, v, k) SELECT n, v, ${r.add()} FROM ${r.table} WHERE ${r.keyIs} ${r.neighbor}`,
  },
  'insert-by-name': {
    needs: DUCKDB,
    print: (r) => write`INSERT INTO ${r.table} BY NAME SELECT 5 AS n, ${r.add()} AS k`,
  },
  copy: {
    needs: ['copy-from-stdin'],
    print: (r) => copyIn(`COPY ${r.table} (k, v, n) FROM STDIN`, `${r.add().text}\ta\\tb\t5\n`),
  },
  upsert: insertTwo(
    'INSERT',
    (key) => ` ON CONFLICT (${key}) DO UPDATE SET n = coalesce(u.n, 0) + excluded.n`,
  ),
  'insert-do-nothing': insertTwo('INSERT', (key) => ` ON CONFLICT (${key}) DO NOTHING`),
  'insert-or-replace': { ...insertTwo('INSERT OR REPLACE'), needs: DUCKDB },
  'insert-or-ignore': { ...insertTwo('INSERT OR IGNORE'), needs: DUCKDB },
  merge: {
    joinsOnKey: true,
    print: (r) =>
      write`MERGE INTO ${r.table} USING (VALUES (${r.createRow(r.current ?? r.add())}), (${r.createRow()})) AS s(a, b, c) ON ${r.keyIs} a WHEN MATCHED THEN UPDATE SET v = b WHEN NOT MATCHED THEN INSERT (k, v, n) VALUES (a, b, c)`,
  },
  'merge-delete': {
    print: change(
      (r) =>
        write`MERGE INTO ${r.table} USING (VALUES (${r.remove()})) AS s(a) ON ${r.keyIs} a WHEN MATCHED THEN DELETE`,
    ),
  },
  // The first row is valid, and must not remain.
  'insert-duplicate-key': {
    only: 'key',
    print: change((r, key) =>
      expectError(
        'constraint',
        write`INSERT INTO ${r.table} (k, v, n) VALUES (${r.createRow()}), (${r.createRow(key)})`,
      ),
    ),
  },
  'delete-one-duplicate': changeOneDuplicate((table) => `DELETE FROM ${table}`),
  'update-one-duplicate': changeOneDuplicate((table) => `UPDATE ${table} SET n = 99`),
})

/** Defines a write that needs the current row. */
function change(print: (rows: RowChooser, key: Parameter) => Statement): RowWrite['print'] {
  return (rows) => rows.current && print(rows, rows.current)
}

/** Inserts the current row again, and a new one. */
function insertTwo(verb: string, onConflict: (key: string) => string = () => ''): RowWrite {
  return {
    only: 'key',
    joinsOnKey: true,
    print: (r) =>
      write`${verb} INTO ${r.table} AS u (k, v, n) VALUES (${r.createRow(r.current ?? r.add())}), (${r.createRow()})${onConflict(r.shape.key ?? '')}`,
  }
}

/** Only `rowid` tells equal rows apart. It does not matter which of them is chosen. */
function changeOneDuplicate(start: (table: string) => string): RowWrite {
  return {
    only: 'hasDuplicates',
    needs: DUCKDB,
    print: (r) =>
      allowRejection(
        write`${start(r.table)} WHERE rowid = (SELECT max(rowid) FROM ${r.table} WHERE k = ${r.neighbor} AND n <> 99)`,
      ),
  }
}
