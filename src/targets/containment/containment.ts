import { formatLimit, GRAMMAR_DEPTH_MAX } from '../../core/limits.js'
import { significantTokens, type Token, wordOf } from '../../sql/lexer.js'
import {
  getUnqualifiedName,
  listNameTokens,
  type ObjectName,
} from '../../sql/names/object-names.js'
import {
  isBacktick,
  type ParsedStatement,
  type StatementReader,
} from '../../sql/names/statement-facts.js'
import { splitStatements } from '../../sql/split.js'
import { buildObjectKey, CaseNames, toNamePart } from './case-names.js'
import { mapDefaultSchemaChange, type TokenEdits } from './default-schema.js'
import { redirectFiles } from './files.js'
import { FunctionCatalog } from './functions.js'
import { LakeClientGuard } from './lake-client.js'
import { mapObjectName, type NameMappingContext } from './map-names.js'
import { usesSessionState } from './pooled-state.js'
import { redirectReads } from './read-files.js'
import type { ContainmentRules } from './rules.js'
import type { SessionNamespace } from './session-namespace.js'
import { checkStatementKind } from './statement-kinds.js'
import { findNewName, followTemporaryNames } from './temporary-names.js'
import { type SentName, WalReplayGuard } from './wal-replay.js'

/**
 * SQL that is safe to send, still with placeholders. Table names are qualified with the case's
 * schema or database.
 */
export interface ContainedStatement {
  readonly kind: 'send'
  readonly sql: string
  /**
   * The SQL for a session whose default is one of the case's databases. It leaves the names
   * unqualified that are harmless even if the server resolves them in a different database.
   */
  readonly unqualified?: string
  readonly changes: boolean
  /** The session's default schema and temporary names after each statement in `sql`. */
  readonly after: readonly SessionNamespace[]
}

/** SQL that is not sent, because it could change something outside the case. */
export interface ContainmentRefusal {
  readonly kind: 'refuse'
  readonly because: string
}

/**
 * Keeps a case inside its own schemas and databases by checking all SQL before it is sent. It
 * qualifies every name, because some servers acknowledge `SET search_path` and then ignore it, and
 * DuckDB falls back to the `main` schema.
 */
export class Containment {
  /** The database that contains the case's schemas, or undefined if the server did not report it. */
  homeDatabase: string | undefined = 'memory'
  private readonly names = new CaseNames()
  private readonly wal = new WalReplayGuard()
  private readonly lake = new LakeClientGuard()

  constructor(
    private readonly reader: StatementReader,
    private readonly rules: ContainmentRules,
  ) {}

  contain(
    sql: string,
    session: SessionNamespace,
    temporarySchema: string,
  ): ContainedStatement | ContainmentRefusal {
    if (this.rules.isOff) return { kind: 'send', sql, changes: false, after: [] }
    const after: SessionNamespace[] = []
    const own: Piece[] = []
    const bare: Piece[] = []
    const keepsBare = session.at.database !== undefined
    let changes = false
    let place = session
    for (const slice of splitStatements(sql)) {
      const before = place
      const statement = this.reader.read(slice.text)
      const reads = redirectReads(slice.text, statement, {
        names: this.names,
        copies: this.rules.copies,
      })
      if ('refused' in reads) return buildRejection(reads.refused)
      const contained = this.statement(statement, place, {
        temporarySchema,
        keepsBare,
        paths: reads.edits,
      })
      if ('because' in contained) return this.addFlagHint(contained)
      const text = applyTokenEdits(slice.text, statement.tokens, contained.edits)
      const { facts } = statement
      const because =
        this.rules.reachesServer && facts
          ? this.lake.check(facts, significantTokens(text))
          : undefined
      if (because !== undefined) return this.addFlagHint(buildRejection(because))
      own.push({ ...slice, text })
      changes ||= contained.changes
      place = contained.after
      after.push(place)
      if (!keepsBare) continue
      // The server cannot be asked for its default schema in the middle of a multi-statement
      // string, so names are qualified once the default has changed.
      const isMoved = before.at !== session.at
      bare.push({
        ...slice,
        text: isMoved ? text : applyTokenEdits(slice.text, statement.tokens, contained.bareEdits),
      })
    }
    const unqualified = keepsBare ? joinPieces(sql, bare) : undefined
    return { kind: 'send', sql: joinPieces(sql, own), unqualified, changes, after }
  }

  private get isShared(): boolean {
    return !this.rules.isOwnServer || this.rules.reachesServer === true
  }

  /** Appends the flag that would allow the rejected statement. */
  private addFlagHint({ because }: ContainmentRefusal): ContainmentRefusal {
    const needsNoHint = !this.isShared || because.includes('--') || because === POOLED
    return buildRejection(needsNoHint ? because : `${because} (--unprotected <database> allows it)`)
  }

