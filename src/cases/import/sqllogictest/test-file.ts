import { UsageError } from '../../../core/errors.js'
import type { SourceStatement } from '../../../core/input.js'
import { NESTING_MAX } from '../../../core/limits.js'
import { appendAll } from '../../../core/long-lists.js'
import { createLookupTable } from '../../../core/word-table.js'
import { classifyDuckDBError } from '../../../sql/duckdb-error.js'
import type { IncludedFiles, IncludeSearchPath } from '../psql/included-files.js'
import { INERT } from '../skips.js'
import { evaluateComparison, expandForeachValues } from './conditions.js'
import { readIncludes } from './includes.js'
import { isRustDialect, isRustHead, RustSettings } from './rust-dialect.js'
import { splitVariables } from './substitute.js'
import {
  type LoopIteration,
  OUTSIDE_LOOP,
  SkipRestOfFile,
  type TestRun,
  type UnrolledStep,
} from './test-run.js'

/** `sqlite`: in SQLite's own suite `/` divides integers. `rust`: sqllogictest-rs, as DataFusion and RisingWave use it. */
type SqlLogicDialect = 'duckdb' | 'sqlite' | 'rust'

/** Engine names that occur in SQLite's suite. DuckDB's suite names no engine but its own. */
const ENGINE = /^(?:only|skip)if[ \t]+(?:mysql|mssql|oracle|sqlite|postgresql)\b/m
const SQLITE_PATH = /(?:^|\/)(?:test\/sqlite\/select|third_party\/sqllogictest\/)/

function detectSqlLogicDialect(text: string, fileName: string): SqlLogicDialect {
  if (isRustDialect(text, fileName)) return 'rust'
  const isSqlite = SQLITE_PATH.test(fileName) || ENGINE.test(text) || /^hash-threshold/m.test(text)
  return isSqlite ? 'sqlite' : 'duckdb'
}

/**
 * How many iterations of a concurrent loop run together, each in its own session. The rest follow
 * in batches.
 */
const CONCURRENT_MAX = 16

interface Head {
  readonly line: number
  readonly word: string
  readonly words: readonly string[]
}

interface Shared {
  readonly run: TestRun
  readonly files: IncludedFiles
  readonly places: IncludeSearchPath
  readonly around: string[]
}

/**
 * Interprets a sqllogictest file line by line, like DuckDB's runner. Throws UsageError with the
 * file and line.
 */
export class TestFile {
  readonly dialect: SqlLogicDialect
  private readonly lines: readonly string[]
  private at = 0
  /** The number of `mode skip` without a matching `mode unskip`. */
  private skipLevel = 0
  private readonly settings = new RustSettings()

  constructor(
    text: string,
    private readonly fileName: string,
    private readonly shared: Shared,
    private readonly mainLine?: number,
  ) {
    this.lines = text
      .replaceAll('\r', '')
      .replace(/^\ufeff/, '')
      .split('\n')
    this.dialect = detectSqlLogicDialect(text, fileName)
  }

  /** Interprets the whole file. An unsupported record is skipped, along with everything after it. */
  follow(): void {
    const { run } = this.shared
    while (this.at < this.lines.length) {
      const [at, before, skippedBefore] = [this.at, run.steps.length, run.skipped.length]
      try {
        this.next(OUTSIDE_LOOP)
      } catch (error) {
        if (!(error instanceof SkipRestOfFile)) throw error
        run.steps.length = error.isWhole ? 0 : before
        run.skipped.length = error.isWhole ? 0 : skippedBefore
        this.at = error.isWhole ? 0 : at
        this.countRest(error.reason)
      }
    }
  }

  private lineAt(at = this.at): string {
    return this.lines[at] ?? ''
  }

  /**
   * Interprets the next record, or skips a blank line or comment. Returns false if it ends the loop
   * iteration.
   */
  private next(turn: LoopIteration): boolean {
    if (isBlankOrComment(this.lineAt())) {
      this.at += 1
      return true
    }
    const head = this.head(turn)
    if (!head) return true
    this.shared.run.count()
    this.at += 1
    return this.runRecord(head, turn)
  }

