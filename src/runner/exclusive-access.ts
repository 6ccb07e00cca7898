import { DISPOSABLE_DATABASE, type Plan, type Step } from '../core/plan.js'
import { significantTokens, type Token, wordOf } from '../sql/lexer.js'
import { readSetting } from '../sql/setting.js'
import { namesCaseDatabase, readsSharedCatalog } from '../sql/shared-state.js'
import { splitStatements } from '../sql/split.js'

export interface SharingOptions {
  /** Whether the databases that a case attaches are protected from other cases. */
  readonly hasPrivateDatabases?: boolean
}

/**
 * Returns why a plan needs exclusive access to an endpoint: it uses shared state, such as attached
 * databases, or depends on timing. Undefined if it can run concurrently with other plans.
 */
export function findExclusiveAccessReason(
  { steps, features }: Plan,
  options: SharingOptions = {},
): string | undefined {
  if (features.includes(DISPOSABLE_DATABASE))
    return 'the transactions of others would change its indexes'
  for (const step of steps) {
    const why = findExclusiveReasonInStep(step, options)
    if (why !== undefined) return why
  }
  return undefined
}

/** Whether a plan that stands still, with all its objects, could affect other cases. */
export function changesSharedState({ steps }: Plan): boolean {
  return steps.some(
    (step) =>
      step.kind === 'fault' ||
      findExclusiveReasonInStep(step, {}) === STATEMENTS.PRAGMA ||
      (step.kind === 'statement' && /\bSECRET\b/i.test(step.statement.sql)),
  )
}

/** Whether a plan must not run beside others, because it uses shared server state or has its own clients. */
export function mustRunAlone(plan: Plan, options?: SharingOptions): boolean {
  const isAlone =
    needsExclusiveAccess.get(plan) ??
    (plan.clients !== undefined || findExclusiveAccessReason(plan) !== undefined)
  needsExclusiveAccess.set(plan, isAlone)
  if (!isAlone || plan.clients || !options?.hasPrivateDatabases) return isAlone
  return findExclusiveAccessReason(plan, options) !== undefined
}

/** The scheduler asks about each plan several times, and the answer needs all of its tokens. */
const needsExclusiveAccess = new WeakMap<Plan, boolean>()

function findExclusiveReasonInStep(
  step: Step,
  { hasPrivateDatabases }: SharingOptions,
): string | undefined {
  if (step.kind === 'fault') return 'it injects a fault'
  if (step.kind === 'cancel') return 'it cancels'
  if (step.kind !== 'statement') return undefined
  const { sql, wire, protocolTest } = step.statement
  if (protocolTest?.kind === 'invalid') return 'it sends an invalid message'
  if (wire?.cancelAfterMs !== undefined) return 'it cancels'
  if (namesCaseDatabase(sql) && !hasPrivateDatabases) return 'it attaches databases'
  if (hasPrivateDatabases && OWN_DATABASE_STATEMENT.test(sql) && splitStatements(sql).length === 1)
    return undefined
  return (
    findExclusiveReasonInTokens(significantTokens(sql)) ??
    (readsSharedCatalog(sql) ? SHARED : undefined)
  )
}

/** A statement that concerns only one of the case's DuckDB databases. */
const OWN_DATABASE_STATEMENT =
  /^(?:ATTACH '(?::memory:|\$\{dir:[^']*)' AS|DETACH|USE|CHECKPOINT) \$\{db:/

/** First words of statements that use shared objects or settings. */
const STATEMENTS: Readonly<Record<string, string>> = {
  ATTACH: 'it attaches databases',
  DETACH: 'it attaches databases',
  USE: 'it changes the default database',
  CHECKPOINT: 'it writes a checkpoint',
  VACUUM: 'it vacuums the database',
  PRAGMA: 'it changes settings',
  INSTALL: 'it loads extensions',
  LOAD: 'it loads extensions',
  EXPORT: 'it exports the database',
  IMPORT: 'it imports a database',
}

/** Settings that affect only the session, even without SET SESSION. */
const OWN_SETTINGS = new Set(['SEARCH_PATH', 'SCHEMA', 'TIMEZONE', 'VARIABLE'])

function findExclusiveReasonInTokens(tokens: readonly Token[]): string | undefined {
  for (const [at, token] of tokens.entries()) {
    const word = wordOf(token)
    const isFirst = at === 0 || tokens[at - 1]?.text === ';'
    const why = isFirst ? STATEMENTS[word] : undefined
    if (why !== undefined) return why
    if (isFirst && changesSharedSettings(tokens.slice(at, at + 3))) return 'it changes settings'
    // CREATE SECRET, DROP PERSISTENT SECRET, FORCE CHECKPOINT.
    if (word === 'SECRET' || word === 'CHECKPOINT') return SHARED
  }
  return undefined
}

const SHARED = 'it reads state that all cases share'

function changesSharedSettings(tokens: readonly Token[]): boolean {
  if (!/^(?:RE)?SET$/.test(wordOf(tokens[0]))) return false
  const { scope, name } = readSetting(tokens)
  return scope === 'GLOBAL' || !OWN_SETTINGS.has(wordOf(name))
}
