import {
  deleteDuplicates,
  dropTemporaryEarly,
  failOnApostrophe,
  keepOldKeys,
  skipSelectedNextval,
  stopAtEmptyBlob,
} from './edge-case-applies.js'
import type { Mistake } from './mistake.js'
import { COMPACTION_AFTER } from './node.js'
import {
  keepDeletedRows,
  loseTemporaryTables,
  reuseSequences,
  skipAfterDroppedColumn,
  trackRebuild,
} from './wrong-recoveries.js'

const CREATE = 'CREATE TABLE t (a INTEGER)'
const CREATE_WITH_KEY = 'CREATE TABLE t (a INTEGER PRIMARY KEY)'
const CREATE_WITH_SEQUENCE = "CREATE SEQUENCE s; CREATE TABLE t (a INTEGER DEFAULT nextval('s'))"
const INSERT = 'INSERT INTO t VALUES (1)'
const INSERT_DEFAULT = 'INSERT INTO t DEFAULT VALUES'

/** These need an unusual value, a particular sequence of statements, or a fault. goldeneye was tuned on them. */
export const EDGE_CASE_MISTAKES: readonly Mistake[] = [
  {
    name: 'key-update-keeps-old-row',
    source: 'https://github.com/pingcap/docs-cn/pull/16621',
    example: [[CREATE_WITH_KEY, INSERT, 'UPDATE t SET a = 2 WHERE a = 1']],
    apply: keepOldKeys,
  },
  {
    name: 'delete-hits-duplicates',
    source: 'https://github.com/actiontech/dtle/issues/738',
    example: [[CREATE, INSERT, INSERT, 'DELETE FROM t WHERE rowid = (SELECT min(rowid) FROM t)']],
    apply: deleteDuplicates,
  },
  {
    name: 'empty-blob-stops-replica',
    source: 'https://github.com/FirebirdSQL/firebird/issues/6795',
    example: [['CREATE TABLE t (a BLOB)', "INSERT INTO t VALUES ('')"]],
    apply: stopAtEmptyBlob,
  },
  {
    name: 'select-nextval-skipped',
    source: 'https://github.com/MariaDB/server/pull/4227',
    example: [[CREATE_WITH_SEQUENCE, "SELECT nextval('s')", INSERT_DEFAULT]],
    apply: skipSelectedNextval,
  },
  {
    name: 'apostrophe-parameter-lost',
    source: 'https://bugs.mysql.com/bug.php?id=68106',
    example: [
      ['CREATE TABLE t (a VARCHAR)', { text: 'INSERT INTO t VALUES ($1)', values: ["it's"] }],
    ],
    apply: failOnApostrophe,
  },
  {
    name: 'temp-drop-loses-transaction',
    source: 'https://bugs.mysql.com/bug.php?id=51894',
    example: [
      [
        CREATE,
        'CREATE TEMP TABLE staged (a INTEGER)',
        'BEGIN',
        'INSERT INTO staged VALUES (1)',
        'INSERT INTO t FROM staged',
        'DROP TABLE staged',
        'COMMIT',
      ],
    ],
    apply: dropTemporaryEarly,
  },
  {
    name: 'restart-loses-temp-tables',
    source:
      'https://dev.mysql.com/doc/mysql-replication-excerpt/5.7/en/replication-features-temptables.html',
    example: [
      [
        CREATE,
        'CREATE TEMP TABLE staged AS SELECT 1 AS a',
        { fault: 'kill', node: 'n2' },
        { fault: 'start', node: 'n2' },
        'INSERT INTO t FROM staged',
      ],
    ],
    onChange: loseTemporaryTables,
  },
  {
    name: 'resync-keeps-deleted-rows',
    source: 'https://github.com/debezium/debezium/pull/7811',
    example: [
      [
        CREATE_WITH_KEY,
        INSERT,
        { fault: 'kill', node: 'n2' },
        'DELETE FROM t',
        'SET VARIABLE v = 1;'.repeat(COMPACTION_AFTER),
        { fault: 'start', node: 'n2' },
      ],
    ],
    onChange: keepDeletedRows,
  },
  {
    name: 'rebuild-after-dropped-column',
    source: 'https://github.com/2ndQuadrant/bdr/issues/113',
    example: [
      [
        'CREATE TABLE t (a INTEGER, b INTEGER)',
        'ALTER TABLE t DROP COLUMN b',
        { fault: 'kill', node: 'n2' },
        { fault: 'wipe', node: 'n2' },
        { fault: 'start', node: 'n2' },
        INSERT,
      ],
    ],
    onChange: trackRebuild,
    apply: skipAfterDroppedColumn,
  },
  {
    name: 'returning-leader-stale-sequence',
    source: 'https://github.com/pingcap/tidb/issues/52600',
    example: [
      [
        CREATE_WITH_SEQUENCE,
        INSERT_DEFAULT,
        { fault: 'pause', node: 'n1' },
        { fault: 'continue', node: 'n1' },
        INSERT_DEFAULT,
        { fault: 'kill', node: 'n2' },
        { fault: 'start', node: 'n2' },
        INSERT_DEFAULT,
      ],
    ],
    onChange: reuseSequences,
  },
]