  private statement(
    { tokens, facts, isTooDeep }: ParsedStatement,
    session: SessionNamespace,
    { temporarySchema, keepsBare, paths }: StatementNaming,
  ): StatementEdits | ContainmentRefusal {
    if (isTooDeep) return buildRejection(TOO_DEEP)
    if (!facts) return checkUnparsed(tokens, session)
    if (facts.markedRule) return buildRejection(`the effects of ${facts.markedRule} are unknown`)
    const { traits } = this.rules
    if (traits?.has('transaction-pool') && usesSessionState(tokens, facts))
      return buildRejection(POOLED)
    const edits: TokenEdits = new Map(paths)
    let to = session.at
    for (const statement of facts.statements) {
      const because = checkStatementKind(statement, tokens, facts, this.rules)
      if (because !== undefined) return buildRejection(because)
      const files = redirectFiles(statement, tokens, { ...this.rules, names: this.names })
      if ('refused' in files) return buildRejection(files.refused)
      const homeDatabase = this.homeDatabase ?? ''
      const move = mapDefaultSchemaChange(statement, tokens, {
        created: this.names,
        homeDatabase,
        current: to.database,
      })
      if (!homeDatabase && to.database && move?.edits.size && !move.to.database)
        return buildRejection(
          "it switches back to the server's default database, whose name is unknown",
        )
      for (const [at, text] of [...files.edits, ...(move?.edits ?? [])]) edits.set(at, text)
      to = move?.to ?? to
    }
    for (const name of facts.names) this.recordCreated(name, tokens)
    const bareEdits: TokenEdits = new Map(edits)
    let place: NameMappingContext = {
      names: this.names,
      session,
      temporarySchema,
      homeDatabase: this.homeDatabase,
      keepsUnqualified: false,
    }
    const sent: SentName[] = []
    const changes = facts.names.some(({ use }) => use !== 'reads')
    for (const name of facts.names) {
      if (edits.has(name.start)) continue
      const mapped = mapObjectName(name, tokens, place)
      const refused = this.callRefusal(name, tokens, session) ?? mapped.refused
      if (refused !== undefined) return buildRejection(refused)
      if (name.use === 'creates' || findNewName(name, tokens))
        this.recordPlace(name, tokens, mapped.text)
      if (name.use === 'creates' && facts.statements.some(({ rule }) => rule === 'CreateViewStmt'))
        place = {
          ...place,
          view: { name: getUnqualifiedName(name, tokens), qualifier: getQualifier(mapped.text) },
        }
      replaceNameTokens(edits, name, mapped.text)
      sent.push({ name, text: mapped.text })
      if (!keepsBare) continue
      const keepsUnqualified = this.mayStayUnqualified(name, tokens, changes)
      const bare = mapObjectName(name, tokens, { ...place, keepsUnqualified }).text
      replaceNameTokens(bareEdits, name, bare)
      if (session.at.database !== undefined && isForeignKeyTarget(name, tokens))
        replaceNameTokens(edits, name, bare)
    }
    if (traits?.has('duckdb-file')) {
      const because = this.wal.check(
        facts.statements.map(({ rule }) => rule),
        tokens,
        sent,
      )
      if (because !== undefined) return buildRejection(because)
    }
    return {
      edits,
      bareEdits,
      changes,
      after: followTemporaryNames(facts.names, tokens, { ...session, at: to }),
    }
  }

  /**
   * No response proves where a server resolves an unqualified name: a replica may execute the
   * statement without the session's USE. A write therefore keeps only names that are unique to the
   * run. It never creates an object under such a name, because cleanup would not find that object.
   */
  private mayStayUnqualified(
    name: ObjectName,
    tokens: readonly Token[],
    isWrite: boolean,
  ): boolean {
    if (this.rules.isOwnServer || this.rules.isDisposable) return true
    if (name.kind !== 'table' || name.use === 'creates') return false
    if (isForeignKeyTarget(name, tokens)) return true
    return !isWrite || toNamePart(tokens[name.start] as Token).isOwn
  }

  /**
   * Returns why a function must not be called, or undefined if it is allowed or the name is not a
   * function call.
   */
  private callRefusal(
    name: ObjectName,
    tokens: readonly Token[],
    { temporary }: SessionNamespace,
  ): string | undefined {
    const { reachesServer, functions = EMPTY_CATALOG } = this.rules
    if (!this.isShared || name.kind !== 'function' || name.use !== 'reads') return undefined
    const called = getUnqualifiedName(name, tokens)
    // The client's extensions are known, and LakeClientGuard checks their calls.
    if (reachesServer && !functions.isHarmful(called)) return undefined
    // For example, `${db:lake}.snapshots()`.
    const isQualified = name.end > name.start + 1 && toNamePart(tokens[name.start] as Token).isOwn
    const isOwn =
      isQualified ||
      this.names.functions.has(called) ||
      temporary.has(buildObjectKey('function', called))
    return functions.refusal(called, tokens.slice(name.end, name.end + 5), isOwn)
  }

