import { expect, test } from 'vitest'
import { redactSecrets } from '../../../src/sql/secrets.js'

test.each([
  ["ALTER USER me WITH PASSWORD 'hunter2'", "ALTER USER me WITH PASSWORD '***'"],
  [
    "SELECT set_config('s3_session_token', 'x', false)",
    "SELECT set_config('s3_session_token', '***', false)",
  ],
  [
    `COPY t TO PROGRAM 'curl -H "Authorization: Bearer x" host'`,
    `COPY t TO PROGRAM 'curl -H "Authorization: Bearer ***" host'`,
  ],
  [
    "create role r login password $$hunter2$$ valid until '2030-01-01'",
    "create role r login password '***' valid until '2030-01-01'",
  ],
  [
    "CREATE SECRET s (TYPE s3, KEY_ID 'AKIA', SECRET hunter2, REGION 'eu-1')",
    "CREATE SECRET s (TYPE s3, KEY_ID '***', SECRET '***', REGION 'eu-1')",
  ],
  [
    "CREATE OR REPLACE PERSISTENT SECRET (TYPE http, EXTRA_HTTP_HEADERS MAP {'Authorization': 'Bearer x'})",
    "CREATE OR REPLACE PERSISTENT SECRET (TYPE http, EXTRA_HTTP_HEADERS MAP {'Authorization': '***'})",
  ],
  [
    "ATTACH 'host=h user=u password=hunter2' AS p (TYPE postgres)",
    "ATTACH 'host=h user=u password=***' AS p (TYPE postgres)",
  ],
  ["ATTACH 'postgres://u:hunter2@h/db' AS p", "ATTACH 'postgres://u:***@h/db' AS p"],
  ["ATTACH 'a.db' (ENCRYPTION_KEY 'hunter2')", "ATTACH 'a.db' (ENCRYPTION_KEY '***')"],
  ["SELECT 1; SET s3_secret_access_key = 'hunter2'", "SELECT 1; SET s3_secret_access_key = '***'"],
  ["PRAGMA add_parquet_key('k', 'hunter2')", "PRAGMA add_parquet_key('***', '***')"],
  [
    "DO $do$ BEGIN ALTER USER me PASSWORD 'hunter2'; END $do$",
    "DO $do$ BEGIN ALTER USER me PASSWORD '***'; END $do$",
  ],
  ["ALTER USER me PASSWORD 'hunter2", "ALTER USER me PASSWORD '***'"],
  [
    "ATTACH 'md:x' (TYPE iceberg, CLIENT_SECRET 'a1', SECRET lake)",
    "ATTACH 'md:x' (TYPE iceberg, CLIENT_SECRET '***', SECRET lake)",
  ],
  ["ATTACH 'md:db?motherduck_token=hunter2'", "ATTACH 'md:db?motherduck_token=***'"],
  [
    "SET azure_storage_connection_string = 'AccountKey=x'",
    "SET azure_storage_connection_string = '***'",
  ],
  [
    "CREATE USER MAPPING FOR me SERVER s OPTIONS (user 'me', password 'hunter2')",
    "CREATE USER MAPPING FOR me SERVER s OPTIONS (user 'me', password '***')",
  ],
  [
    "CREATE SUBSCRIPTION s CONNECTION 'host=h password=hunter2' PUBLICATION p",
    "CREATE SUBSCRIPTION s CONNECTION 'host=h password=***' PUBLICATION p",
  ],
  [
    "FROM f('https://h/x?a=1&sig=hunter2', token := 'hunter2', headers := {'Authorization': 'Bearer x'})",
    "FROM f('https://h/x?a=1&sig=***', token := '***', headers := {'Authorization': '***'})",
  ],
  [
    "COPY t TO 'x.parquet' (ENCRYPTION_CONFIG {footer_key: 'k', footer_key_value: 'hunter2'})",
    "COPY t TO 'x.parquet' (ENCRYPTION_CONFIG {footer_key: 'k', footer_key_value: '***'})",
  ],
])('%s', (sql, expected) => {
  expect(redactSecrets(sql)).toBe(expected)
})

test.each([
  "SELECT * FROM users WHERE password = 'hash' AND key = 'a'",
  "INSERT INTO token VALUES ('x')",
  'ALTER TABLE t DROP COLUMN key CASCADE',
  "COPY secret TO 'x.csv'",
  "SET search_path TO 'app'",
  "SELECT set_config('search_path', 'app', false)",
])('%s is left as it is', (sql) => {
  expect(redactSecrets(sql)).toBe(sql)
})
