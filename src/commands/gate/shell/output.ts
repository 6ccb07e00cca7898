import type { Masker } from '../../../report/mask.js'
import { pluralize } from '../../../report/numbers.js'
import { MASK_LOOKAHEAD, maskAndClip } from './secrets.js'

const LINE_LENGTH_MAX = 4_000
const HEAD_LENGTH_MAX = 16_000
const TAIL_LENGTH_MAX = 48_000

/**
 * Masks a command's output and keeps its start and end, in bounded memory. It handles whole lines,
 * because a secret may arrive in two chunks.
 */
export class OutputCapture {
  private partialLine = ''
  private endedWithReturn = false
  private head = ''
  private tail: string[] = []
  private tailLength = 0
  private omittedLines = 0

  constructor(
    private readonly mask: Masker,
    private readonly onOutput: (text: string) => void,
  ) {}

  write(chunk: string): void {
    const text = this.endedWithReturn ? chunk.replace(/^\n/, '') : chunk
    this.endedWithReturn = chunk.endsWith('\r')
    const lines = (this.partialLine + text).split(/\r\n?|\n/)
    this.partialLine = (lines.pop() ?? '').slice(0, LINE_LENGTH_MAX + MASK_LOOKAHEAD)
    this.append(lines)
  }

  /** Flushes the last line, and returns the text to store. */
  finish(): string {
    if (this.partialLine !== '') this.append([this.partialLine])
    this.partialLine = ''
    const gap = this.omittedLines > 0 ? `… ${pluralize(this.omittedLines, 'line')} omitted …\n` : ''
    return this.head + gap + this.tail.join('')
  }

  private append(lines: readonly string[]): void {
    if (lines.length === 0) return
    const masked = lines.map((line) => `${maskAndClip(line, LINE_LENGTH_MAX, this.mask)}\n`)
    this.onOutput(masked.join(''))
    for (const line of masked) {
      if (this.tail.length === 0 && this.head.length + line.length <= HEAD_LENGTH_MAX)
        this.head += line
      else {
        this.tail.push(line)
        this.tailLength += line.length
      }
    }
    let dropped = 0
    while (this.tailLength > TAIL_LENGTH_MAX) this.tailLength -= this.tail[dropped++]?.length ?? 0
    this.tail.splice(0, dropped)
    this.omittedLines += dropped
  }
}
