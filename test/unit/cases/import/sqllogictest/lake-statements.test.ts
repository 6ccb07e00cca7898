import { expect, test } from 'vitest'
import {
  type AdaptedStatement,
  LakeStatements,
} from '../../../../../src/cases/import/sqllogictest/lake-statements.js'

function adaptAfterAttach(sql: string): AdaptedStatement {
  const lake = new LakeStatements()
  const attach =
    "ATTACH 'ducklake:a.db' AS bay (DATA_PATH '${dir:test}/a', METADATA_CATALOG 'meta', METADATA_SCHEMA 'sales')"
  expect(lake.adapt(attach)).toMatchObject({
    sql: "ATTACH 'ducklake:${db:lake}' AS bay (DATA_PATH '${dir:test}/a')",
  })
  return lake.adapt(sql)
}

test.each([
  ['FROM meta.ducklake_tag', 'FROM "__ducklake_metadata_${db:bay}".${schema}.ducklake_tag'],
  [
    'DELETE FROM meta.sales.ducklake_tag',
    'DELETE FROM "__ducklake_metadata_${db:bay}".${schema}.ducklake_tag',
  ],
  ['DROP TABLE meta.sales.orders', 'DROP TABLE meta.sales.orders'],
  [
    "ATTACH 'a.db' (TYPE ducklake, METADATA_SCHEMA sales)",
    "ATTACH 'ducklake:${db:lake}' AS \"a\" (DATA_PATH '${dir:test}/a')",
  ],
  ["ATTACH 'ducklake:postgres:dbname=shop' AS b", "ATTACH 'ducklake:${dir:test}/lake_2.db' AS b"],
])('%s reaches no catalog outside the case', (sql, expected) => {
  expect(adaptAfterAttach(sql)).toEqual({ kind: 'send', sql: expected })
})

test.each([
  "CALL postgres_execute('meta', 'DROP TABLE orders')",
  "CALL ducklake_add_data_files('bay', 't', 'mine.parquet')",
  "CALL ducklake_add_data_files('bay', 't', ['${dir:test}/../mine.parquet'])",
  "CALL ducklake_add_data_files('bay', 't', getvariable('files'))",
])('skips the rest of the file at %s', (sql) => {
  expect(adaptAfterAttach(sql).kind).toBe('leave')
})
