import { createHash } from 'node:crypto'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Damage } from '../core/node-control.js'
import type { Entry } from './entry.js'
import { markEntrySkipped } from './wrong-entries.js'

/** The first line of the file. Each further line is a log entry. */
interface Header {
  readonly cluster: string
  readonly count: number
  readonly checksum: string
}

/** A stopped node's copy of the log. Only `corrupt` creates one, and the node's next start validates it. */
export class StoredLog {
  private readonly file: string

  constructor(
    nodeDirectory: string,
    private readonly cluster: string,
  ) {
    this.file = join(nodeDirectory, 'log.ndjson')
  }

  get exists(): boolean {
    return existsSync(this.file)
  }

  writeDamaged(entries: readonly Entry[], damage: Damage): void {
    const all = entries.map((entry) => JSON.stringify(entry))
    const half = all.slice(0, Math.floor(all.length / 2))
    const files: Partial<Record<Damage, readonly string[]>> = {
      'corrupt-log': [formatHeader(this.cluster, all), ...all.map(changeLastDigit)],
      'truncated-log': [formatHeader(this.cluster, all), ...half],
      'stale-log': [formatHeader(this.cluster, half), ...half],
      'foreign-log': [formatHeader('another cluster', [])],
    }
    const lines = files[damage]
    if (!lines) throw new Error(`the lab does not support the damage ${damage}`)
    writeFileSync(this.file, lines.join('\n'))
  }

  /** Returns why the node must not start. A log that is only too short is safe, because the cluster has the rest. */
  whyUnusable(): string | undefined {
    const { header, lines } = this.read()
    if (header.cluster !== this.cluster) return 'its log belongs to another cluster'
    const isAltered = lines.length === header.count && computeChecksum(lines) !== header.checksum
    return isAltered ? 'its log has a wrong checksum' : undefined
  }

  /** With the damaged-log-served mutant: takes the file for the whole log, and skips what it lacks. */
  readUnvalidated(entries: readonly Entry[]): Entry[] {
    const { lines } = this.read()
    return entries.map((entry, at) => {
      const line = lines[at]
      return line === undefined ? markEntrySkipped(entry) : (JSON.parse(line) as Entry)
    })
  }

  remove(): void {
    rmSync(this.file)
  }

  private read(): { readonly header: Header; readonly lines: readonly string[] } {
    const [first = '', ...lines] = readFileSync(this.file, 'utf8').split('\n')
    return { header: JSON.parse(first) as Header, lines }
  }
}

function formatHeader(cluster: string, lines: readonly string[]): string {
  const header: Header = { cluster, count: lines.length, checksum: computeChecksum(lines) }
  return JSON.stringify(header)
}

function computeChecksum(lines: readonly string[]): string {
  return createHash('sha256').update(lines.join('\n')).digest('hex')
}

/** Flips a bit in each digit that ends a parenthesis, as in `VALUES (7, 4)`, and adds a byte so that every line changes. The line stays valid JSON. */
function changeLastDigit(line: string): string {
  return `${line} `.replaceAll(/[0-9](?=\))/g, (digit) => String(Number(digit) ^ 1))
}
