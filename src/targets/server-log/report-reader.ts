import { stripVTControlCharacters } from 'node:util'
import { clip } from '../../core/clip.js'
import type { ServerReport } from '../../core/server-report.js'
import { redactSecrets } from '../../sql/secrets.js'

interface ReportPattern {
  readonly kind: string
  /**
   * Matches the first line. The last group is the message. Optional named groups: `kind`, and
   * `file` for reports that may lack a stack.
   */
  readonly says: RegExp
  /** The report continues until an end marker. Other reports have at most a stack trace. */
  readonly hasEnd?: true
  /**
   * Include the message in the report's name even if there is a stack. Unset for panics, whose
   * message varies for the same stack.
   */
  readonly isNamed?: true
  /** Further lines that belong to this kind of report. */
  readonly continues?: RegExp
}

const REPORT_PATTERNS: readonly ReportPattern[] = [
  {
    kind: 'Sanitizer',
    says: /\b(?:ERROR|WARNING): (?<kind>\w+Sanitizer): (.+?)(?: on (?:unknown )?address .*| on 0x.*|: memory ranges .*| \(pid.*|$)/,
    hasEnd: true,
    isNamed: true,
  },
  { kind: 'data race in Go', says: /\bWARNING: DATA RACE()/, hasEnd: true },
  {
    kind: 'undefined behaviour',
    says: /(?<![^\s/])(?<file>[^\s/]+):\d+:\d+: runtime error: ([^:]+)/,
    isNamed: true,
  },
  {
    kind: 'panic in Rust',
    says: /\bpanicked at (?:'(?=.*', )(.+)', )?(?<file>[^\s/]+|\S*\/[^\s/]+):\d+:\d+/,
  },
  { kind: 'panic in Go', says: /(?:^|\s)(?:panic|fatal error): (.+)/ },
  {
    kind: 'failed assertion',
    says: /\b(?:Assertion failed: |Assertion [`']|TRAP: [\w ]+\(")(.+?)(?:' failed|"\), File|, function|$)/,
  },
  { kind: 'PANIC of PostgreSQL', says: /\bPANIC: +(.+)/ },
  { kind: 'internal error of DuckDB', says: /\bINTERNAL Error: (.+)/ },
  { kind: 'stack overflow in Rust', says: /\bthread '.*' (?:\(\d+\) )?has overflowed its stack()/ },
  { kind: 'allocation failure in Rust', says: /\bmemory allocation of \d+ bytes failed()$/ },
  {
    kind: 'heap corruption',
    says: /(?<!\S)((?:free|malloc|realloc|munmap_chunk|malloc_consolidate)\(\): (?:double|invalid|corrupt|unaligned|memory corr).*|double free or corruption.*|corrupted (?:size vs\.|double-linked list).*)/,
  },
  {
    kind: 'signal in Go',
    says: /(?<!\S)(SIG(?:SEGV|BUS|ILL|FPE|ABRT)): [a-z -]+$/,
    isNamed: true,
    continues: /^PC=0x|^signal arrived /,
  },
  {
    kind: 'termination in C++',
    says: /\bterminate called (?:after throwing an instance of )?(.+)/,
  },
  // Signal 6 follows a PANIC or assertion that has its own report, and signal 9 comes from outside.
  { kind: 'crash of PostgreSQL', says: /\bwas terminated by signal (?:4|7|8|10|11): ([\w -]+)/ },
]

/** What `docker compose logs`, `kubectl logs --prefix` and their `--timestamps` put before each line. */
const PREFIX = /^(?:[\w.-]+ +\|(?: |$)|\[pod\/\S+\](?: |$))?(?:\d{4}-\d\d-\d\dT[\d:.]+Z(?: |$))?/

const END = /\bSUMMARY: |^=+$/
const FRAMES = [
  /^\s*#\d+ +(?:0x[\da-f]+ in )?(.+)/, // sanitizers
  /^\s+\d+: +(?:0x[\da-f]+ - )?(.+)/, // Rust
  /^ {0,2}([\w./-]+\.[^\s(]*(?:\(\*?\w+\)[^\s(]*)?)\(.*\)$/, // Go
]
/** `RUST_BACKTRACE=full` adds hashes that change with each build. */
const RUST_HASH = /::h[\da-f]{16}\b|\[[\da-f]{8,16}\]/g
/** A line with the source location of the preceding frame. */
const SOURCE_LOCATION = /^\s+(?:at )?\S+:\d+/
/** Other lines that continue a report without an end marker. */
const INSIDE = /^\s*$|^\s|^goroutine |^stack backtrace:|^note: |^\[signal /
/** Runtime frames, which only detect a bug or start the program. */
const RUNTIME =
  /sanitizer|san\.so|interceptor_|compiler-rt|operator (?:new|delete)|\/c\+\+\/|sysdeps|\/csu\/|^_start|^<null>|^_*rust|^(?:std|core|alloc)::|^runtime\./

/** The number of top frames that identify a bug. Their callers vary with the statement. */
const FRAMES_NAMED = 3
/**
 * Limits a report's size. Memory dumps can be long, and a report without an end marker must not
 * swallow the rest of the log.
 */
const LINES_MAX = 80
const LINE_LENGTH_MAX = 1_000

interface Draft {
  readonly head: ReportPattern
  readonly found: RegExpExecArray
  readonly lines: string[]
}

/** Extracts crash and sanitizer reports from log lines. */
export class ReportReader {
  private draft: Draft | undefined
  private readonly reports: ServerReport[] = []

  /** Whether the next lines may belong to the last report. */
  get isOpen(): boolean {
    return this.draft !== undefined
  }

  add(text: string): void {
    const line = stripVTControlCharacters(clip(text, LINE_LENGTH_MAX)).replace(PREFIX, '')
    const { draft } = this
    if (draft && isPartOf(draft, line)) {
      draft.lines.push(line)
      if (draft.lines.length === LINES_MAX || (draft.head.hasEnd && END.test(line))) this.finish()
      return
    }
    this.finish()
    for (const head of REPORT_PATTERNS) {
      const found = head.says.exec(line)
      if (!found || isInSqlString(line, found.index)) continue
      this.draft = { head, found, lines: [line] }
      return
    }
  }

  take(): readonly ServerReport[] {
    this.finish()
    return this.reports.splice(0)
  }

  private finish(): void {
    if (this.draft) this.reports.push(reportOf(this.draft))
    this.draft = undefined
  }
}

/** Whether a position is inside a string literal of a logged statement. */
function isInSqlString(line: string, index: number): boolean {
  const before = line.slice(0, index)
  const start = before.search(/\b(?:SELECT|INSERT|UPDATE|DELETE|MERGE|CREATE|COMMENT|VALUES)\s/i)
  const hasOpenQuote = (text: string) => text.split("'").length % 2 === 0
  // The log format may quote the statement too, so count from both the line and the statement.
  return (
    start >= 0 &&
    hasOpenQuote(before) &&
    hasOpenQuote(before.slice(start)) &&
    line.includes("'", index)
  )
}

function isPartOf({ head, lines }: Draft, line: string): boolean {
  // A Rust panic has its message on the second line.
  if (head.hasEnd || (head.kind === 'panic in Rust' && lines.length === 1)) return true
  return INSIDE.test(line) || head.continues?.test(line) || parseStackFrame(line) !== undefined
}

function reportOf({ head, found, lines }: Draft): ServerReport {
  const { kind = head.kind, file } = found.groups ?? {}
  const stack = parseFirstStackTrace(lines).slice(0, FRAMES_NAMED)
  const message = found.at(-1) === file ? (found[1] ?? lines[1] ?? '') : (found.at(-1) ?? '')
  const what = head.isNamed || stack.length === 0 ? maskMessageValues(maskSecrets(message)) : ''
  const where = stack.length > 0 ? stack.join(' < ') : file
  return {
    name: [kind, what && `: ${what}`, where && ` in ${where}`].join(''),
    line: (lines[0] ?? '').slice(found.index).trim(),
    text: lines
      .map((line) => maskSecrets(line).trim())
      .filter(Boolean)
      .join('\n'),
  }
}

function maskMessageValues(message: string): string {
  return message
    .replaceAll(/"[^"]*"/g, '"…"')
    .replaceAll(/(?<![\w'])(?:0x[\da-fA-F]+|\d[\d.,]*)/g, 'n')
    .trim()
}

function parseStackFrame(line: string): string | undefined {
  const [name] = FRAMES.flatMap((frame) => frame.exec(line)?.[1] ?? [])
  return name?.replaceAll(RUST_HASH, '')
}

/** The functions of the first stack trace. Later ones show who freed or wrote the memory earlier. */
function parseFirstStackTrace(lines: readonly string[]): readonly string[] {
  const first = lines.findIndex((line) => parseStackFrame(line) !== undefined)
  if (first < 0) return []
  const rest = lines.slice(first)
  const end = rest.findIndex(
    (line) => parseStackFrame(line) === undefined && !SOURCE_LOCATION.test(line),
  )
  const frames = rest
    .slice(0, end < 0 ? undefined : end)
    .flatMap((line) => parseStackFrame(line) ?? [])
  // These markers delimit the part of a full Rust backtrace that the short one shows.
  const from = frames.findIndex((frame) => frame.includes('__rust_end_short_backtrace')) + 1
  const to = frames.findIndex((frame) => frame.includes('__rust_begin_short_backtrace'))
  return frames
    .slice(from, to < 0 ? undefined : to)
    .filter((frame) => !RUNTIME.test(frame))
    .map(extractFunctionName)
}

/** `db::Vector::get(int) const /src/vector.cc:7` is `db::Vector::get`. Without symbols, only the program is known. */
function extractFunctionName(frame: string): string {
  const [name = ''] = frame
    .replaceAll('(anonymous namespace)', '{anonymous}')
    .split(/(?<!operator|\.)\(| \/| <null>| \S+:\d+/)
  return name.trim() || (/(?<![^/(])([^/(]+)\+0x/.exec(frame)?.[1] ?? 'unknown')
}

/** Masks secrets, because a panic may quote the statement that caused it. */
function maskSecrets(line: string): string {
  return line.replace(/\b(?:CREATE|ALTER|ATTACH|SET|PRAGMA|CALL)\b.*/i, redactSecrets)
}
