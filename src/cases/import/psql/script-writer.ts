import { dirname, join, relative } from 'node:path'
import type { SourcePlace } from '../../../core/input.js'
import type { CopyData } from '../../../core/statement.js'
import { isSignificant, scanTokenAt } from '../../../sql/lexer.js'
import {
  findLastRowEnd,
  hasOneRowPerLine,
  quoteEndMarkers,
  readCopyLines,
  unterminatedCopyError,
} from '../../copy-data.js'
import { LineCounter } from '../../line-counter.js'
import type { Place, PlanBuilder, StatementOptions } from '../../plan-builder.js'
import { MigrationSections } from '../migrations/sections.js'
import { INERT, type SkipCount } from '../skips.js'
import { Conditions } from './conditions.js'
import type { ConnectedDatabase } from './connect.js'
import { readCopyCommand } from './copy-command.js'
import { decodeIfUtf8, IncludedFiles, type IncludeSearchPath } from './included-files.js'
import type { ScriptFile, Source } from './script-source.js'

/** A COPY whose data follows inline. */
interface OpenCopy {
  readonly sql: string
  readonly place: Place
  /** Undefined if the statement is skipped. */
  readonly manner: StatementOptions | undefined
  readonly isBegun: boolean
  /** Whether the file may end without any data, which `\copy` does not allow. */
  readonly mayLack: boolean
}

/** Adds a script's statements and their COPY data to the plan, and counts those that are skipped. */
export class ScriptWriter {
  readonly conditions = new Conditions()
  readonly sections: MigrationSections
  readonly includes: IncludedFiles
  copying: OpenCopy | undefined
  /** The current database. It is assumed to be `postgres` until a `\connect`. */
  private database = 'postgres'
  /** The name of the first database, if a `\connect` has shown it. */
  private firstDatabase: string | undefined
  private hasConnected = false

  constructor(
    private readonly file: ScriptFile,
    private readonly plan: PlanBuilder,
    private readonly skips: SkipCount,
  ) {
    this.includes = new IncludedFiles(file.path)
    this.sections = new MigrationSections(file.isDownMigration ?? false)
  }

  /** The position to report. An included file is named by the same kind of path as the script. */
  locate({ file, line }: Place): SourcePlace {
    const folder = dirname(this.file.path)
    const isCase = file === (this.file.caseName ?? this.file.path)
    return { line, file: isCase ? undefined : join(folder, relative(folder, file)) }
  }

  connect(target: ConnectedDatabase | undefined): void {
    if (!target) return
    if (!this.hasConnected && target.hasEarlierTables) this.firstDatabase = target.name
    this.hasConnected = true
    this.database = target.name === this.firstDatabase ? 'postgres' : target.name
  }

  explainSkip(): string | undefined {
    return this.sections.isDown ? INERT.downMigration : this.conditions.leftOut()
  }

  /** Converts `\copy t from 'file'` to the COPY that psql sends, with the file's contents as data. */
  copy(line: string, place: Place): void {
    const command = readCopyCommand(line)
    if ('because' in command) this.skip(command.because, `\\copy${line}`, place)
    else if ('query' in command) this.plan.push(command.query, place)
    else if (command.file === undefined)
      this.copying = { sql: command.sql, place, manner: {}, isBegun: false, mayLack: false }
    else {
      const folder = dirname(this.file.path)
      const file = this.includes.read(command.file, {
        ...this.searchPathFrom(folder),
        isData: true,
      })
      if ('because' in file) this.skip(file.because, `\\copy${line}`, place)
      else {
        const copyData = quoteEndMarkers(command.sql, toCopyData(file.bytes))
        this.plan.push(command.sql, place, { copyData })
      }
    }
  }

  /** psql resolves relative paths against its working directory, which is often the script's folder. */
  searchPathFrom(folder: string): IncludeSearchPath {
    return { folders: [folder, '.'], root: dirname(this.file.path) }
  }

  write(sql: string, place: Place, manner: StatementOptions): void {
    const lines = new LineCounter(sql, place.line)
    const placeAt = (offset: number) => ({ ...place, line: lines.lineAt(offset) })
    let start = 0
    for (let at = 0; at < sql.length;) {
      const token = scanTokenAt(sql, at)
      if (isSignificant(token) && token.text !== ';') {
        const statement = this.plan.statement(sql, at, placeAt)
        this.plan.push(sql.slice(start, at) + statement.sql, place, manner)
        at = statement.end
        // Only the first statement keeps its leading comments.
        start = sql.length
      } else at += token.text.length
    }
  }

  /**
   * Adds a COPY with its inline data up to `\.`, or with the rows read so far. Returns false if it
   * needs more input.
   */
  readCopyData(source: Source, copy: OpenCopy): boolean {
    const { text, at } = source
    const { sql, place, manner, isBegun, mayLack } = copy
    const lines = readCopyLines(text, at)
    const lineEnd = text.indexOf('\n', at)
    const isMissing = mayLack && text.slice(lineEnd).trim() === ''
    if (!lines && source.isWhole && !isMissing)
      throw unterminatedCopyError(`${place.file}:${place.line}`)
    const isCut = !lines && !source.isWhole
    if (isCut && (isMissing || !hasOneRowPerLine(sql))) return false
    const end = lines?.end ?? (isCut ? findLastRowEnd(text) : at)
    if (isCut && end <= lineEnd) return false
    const rows = lines?.text ?? (isCut ? text.slice(lineEnd + 1, end + 1) : undefined)
    const copyData = rows === undefined ? {} : { copyData: { text: rows } }
    if (manner && !(isBegun && rows === '')) this.write(sql, place, { ...manner, ...copyData })
    source.at = end
    source.taken = end
    const next = { ...copy, place: this.placeAt(source, end + 1), isBegun: true, mayLack: false }
    this.copying = isCut ? next : undefined
    return !isCut
  }

  skipCommand(text: string, place: Place): void {
    this.skip('is a shell command', text, place)
  }

  skip(because: string, text: string, place: Place): void {
    this.skips.add(because, text, {
      ...this.locate(place),
      isIdle: this.sections.isDown || this.conditions.isUntaken,
    })
  }

  placeAt({ lines, name, mainLine }: Source, at: number): Place {
    const line = lines.lineAt(at)
    return { file: name, line, mainLine: mainLine ?? line, database: this.database }
  }
}

function toCopyData(bytes: Buffer): CopyData {
  const text = decodeIfUtf8(bytes)
  return text === undefined ? { hex: bytes.toString('hex') } : { text }
}