  /**
   * Reads the next record's first line. Returns undefined if `skipif`, `onlyif` or `mode skip`
   * excludes the record.
   */
  private head({ variables }: LoopIteration): Head | undefined {
    for (;;) {
      const line = this.at + 1
      const [word = '', ...words] = this.lineAt().split(/\s+/).filter(Boolean)
      if (word !== 'onlyif' && word !== 'skipif') {
        if (this.skipLevel === 0 || word === 'mode') return { line, word, words }
        return this.skipLines(INERT.disabled)
      }
      const subject = words[0]?.toLowerCase()
      if (subject === undefined)
        this.fail(line, 'this condition does not name an engine', CONDITION_HINT)
      const compared =
        this.dialect === 'sqlite'
          ? undefined
          : evaluateComparison(subject, variables, word === 'skipif')
      if (compared === null)
        this.fail(line, `"${subject}" is not a valid comparison`, CONDITION_HINT)
      this.at += 1
      if ((compared ?? this.isOwnEngine(subject)) === (word === 'onlyif')) continue
      if (/^(?:concurrent)?(?:loop|foreach)\b/.test(this.lineAt())) this.at = this.endOfLoop() + 1
      else this.skipLines(compared === undefined ? `is for other engines (${word} ${subject})` : '')
      return undefined
    }
  }

  /** In SQLite's suite `postgresql` means DuckDB, too, because DuckDB uses PostgreSQL's dialect. */
  private isOwnEngine(engine: string): boolean {
    return engine === 'duckdb' || (this.dialect === 'sqlite' && engine === 'postgresql')
  }

  private skipLines(reason: string): undefined {
    const [word] = this.lineAt().split(/\s/)
    if (reason !== '' && (word === 'statement' || word === 'query')) {
      // A loop may repeat a skipped record, so it counts toward the limit too.
      if (this.shared.around.length > 0) this.shared.run.count()
      this.skipRecord(reason, true)
    }
    while (this.at < this.lines.length && !endsText(this.lineAt())) this.at += 1
    // The result of a query may contain lines that begin with `#`.
    if (this.lineAt().startsWith('#') && word === 'query') this.block()
  }

  private skipRecord(reason: string, isIdle: boolean): void {
    this.shared.run.skip(reason, this.lineAt(this.at + 1), this.mainLine ?? this.at + 1, isIdle)
  }

  private countRest(reason: string): void {
    for (; this.at < this.lines.length; this.at += 1)
      if (/^(?:statement|query)(?:\s|$)/.test(this.lineAt()))
        this.skipRecord(reason, reason === HALTED)
  }

  private runRecord(head: Head, turn: LoopIteration): boolean {
    const { line, word, words } = head
    const { run } = this.shared
    if (this.settings.take(word, words)) return true
    switch (word) {
      case 'statement':
      case 'query':
        this.statement(head, turn)
        return true
      case 'loop':
      case 'foreach':
      case 'concurrentloop':
      case 'concurrentforeach':
        this.loop(head, turn)
        return true
      case 'endloop':
        return this.fail(line, '"endloop" without a loop', LOOP_HINT)
      case 'continue':
        return false
      case 'include':
        this.include(head, turn)
        return true
      case 'halt':
        throw new SkipRestOfFile(HALTED)
      case 'mode':
        // The other modes control what DuckDB's runner prints.
        if (words[0] === 'skip') this.skipLevel += 1
        if (words[0] === 'unskip') this.skipLevel = Math.max(0, this.skipLevel - 1)
        return true
      case 'system':
        run.skip('runs a shell command', this.text(line), this.mainLine ?? line)
        this.result(true)
        return true
    }
    const control = run.controls[word]
    if (!control) this.fail(line, `"${word}" is not a sqllogictest directive`, KNOWN_HINT)
    if (words.length < (WORDS_MIN[word] ?? 0))
      this.fail(line, `"${word}" is missing an argument`, KNOWN_HINT)
    control(words, this.mainLine ?? line, turn)
    return true
  }

  /** Adds a statement or query. A record that the file's dialect lacks is read in the other one. */
  private statement({ line, word, words }: Head, turn: LoopIteration): void {
    const [first = '', second] = words
    const isQuery = word === 'query'
    const isKnown = isQuery ? /^[TIR]+$/.test(first) : EXPECTED.has(first)
    const isRust =
      isRustHead(word, words) && (this.dialect === 'rust' || (!isKnown && RUST_WORD.test(first)))
    if (!isRust && !isKnown) {
      const hint = isQuery ? QUERY_HINT : STATEMENT_HINT
      this.fail(line, `"${[word, ...words].join(' ')}" is not recognized`, hint)
    }
    const named = SORT_MODES.has(second ?? '') ? undefined : second
    const isNamed = !isRust || (first === 'ok' && words.length === 2)
    const connection = this.settings.next() ?? (isNamed ? named : undefined)
    const written = this.text(line)
    const sql = this.settings.substituted(written)
    // A query with a label has the result of another one.
    const hasRows = isQuery && this.isAtResult() && (isRust || words.length < 3)
    const result = this.result(isRust && first === 'error')
    const expect = first === 'error' ? classifyDuckDBError(result) : 'other'
    if (first === 'debug_skip') this.skipLevel += 1
    const expected = {
      ...(expect !== 'other' && { expect }),
      mayFail: first === 'error' || first === 'maybe',
      expected: readExpectation(words, hasRows ? result : undefined),
    }
    this.shared.run.statement({ line: this.mainLine ?? line, sql, connection, ...expected }, turn)
  }

