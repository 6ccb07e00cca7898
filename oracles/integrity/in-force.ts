import {
  identifierName,
  type Plan,
  significantTokens,
  splitStatements,
  statementKind,
} from '../../src/building-blocks.js'
import { type Declaration, findAfter, readDeclarations, splitWords } from './declarations.js'

/** A declaration with the session that sent it, in which its names have the same meaning. */
export interface Declared extends Declaration {
  readonly session: string
  /** It was added to an existing table. */
  readonly isAdded: boolean
}

/** The tracker cannot follow names or transactions after these. */
const UNTRACKED =
  /^(?:SAVEPOINT|CREATE\s+(?:\w+\s+){0,3}TEMP(?:ORARY)?)\b|\b(?:AND\s+CHAIN|INHERITS)\b/i
const HARMLESS =
  /^(?:SELECT|INSERT|UPDATE|DELETE|MERGE|TRUNCATE|COPY|COMMENT|CHECKPOINT|BEGIN|COMMIT|ROLLBACK|CREATE (?!TABLE|VIEW))/
const NAMED_DDL = /^(?:CREATE|ALTER|DROP) (?:TABLE|VIEW|INDEX|SEQUENCE|MACRO)$/

/**
 * For each step, the declarations that are certain to be in force after it: acknowledged, committed,
 * and not followed by a statement that may remove them. Those of a session in a transaction are omitted.
 */
export function listInForce(
  { steps }: Plan,
  hasSucceeded: (stepIndex: number) => boolean,
): readonly (readonly Declared[])[] {
  const tracker = new Tracker()
  return steps.map((step, index) => {
    if (step.kind !== 'statement') tracker.stop()
    else if (!step.statement.wire?.describeOnly) {
      for (const { text } of splitStatements(step.statement.sql))
        tracker.follow(step.session, text, hasSucceeded(index))
    }
    return tracker.list()
  })
}

class Tracker {
  private committed: Declared[] = []
  private readonly open = new Map<string, { pending: Declared[]; hasFailed: boolean }>()
  private isStopped = false

  list(): readonly Declared[] {
    return this.isStopped ? [] : this.committed.filter(({ session }) => !this.open.has(session))
  }

  stop(): void {
    this.isStopped = true
  }

  follow(session: string, sql: string, isOk: boolean): void {
    const kind = statementKind(sql)
    if (UNTRACKED.test(sql)) this.stop()
    if (kind === 'BEGIN' && !this.open.has(session))
      this.open.set(session, { pending: [], hasFailed: false })
    if (!HARMLESS.test(kind)) this.keep((one) => isConstraintKeptByDdl(one, kind, sql))
    const own = this.open.get(session)
    if (own && !isOk) own.hasFailed = true
    const list = own?.pending ?? this.committed
    const isAdded = kind !== 'CREATE TABLE'
    if (isOk) list.push(...readDeclarations(kind, sql).map((one) => ({ ...one, session, isAdded })))
    if (kind === 'COMMIT' && own && !own.hasFailed) this.committed.push(...own.pending)
    if (kind === 'COMMIT' || kind === 'ROLLBACK') this.open.delete(session)
  }

  private keep(isKept: (one: Declared) => boolean): void {
    this.committed = this.committed.filter(isKept)
    for (const open of this.open.values()) open.pending = open.pending.filter(isKept)
  }
}

function listNames(sql = ''): readonly string[] {
  return significantTokens(sql).map(({ text }) => identifierName(text).toLowerCase())
}

function isConstraintKeptByDdl(
  { table, index, parent, terms }: Declared,
  kind: string,
  sql: string,
): boolean {
  if (!NAMED_DDL.test(kind)) return false
  const words = splitWords(sql).filter((word) => !word.startsWith('('))
  const named = listNames(words.join(' '))
  if (![table, index, parent?.table].some((one) => named.includes(listNames(one).at(-1) ?? '')))
    return true
  if (kind !== 'ALTER TABLE' || words.includes(',')) return false
  if (['ADD', 'SET NOT NULL', 'DEFAULT'].some((phrase) => findAfter(words, phrase))) return true
  const used = [...terms, ...(parent?.terms ?? [])].flatMap((term) => listNames(term))
  return findAfter(words, 'COLUMN') !== undefined && !used.some((name) => named.includes(name))
}
