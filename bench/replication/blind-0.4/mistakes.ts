import { FORCE_SNAPSHOT, REBUILD } from '../blind/mistakes.js'
import type { ExampleFault, Mistake } from '../mistake.js'
import { countingActs } from './acts.js'
import { acceptPartialCopy, failCopyUnderLoad } from './disturbed-copies.js'
import { overtakeWaitingWrites } from './overtaking-writes.js'
import { stallAfterFailedDdl } from './stalled-applier.js'
import { clearGeometries, failUpdates, logClockReads } from './statement-applies.js'
import { applyFirstKindOnly, loseReferencingRows } from './transaction-applies.js'
import { deleteRowsAfterSnapshot, emptyNewLeader, ignoreSnapshots } from './wrong-restores.js'

const CREATE = 'CREATE TABLE t (a INTEGER PRIMARY KEY, b INTEGER)'
const INSERT = 'INSERT INTO t VALUES (1, 1), (2, 2)'
const BEGIN_REBUILD: readonly ExampleFault[] = [
  { fault: 'kill', node: 'n2' },
  { fault: 'wipe', node: 'n2' },
  { fault: 'start', node: 'n2', overlaps: true },
]

/** These were chosen by a fixed rule for version 0.4, without knowledge of the generators, workloads and oracles. */
export const BLIND_0_4_MISTAKES: readonly Mistake[] = [
  countingActs((act) => ({
    name: 'empty-write-after-failed-ddl',
    source: 'https://github.com/percona/percona-xtradb-cluster/pull/2269',
    example: [
      [
        CREATE,
        // Only a background statement may fail.
        { background: 'DROP TABLE missing', node: 'n1', isAwaited: true },
        'DELETE FROM t',
        INSERT,
      ],
    ],
    apply: (replicated) => stallAfterFailedDdl(replicated, act),
  })),
  countingActs((act) => ({
    name: 'insert-or-delete-lost',
    source: 'https://github.com/Mimetis/Dotmim.Sync/issues/710',
    example: [
      [
        CREATE,
        INSERT,
        'BEGIN',
        'DELETE FROM t WHERE a = 1',
        'INSERT INTO t VALUES (3, 3)',
        'COMMIT',
      ],
    ],
    apply: (replicated) => applyFirstKindOnly(replicated, act),
  })),
  countingActs((act) => ({
    name: 'write-overtakes-write',
    source: 'https://github.com/tarantool/tarantool/issues/3568',
    // Concurrent clients suffice. The pause makes it certain that the first write is still waiting.
    example: [
      [
        CREATE,
        INSERT,
        { fault: 'pause', node: 'n3' },
        'SET VARIABLE v = 1',
        'UPDATE t SET b = 3',
        { background: 'UPDATE t SET b = 4', node: 'n2', isAwaited: true },
        { fault: 'continue', node: 'n3' },
      ],
    ],
    createProtocol: (cluster) => overtakeWaitingWrites(cluster, act),
    needsOnlyLoad: true,
  })),
  countingActs((act) => ({
    name: 'geometry-becomes-null',
    source: 'https://github.com/airbytehq/airbyte/issues/79109',
    example: [
      ['CREATE TABLE t (a INTEGER, b GEOMETRY)', "INSERT INTO t VALUES (1, 'POINT (1 2)')"],
    ],
    apply: (replicated) => clearGeometries(replicated, act),
  })),
  countingActs((act) => ({
    name: 'referencing-row-comes-first',
    source: 'https://github.com/rubyrep/rubyrep/issues/45',
    example: [
      [
        'CREATE TABLE parent (a INTEGER PRIMARY KEY, b INTEGER)',
        'CREATE TABLE t (a INTEGER REFERENCES parent (a))',
        'BEGIN',
        'INSERT INTO parent VALUES (1, 1)',
        'INSERT INTO t VALUES (1)',
        'UPDATE parent SET b = 2',
        'COMMIT',
      ],
    ],
    apply: (replicated) => loseReferencingRows(replicated, act),
  })),
  countingActs((act) => ({
    name: 'clock-read-on-each-node',
    source: 'https://github.com/rqlite/rqlite/issues/536',
    example: [['CREATE TABLE t (a TIMESTAMPTZ)', 'INSERT INTO t VALUES (now());'.repeat(5)]],
    logsVolatile: (sql) => logClockReads(sql, act),
  })),
  countingActs((act) => ({
    name: 'update-fails-on-replica',
    source: 'https://github.com/MonetDB/MonetDB/issues/6852',
    example: [[CREATE, INSERT, 'UPDATE t SET b = 3']],
    apply: (replicated) => failUpdates(replicated, act),
  })),
  countingActs((act) => ({
    name: 'restart-deletes-recent-rows',
    source: 'https://github.com/ProxySQL/orchestrator/pull/124',
    example: [
      [
        CREATE,
        FORCE_SNAPSHOT,
        INSERT,
        { fault: 'drain', node: 'n1' },
        { fault: 'start', node: 'n1' },
      ],
    ],
    createProtocol: (cluster) => deleteRowsAfterSnapshot(cluster, act),
  })),
  countingActs((act) => ({
    name: 'partial-copy-accepted',
    source: 'https://github.com/tarantool/tarantool/pull/12318',
    example: [
      [
        CREATE,
        FORCE_SNAPSHOT,
        INSERT,
        ...BEGIN_REBUILD,
        { fault: 'kill', node: 'n1' },
        { fault: 'start', node: 'n1' },
      ],
    ],
    createProtocol: (cluster) => acceptPartialCopy(cluster, act),
  })),
  countingActs((act) => ({
    name: 'new-leader-is-empty',
    source: 'https://github.com/RedisLabs/redisraft/issues/14',
    example: [[CREATE, INSERT, { fault: 'pause', node: 'n1' }, { fault: 'continue', node: 'n1' }]],
    onChange: (change, node) => emptyNewLeader(change, node, act),
  })),
  countingActs((act) => ({
    name: 'snapshot-not-installed',
    source: 'https://github.com/huton-io/huton/issues/4',
    example: [
      [CREATE, INSERT, FORCE_SNAPSHOT, ...REBUILD, 'CREATE TABLE IF NOT EXISTS t (a INTEGER)'],
    ],
    createProtocol: (cluster) => ignoreSnapshots(cluster, act),
  })),
  countingActs((act) => ({
    name: 'copy-fails-under-load',
    source: 'https://github.com/ArcadeData/arcadedb/issues/1286',
    example: [[CREATE, FORCE_SNAPSHOT, ...BEGIN_REBUILD, INSERT]],
    createProtocol: () => failCopyUnderLoad(act),
  })),
]
