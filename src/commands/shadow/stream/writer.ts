import { readdirSync } from 'node:fs'
import { type FileHandle, open } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import {
  createSpoolPartCipher,
  encodeEventHeader,
  getSpoolPartPath,
  type TrafficEvent,
  type TrafficKind,
  type TrafficSpool,
} from './format.js'

const PART_BYTES_MAX = 16 << 20
/** The spool is split into at least this many files, so that the reader can free space before it is full. */
const PARTS_MIN = 4
const RECOUNT_EVERY_US = 100_000
/** The maximum amount buffered in memory while the disk is slow. */
const MEMORY_BYTES_MAX = 64 << 20
/**
 * Events within this window are written together, because a write takes longer than forwarding a
 * statement.
 */
const BATCH_MS = 20
const NOTHING = Buffer.alloc(0)

export interface TrafficWriterOptions {
  readonly place: TrafficSpool
  /** The maximum size of unread traffic on disk. */
  readonly bytesMax: number
  readonly nowUs: () => number
  /** Called on the first write error, after which nothing is written. */
  readonly onFailure: (error: unknown) => void
}

/** Writes session events to the spool in the background. It never blocks the forwarding. */
export class TrafficWriter {
  private waiting: Buffer[] = []
  private memoryBytes = 0
  private parts = 0
  private countedUs = 0
  private readonly partBytesMax: number
  private part = 0
  private partBytes = 0
  private file: FileHandle | undefined
  private cipher: ReturnType<typeof createSpoolPartCipher> | undefined
  private writing: Promise<void> | undefined
  private isBroken = false
  private isClosed = false

  constructor(private readonly options: TrafficWriterOptions) {
    this.partBytesMax = Math.min(PART_BYTES_MAX, options.bytesMax / PARTS_MIN)
  }

  /** Whether sessions must be skipped until the reader has caught up. */
  get isFull(): boolean {
    const { nowUs, bytesMax } = this.options
    const isDiskFull = () => this.parts * this.partBytesMax >= bytesMax
    if (isDiskFull() && nowUs() - this.countedUs > RECOUNT_EVERY_US) this.countParts()
    return this.isBroken || this.memoryBytes > MEMORY_BYTES_MAX || isDiskFull()
  }

  add(kind: TrafficKind, session: number, bytes: Buffer = NOTHING): void {
    if (this.isBroken || this.isClosed) return
    const event: TrafficEvent = { kind, session, us: this.options.nowUs(), bytes }
    this.waiting.push(encodeEventHeader(event), bytes)
    this.memoryBytes += bytes.length
    this.writing ??= pause(BATCH_MS).then(() => this.write())
  }

  /** Resolves when all events added so far are written. */
  async written(): Promise<void> {
    while (this.writing) await this.writing
  }

  /** Flushes and closes the spool. Later events are dropped. */
  async close(): Promise<void> {
    this.isClosed = true
    await this.written()
    await this.file?.close()
    this.file = undefined
  }

  private async write(): Promise<void> {
    try {
      while (this.waiting.length > 0) {
        const bytes = Buffer.concat(this.waiting)
        this.waiting = []
        this.memoryBytes = 0
        if (!this.file || this.partBytes >= this.partBytesMax) await this.nextPart()
        await this.file?.appendFile(this.cipher?.update(bytes) ?? NOTHING)
        this.partBytes += bytes.length
      }
    } catch (error) {
      this.isBroken = true
      this.waiting = []
      this.options.onFailure(error)
    }
    this.writing = undefined
  }

  private async nextPart(): Promise<void> {
    const { place } = this.options
    await this.file?.close()
    this.part += 1
    this.partBytes = 0
    this.cipher = createSpoolPartCipher(place, this.part)
    this.file = await open(getSpoolPartPath(place, this.part), 'wx', 0o600)
    this.countParts()
  }

  /** Counts the files on disk, because the reader deletes those it has read. */
  private countParts(): void {
    const { place, nowUs } = this.options
    this.parts = readdirSync(place.folder).length
    this.countedUs = nowUs()
  }
}
