import { defineClusterMutant, defineFollowerMutant } from './cluster-fault.js'
import { CHANGES_ROWS } from './shapes.js'

/**
 * Replication mutants. The intervals are prime, so that they do not always hit the same statement
 * of a workload.
 */
export const REPLICATION = {
  'entry-skipped': defineFollowerMutant('one follower occasionally skips a log entry', {
    statements: CHANGES_ROWS,
    every: 17,
    times: 0,
  }),
  'entry-applied-twice': defineFollowerMutant('a follower occasionally applies a log entry twice', {
    statements: /^\s*(?:insert|update)\b/i,
    every: 11,
    times: 2,
  }),
  'nothing-replicated': defineClusterMutant(
    'each node executes only the statements of its own clients',
    { kind: 'executes', node: 'every', statements: /./, every: 1, times: 0 },
  ),
  'follower-stops-applying': defineClusterMutant(
    'one follower applies no more writes after an ADD COLUMN, until it restarts',
    { kind: 'stops', node: 'follower', statements: /^\s*alter\s+table\b.*\badd\s+column\b/is },
  ),
  'use-not-replicated': defineClusterMutant(
    "the other nodes execute a session's writes without its USE or search path",
    {
      kind: 'executes',
      node: 'every',
      statements: /^\s*(?:use|set\s+search_path)\b/i,
      every: 1,
      times: 0,
    },
  ),
  'forwarded-write-lost': defineClusterMutant(
    'one follower acknowledges row changes that never reach the other nodes',
    { kind: 'keeps-writes', node: 'follower' },
  ),
  'volatile-per-node': defineClusterMutant(
    'each node evaluates now(), random() and uuid() by itself',
    { kind: 'logs-volatile' },
  ),
  'stale-own-read': defineClusterMutant(
    "a follower serves a read without waiting for the session's own write",
    { kind: 'reads-early', node: 'follower' },
  ),
}

/** Mutants that only take effect after a node has failed. */
export const RECOVERY = {
  'writes-lost-with-leader': defineClusterMutant(
    'a write is acknowledged before the followers have it, and lost when the leader is killed',
    { kind: 'ends', writes: 'lost' },
  ),
  'last-writes-repeated': defineClusterMutant(
    'when a node is killed, the last UPDATEs of its clients are applied again',
    { kind: 'ends', writes: 'repeated' },
  ),
  'restart-loses-changes': defineClusterMutant(
    'a restarted node lacks the last changes of the log',
    {
      kind: 'starts',
      where: 'anywhere',
      statements: CHANGES_ROWS,
      last: 200,
      times: 0,
    },
  ),
  'restart-repeats-changes': defineClusterMutant(
    'a restarted node executes the last changes of the log twice',
    { kind: 'starts', where: 'anywhere', statements: CHANGES_ROWS, last: 200, times: 2 },
  ),
  'restart-keeps-rolled-back': defineClusterMutant(
    'a restarted node keeps parts of rolled-back transactions',
    { kind: 'starts', where: 'anywhere', statements: /^\s*begin\b/i, last: 50, times: 0 },
  ),
  'rebuilt-node-incomplete': defineClusterMutant(
    'a node whose files were deleted is rebuilt without the last changes',
    { kind: 'starts', where: 'wiped', statements: CHANGES_ROWS, last: 50, times: 0 },
  ),
  'log-end-lost': defineClusterMutant(
    'after a majority of the nodes was down, the end of the log is lost',
    {
      kind: 'starts',
      where: 'no-majority',
      statements: CHANGES_ROWS,
      last: 50,
      times: 0,
    },
  ),
  'next-leader-reads-early': defineClusterMutant(
    'after a change of leader, the new one serves a read before it has every acknowledged write',
    { kind: 'reads-early', node: 'next-leader' },
  ),
  'next-leader-skips-entry': defineClusterMutant(
    'after a change of leader, the new one occasionally skips a log entry',
    { kind: 'executes', node: 'next-leader', statements: CHANGES_ROWS, every: 5, times: 0 },
  ),
  'returned-node-reads-early': defineClusterMutant(
    'a node that was paused or down serves a read before it has every acknowledged write',
    { kind: 'reads-early', node: 'returned' },
  ),
  'returned-node-skips-entry': defineClusterMutant(
    'a node that was paused or down skips some writes of the other nodes',
    { kind: 'executes', node: 'returned', statements: CHANGES_ROWS, every: 5, times: 0 },
  ),
  'slow-election': defineClusterMutant(
    'after the leader fails, writes are rejected for 40 seconds',
    {
      kind: 'elects-slowly',
      ms: 40_000,
    },
  ),
  'minority-acknowledges': defineClusterMutant(
    'a node acknowledges writes although most nodes are down',
    { kind: 'ignores-quorum' },
  ),
  'isolated-leader-writes': defineClusterMutant(
    'a leader that is cut off from the other nodes keeps acknowledging writes',
    { kind: 'writes-alone' },
  ),
  'mixed-versions-skip-entry': defineClusterMutant(
    'during a rolling upgrade, an upgraded node skips some writes of the other nodes',
    { kind: 'executes', node: 'upgraded', statements: CHANGES_ROWS, every: 2, times: 0 },
  ),
  'damaged-log-served': defineClusterMutant(
    'a node with a corrupt, truncated, stale or foreign log starts and serves wrong rows',
    { kind: 'trusts-storage', file: 'log' },
  ),
  'damaged-snapshot-served': defineClusterMutant(
    'a node with a corrupt, truncated, stale or foreign snapshot starts and serves what it could load',
    { kind: 'trusts-storage', file: 'snapshot' },
  ),
  'always-ready': defineClusterMutant('a node that is down or cut off reports that it is ready', {
    kind: 'always-ready',
  }),
  'isolated-leader-ready': defineClusterMutant(
    'a leader that is cut off keeps reporting that it is ready',
    { kind: 'leader-stays-ready' },
  ),
  'backup-misses-writes': defineClusterMutant('a backup lacks the last acknowledged changes', {
    kind: 'backs-up',
    statements: CHANGES_ROWS,
    last: 100,
    times: 0,
  }),
}
