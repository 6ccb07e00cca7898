import { isUtf8 } from 'node:buffer'
import type { CopyData } from '../../../core/statement.js'
import type { LoggedText, TraceLog } from './trace-log.js'

/** A COPY with more data is not recorded: a case of that size could not be replayed. */
const COPY_BYTES_MAX = 64 << 20

export class CopyRecorder {
  private copy: { readonly text: LoggedText; readonly data: CopiedData } | undefined
  /** Whether the server is waiting for COPY data. It ignores any Sync until the data ends. */
  isUnderWay = false

  constructor(
    private readonly log: TraceLog,
    private readonly session: string,
  ) {}

  begin(text: LoggedText | undefined, format: 'text' | 'binary'): void {
    this.end()
    this.isUnderWay = true
    if (text) this.copy = { text, data: new CopiedData(format) }
  }

  push(bytes: Buffer): void {
    const { copy } = this
    if (!copy) return
    this.write(copy.text, copy.data.push(bytes))
    if (copy.data.total > COPY_BYTES_MAX) this.skip(`copies more than ${COPY_BYTES_MAX >> 20} MiB`)
  }

  breakOff(): void {
    this.skip('is a COPY that the client broke off')
    this.end()
  }

  end(): void {
    const { copy } = this
    this.isUnderWay = false
    this.copy = undefined
    if (copy) this.write(copy.text, copy.data.rest())
  }

  private skip(why: string): void {
    if (this.copy) this.log.more(this.session, this.copy.text, { left_out: why })
    this.copy = undefined
  }

  private write(text: LoggedText, pieces: readonly CopyData[]): void {
    for (const copy of pieces) this.log.more(this.session, text, { copy })
  }
}

/** The maximum amount of COPY data in one trace line. */
const PIECE_BYTES = 64 << 10
/** The lookahead needed to find a character boundary. */
const CHARACTER_BYTES_MAX = 4

/** Splits the data of one COPY FROM STDIN into chunks that do not depend on its message boundaries. */
class CopiedData {
  private readonly waiting: Buffer[] = []
  private size = 0
  total = 0

  constructor(private readonly format: 'text' | 'binary') {}

  push(bytes: Buffer): readonly CopyData[] {
    this.waiting.push(bytes)
    this.size += bytes.length
    this.total += bytes.length
    const least = PIECE_BYTES + CHARACTER_BYTES_MAX
    return this.size < least ? [] : this.take(least)
  }

  rest(): readonly CopyData[] {
    return this.take(1)
  }

  private take(least: number): readonly CopyData[] {
    let all = Buffer.concat(this.waiting)
    const pieces: CopyData[] = []
    while (all.length >= least) {
      const end = this.format === 'text' ? findUtf8Boundary(all, PIECE_BYTES) : PIECE_BYTES
      pieces.push(this.piece(all.subarray(0, end)))
      all = all.subarray(end)
    }
    this.waiting.splice(0, this.waiting.length, all)
    this.size = all.length
    return pieces
  }

  private piece(bytes: Buffer): CopyData {
    const isText = this.format === 'text' && isUtf8(bytes)
    return isText ? { text: bytes.toString('utf8') } : { hex: bytes.toString('hex') }
  }
}

/** Finds the last UTF-8 character boundary at or before `limit`. */
function findUtf8Boundary(bytes: Buffer, limit: number): number {
  if (bytes.length <= limit) return bytes.length
  let end = limit
  while (end > limit - CHARACTER_BYTES_MAX && ((bytes[end] ?? 0) & 0xc0) === 0x80) end -= 1
  return end
}
