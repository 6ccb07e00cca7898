import { mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Damage } from '../core/node-control.js'
import type { ClusterFault } from '../mutants/cluster-fault.js'
import type { NodeStart } from './calls.js'
import type { Entry } from './entry.js'
import type { Log } from './log.js'
import type { NodeProcess } from './node-process.js'
import { StoredLog } from './stored-log.js'
import { EMPTY_SNAPSHOT, type SnapshotFiles, StoredSnapshot } from './stored-snapshot.js'

/** What a starting node loads and replays. */
export interface Recovery extends Pick<NodeStart, 'snapshot' | 'unvalidatedFolder'> {
  readonly entries: Entry[]
}

/** Damages the files of a stopped node, and validates them when it starts. */
export class NodeStorage {
  private readonly log: StoredLog
  private readonly snapshot: StoredSnapshot

  constructor(
    directory: string,
    cluster: string,
    private readonly history: Log,
  ) {
    this.log = new StoredLog(directory, cluster)
    this.snapshot = new StoredSnapshot(directory, cluster)
  }

  async damage(damage: Damage, leader: NodeProcess | undefined): Promise<void> {
    const { entries, lastIndex } = this.history
    if (damage.endsWith('-log')) return this.log.writeDamaged(entries, damage)
    if (damage === 'corrupt-snapshot' || damage === 'truncated-snapshot')
      return this.damageCurrentSnapshot(damage, leader)
    const older = damage === 'stale-snapshot' ? this.findSharedSnapshot() : undefined
    const isOlder = older && older.snapshot.index < lastIndex
    this.snapshot.writeDamaged(isOlder ? older : { snapshot: EMPTY_SNAPSHOT }, damage, lastIndex)
  }

  /** Throws if the node's files are unusable. Otherwise the node starts from the cluster's, unless a mutant trusts its own. */
  recover(node: NodeProcess, fault: ClusterFault | undefined): Recovery {
    const { snapshot, entries } = this.history
    const trusted = fault?.kind === 'trusts-storage' ? fault.file : undefined
    if (trusted === 'log' && this.log.exists)
      return { snapshot, entries: this.log.readUnvalidated(entries) }
    if (trusted === 'snapshot' && this.snapshot.exists) {
      const own = this.snapshot.readUnvalidated()
      const later = entries.slice(own.snapshot.index - (snapshot?.index ?? 0))
      return { snapshot: own.snapshot, unvalidatedFolder: own.folder, entries: later }
    }
    for (const stored of [this.log, this.snapshot].filter(({ exists }) => exists)) {
      node.failure = stored.whyUnusable()
      if (node.failure) throw new Error(`${node.name} failed to start: ${node.failure}`)
      stored.remove()
    }
    return { snapshot, entries }
  }

  /** The cluster's last snapshot may predate the case, so the leader saves its current state if it can. */
  private async damageCurrentSnapshot(
    damage: Damage,
    leader: NodeProcess | undefined,
  ): Promise<void> {
    const folder = mkdtempSync(join(this.history.snapshots, 'copy-'))
    try {
      const snapshot = await leader?.ask('copyState', folder)
      const files = snapshot ? { snapshot, folder } : this.findSharedSnapshot()
      if (!files) throw new Error('the lab has no snapshot to damage, and cannot take one')
      this.snapshot.writeDamaged(files, damage, files.snapshot.index)
    } finally {
      rmSync(folder, { recursive: true, force: true })
    }
  }

  private findSharedSnapshot(): SnapshotFiles | undefined {
    const { snapshot, snapshots } = this.history
    return snapshot && { snapshot, folder: join(snapshots, String(snapshot.index)) }
  }
}
