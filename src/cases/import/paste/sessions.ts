import { endsTransaction, statementKind } from '../../../sql/statement-kind.js'
import type { Place, PlanBuilder } from '../../plan-builder.js'
import { printInputSql, type ReaderDoubt } from '../lost/lost-statement.js'
import { type Label, listLabels, readLabel } from './labels.js'
import { isUnmistakable } from './prompts.js'
import { LOOKAHEAD_LENGTH } from './sql-start.js'

/** The statements after which a prompt may change, although the session stays the same. */
const CHANGES_PROMPT =
  /^(?:USE\b|(?:RE)?SET\s+(?:\w+\s+)?(?:ROLE|AUTHORIZATION|search_path|schema)\b)/i
const MEANWHILE = /^\W*(?:meanwhile|concurrently|at the same time|in parallel|simultaneously)\b/i
/** A short line such as `Writer:` or `**Reader**`. */
const CAPTION = /^\W*([\p{L}\w]+(?: [\p{L}\w]+){0,2})\W*$/u

/** Assigns the statements of a script to sessions, as its labels and prompts say. `-- @session` turns this off. */
export class InferredSessions {
  /** Whether the plan has more than one connection because of this class. */
  hasActed = false
  /** The first statement whose session is unclear. */
  doubt: ReaderDoubt | undefined

  private readonly isOff: boolean
  private readonly head: string
  private readonly used = new Set<string>()
  private readonly inTransaction = new Set<string>()
  private readonly byPrompt = new Map<string, string>()
  private prompt: string | undefined
  /** The session whose prompt shows an open transaction. */
  private starred: string | undefined
  private mayChangePrompt = false
  /** A label has chosen the session since the last statement. */
  private isLabeled = false
  private previous: string | undefined
  /** Why the session of the next statement is unclear. */
  private unclear: string | undefined
  /** The captions of the statements since a transaction began. */
  private captions: string[] = []
  private caption: string | undefined
  private recurs: boolean | undefined

  constructor(
    head: string,
    private readonly plan: PlanBuilder,
  ) {
    this.head = head.slice(0, LOOKAHEAD_LENGTH)
    this.isOff = /^[ \t]*--\s*@session\b/m.test(head)
  }

  /** `isProse`: the line is not part of a program or of a shell's output. */
  followLine(line: string, isProse: boolean): void {
    if (this.isOff) return
    const all = listLabels(line).filter((one) => this.isMeant(one, isProse))
    const [first] = all
    const isOnly = all.every(({ session }) => session === first?.session)
    const introduces = /:\W*$/.test(line) && isOnly && (first?.isLeading || first?.isPlace)
    if (first && ((first.isLeading && first.isClosed) || introduces)) this.choose(first)
    else if (!isProse) return
    else if (all.some((one) => this.namesAnother(one)))
      this.unclear = `the text before it mentions "${all.find((one) => this.namesAnother(one))?.text}"`
    else this.followUnlabeled(line)
  }

  followComment(comment: string): void {
    if (this.isOff) return
    const text = comment.replace(/\*\/$/, '')
    const all = listLabels(text).filter((one) => this.isMeant(one, false))
    const [first] = all
    if (!first) this.followUnlabeled(text)
    // "New session tokens" describes a table.
    else if (typeof first.session !== 'number' || /^\S+ \D\D/.test(first.text)) {
      if (first.isLeading && (first.isClosed || first.isPlace)) this.choose(first)
    } else if (first.isLeading || (first.isPlace && all.length === 1)) this.choose(first)
    else if (this.inTransaction.size > 0 && this.namesAnother(first))
      this.unclear = `the comment before it mentions "${first.text}"`
  }

