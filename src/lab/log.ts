import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import type { Entry } from './entry.js'
import type { Snapshot } from './snapshot.js'

interface SavedLog {
  readonly snapshot?: Snapshot
  readonly entries: readonly Entry[]
}

/** The cluster's log: the latest snapshot and the entries after it. */
export class Log {
  snapshot: Snapshot | undefined
  entries: Entry[] = []
  /** The folder with the data of the snapshots. */
  readonly snapshots: string
  private readonly file: string

  /** Resumes the log saved in this folder, if there is one. */
  constructor(directory: string) {
    this.snapshots = join(directory, 'snapshots')
    this.file = join(directory, 'log.json')
    mkdirSync(this.snapshots, { recursive: true })
    if (!existsSync(this.file)) return
    const { snapshot, entries } = JSON.parse(readFileSync(this.file, 'utf8')) as SavedLog
    this.snapshot = snapshot
    this.entries = [...entries, { kind: 'close', sessions: '' }]
  }

  get lastIndex(): number {
    return (this.snapshot?.index ?? 0) + this.entries.length
  }

  /**
   * Truncates the log up to this snapshot. Ignores an outdated one, which a node may send if it was
   * paused while taking it.
   */
  beginAfter(snapshot: Snapshot): void {
    const count = snapshot.index - (this.snapshot?.index ?? 0)
    if (count <= 0) return
    this.entries.splice(0, count)
    this.snapshot = snapshot
    this.save()
    for (const name of readdirSync(this.snapshots))
      if (Number(name) < snapshot.index)
        rmSync(join(this.snapshots, name), { recursive: true, force: true })
  }

  /** Writes the snapshot and these entries to a folder, from which a new lab can start. */
  copyTo(directory: string, entries: Entry[]): void {
    const { snapshot } = this
    const copy = Object.assign(new Log(directory), { snapshot, entries })
    const name = String(snapshot?.index)
    if (snapshot)
      cpSync(join(this.snapshots, name), join(copy.snapshots, name), { recursive: true })
    copy.save()
  }

  save(): void {
    const { snapshot, entries, file } = this
    writeFileSync(`${file}.new`, JSON.stringify({ snapshot, entries } satisfies SavedLog))
    renameSync(`${file}.new`, file)
  }
}
