import { dirname } from 'node:path'
import { recordTooLongError } from '../../../core/files/stream-text.js'
import { TEXT_LENGTH_MAX, TOKENS_MAX } from '../../../core/limits.js'
import { UNTYPED } from '../../../core/statement.js'
import { createLookupTable } from '../../../core/word-table.js'
import { isCopyFromStdin } from '../../../sql/copy-from-stdin.js'
import { quoteString } from '../../../sql/identifiers.js'
import { buildTooManyTokensError, isSignificant, type Token } from '../../../sql/lexer.js'
import { replaceNumbered } from '../../../sql/parameters.js'
import { splitStatements } from '../../../sql/split.js'
import { hasLinesAfter } from '../../copy-data.js'
import { readDirective } from '../../directives.js'
import {
  type Place,
  type PlanBuilder,
  readBatch,
  type StatementOptions,
} from '../../plan-builder.js'
import { isExportScript, listImportedScripts } from '../duckdb/exports.js'
import type { InputReading } from '../loaded-case.js'
import { hasColorCodes, removeColorCodes } from '../paste/colors.js'
import { Paste } from '../paste/paste.js'
import { readShellCommand } from '../paste/shell-command.js'
import type { SkipCount } from '../skips.js'
import { readArguments, resolveWords } from './arguments.js'
import { readConnectedDatabase } from './connect.js'
import { decodeIfUtf8, FILE_MISSING } from './included-files.js'
import { isPgbenchScript, Pgbench } from './pgbench.js'
import {
  createScriptSource,
  readRestOfLine,
  type ScriptFile,
  type Source,
} from './script-source.js'
import { ScriptWriter } from './script-writer.js'
import { SemicolonRule } from './semicolons.js'
import { type Substitute, Variables } from './variables.js'

interface QueryBuffer {
  sql: string
  place: Place | undefined
  semicolons: SemicolonRule
  tokens: number
  because: string | undefined
}

const SEND_COMMANDS = createLookupTable<StatementOptions>({
  g: {},
  gx: {},
  gset: {},
  aset: {},
  gexec: {},
  crosstabview: {},
  watch: {},
  gdesc: { delivery: 'extended', wire: { describeOnly: true } },
})
/** How far a comment after a statement is read. It may name the statement's session. */
const COMMENT_LENGTH_MAX = 200
const CONDITIONS: ReadonlySet<string> = new Set(['if', 'elif', 'else', 'endif'])
const INCLUDES: ReadonlySet<string> = new Set(['i', 'include', 'ir', 'include_relative'])
/** Commands whose arguments are the whole line, even with a backslash in it. */
const WHOLE_LINE: ReadonlySet<string> = new Set(['copy', '!', 'h', 'help', 'ef', 'ev', 'sf', 'sv'])

/**
 * Interprets psql's commands and variables in a script. Statements that depend on run-time values
 * are skipped and reported.
 */
export class ScriptReader {
  /** The unconsumed tail of the main script, and its position. */
  private rest = { text: '', line: 1, at: 0 }
  private readonly variables = new Variables()
  readonly writer: ScriptWriter
  private readonly including: string[]
  private hasStarted = false
  private buffer = createQueryBuffer()
  /** The previous query, which `\g` resends if the buffer is empty. */
  private last: QueryBuffer | undefined
  private bound: readonly string[] | undefined

  private readonly mainFile: string
  readonly paste: Paste
  private readonly isColored: boolean
  private readonly pgbench: Pgbench | undefined

  constructor(
    private readonly file: ScriptFile,
    private readonly plan: PlanBuilder,
    skips: SkipCount,
  ) {
    this.isColored = hasColorCodes(file.head)
    const { path } = file
    const head = this.isColored ? removeColorCodes(file.head) : file.head
    this.mainFile = path
    this.including = [path]
    this.writer = new ScriptWriter(file, plan, skips)
    this.paste = new Paste(
      { path, head },
      {
        plan,
        skips,
        writer: this.writer,
        readSql: (sql, { file, line, mainLine }) =>
          this.source({ ...createScriptSource(file, sql, line), isWhole: true, mainLine }),
      },
    )
    this.pgbench = isPgbenchScript(head) ? new Pgbench(this.variables) : undefined
  }

  remarks(): readonly string[] {
    return this.pgbench
      ? ['this pgbench script runs once, with one fixed value for each variable']
      : this.paste.remarks()
  }

  reading(): InputReading {
    return this.paste.describe()
  }