  /** `identity` is the same for all prompts of one session. */
  followPrompt(prompt: string, identity: string): void {
    if (this.isOff) return
    const letter = /^\W*([A-C])\W+$/.exec(prompt)?.[1]
    const label = readLabel(letter ? `session ${letter}` : prompt)
    if (label) this.choose(label)
    else if (!isUnmistakable(prompt)) this.followUnlabeled(prompt)
    else if (this.prompt !== undefined && identity !== this.prompt && !this.isLabeled)
      this.use(
        this.byPrompt.get(identity) ??
          (this.mayChangePrompt ? this.plan.sessionName : this.findUnused()),
      )
    if (!isUnmistakable(prompt)) return
    const session = this.plan.sessionName
    this.prompt = identity
    this.byPrompt.set(identity, session)
    if (/[*!][#>] *$/.test(prompt)) this.starred = session
    else if (this.starred === session && this.inTransaction.has(session))
      this.unclear = 'its prompt shows no transaction, although one is open'
  }

  /** Call it when a shell starts again without having ended. */
  followNewShell(place: Place): void {
    if (this.isOff || this.isLabeled) return
    if (!this.inTransaction.has(this.plan.sessionName)) this.disconnect(place)
    else this.unclear = 'a new shell starts while a transaction is open'
  }

  /** Ends the current session's connection. Its next statement gets a new one. */
  disconnect(place: Place): void {
    this.hasActed = this.plan.disconnect(place) || this.hasActed
    this.inTransaction.delete(this.plan.sessionName)
    this.mayChangePrompt = true
  }

  /** Runs the statements of a command line on a connection of their own. */
  runAlone(place: Place, run: () => void): void {
    const { sessionName } = this.plan
    const { isLabeled } = this
    this.unclear = undefined
    this.plan.useSession('shell')
    run()
    this.disconnect(place)
    this.plan.useSession(sessionName)
    this.isLabeled = isLabeled
    this.mayChangePrompt = false
  }

  /** Call it before each statement is added to the plan. */
  followStatement(sql: string, { line }: Place, isReport: boolean): void {
    const session = this.plan.sessionName
    const kind = statementKind(sql)
    const reason = this.isOff ? undefined : this.explainDoubt(sql, isReport)
    if (reason) this.doubt ??= { kind: 'session', line, sql: printInputSql(sql), reason }
    if (kind === 'BEGIN' && !/^[^;]*;.*\b(?:commit|rollback|end)\b/is.test(sql))
      this.inTransaction.add(session)
    if (endsTransaction(sql, kind)) this.inTransaction.delete(session)
    if (!this.inTransaction.has(session) && this.starred === session) this.starred = undefined
    if (this.inTransaction.size === 0 || this.hasActed) this.captions = []
    else if (this.caption && this.caption !== this.captions.at(-1)) this.captions.push(this.caption)
    this.used.add(session)
    this.mayChangePrompt = CHANGES_PROMPT.test(sql)
    this.isLabeled = false
    this.unclear = undefined
    this.caption = undefined
  }

  private explainDoubt(sql: string, isReport: boolean): string | undefined {
    const kind = statementKind(sql)
    const isOpen = this.inTransaction.has(this.plan.sessionName)
    if (this.unclear && this.used.size > 0) return this.unclear
    if (this.caption && this.captions.slice(0, -1).includes(this.caption))
      return `the label "${this.caption}" may name a session`
    if (kind === 'BEGIN' && isOpen && (isReport || this.hasActed || this.captions.length > 0))
      return 'it begins a transaction while one is open'
    const isElsewhere = endsTransaction(sql, kind) && !isOpen && this.inTransaction.size > 0
    return isElsewhere ? 'it ends a transaction that another session began' : undefined
  }

  private followUnlabeled(text: string): void {
    if (MEANWHILE.test(text) && this.inTransaction.has(this.plan.sessionName) && !this.isLabeled)
      this.unclear = 'the text before it says that it runs beside an open transaction'
    const caption = CAPTION.exec(text)?.[1]?.toLowerCase()
    if (caption && !/^(?:then|and|now|next|run|output|results?|query|returns)$/.test(caption))
      this.caption = caption
  }

  /** "Client 1" may be a row, "T1" a table, and "transaction 2" may follow the first on the same connection. */
  private isMeant({ noun, text, session }: Label, isProse: boolean): boolean {
    if (noun === 'session') return true
    const isTable = new RegExp(
      `\\b(?:table|view|exists)\\s+${text.replaceAll(/\W/g, '.')}\\b`,
      'i',
    ).test(this.head)
    const hasTransaction = /\b(?:begin|start transaction)\b/i.test(this.head)
    if (noun === 'transaction' ? hasTransaction && !isTable : isProse) return true
    return typeof session === 'number' && hasTransaction && this.hasRecurringLabel()
  }

  /** Whether a label comes back after another one, which only sessions do. */
  private hasRecurringLabel(): boolean {
    if (this.recurs !== undefined) return this.recurs
    const all = this.head.split('\n').flatMap((line) => {
      const label = readLabel(line.replace(/^.*;\s*(?=--)/, ''))
      return label?.isClosed ? label.session : []
    })
    this.recurs = all.some((one, at) => one !== all[at - 1] && all.indexOf(one) < at)
    return this.recurs
  }

  private namesAnother({ session, noun, isPlace }: Label): boolean {
    if (noun !== 'session' && !isPlace) return false
    return typeof session !== 'number' || nameSession(session) !== this.plan.sessionName
  }

  private choose({ session }: Label): void {
    // A heading may be followed by a sentence that says the same.
    if (typeof session !== 'number' && (this.isLabeled || this.used.size === 0)) return
    const other = session === 'other' ? this.previous : undefined
    this.use(typeof session === 'number' ? nameSession(session) : (other ?? this.findUnused()))
    this.isLabeled = true
    this.unclear = undefined
  }

  private use(session: string): void {
    if (session === this.plan.sessionName) return
    this.previous = this.plan.sessionName
    this.plan.useSession(session)
    this.hasActed = true
    this.unclear = undefined
  }

  private findUnused(): string {
    let number = 1
    while (this.used.has(nameSession(number)) || nameSession(number) === this.plan.sessionName)
      number += 1
    return nameSession(number)
  }
}

/** The first session is the default one, so it has what the statements before the first label have set up. */
function nameSession(number: number): string {
  return number >= 1 && number <= 26 ? (number + 9).toString(36) : `s${number}`
}
