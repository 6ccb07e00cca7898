import {
  appendFileSync,
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  renameSync,
  rmSync,
} from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { assert, UsageError } from '../core/errors.js'
import { formatCommand } from '../core/launcher.js'
import { explainWriteError, writeOrThrowUsageError } from '../core/write-errors.js'
import { EVENT_VERSION, type EventBody, eventSchema, type RunEvent } from './events.js'
import { excerptEvent, excerptStoredCases, storeLongTexts } from './long-texts.js'
import { type Masker, maskDeep } from './mask.js'

export const EVENTS_FILE = 'events.ndjson'

export interface EventLogOptions {
  readonly out: string
  readonly name: string
  /** A few characters that distinguish two runs of the same name and second. */
  readonly id: string
  /** Milliseconds since the epoch. */
  readonly now: () => number
  readonly mask: Masker
  /** Takes the first failed write, which is otherwise thrown. Later events reach only the listeners. */
  readonly onFailure?: (error: UsageError) => void
}

/** A run's event log, with one JSON line per event. The caller must close it. */
export class EventLog {
  #seq = 0
  #closed = false
  #hasFailed = false
  readonly #listeners: ((event: RunEvent) => void)[] = []

  private constructor(
    readonly folder: string,
    readonly startedAtMs: number,
    private readonly descriptor: number,
    private readonly options: EventLogOptions,
  ) {}

  /** Creates the run's folder and an empty log. If that fails, throws UsageError and removes what it has created. */
  static open(options: EventLogOptions): EventLog {
    const startedAtMs = options.now()
    const out = resolve(options.out)
    const folder = join(out, buildRunFolderName(options, startedAtMs))
    const descriptor = openInNewFolder(out, folder)
    return new EventLog(folder, startedAtMs, descriptor, options)
  }

  /**
   * Reopens a run's log to resume the run, keeping only these events. The downtime does not count
   * as elapsed time.
   */
  static reopen(folder: string, events: readonly RunEvent[], options: EventLogOptions): EventLog {
    const file = join(folder, EVENTS_FILE)
    const next = 'make the folder writable, and try again'
    const descriptor = writeOrThrowUsageError(`the event log in ${folder}`, next, () => {
      const draft = openSync(`${file}.tmp`, 'w')
      for (const event of events) appendFileSync(draft, formatLine(event))
      fsyncSync(draft)
      renameSync(`${file}.tmp`, file)
      return draft
    })
    const log = new EventLog(folder, options.now() - (events.at(-1)?.t ?? 0), descriptor, options)
    log.#seq = events.length
    return log
  }

  /** Calls `listener` with every event that is appended from now on, in order and with secrets masked. */
  subscribe(listener: (event: RunEvent) => void): void {
    this.#listeners.push(listener)
  }

  /** Writes one event and returns it as readers of the log will see it. */
  append(body: EventBody): RunEvent {
    assert(!this.#closed, 'an event was appended to a closed log')
    const t = Math.max(0, Math.round(this.options.now() - this.startedAtMs))
    const event = { v: EVENT_VERSION, seq: this.#seq, t, ...body }
    const masked = maskDeep(event, this.options.mask) as RunEvent
    const mustSync =
      body.type.startsWith('finding-') || body.type === 'run-finished' || 'fault' in body
    const stored = this.#write(masked, mustSync)
    this.#seq += 1
    const written = eventSchema.parse(JSON.parse(JSON.stringify(stored)))
    for (const listener of this.#listeners) listener(written)
    return written
  }

  #write(event: RunEvent, shouldSync: boolean): RunEvent {
    // Readers ignore a partial line only at the end, so nothing may follow it.
    if (this.#hasFailed) return excerptEvent(event)
    const next = `free up disk space; to see the findings so far: ${formatCommand('report', this.folder)}`
    try {
      return writeOrThrowUsageError(`the event log in ${this.folder}`, next, () => {
        const stored = storeLongTexts(event, this.folder)
        appendFileSync(this.descriptor, formatLine(stored))
        if (shouldSync) fsyncSync(this.descriptor)
        return stored
      })
    } catch (error) {
      if (!(error instanceof UsageError && this.options.onFailure)) throw error
      this.#hasFailed = true
      this.options.onFailure(error)
      return excerptEvent(event)
    }
  }

  close(): void {
    if (this.#closed) return
    this.#closed = true
    closeSync(this.descriptor)
  }
}

function formatLine(event: RunEvent): string {
  return `${JSON.stringify(excerptStoredCases(event))}\n`
}

/** Example: `2026-11-22T102407Z-nightly-a1b2`. Such names sort by time and are valid file names on every system. */
function buildRunFolderName({ name, id }: EventLogOptions, startedAtMs: number): string {
  const time = new Date(startedAtMs)
    .toISOString()
    .replace(/\.\d+Z$/, 'Z')
    .replaceAll(':', '')
  const safe = (text: string) => text.replace(/[^A-Za-z0-9_.-]+/g, '-').slice(0, 60)
  return `${time}-${safe(name)}-${safe(id)}`
}

function openInNewFolder(out: string, folder: string): number {
  let made: string | undefined
  try {
    made = makeFolders(out)
    mkdirSync(folder)
    made ??= folder
    return openSync(join(folder, EVENTS_FILE), 'ax')
  } catch (error) {
    if (made !== undefined) rmSync(made, { recursive: true, force: true })
    const next = 'choose a different folder with --out'
    throw explainWriteError(`the report folder ${folder}`, next, error)
  }
}

/**
 * Creates missing folders and returns the topmost one created. Node's recursive mkdir hangs if
 * mkdir fails with ENOENT, as in /proc.
 */
function makeFolders(folder: string): string | undefined {
  if (existsSync(folder)) return undefined
  const above = makeFolders(dirname(folder))
  try {
    mkdirSync(folder)
  } catch (error) {
    if (above !== undefined) rmSync(above, { recursive: true, force: true })
    throw error
  }
  return above ?? folder
}