  /**
   * Records the types, functions, schemas and databases that the case creates. Only these count as
   * its own in later statements.
   */
  private recordCreated(name: ObjectName, tokens: readonly Token[]): void {
    if (name.use !== 'creates' || name.isTemporary) return
    const last = getUnqualifiedName(name, tokens)
    if (name.kind === 'schema') this.names.addSchema(listNameTokens(name, tokens).map(toNamePart))
    const { types, functions, databases } = this.names
    const known = { type: types, function: functions, database: databases }
    if (name.kind in known) known[name.kind as keyof typeof known].add(last)
  }

  private recordPlace(name: ObjectName, tokens: readonly Token[], sent: string): void {
    if (name.isTemporary || name.kind === 'schema' || name.kind === 'database') return
    const { places } = this.names
    const key = buildObjectKey(
      name.kind,
      findNewName(name, tokens) ?? getUnqualifiedName(name, tokens),
    )
    places.getOrInsert(key, new Set()).add(getQualifier(sent))
  }
}

interface StatementNaming {
  readonly temporarySchema: string
  /** Whether `bareEdits` are needed. */
  readonly keepsBare: boolean
  /** The edits of the paths that the statement reads. */
  readonly paths: TokenEdits
}

interface StatementEdits {
  readonly edits: TokenEdits
  readonly bareEdits: TokenEdits
  readonly changes: boolean
  readonly after: SessionNamespace
}

/** DuckDB rejects a database name here, and never lets a foreign key leave the database of its table. */
function isForeignKeyTarget({ start }: ObjectName, tokens: readonly Token[]): boolean {
  return wordOf(tokens[start - 1]) === 'REFERENCES'
}

function buildRejection(because: string): ContainmentRefusal {
  return { kind: 'refuse', because }
}

const POOLED = 'it uses session state, which a pooler in transaction mode shares with other clients'

/** Begins the reason for not sending a statement that the guard cannot parse. */
const UNPARSED = "DuckDB's grammar does not take this"

const TOO_DEEP = `it exceeds the limit on nesting: ${formatLimit(GRAMMAR_DEPTH_MAX)} grammar rules, which is about 50 function calls or 30 subqueries`

/** Whether the guard gave this reason because it could not parse the statement. */
export function isUnparsedReason(reason: string): boolean {
  return reason.startsWith(UNPARSED) || reason.startsWith(TOO_DEEP)
}

const EMPTY_CATALOG = new FunctionCatalog()

/** The words allowed in a plain query, including a misspelled SELECT. */
const PLAIN_WORDS = /^(?:selec\w*|from|where|[a-z]\w?)$/i

/**
 * The effect of SQL that does not parse is unknown, so only a plain query without calls is sent, to
 * get its error.
 */
function checkUnparsed(
  tokens: readonly Token[],
  session: SessionNamespace,
): StatementEdits | ContainmentRefusal {
  const [first] = tokens
  const isQuery = !first || /^selec/i.test(first.text)
  const isPlain = tokens.every(({ kind, text }) =>
    kind === 'word' ? PLAIN_WORDS.test(text) : !/^(?:\(|;)/.test(text),
  )
  if (!isQuery || !isPlain || tokens.some(isBacktick))
    return buildRejection(`${UNPARSED} ${first?.text.toUpperCase()}, so its effects are unknown`)
  return { edits: new Map(), bareEdits: new Map(), changes: false, after: session }
}

function getQualifier(name: string): string {
  return name.slice(0, name.lastIndexOf('.'))
}

function replaceNameTokens(edits: TokenEdits, { start, end }: ObjectName, text: string): void {
  for (let at = start; at < end; at += 1) edits.set(at, at === start ? text : '')
}

function applyTokenEdits(sql: string, tokens: readonly Token[], edits: TokenEdits): string {
  let text = ''
  let from = 0
  for (const [at, token] of tokens.entries()) {
    const edit = edits.get(at)
    if (edit === undefined) continue
    text += sql.slice(from, token.start) + edit
    from = token.start + token.text.length
  }
  return text + sql.slice(from)
}

interface Piece {
  readonly text: string
  readonly start: number
  readonly end: number
}

/** Puts the edited statements back into the original SQL, keeping the text between them. */
function joinPieces(sql: string, pieces: readonly Piece[]): string {
  let text = ''
  let from = 0
  for (const piece of pieces) {
    text += sql.slice(from, piece.start) + piece.text
    from = piece.end
  }
  return text + sql.slice(from)
}
