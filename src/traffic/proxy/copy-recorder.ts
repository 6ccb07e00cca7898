import { isUtf8 } from 'node:buffer'
import type { CopyData } from '../../model/statement.js'
import type { LoggedText, TraceLog } from './trace-log.js'

/** A COPY with more data is not recorded: a case of that size could not be replayed. */
const COPY_BYTES_MAX = 64 << 20

export class CopyRecorder {
  private copy: { readonly text: LoggedText; readonly data: CopiedData } | undefined
  /** The server waits for data. Until it has all of it, it ignores each Sync. */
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
    if (copy.data.total > COPY_BYTES_MAX)
      this.leaveOut(`copies more than ${COPY_BYTES_MAX >> 20} MiB`)
  }

  breakOff(): void {
    this.leaveOut('is a COPY that the client broke off')
    this.end()
  }

  end(): void {
    const { copy } = this
    this.isUnderWay = false
    this.copy = undefined
    if (copy) this.write(copy.text, copy.data.rest())
  }

  private leaveOut(why: string): void {
    if (this.copy) this.log.more(this.session, this.copy.text, { left_out: why })
    this.copy = undefined
  }

  private write(text: LoggedText, pieces: readonly CopyData[]): void {
    for (const copy of pieces) this.log.more(this.session, text, { copy })
  }
}

/** A line of the trace holds at most so much of the data. */
const PIECE_BYTES = 64 << 10
/** The next bytes show whether a character ends there. */
const CHARACTER_BYTES_MAX = 4

/** The data of one COPY FROM STDIN, in pieces that do not depend on how it was split into messages. */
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
      const end = this.format === 'text' ? characterEnd(all, PIECE_BYTES) : PIECE_BYTES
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

/** The last end of a character of UTF-8 that is not behind `limit`. */
function characterEnd(bytes: Buffer, limit: number): number {
  if (bytes.length <= limit) return bytes.length
  let end = limit
  while (end > limit - CHARACTER_BYTES_MAX && ((bytes[end] ?? 0) & 0xc0) === 0x80) end -= 1
  return end
}
