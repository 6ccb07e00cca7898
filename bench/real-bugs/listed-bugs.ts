import { atEnd, defineBugs, inOrder, WRONG_RESULT, WRONG_RESULT_OR_ERROR } from './bug.js'

const UPSERT = /INSERT OR (?:IGNORE|REPLACE)|ON CONFLICT/i
/** An UPDATE of a lake table deletes the old rows. */
const LAKE_DELETE = /DELETE FROM|UPDATE |MERGE INTO/i
const WRITE = /INSERT INTO|DELETE FROM|UPDATE |MERGE INTO/i
const TIME_TRAVEL = /AT \((?:VERSION|TIMESTAMP)/i

export const LISTED_BUGS = defineBugs('listed', [
  {
    name: 'duckdb-17802-deleted-key-still-taken',
    isConcurrent: true,
    brokenIn: ['1.4.0'],
    fixedIn: '1.5.0',
    sql: [/PRIMARY KEY|UNIQUE/i, inOrder(/BEGIN/, /DELETE|TRUNCATE|UPDATE|INSERT OR REPLACE/)],
    symptom: /\ngot error.*(?:Duplicate key|write-write conflict on key)/,
  },
  {
    name: 'duckdb-19211-insert-or-ignore-two-keys',
    brokenIn: ['1.4.0'],
    fixedIn: '1.4.2',
    sql: [inOrder(/PRIMARY KEY|UNIQUE/, /PRIMARY KEY|UNIQUE/), atEnd(/OR IGNORE|DO NOTHING/)],
    symptom: /\ngot error.*duplicate key/i,
  },
  {
    name: 'duckdb-20371-date-trunc-loses-null',
    brokenIn: ['1.4.0'],
    fixedIn: '1.4.4',
    sql: [atEnd(/date_?trunc\(/)],
    symptom: WRONG_RESULT,
  },
  {
    name: 'duckdb-20530-foreign-key-loses-schema',
    brokenIn: ['1.4.0'],
    fixedIn: '1.5.0',
    sql: [inOrder(/CREATE SCHEMA/, /REFERENCES/)],
    symptom: /\ngot error.*Table with name \S+ does not exist/,
  },
  {
    name: 'duckdb-21514-asof-left-join-empty-right',
    brokenIn: ['1.4.0', '1.5.0'],
    fixedIn: '1.5.2',
    sql: [atEnd(/ASOF LEFT/)],
    symptom: WRONG_RESULT,
  },
  {
    name: 'duckdb-21592-running-sum-becomes-total',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.2',
    sql: [atEnd(/PARTITION BY (?:(?!ORDER BY).)* ROWS /)],
    symptom: WRONG_RESULT,
  },
  {
    name: 'duckdb-22641-upsert-column-in-capitals',
    brokenIn: ['1.4.0', '1.5.0'],
    fixedIn: '1.5.4',
    sql: [UPSERT, /INSERT [A-Z ]*INTO \S+ (?:\((?:\w+, )*|BY NAME .* AS )[A-Z]\w*\b.*/],
    symptom: WRONG_RESULT_OR_ERROR,
  },
  {
    name: 'duckdb-23209-add-existing-column-overwrites',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.5',
    sql: [/ADD (?:COLUMN )?IF NOT EXISTS .* DEFAULT/i],
    symptom: WRONG_RESULT,
  },
  {
    name: 'duckdb-23788-index-loses-rows-of-the-log',
    brokenIn: ['1.5.6'],
    fixedIn: '2.0.0',
    sql: [
      /INDEX|PRIMARY KEY|UNIQUE/i,
      inOrder(/\.wal'|disable_checkpoint_on_shutdown/, /DETACH/, /DETACH|CHECKPOINT/),
    ],
    symptom: WRONG_RESULT,
  },
  {
    name: 'duckdb-25452-not-null-sees-own-deleted-rows',
    brokenIn: ['1.5.6'],
    fixedIn: '2.0.0',
    sql: [inOrder(/BEGIN/, /DELETE|TRUNCATE/), atEnd(/SET NOT NULL/)],
    symptom: /\ngot error.*NOT NULL constraint failed/,
  },
  {
    name: 'duckdb-25467-primary-key-over-own-null',
    brokenIn: ['1.5.6'],
    fixedIn: '2.0.0',
    sql: [inOrder(/BEGIN/, /INSERT|COPY/), atEnd(/ADD .*PRIMARY KEY/)],
    symptom: /\nexpected error.*NOT NULL constraint failed.*\ngot (?!error)/,
  },
  {
    name: 'ducklake-846-delete-lost-at-retry',
    isConcurrent: true,
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.2',
    sql: [inOrder(/BEGIN/, LAKE_DELETE, /COMMIT/), inOrder(/BEGIN/, WRITE, WRITE, /COMMIT/)],
    symptom: WRONG_RESULT,
  },
  {
    name: 'ducklake-957-drop-takes-other-new-table',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.2',
    sql: [inOrder(/BEGIN/, /CREATE .*TABLE/, /CREATE .*TABLE/), /DROP TABLE|OR REPLACE TABLE/i],
    symptom: /\ngot error/,
  },
  {
    name: 'ducklake-999-flush-of-sorted-table',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.4',
    sql: [LAKE_DELETE, inOrder(/SET SORTED BY/, /flush_inlined_data|CHECKPOINT/)],
    symptom: WRONG_RESULT,
  },
  {
    name: 'ducklake-1074-time-travel-sees-later-delete',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.3',
    sql: [inOrder(LAKE_DELETE, LAKE_DELETE), atEnd(TIME_TRAVEL)],
    symptom: WRONG_RESULT,
  },
  {
    name: 'ducklake-1141-added-column-vanishes',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.3',
    sql: [inOrder(/BEGIN/, /ADD COLUMN/, /RENAME COLUMN| TYPE /, /COMMIT/)],
    symptom: WRONG_RESULT_OR_ERROR,
  },
  {
    name: 'ducklake-1199-change-feed-wrong-snapshot',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.4',
    sql: [inOrder(LAKE_DELETE, LAKE_DELETE), atEnd(/snapshot_id.*table_(?:deletions|changes)/)],
    symptom: WRONG_RESULT,
  },
])

export const UNFIXED_BUGS = defineBugs('unfixed', [
  {
    name: 'ducklake-rewrite-changes-the-past',
    brokenIn: ['1.5.5'],
    fixedIn: null,
    sql: [inOrder(LAKE_DELETE, /rewrite_data_files|CHECKPOINT/), atEnd(TIME_TRAVEL)],
    symptom: WRONG_RESULT,
  },
  {
    name: 'ducklake-1001-null-in-not-null-struct',
    brokenIn: ['1.5.5'],
    fixedIn: null,
    sql: [/STRUCT\(/i, /NOT NULL/i, atEnd(WRITE)],
    symptom: /NOT NULL/,
  },
  {
    name: 'ducklake-1073-time-travel-sees-own-delete',
    brokenIn: ['1.5.5'],
    fixedIn: null,
    sql: [inOrder(/BEGIN/, LAKE_DELETE), atEnd(TIME_TRAVEL)],
    symptom: WRONG_RESULT,
  },
  {
    name: 'ducklake-1215-two-deletes-of-one-row',
    isConcurrent: true,
    brokenIn: ['1.5.5'],
    fixedIn: null,
    sql: [inOrder(/BEGIN/, LAKE_DELETE, LAKE_DELETE, /COMMIT/)],
    symptom: WRONG_RESULT,
  },
])
