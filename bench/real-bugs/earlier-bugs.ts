import { atEnd, defineBugs, inOrder, WRONG_RESULT } from './bug.js'

/** An UPDATE or upsert can delete the old rows and insert new ones. */
const DELETE = /DELETE FROM|TRUNCATE|UPDATE |MERGE INTO|INSERT OR REPLACE/i
const UPDATE = /UPDATE |INSERT OR REPLACE/i

/** Matches a statement that succeeded although it should have failed with this message. */
function missingError({ source }: RegExp): RegExp {
  return new RegExp(`\\nexpected error.*(?:${source}).*\\ngot (?!error)`, 'i')
}

/**
 * An earlier blind sample of bugs in writes, DDL, transactions, ATTACH and DuckLake: the first upstream fixes that
 * reproduce, in the order of the SHA-256 of `repository#pull-request`. Generators have since been tuned on them.
 */
export const EARLIER_BUGS = defineBugs('earlier', [
  {
    name: 'duckdb-18918-delete-then-drop-cannot-commit',
    brokenIn: ['1.4.0'],
    fixedIn: '1.4.1',
    sql: [inOrder(/BEGIN/, DELETE, /DROP (?:TABLE|SCHEMA)|OR REPLACE .*TABLE/)],
    symptom: /\ngot error.*another transaction has dropped this table/,
  },
  {
    name: 'duckdb-19193-attach-waits-for-detach',
    brokenIn: ['1.4.0'],
    fixedIn: '1.4.1',
    sql: [inOrder(/DETACH/, /ATTACH .*IF NOT EXISTS/)],
    symptom: /^(?:hang|stall):/,
  },
  {
    name: 'duckdb-19955-table-with-empty-name',
    brokenIn: ['1.4.0'],
    fixedIn: '1.5.0',
    sql: [atEnd(/CREATE .*TABLE .*''/)],
    symptom: missingError(/Empty table name/),
  },
  {
    name: 'duckdb-20009-checkpoint-misses-update-to-null',
    brokenIn: ['1.4.0'],
    fixedIn: '1.4.3',
    sql: [/STORAGE_(?:COMPATIBILITY_)?VERSION|COMPRESS/i, inOrder(UPDATE, /CHECKPOINT|DETACH/)],
    symptom: WRONG_RESULT,
  },
  {
    name: 'duckdb-20224-log-replay-recomputes-default',
    brokenIn: ['1.4.0'],
    fixedIn: '1.5.0',
    sql: [
      inOrder(
        /ALTER TABLE .* ADD .*DEFAULT .*(?:random|uuid|nextval|now|today|current_|localtime)/,
        /ATTACH/,
      ),
    ],
    symptom: WRONG_RESULT,
  },
  {
    name: 'duckdb-20430-new-index-skips-pending-delete',
    isConcurrent: true,
    brokenIn: ['1.4.0'],
    fixedIn: '1.5.0',
    sql: [inOrder(/BEGIN/, DELETE, /CREATE (?:UNIQUE )?INDEX|ADD .*PRIMARY KEY/)],
    symptom: new RegExp(`${WRONG_RESULT.source}|${missingError(/[Dd]uplicate/).source}`),
  },
  {
    name: 'duckdb-21863-detach-default-in-other-case',
    brokenIn: ['1.4.0', '1.5.0'],
    fixedIn: '1.5.2',
    sql: [atEnd(/DETACH/)],
    symptom: missingError(/Cannot detach database/),
  },
  {
    name: 'duckdb-22882-checkpoint-loses-geometry-bounds',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.4',
    sql: [inOrder(/GEOMETRY/, /CHECKPOINT|DETACH/), atEnd(/&&|ST_\w+\(|stats\(/)],
    symptom: WRONG_RESULT,
  },
  {
    name: 'ducklake-906-insert-and-delete-do-not-conflict',
    isConcurrent: true,
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.2',
    sql: [inOrder(/BEGIN/, DELETE), inOrder(/BEGIN/, /INSERT |UPDATE |MERGE INTO|COPY /)],
    // Any wrong result would also match ducklake-846, which has the same statements and the same fixing release.
    symptom: /(?:conflict|serializ|duplicate)[\s\S]*\ngot (?!error)/i,
  },
  {
    name: 'ducklake-923-inlining-limit-ignored-after-attach',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.2',
    sql: [
      inOrder(/SET .*ducklake_default_data_inlining_row_limit/, /INSERT |UPDATE |MERGE |COPY /),
      atEnd(/list_files|table_info|data_file|inlined|filename|glob\(|snapshots\(/),
    ],
    symptom: WRONG_RESULT,
  },
  {
    name: 'ducklake-1056-added-default-has-no-statistics',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.3',
    sql: [
      inOrder(/BEGIN/, /INSERT |UPDATE |MERGE |COPY /, /ADD .*DEFAULT/),
      atEnd(/column_stats|stats\(/),
    ],
    symptom: WRONG_RESULT,
  },
  {
    name: 'ducklake-1165-empty-table-has-no-size',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.3',
    sql: [atEnd(/estimated_size|reltuples|\* FROM duckdb_tables/)],
    symptom: WRONG_RESULT,
  },
])