  /** Reads the next chunk of complete lines. A long COPY is split into one statement per chunk. */
  read(chunk: string, isLast: boolean): void {
    const text = this.isColored ? removeColorCodes(chunk) : chunk
    const { rest, mainFile } = this
    if (!this.hasStarted && isExportScript(mainFile))
      this.includeFile('schema.sql', this.writer.placeAt(createScriptSource(mainFile, ''), 0))
    this.hasStarted = true
    const source = { ...createScriptSource(mainFile, rest.text + text, rest.line), isWhole: isLast }
    source.at = rest.at
    this.source(source)
    const { taken, at, lines } = source
    this.rest = { text: source.text.slice(taken), line: lines.lineAt(taken), at: at - taken }
    if (this.rest.text.length + this.buffer.sql.length > TEXT_LENGTH_MAX)
      throw recordTooLongError(`${mainFile}:${this.rest.line}`)
  }

  private source(source: Source): void {
    while (source.at < source.text.length) {
      const isRead = this.writer.copying
        ? this.writer.readCopyData(source, this.writer.copying)
        : this.token(source)
      if (!isRead) return
    }
    if (source.isWhole) this.endStatement(source)
  }

  private endStatement(source: Source): void {
    this.take(source, source.at)
    if (this.isBegun()) this.send(source)
  }

  /** Skips a prompt, a Markdown fence or a line of output. Returns false if there is none. */
  private skipDecoration(source: Source): boolean {
    const { text, at } = source
    const found = source.mainLine === undefined && this.paste.match(text, at, this.isBegun())
    if (!found) return false
    if (found.kind === 'continuation') this.take(source, at)
    else this.endStatement(source)
    this.paste.follow(found, this.writer.placeAt(source, at))
    source.at += found.length
    source.taken = source.at
    return true
  }

  /** Consumes the next token. Returns false if it needs more input. */
  private token(source: Source): boolean {
    if (this.skipDecoration(source)) return true
    const token = this.paste.transcript.readToken(source.text, source.at)
    if (token.kind === 'comment' && this.writer.sections.isMarker(token.text)) {
      this.endStatement(source)
      this.writer.sections.follow(token.text)
    }
    const end = token.start + token.text.length
    if (token.kind === 'unterminated' && !source.isWhole) return false
    if (!isSignificant(token)) return this.skipTrivia(source, token)
    const isOfDuckDB = token.text === '.' && /[a-z]/i.test(source.text[end] ?? '')
    if (token.text === '\\') this.backslash(source)
    else if (isOfDuckDB && !this.isBegun()) this.dotCommand(source)
    else if (token.text !== ':' || !this.variable(source)) this.sql(source, token)
    return true
  }

  private sql(source: Source, token: Token): void {
    const end = token.start + token.text.length
    source.at = end
    if (token.text === ';' && !this.buffer.semicolons.isInside()) {
      this.take(source, token.start)
      source.taken = end
      if (this.isBegun()) this.send(source)
      return
    }
    this.begin(source, token.start)
    this.buffer.semicolons.next(token)
    if (++this.buffer.tokens > TOKENS_MAX)
      throw buildTooManyTokensError(`${this.mainFile}:${this.buffer.place?.line}: this statement`)
    if (token.kind !== 'string') return
    const text =
      this.pgbench?.substitute(token.text) ?? this.paste.transcript.removePrompts(token.text)
    if (text === token.text) return
    this.take(source, token.start)
    this.buffer.sql += text
    source.taken = end
  }

  private isBegun(): boolean {
    return this.buffer.place !== undefined
  }

  private begin(source: Source, at: number): void {
    this.buffer.place ??= this.writer.placeAt(source, at)
  }

  /** Skips whitespace or a comment. Between statements, a comment may be a directive. */
  private skipTrivia(source: Source, token: Token): boolean {
    const { text } = source
    source.at += token.text.length
    if (this.isBegun() || (source.taken !== token.start && token.kind !== 'comment')) return true
    const isBatch = readDirective(token.text)?.name === 'batch'
    const batch = isBatch ? readBatch(text, source.at) : undefined
    if (isBatch && !batch && !source.isWhole) {
      source.at = token.start
      return false
    }
    const isLeftOut = token.kind !== 'comment' || this.writer.explainSkip() !== undefined
    const placeAt = (offset: number) => this.writer.placeAt(source, offset)
    const end = isLeftOut ? batch?.end : this.plan.directive(text, token, placeAt)
    if (!isLeftOut && end === undefined) this.paste.followComment(token.text)
    source.at = end ?? source.at
    // `/* app:shop */ BEGIN`: a comment on the line of its statement is sent with it.
    const isOfNext =
      end === undefined &&
      token.text.startsWith('/*') &&
      /^[^\S\n]*[^\s;]/.test(text.slice(source.at, source.at + 80))
    if (!isOfNext) source.taken = source.at
    return true
  }

  private take(source: Source, end: number): void {
    if (end > source.taken && this.isBegun())
      this.buffer.sql += source.text.slice(source.taken, end)
    source.taken = Math.max(source.taken, end)
  }

