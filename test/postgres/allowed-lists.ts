import pg from 'pg'
import { expect, test } from 'vitest'
import { significantTokens } from '../../src/sql/lexer.js'
import { Containment } from '../../src/targets/containment/containment.js'
import { FunctionCatalog } from '../../src/targets/containment/functions.js'
import { getSharedStatementReader } from '../../src/targets/containment/reader.js'
import { NEW_SESSION } from '../../src/targets/containment/session-namespace.js'
import { checkSettingStatement } from '../../src/targets/containment/settings.js'
import { findPsql } from './psql.js'
import type { Postgres } from './server.js'

/*
 * Anything that a new PostgreSQL version adds fails a test here until someone classifies it. If it is
 * harmless, add it to an allowlist in src/targets/containment/. Otherwise add it to a list below.
 */

/** An example of each statement that may be sent to a shared server. */
const SENT: Readonly<Record<string, string>> = {
  ABORT: 'ABORT',
  'ALTER SCHEMA': 'ALTER SCHEMA s RENAME TO r',
  'ALTER SEQUENCE': 'ALTER SEQUENCE s INCREMENT 2',
  'ALTER TABLE': 'ALTER TABLE t ADD COLUMN a INT',
  'ALTER VIEW': 'ALTER VIEW v RENAME TO w',
  ANALYZE: 'ANALYZE t',
  BEGIN: 'BEGIN',
  CHECKPOINT: 'CHECKPOINT',
  CLOSE: 'CLOSE c',
  COMMENT: "COMMENT ON TABLE t IS 'x'",
  COMMIT: 'COMMIT AND NO CHAIN',
  COPY: 'COPY t FROM STDIN',
  'CREATE INDEX': 'CREATE INDEX i ON t (a)',
  'CREATE SCHEMA': 'CREATE SCHEMA s',
  'CREATE SEQUENCE': 'CREATE SEQUENCE s',
  'CREATE TABLE': 'CREATE TABLE t (a INT)',
  'CREATE TABLE AS': 'CREATE TABLE t AS SELECT 1 AS a',
  'CREATE TYPE': "CREATE TYPE e AS ENUM ('a')",
  'CREATE VIEW': 'CREATE VIEW v AS SELECT 1 AS a',
  DEALLOCATE: 'DEALLOCATE ALL',
  DECLARE: 'DECLARE c CURSOR FOR SELECT 1',
  DELETE: 'DELETE FROM t',
  DISCARD: 'DISCARD ALL',
  'DROP FUNCTION': 'DROP FUNCTION f',
  'DROP INDEX': 'DROP INDEX i',
  'DROP MATERIALIZED VIEW': 'DROP MATERIALIZED VIEW v',
  'DROP SCHEMA': 'DROP SCHEMA s',
  'DROP SEQUENCE': 'DROP SEQUENCE s',
  'DROP TABLE': 'DROP TABLE t',
  'DROP TYPE': 'DROP TYPE e',
  'DROP VIEW': 'DROP VIEW v',
  END: 'END',
  EXECUTE: 'EXECUTE p(1)',
  EXPLAIN: 'EXPLAIN SELECT 1',
  FETCH: 'FETCH ALL FROM c',
  INSERT: 'INSERT INTO t VALUES (1)',
  MERGE: 'MERGE INTO t USING u ON t.a = u.a WHEN MATCHED THEN DELETE',
  MOVE: 'MOVE NEXT FROM c',
  PREPARE: 'PREPARE p AS SELECT 1',
  'RELEASE SAVEPOINT': 'RELEASE SAVEPOINT s',
  RESET: 'RESET TimeZone',
  ROLLBACK: 'ROLLBACK',
  'ROLLBACK TO SAVEPOINT': 'ROLLBACK TO SAVEPOINT s',
  SAVEPOINT: 'SAVEPOINT s',
  SELECT: 'SELECT a FROM t FOR UPDATE',
  SET: "SET TimeZone = 'UTC'",
  'SET TRANSACTION': 'SET TRANSACTION ISOLATION LEVEL SERIALIZABLE',
  SHOW: 'SHOW TRANSACTION ISOLATION LEVEL',
  'START TRANSACTION': 'START TRANSACTION READ ONLY',
  TABLE: 'TABLE t',
  TRUNCATE: 'TRUNCATE t',
  UNLISTEN: 'UNLISTEN *',
  UPDATE: 'UPDATE t SET a = 1',
  VACUUM: 'VACUUM t',
  VALUES: 'VALUES (1)',
  WITH: 'WITH w AS (SELECT 1 AS a) SELECT a FROM w',
}

/** Statements that are not sent, because they are PostgreSQL-only or affect server-wide objects. */
const NOT_SENT =
  /^(?:(?:ALTER|CREATE|DROP) (?:ACCESS METHOD|AGGREGATE|CAST|COLLATION|CONVERSION|DATABASE|DEFAULT PRIVILEGES|DOMAIN|EVENT TRIGGER|EXTENSION|FOREIGN \w+( \w+)?|FUNCTION|GROUP|INDEX|LANGUAGE|LARGE OBJECT|MATERIALIZED VIEW|OPERATOR( \w+)?|OWNED|POLICY|PROCEDURE|PUBLICATION|ROLE|ROUTINE|RULE|SERVER|STATISTICS|SUBSCRIPTION|SYSTEM|TABLESPACE|TEXT SEARCH \w+|TRANSFORM|TRIGGER|TYPE|USER( MAPPING)?)|CALL|CLUSTER|COMMIT PREPARED|DO|GRANT|IMPORT FOREIGN SCHEMA|LISTEN|LOAD|LOCK|NOTIFY|PREPARE TRANSACTION|REASSIGN OWNED|REFRESH MATERIALIZED VIEW|REINDEX|REVOKE|ROLLBACK PREPARED|SECURITY LABEL|SELECT INTO|SET CONSTRAINTS|SET ROLE|SET SESSION AUTHORIZATION)$/

