import { createHash } from 'node:crypto'
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import type { Damage } from '../core/node-control.js'
import type { Snapshot } from './snapshot.js'

/** The state of a cluster before its first write. */
export const EMPTY_SNAPSHOT: Snapshot = { index: 0, databases: [], sessions: [], settings: [] }

/** DuckDB's blocks follow three headers of 4 KiB. */
const HEADER_BYTES = 12_288
const SECTOR_BYTES = 4_096

interface Manifest {
  readonly cluster: string
  readonly snapshot: Snapshot
  readonly checksum: string
  /** The position at which the node's log continues. A stale snapshot ends before it. */
  readonly logIndex: number
}

export interface SnapshotFiles {
  readonly snapshot: Snapshot
  /** Undefined for the empty snapshot. */
  readonly folder?: string
}

/** A stopped node's own snapshot. Only `corrupt` creates one, and the node's next start validates it. */
export class StoredSnapshot {
  private readonly folder: string
  private readonly file: string

  constructor(
    nodeDirectory: string,
    private readonly cluster: string,
  ) {
    this.folder = join(nodeDirectory, 'snapshot')
    this.file = join(this.folder, 'manifest.json')
  }

  get exists(): boolean {
    return existsSync(this.file)
  }

  writeDamaged({ snapshot, folder }: SnapshotFiles, damage: Damage, logIndex: number): void {
    this.remove()
    mkdirSync(this.folder, { recursive: true })
    if (folder) cpSync(folder, this.folder, { recursive: true })
    const cluster = damage === 'foreign-snapshot' ? 'another cluster' : this.cluster
    const manifest: Manifest = { cluster, snapshot, logIndex, checksum: this.computeChecksum() }
    writeFileSync(this.file, JSON.stringify(manifest))
    for (const file of this.listDatabaseFiles())
      writeFileSync(file, damageBytes(readFileSync(file), damage))
  }

  /** Returns why the node must not start. A stale snapshot is safe to discard, because the cluster has the rest. */
  whyUnusable(): string | undefined {
    const { cluster, checksum } = this.readManifest()
    if (cluster !== this.cluster) return 'its snapshot belongs to another cluster'
    return checksum === this.computeChecksum() ? undefined : 'its snapshot has a wrong checksum'
  }

  /** With the damaged-snapshot-served mutant: assumes that the files hold everything before the node's log. */
  readUnvalidated(): Required<SnapshotFiles> {
    const { snapshot, logIndex } = this.readManifest()
    return { snapshot: { ...snapshot, index: logIndex }, folder: this.folder }
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true })
  }

  private readManifest(): Manifest {
    return JSON.parse(readFileSync(this.file, 'utf8')) as Manifest
  }

  private listDatabaseFiles(): readonly string[] {
    const names = readdirSync(this.folder).filter((name) => name.endsWith('.duckdb'))
    return names.sort().map((name) => join(this.folder, name))
  }

  private computeChecksum(): string {
    const hash = createHash('sha256')
    for (const file of this.listDatabaseFiles()) hash.update(readFileSync(file))
    return hash.digest('hex')
  }
}

function damageBytes(bytes: Buffer, damage: Damage): Buffer {
  if (damage === 'truncated-snapshot') return bytes.subarray(0, bytes.length / 2)
  if (damage !== 'corrupt-snapshot') return bytes
  // An empty database has only headers.
  const first = bytes.length > HEADER_BYTES ? HEADER_BYTES : 0
  for (let at = first; at < bytes.length; at += SECTOR_BYTES)
    bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at)
  return bytes
}