  private variable(source: Source): boolean {
    const found = this.variables.at(source.text, source.at)
    if (!found || this.writer.explainSkip() !== undefined) return false
    this.begin(source, source.at)
    this.take(source, source.at)
    if ('because' in found) this.buffer.because ??= found.because
    else this.buffer.sql += found.text
    source.at += found.length
    source.taken = source.at
    return true
  }

  private backslash(source: Source): void {
    const { text, at } = source
    const next = text[at + 1] ?? ''
    if (next !== ';' && next !== ':') {
      this.command(source)
      return
    }
    this.begin(source, at)
    this.take(source, at)
    source.taken = at + 1
    source.at = at + 2
    if (next === ';') this.buffer.semicolons.join()
  }

  private command(source: Source): void {
    const { text, at } = source
    this.take(source, at)
    const name = /\\([^\s\\]*)/y
    name.lastIndex = at
    const word = name.exec(text)?.[1] ?? ''
    if (this.pgbench?.handles(word)) {
      const { expression, end } = this.pgbench.readLine(text, name.lastIndex)
      source.at = end
      source.taken = end
      if (CONDITIONS.has(word)) this.writer.conditions.follow(word, this.pgbench.test(expression))
      else if (this.writer.explainSkip() === undefined) this.pgbench.assign(word, expression)
      return
    }
    if (WHOLE_LINE.has(word)) {
      const line = readRestOfLine(source)
      const reason = this.writer.explainSkip()
      if (reason !== undefined) this.writer.skip(reason, line, this.writer.placeAt(source, at))
      else if (word === 'copy')
        this.writer.copy(line.slice(word.length + 1), this.writer.placeAt(source, at))
      else {
        const place = this.writer.placeAt(source, at)
        const client = word === '!' ? readShellCommand(line, 0, line) : undefined
        if (client?.texts.length && !this.isBegun()) this.paste.runCommand(client, place)
        else this.writer.skipCommand(line, place)
      }
      return
    }
    const { words, end } = readArguments(text, at + 1 + word.length, this.variables)
    source.at = end
    source.taken = end
    if (CONDITIONS.has(word)) this.writer.conditions.follow(word, words[0])
    else if (this.writer.explainSkip() === undefined)
      this.runCommand(
        { word, words, written: text.slice(at, end), place: this.writer.placeAt(source, at) },
        source,
      )
  }

  private runCommand(command: Command, source: Source): void {
    const { word, words, written } = command
    if (SEND_COMMANDS[word]) this.runSendCommand(word, words, source)
    else if (INCLUDES.has(word)) this.include(command)
    else if (word === 'c' || word === 'connect') this.connect(command, source)
    else if (!this.applyStateCommand(word, words)) this.paste.skipCommand(written, command.place)
  }

  /** Handles `\connect`. Whatever server it names, the session reconnects to the subject's own database. */
  private connect({ words, place }: Command, { text, at }: Source): void {
    this.paste.sessions.disconnect(place)
    const name = readConnectedDatabase(words, { before: text.slice(0, at), after: text.slice(at) })
    this.writer.connect(name)
  }

  /** Runs a command that changes a variable or the query buffer. Returns false for any other command. */
  private applyStateCommand(word: string, words: Command['words']): boolean {
    const known = resolveWords(words)
    const variable = word === 'prompt' ? words.at(-1) : words[0]
    const name = variable && 'text' in variable ? variable.text : undefined
    if (word === 'r' || word === 'reset') this.buffer = createQueryBuffer()
    else if (word === 'bind' && 'because' in known) this.buffer.because ??= known.because
    else if (word === 'bind' && !('because' in known)) this.bound = known
    else if (name === undefined) return false
    else if (word === 'set') this.variables.set(name, joinValues(resolveWords(words.slice(1))))
    else if (word === 'unset') this.variables.unset(name)
    else if (word === 'getenv' || word === 'prompt')
      this.variables.set(name, { because: `which \\${word} sets` })
    else return false
    return true
  }