/** Session settings that clients rarely use. */
const REFUSED_SETTINGS =
  /^(?:backend_flush_after|backslash_quote|client_connection_check_interval|commit_siblings|cpu_\w+|createrole_self_grant|debug_\w+|default_statistics_target|effective_io_concurrency|enable_\w+|exit_on_error|file_copy_method|force_parallel_mode|geqo_\w+|gin_\w+|icu_validation_level|io_combine_limit|jit_\w+|local_preload_libraries|log_parameter_max_length_on_error|logical_decoding_work_mem|maintenance_io_concurrency|max_parallel_\w+|md5_password_warnings|min_parallel_\w+|parallel_\w+|password_encryption|recursive_worktable_factor|restrict_nonsystem_relation_kind|scram_iterations|stats_fetch_consistency|synchronize_seqscans|tcp_\w+|temp_buffers|temp_tablespaces|timezone_abbreviations|trace_\w+|track_\w+|vacuum_\w+|wal_\w+)$/

/** Volatile PostgreSQL functions that no case needs. */
const REFUSED_FUNCTIONS =
  /^(?:ri_fkey_\w+|\w+handler|\w+_handler|\w+_trigger(?:_column)?|amvalidate|bernoulli|binary_upgrade_\w+|brin_\w+|currtid2|cursor_to_xml\w*|dsnowball_\w+|gin_clean_pending_list|lo_\w+|loread|lowrite|pg_(?:try_)?advisory_\w+|pg_available_wal_summaries|pg_backup_\w+|pg_(?:safe_snapshot_)?blocking_pids|pg_cancel_backend|pg_clear_\w+|pg_(?:database_)?collation_actual_version|pg_control_\w+|pg_copy_\w+|pg_create_\w+|pg_current_\w+|pg_drop_\w+|pg_export_snapshot|pg_extension_config_dump|pg_get_\w+|pg_hba_file_rules|pg_ident_file_mappings|pg_import_\w+|pg_is_wal_replay_paused|pg_isolation_test_\w+|pg_jit_available|pg_last_\w+|pg_lock_status|pg_log_\w+|pg_logical_\w+|pg_ls_\w+|pg_nextoid|pg_notification_queue_usage|pg_notify|pg_partition_\w+|pg_prepared_xact|pg_promote|pg_read_\w+|pg_reload_conf|pg_replication_\w+|pg_restore_\w+|pg_rotate_\w+|pg_sequence_last_value|pg_show_\w+|pg_stat_\w+|pg_stop_\w+|pg_switch_wal|pg_sync_\w+|pg_tablespace_size|pg_terminate_backend|pg_wal_\w+|pg_xact_\w+|plpgsql_\w+|query_to_xml\w*|set_config|system|ts_rewrite|ts_stat|txid_\w+|unique_key_recheck)$/

/**
 * Tests that every statement, setting and volatile function of PostgreSQL is allowed on a shared
 * server or explicitly rejected.
 */
export function allowedLists(postgres: Postgres): void {
  const { host, port, user, database } = postgres.settings
  const firstColumn = async (text: string): Promise<readonly string[]> => {
    const client = new pg.Client({ host, port, user, database })
    await client.connect()
    const { rows } = await client.query<[string]>({ text, rowMode: 'array' })
    await client.end()
    return rows.map(([name]) => name)
  }

  test('statements', async ({ skip }) => {
    const psql = findPsql()
    if (!psql) return skip('there is no psql')
    const help = psql.answer(`postgres://${user}@${host}:${port}/${database}`, '\\h')
    const [, ...lines] = help.split('\n')
    // The help has two columns. The first line shows where the second starts: "  ABORT      CREATE USER".
    const second = /^\s*\S+\s+/.exec(lines[0] ?? '')?.[0].length
    const all = lines
      .flatMap((line) => [line.slice(0, second).trim(), line.slice(second).trim()])
      .filter((name) => name !== '')
    const reader = await getSharedStatementReader()
    const rules = { isOwnServer: false, hasFiles: false, functions: new FunctionCatalog() }
    const isSent = (sql: string) =>
      new Containment(reader, rules).contain(sql, NEW_SESSION, 'pg_temp').kind === 'send'
    const undecided = all.filter((name) => !(name in SENT) && !NOT_SENT.test(name))
    expect(all.length).toBeGreaterThan(150)
    expect(undecided).toEqual([])
    expect(Object.values(SENT).filter((sql) => !isSent(sql))).toEqual([])
    expect(all.filter((name) => !(name in SENT) && isSent(`${name} x`))).toEqual([])
  })

  test('session settings', async () => {
    const names = await firstColumn("SELECT name FROM pg_settings WHERE context = 'user'")
    const refused = names.filter((name) =>
      checkSettingStatement(significantTokens(`SET ${name} = default`)),
    )
    expect(names.length).toBeGreaterThan(100)
    expect(refused.filter((name) => !REFUSED_SETTINGS.test(name))).toEqual([])
  })

  test('volatile functions', async () => {
    const functions = new FunctionCatalog()
    const rows = await firstColumn(
      "SELECT DISTINCT proname FROM pg_proc WHERE pronamespace = 11 AND provolatile = 'v'",
    )
    const called = significantTokens("('x')")
    const refused = rows
      .map((name) => name.toLowerCase())
      .filter((name) => functions.refusal(name, called))
    expect(refused.length).toBeGreaterThan(100)
    expect(refused.filter((name) => !REFUSED_FUNCTIONS.test(name))).toEqual([])
  })
}
