import { splitStatements } from '../../../sql/split.js'
import type { Place, PlanBuilder } from '../../plan-builder.js'
import type { InputReading } from '../loaded-case.js'
import { isMarkdown, type ScriptFile } from '../psql/script-source.js'
import type { ScriptWriter } from '../psql/script-writer.js'
import type { SkipCount } from '../skips.js'
import { InlineCode } from './inline-code.js'
import { MissingQuery } from './missing-query.js'
import { splitAtLines } from './missing-semicolons.js'
import { isUnmistakable } from './prompts.js'
import { Prose } from './prose.js'
import { Redefinitions } from './redefinitions.js'
import { InferredSessions } from './sessions.js'
import type { ShellCommand } from './shell-command.js'
import { Simplifications } from './simplifications.js'
import { type Decoration, Transcript } from './transcript.js'

interface ScriptParts {
  readonly plan: PlanBuilder
  readonly skips: SkipCount
  readonly writer: ScriptWriter
  /** Reads a text as a part of the script. */
  readonly readSql: (sql: string, place: Place) => void
}

/** Acts on the parts of a script that are not statements: prompts, labels, command lines, prose and output. */
export class Paste {
  isReport: boolean
  readonly transcript: Transcript
  readonly sessions: InferredSessions
  readonly prose = new Prose()
  readonly simplifications = new Simplifications()
  private readonly missingQuery = new MissingQuery()
  private readonly inlineCode = new InlineCode((sql) => this.prose.isSent(sql))
  private readonly redefinitions: Redefinitions
  private hasStatement = false
  /** The comment after the last statement, which has been followed before it. */
  private trailing: string | undefined
  /** The last statement followed a prompt, and the shell has printed nothing since. */
  private mayEcho = false

  constructor(
    { path, head }: ScriptFile,
    private readonly script: ScriptParts,
  ) {
    this.isReport = isMarkdown(path)
    this.transcript = new Transcript(head, this.isReport)
    this.sessions = new InferredSessions(head, script.plan)
    this.redefinitions = new Redefinitions(head)
  }

  remarks(): readonly string[] {
    return this.redefinitions.remarks()
  }

  describe(): InputReading {
    const { doubt, hasActed } = this.sessions
    const doubts = [
      ...(doubt ? [doubt] : []),
      ...this.prose.listDoubts(),
      ...this.inlineCode.listDoubts(),
      ...this.simplifications.listDoubts((word) => this.prose.mentions(word)),
      ...(this.isReport ? this.missingQuery.listDoubts(this.transcript.isInBlock) : []),
    ]
    return { form: this.isReport ? 'report' : 'script', doubts, infersSessions: hasActed }
  }

  /** Returns the prompt, fence or line that starts at this offset, if it is not SQL. */
  match(text: string, at: number, isInStatement: boolean): Decoration | undefined {
    const found = this.transcript.match(text, at, isInStatement)
    if (found || isInStatement || !this.mayEcho || text[at - 1] !== '\n') return found
    const [line = ''] = /^.*/.exec(text.slice(at, at + ECHO_LENGTH_MAX)) ?? []
    return this.prose.isEcho(line.trimEnd())
      ? { kind: 'output', length: line.length, line }
      : undefined
  }

  follow(found: Decoration, place: Place): void {
    const { skips, writer, readSql } = this.script
    if (found.kind !== 'continuation') this.mayEcho = false
    if (found.kind === 'prompt') this.sessions.followPrompt(found.prompt, found.identity)
    if (found.kind === 'code') readSql(found.sql, place)
    if (found.kind === 'command') this.runCommand(found.command, place)
    if (found.kind === 'error') this.followError(found.line)
    if (found.kind === 'text' || found.kind === 'prose') {
      this.sessions.followLine(found.line, found.kind === 'prose')
      this.prose.addLine(found.line, place.line)
      this.missingQuery.followLine(found.line)
    }
    if (found.kind === 'prose' && this.runInlineCode(found.line, found.following, place)) return
    if (
      found.kind === 'prompt'
        ? isUnmistakable(found.prompt)
        : /^(?:fence|command|code)$/.test(found.kind)
    )
      this.isReport = true
    if ('line' in found || (found.kind === 'command' && found.command.texts.length === 0))
      skips.add('is output or prose, not SQL', '', { ...writer.locate(place), unit: 'line' })
  }

  private followError(line: string): void {
    this.script.plan.showError(line)
    this.missingQuery.followFailure()
  }

  /** Returns false if the line has no statement to run. */
  private runInlineCode(line: string, following: string, place: Place): boolean {
    const all = this.isReport ? this.inlineCode.read(line, following, place.line) : []
    for (const sql of all) this.script.readSql(sql, place)
    return all.length > 0
  }

  followComment(comment: string): void {
    const isFollowed = this.trailing !== undefined && comment.startsWith(this.trailing)
    this.trailing = undefined
    if (!isFollowed) this.sessions.followComment(comment)
  }

  /** Reads the statements of a report that lack semicolons. Returns false if the text is a single statement. */
  readLines(sql: string, place: Place): boolean {
    const parts = this.isReport && !this.transcript.hasPrompt ? splitAtLines(sql) : undefined
    for (const { sql: part, lines } of parts ?? [])
      this.script.readSql(part, {
        ...place,
        line: place.line + lines,
        mainLine: place.mainLine + lines,
      })
    return parts !== undefined
  }

  /** Gives the objects that a later code block defines again their new names. */
  rename(sql: string): string {
    const { blocks: block } = this.transcript
    if (block === 0) return sql
    return this.redefinitions.rename(sql, { block, session: this.script.plan.sessionName })
  }

  /** Call it before a statement is added to the plan. `comment` ends its line. */
  followStatement(sql: string, place: Place, comment?: string): void {
    if (comment !== undefined && comment !== this.trailing) this.sessions.followComment(comment)
    this.trailing = comment
    this.sessions.followStatement(sql, place, this.isReport)
    this.prose.addStatement(sql)
    this.inlineCode.followStatement(sql)
    if (this.isReport) this.missingQuery.followStatement(sql, place.line)
    this.hasStatement = true
    this.mayEcho = this.transcript.hasPrompt
  }

  runCommand({ client, texts, hasInput }: ShellCommand, place: Place): void {
    const { plan, writer, readSql } = this.script
    if (texts.length === 0) {
      if (!hasInput || this.hasStatement) this.sessions.followNewShell(place)
      return
    }
    this.sessions.runAlone(place, () => {
      for (const { text, isExpanded } of texts) {
        // psql sends its argument as one query.
        const isBatch =
          client === 'psql' && !text.startsWith('\\') && splitStatements(text).length > 1
        if (isExpanded) writer.skip('has a part that the shell replaces', text, place)
        else if (!isBatch) readSql(text, place)
        else {
          this.followStatement(text, place)
          plan.push(this.rename(text.trim()), place)
        }
      }
    })
  }

  /** Skips a command of psql or of DuckDB's shell. */
  skipCommand(written: string, place: Place): void {
    const { writer, skips } = this.script
    // Every case starts with a new database.
    if (/^\.open\b/.test(written) && !this.hasStatement)
      skips.add('is a shell command', written, { ...writer.locate(place), isIdle: true })
    else writer.skipCommand(written, place)
    if (this.isReport && /^(?:\\q(?:uit)?|\.(?:quit|exit))\b/.test(written))
      this.sessions.disconnect(place)
  }
}

const ECHO_LENGTH_MAX = 4_000