  /** Reads a record's SQL, up to `----`, an empty line or a comment. */
  private text(line: number): string {
    const from = this.at
    while (this.at < this.lines.length && !endsText(this.lineAt()) && !this.isAtResult())
      this.at += 1
    if (this.at === from) this.fail(line, 'there is no SQL below this line', STATEMENT_HINT)
    return this.lines.slice(from, this.at).join('\n')
  }

  private isAtResult(): boolean {
    return /^----[ \t]*$/.test(this.lineAt())
  }

  /** In sqllogictest-rs, error messages and program output may contain empty lines, and end at two of them. */
  private result(hasParagraphs: boolean): string {
    if (!this.isAtResult()) return ''
    const lines = this.block().slice(1)
    // Files in DuckDB's dialect are named .slt too, and have only one empty line before the next record.
    while (hasParagraphs && this.lineAt(this.at + 1) !== '' && !this.beginsRecord(this.at + 1)) {
      this.at += 1
      appendAll(lines, ['', ...this.block()])
    }
    return lines.join('\n')
  }

  private beginsRecord(from: number): boolean {
    let at = from
    while (this.lineAt(at).startsWith('#')) at += 1
    return RECORD_HEAD.test(this.lineAt(at))
  }

  private block(): readonly string[] {
    const from = this.at
    while (this.at < this.lines.length && this.lineAt() !== '') this.at += 1
    return this.lines.slice(from, this.at)
  }

  /** Interprets an included file. Its records are reported at the line of the `include`. */
  private include({ line, words: [name = ''] }: Head, turn: LoopIteration): void {
    const { places, files, around } = this.shared
    const found = readIncludes(name, places, files)
    if ('because' in found) this.fail(line, `"include ${name}" ${found.because}`, INCLUDE_HINT)
    for (const { path, text } of found) {
      if (around.includes(path)) this.fail(line, `"include ${name}" includes itself`, INCLUDE_HINT)
      const file = new TestFile(text, path, this.shared, this.mainLine ?? line)
      this.inside(path, line, () => file.runUntil(file.lines.length, turn))
    }
  }

  private inside(what: string, line: number, follow: () => void): void {
    const { around } = this.shared
    around.push(what)
    if (around.length > NESTING_MAX)
      this.fail(line, `more than ${NESTING_MAX} loops and files are nested here`, LOOP_HINT)
    follow()
    around.pop()
  }

  private runUntil(end: number, turn: LoopIteration): void {
    while (this.at < end && this.next(turn));
  }

  private loop(head: Head, turn: LoopIteration): void {
    const { line, word, words } = head
    const { run } = this.shared
    const [variable = ''] = words
    const values = word.endsWith('loop') ? this.range(head) : this.words(head)
    const begin = this.at
    const end = this.endOfLoop(begin - 1)
    const follow = (index: number, around: LoopIteration) => {
      run.count()
      const value = typeof values === 'number' ? String(values + index) : (values[index] ?? '')
      const assigned = splitVariables(variable, run.text(value, turn))
      this.at = begin
      this.runUntil(end, { ...around, variables: new Map([...turn.variables, ...assigned]) })
    }
    const turns = Math.max(
      1,
      typeof values === 'number' ? Number(words[2]) - values : values.length,
    )
    this.inside(word, line, () => {
      if (!word.startsWith('concurrent'))
        for (let index = 0; index < turns; index += 1) follow(index, turn)
      else if (turn.isConcurrent) throw new SkipRestOfFile('nests concurrent loops')
      else this.runConcurrently(variable.replaceAll(',', '_'), turns, follow)
    })
    this.at = end + 1
  }