  /** Handles a dot command of the DuckDB shell. `.read 'parts/a.sql'` works like `\i`; others are skipped. */
  private dotCommand(source: Source): void {
    const place = this.writer.placeAt(source, source.at)
    const written = readRestOfLine(source)
    const name = /^\.read\s(.*)/is.exec(written)?.[1]?.trim().replace(/;$/, '').trimEnd()
    const isRead = name !== undefined && this.writer.explainSkip() === undefined
    if (!isRead) this.paste.skipCommand(written, place)
    else
      this.include({
        word: 'i',
        words: [{ text: name.replaceAll(/^['"]|['"]$/g, '') }],
        written,
        place,
      })
  }

  private includeFile(name: string, place: Place): void {
    this.include({ word: 'i', words: [{ text: name }], written: name, place })
  }

  private include({ word, words, written, place }: Command): void {
    const known = resolveWords(words)
    // `\ir` resolves its path relative to the including file.
    const folder = dirname(
      word.startsWith('ir') || word.endsWith('relative') ? place.file : this.mainFile,
    )
    const found =
      'because' in known
        ? known
        : this.writer.includes.read(known[0] ?? '', this.writer.searchPathFrom(folder))
    // Fail here: otherwise later statements would fail on missing tables, with no hint at the cause.
    if ('because' in found && found.because === FILE_MISSING)
      this.plan.fail(
        place,
        `${written.trim()} ${FILE_MISSING}`,
        'Add the file, or remove the line.',
      )
    if ('because' in found) this.writer.skip(found.because, written, place)
    else if (this.including.includes(found.path))
      this.writer.skip('includes itself', written, place)
    else {
      const text = decodeIfUtf8(found.bytes)
      if (text === undefined) {
        this.writer.skip('names a file that is not UTF-8', written, place)
        return
      }
      this.including.push(found.path)
      this.source({
        ...createScriptSource(found.path, text),
        isWhole: true,
        mainLine: place.mainLine,
      })
      this.including.pop()
    }
  }

  private runSendCommand(word: string, words: Command['words'], source: Source): void {
    if (!this.isBegun() && this.last) this.buffer = this.last
    const { sql, place, because } = this.buffer
    if (!place) return
    this.send(source, SEND_COMMANDS[word])
    if (/^[ga]set$/.test(word) && because === undefined) {
      const [prefix] = words
      this.variables.setByQuery(sql, prefix && 'text' in prefix ? prefix.text : '')
    }
    if (word === 'gexec')
      this.writer.skip('generates statements with \\gexec at run time', sql, place)
  }

  /** Adds the buffered statement to the plan, or starts reading its inline COPY data. */
  private send(source: Source, how: StatementOptions = {}): void {
    const { bound, buffer } = this
    const { place = this.writer.placeAt(source, source.at), because, semicolons } = buffer
    const written = bound ? inlineBindValues(buffer.sql, bound) : buffer.sql
    this.writer.sections.followStatement(written)
    const reason =
      this.writer.explainSkip() ?? this.paste.transcript.explainSkip(written) ?? because
    const manner: StatementOptions = bound ? { ...how, ...describeBinding(buffer.sql, bound) } : how
    this.buffer = createQueryBuffer()
    this.bound = undefined
    if (reason === undefined && !bound && this.paste.readLines(written, place)) return
    const sql = reason === undefined && !bound ? this.paste.rename(written) : written
    const comment = /^[^\n']*?(?:'[^\n']*'[^\n']*?)*?(--.*)/.exec(
      source.text.slice(source.at, source.at + COMMENT_LENGTH_MAX),
    )?.[1]
    if (reason === undefined) this.paste.followStatement(written, place, comment)
    if (reason === undefined) this.last = buffer
    else this.writer.skip(reason, sql, place)
    const imported = reason === undefined ? listImportedScripts(sql, this.file) : []
    for (const name of imported) this.includeFile(name, place)
    if (imported.length > 0) return
    const readsLines = !this.plan.hasData && isCopyFromStdin(sql)
    if (readsLines && hasLinesAfter(source.text, source.at))
      this.writer.copying = {
        sql,
        place,
        manner: reason === undefined ? manner : undefined,
        isBegun: false,
        mayLack: true,
      }
    else if (reason !== undefined) return
    else if (semicolons.isBatch) this.plan.push(sql, place, manner)
    else this.writer.write(sql, place, manner)
  }
}

interface Command {
  readonly word: string
  readonly words: ReturnType<typeof readArguments>['words']
  readonly written: string
  readonly place: Place
}

/** `\set a b c` joins the values without a space. */
function joinValues(values: ReturnType<typeof resolveWords>): Substitute {
  return 'because' in values ? values : { text: values.join('') }
}

function createQueryBuffer(): QueryBuffer {
  return {
    sql: '',
    place: undefined,
    semicolons: new SemicolonRule(),
    tokens: 0,
    because: undefined,
  }
}

/** The script reader turns these options into the statement's original form. */
function describeBinding(sql: string, values: readonly string[]): StatementOptions {
  const [only, ...more] = splitStatements(sql)
  if (values.length === 0 || !only || more.length > 0) return { delivery: 'extended' }
  const params = values.map((text) => ({ type: UNTYPED, text }))
  return { delivery: 'extended', isOriginal: true, postgres: only.text, params }
}

/** Inlines `\bind` values as string literals, since both are untyped. */
function inlineBindValues(sql: string, values: readonly string[]): string {
  const literals = values.map(quoteString)
  return replaceNumbered(sql, (number) => literals[number - 1])
}
