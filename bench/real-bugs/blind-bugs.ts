import { atEnd, defineBugs, inOrder, WRONG_RESULT, WRONG_RESULT_OR_ERROR } from './bug.js'

/** A lake stores comments as tags. */
const SET_TAG = /COMMENT ON|INSERT INTO \S*ducklake_(?:column_)?tag/i

/**
 * Bugs in writes, DDL, transactions, ATTACH, storage and DuckLake, chosen without reading the generators or oracles. They
 * are the first upstream fixes that reproduce, in the order of the SHA-256 of `0.3:` and the pull request's number. Do not
 * tune generators on them.
 */
export const BLIND_BUGS = defineBugs('blind', [
  {
    name: 'duckdb-20943-zstd-damages-many-short-strings',
    brokenIn: ['1.4.0'],
    fixedIn: '1.5.0',
    // DuckDB also chooses this compression by itself, but only for long strings.
    sql: [/zstd/i],
    // Damaged blocks can have any effect.
    symptom: new RegExp(`${WRONG_RESULT_OR_ERROR.source}|^crash:`),
  },
  {
    name: 'duckdb-21397-log-replay-of-update-in-later-row-group',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.1',
    sql: [inOrder(/UPDATE |INSERT OR REPLACE/, /ATTACH/)],
    symptom: /ColumnData::Fetch - row_id out of range/,
  },
  {
    name: 'duckdb-21595-unpivot-view-cannot-be-stored',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.2',
    sql: [/CREATE .*(?:VIEW|MACRO|FUNCTION) .*UNPIVOT/i],
    symptom: /\ngot error.*Cannot serialize arbitrary expression pivot entries/,
  },
  {
    name: 'duckdb-21715-checkpoint-of-missing-variant-field',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.2',
    sql: [/VARIANT/i],
    symptom: /Field is missing but untyped_value_index is not set/,
  },
  {
    name: 'duckdb-21984-merge-with-subquery-in-condition',
    // 1.4.0 fails too, but its error changes in 1.4.1, which the benchmark takes for a fix.
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.2',
    sql: [atEnd(/MERGE INTO .*\bON\b.*\(\s*(?:SELECT|FROM|VALUES|WITH)\b/)],
    symptom: /BindMerge - expected to find an operator/,
  },
  {
    name: 'duckdb-22758-attach-type-in-capitals',
    brokenIn: ['1.4.0', '1.5.0'],
    fixedIn: '1.5.4',
    sql: [/ATTACH OR REPLACE/i, /ATTACH .*(?:\bTYPE\b|'\w+:)/i],
    symptom: WRONG_RESULT_OR_ERROR,
  },
  {
    name: 'duckdb-23213-checkpoint-of-empty-variant-key',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.4',
    sql: [/VARIANT/i, /""|''/],
    symptom: /A table cannot be created from an unnamed struct/,
  },
  {
    name: 'duckdb-23262-checkpoint-after-geometry-delete',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.4',
    sql: [/GEOMETRY|\bST_\w+\(/i],
    symptom: /GetChildStats not implemented/,
  },
  {
    name: 'ducklake-989-comment-ends-other-tags',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.3',
    sql: [
      inOrder(SET_TAG, /COMMENT ON/),
      // The current comment is right, so only the metadata, other tags or an older snapshot show the bug.
      inOrder(/COMMENT ON/, /ducklake_(?:column_)?tag|\btags\b|SNAPSHOT_(?:VERSION|TIME)/),
    ],
    symptom: WRONG_RESULT,
  },
  {
    name: 'ducklake-1053-dropped-view-keeps-comment',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.3',
    sql: [
      inOrder(/COMMENT ON VIEW/, /DROP (?:VIEW|SCHEMA)|OR REPLACE VIEW/),
      atEnd(/ducklake_tag/),
    ],
    symptom: WRONG_RESULT,
  },
  {
    name: 'ducklake-1154-rename-loses-changes-of-new-entry',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.3',
    sql: [inOrder(/BEGIN/, /CREATE .*(?:TABLE|VIEW)/, /COMMENT ON|ALTER TABLE/, /RENAME TO/)],
    // A lost comment or default is a different definition.
    symptom: new RegExp(`${WRONG_RESULT_OR_ERROR.source}|^state:`),
  },
  {
    name: 'ducklake-1227-default-sort-order-descends',
    brokenIn: ['1.5.0'],
    fixedIn: '1.5.4',
    sql: [
      inOrder(/BEGIN/, /SET SORTED BY/, /flush_inlined|merge_adjacent|rewrite_data|CHECKPOINT/),
      // Only the order in the file is wrong. Wrong rows after the same statements are ducklake-999.
      atEnd(/row_number|parquet|LIMIT|\b(?:first|last|list|array_agg|string_agg)\(/),
    ],
    symptom: WRONG_RESULT,
  },
])
