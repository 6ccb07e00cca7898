import type { ExampleFault, Mistake } from '../mistake.js'
import { COMPACTION_AFTER } from '../node.js'
import {
  DELETE_BY_ORIGINAL_NAME,
  IGNORE_WIDENED_TABLE,
  MISS_ADDED_KEY,
  UPDATE_TOO_FEW,
} from './history-applies.js'
import { clearLargeValues } from './large-values.js'
import { reverseUpsert } from './upsert-order.js'
import { acknowledgeWaitingWrites, keepUnreplicatedWrites } from './wrong-elections.js'
import { sendSnapshotOnce, stopAtDeletedRow } from './wrong-snapshots.js'

const CREATE = 'CREATE TABLE t (a INTEGER, b INTEGER)'
const INSERT = 'INSERT INTO t VALUES (1, 1), (2, 2), (3, 3)'
export const FORCE_SNAPSHOT = 'SET VARIABLE v = 1;'.repeat(COMPACTION_AFTER)
export const REBUILD: readonly ExampleFault[] = [
  { fault: 'kill', node: 'n2' },
  { fault: 'wipe', node: 'n2' },
  { fault: 'start', node: 'n2' },
]

/**
 * These were chosen by a fixed rule, without knowledge of the generators, workloads and oracles. The
 * generators have since been tuned on them, so a new measurement is not blind.
 */
export const BLIND_MISTAKES: readonly Mistake[] = [
  {
    name: 'upsert-order-differs',
    source: 'https://github.com/StarRocks/starrocks/issues/6230',
    example: [
      [
        'CREATE TABLE t (a INTEGER PRIMARY KEY, b INTEGER)',
        'INSERT OR REPLACE INTO t SELECT 1, 1 UNION ALL SELECT 1, 2',
      ],
    ],
    apply: reverseUpsert,
  },
  {
    name: 'added-key-unnoticed',
    source: 'https://github.com/PostHog/posthog/pull/86510',
    example: [
      [CREATE, INSERT, 'ALTER TABLE t ADD PRIMARY KEY (a)', 'UPDATE t SET b = 0 WHERE a = 1'],
    ],
    apply: MISS_ADDED_KEY,
  },
  {
    name: 'delete-uses-original-name',
    source: 'https://github.com/ClickHouse/ClickHouse/issues/1752',
    example: [
      [
        CREATE,
        INSERT,
        'ALTER TABLE t RENAME TO u',
        CREATE,
        'INSERT INTO t FROM u',
        'DELETE FROM u WHERE a = 1',
      ],
    ],
    apply: DELETE_BY_ORIGINAL_NAME,
  },
  {
    name: 'update-after-delete-incomplete',
    source: 'https://github.com/MonetDB/MonetDB/issues/7267',
    example: [[CREATE, INSERT, 'DELETE FROM t WHERE a = 1', 'UPDATE t SET b = 0']],
    apply: UPDATE_TOO_FEW,
  },
  {
    name: 'added-column-stops-table',
    source: 'https://github.com/bersler/OpenLogReplicator/issues/1',
    example: [['CREATE TABLE t (a INTEGER)', 'ALTER TABLE t ADD b INTEGER', INSERT]],
    apply: IGNORE_WIDENED_TABLE,
  },
  {
    name: 'unchanged-large-value-null',
    source: 'https://github.com/2ndQuadrant/pglogical/issues/8',
    example: [
      [
        'CREATE TABLE t (a INTEGER PRIMARY KEY, b INTEGER, c INTEGER[] NOT NULL)',
        'INSERT INTO t VALUES (1, 1, range(1000))',
        'UPDATE t SET b = 2',
      ],
    ],
    apply: clearLargeValues,
  },
  {
    name: 'deposed-leader-acknowledges',
    source: 'https://github.com/kurrent-io/KurrentDB/issues/3472',
    example: [
      [
        CREATE,
        { fault: 'pause', node: 'n1' },
        { background: INSERT, node: 'n1' },
        { background: INSERT, node: 'n2' },
        { fault: 'continue', node: 'n1' },
      ],
    ],
    rowCount: 6,
    createProtocol: acknowledgeWaitingWrites,
  },
  {
    name: 'old-leader-keeps-unreplicated',
    source: 'https://github.com/atomix/copycat/issues/265',
    example: [
      [
        CREATE,
        { background: 'INSERT INTO t SELECT 1, sleep_ms(2000)', node: 'n1' },
        { fault: 'kill', node: 'n1' },
        { fault: 'start', node: 'n1' },
      ],
    ],
    createProtocol: keepUnreplicatedWrites,
  },
  {
    name: 'restore-stops-at-deleted-row',
    source: 'https://github.com/nats-io/nats-streaming-server/issues/834',
    example: [[CREATE, INSERT, FORCE_SNAPSHOT, 'DELETE FROM t WHERE a = 1', ...REBUILD]],
    createProtocol: stopAtDeletedRow,
  },
  {
    name: 'snapshot-sent-once',
    source: 'https://github.com/atomix/atomix/pull/1027',
    example: [
      [
        CREATE,
        INSERT,
        FORCE_SNAPSHOT,
        ...REBUILD,
        ...REBUILD,
        'CREATE TABLE IF NOT EXISTS t (a INTEGER)',
      ],
    ],
    createProtocol: sendSnapshotOnce,
  },
]