  /** Alternates between the sessions step by step, always in the same order. */
  private runConcurrently(
    name: string,
    turns: number,
    follow: (index: number, turn: LoopIteration) => void,
  ) {
    const { run } = this.shared
    for (let from = 0; from < turns; from += CONCURRENT_MAX) {
      const count = Math.min(CONCURRENT_MAX, turns - from)
      const sessions = Array.from({ length: count }, (_, index) => `${name}_${index}`)
      const { steps } = run
      const lanes: (readonly UnrolledStep[])[] = []
      try {
        for (const [index, session] of sessions.entries()) {
          run.steps = []
          lanes.push(run.steps)
          follow(from + index, { ...OUTSIDE_LOOP, session, isConcurrent: true })
        }
      } finally {
        run.steps = steps
      }
      appendAll(steps, interleaveSteps(lanes))
      for (const session of sessions) run.close(session)
    }
  }

  /** Finds the `endloop` line of the loop that starts at `begin`. */
  private endOfLoop(begin = this.at): number {
    let depth = 0
    for (let at = begin; at < this.lines.length; at += 1) {
      if (/^(?:concurrent)?(?:loop|foreach)\s/.test(this.lineAt(at))) depth += 1
      if (/^endloop\b/.test(this.lineAt(at))) depth -= 1
      if (depth === 0) return at
    }
    return this.fail(begin + 1, 'this loop has no "endloop"', LOOP_HINT)
  }

  private range({ line, words }: Head): number {
    const [from = 0, to] = words.slice(1).map(Number)
    if (words.length !== 3 || !Number.isSafeInteger(from) || !Number.isSafeInteger(to))
      this.fail(line, 'a loop needs a name and two whole numbers', LOOP_HINT)
    return from
  }

  private words({ line, words }: Head): readonly string[] {
    const all = expandForeachValues(words.slice(1))
    if (all.length === 0) this.fail(line, '"foreach" needs a name and some words', LOOP_HINT)
    return all
  }

  private fail(line: number, message: string, hint: string): never {
    throw new UsageError(`${this.fileName}:${line}: ${message}.`, hint)
  }
}

function readExpectation(
  [first, second]: readonly string[],
  rows: string | undefined,
): SourceStatement['expected'] {
  if (first === 'error') return 'error'
  if (first === 'count') return { count: Number(second) }
  return rows === undefined ? undefined : { rows }
}

function interleaveSteps(lanes: readonly (readonly UnrolledStep[])[]): readonly UnrolledStep[] {
  const longest = Math.max(0, ...lanes.map(({ length }) => length))
  return Array.from({ length: longest }, (_, at) =>
    lanes.flatMap((lane) => lane.slice(at, at + 1)),
  ).flat()
}

/** An empty line or a comment ends a statement. A line that only contains spaces is part of it. */
function endsText(line: string): boolean {
  return line === '' || line.startsWith('#')
}

function isBlankOrComment(line: string): boolean {
  return line.trim() === '' || line.startsWith('#')
}

const RECORD_HEAD =
  /^(?:statement (?:ok|error|count|maybe)\b|query(?: error\b|(?: [A-Z?]+(?: .*)?)?$)|(?:halt|endloop|restart|reconnect)$|(?:onlyif|skipif|include|connection|sleep|subtest|mode|require|load|system) \S+$|(?:control|(?:concurrent)?(?:loop|foreach)) \S+ \S)/

const HALTED = 'comes after "halt"'

/** What may follow `statement` or `query` in sqllogictest-rs, whose runners accept any letters as types. */
const RUST_WORD = /^(?:[TIRBDPF?]*|error|count|\w*sort)$/
const EXPECTED: ReadonlySet<string> = new Set(['ok', 'error', 'maybe', 'debug', 'debug_skip'])
/** Any other word in this position is a connection name. */
const SORT_MODES: ReadonlySet<string> = new Set([
  ...['none', 'nosort', 'sort', 'rowsort', 'valuesort'],
])

const WORDS_MIN = createLookupTable<number>({
  set: 1,
  require: 1,
  'require-env': 1,
  'require-env-not': 1,
  'test-env': 2,
})

const INCLUDE_HINT = 'Name a file in the folder of this one, or in the folder of the test suite.'
const LOOP_HINT =
  'Write `loop i 0 10` or `foreach x a b`, and close it with a line `endloop` between empty lines.'
const CONDITION_HINT = 'Write `onlyif duckdb`, or in a loop `skipif i=2`.'
const STATEMENT_HINT = 'Write `statement ok`, `statement error` or `statement maybe` above the SQL.'
const QUERY_HINT = 'Write `query IRT rowsort` above the SQL: one of I, R, T for each column.'
const KNOWN_HINT =
  'Valid directives include statement, query, loop, foreach, endloop, onlyif, skipif, halt, include, mode and require.'
