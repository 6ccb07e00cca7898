import { hasFaultSteps } from '../../core/fault-step.js'
import type { RequiredRead } from '../../core/history.js'
import { type Plan, type Step, statementAt, WALK } from '../../core/plan.js'
import type { TargetFacts } from '../../core/target.js'
import { readEffects } from '../../sql/effects.js'
import { listIdentifiers } from '../../sql/identifiers.js'
import { splitStatements } from '../../sql/split.js'
import { changesSchema, mayChangeRows } from '../../sql/statement-classes.js'
import { endsTransaction, statementKind } from '../../sql/statement-kind.js'
import { readTarget } from '../../sql/statement-target.js'

/** The writes to a table that were committed since its last read. */
interface UnreadWrites {
  readonly firstAt: number
  readonly lastAt: number
}

/** This many DELETEs with a condition get a read each. Such a DELETE may also empty its table. */
const FILTERED_DELETES_MAX = 6
/** The first sample follows this many steps that commit a write. Each later one follows twice as many. */
const FIRST_SAMPLE_WRITES = 16

/** Follows the steps of a case in order, so that a streamed file gets the same reads as a whole one. */
export class TableReadPlanner {
  private readonly unread = new Map<string, UnreadWrites>()
  /** The tables that each open transaction has written, by session. */
  private readonly open = new Map<string, Set<string>>()
  /** The schemas and databases with which each table was named. */
  private readonly qualifiers = new Map<string, Set<string>>()
  private readonly temporary = new Set<string>()
  private hasMovedSession = false
  private at = -1
  /** The latest point at which no transaction was open. Locks could block a read at any other. */
  private idleAt = 0
  private lastCommitAt = -1
  private commits = 0
  private nextSample = FIRST_SAMPLE_WRITES
  private filteredDeletes = 0

  /** `isSteady`: the samples keep their distance, because the case keeps overwriting its rows. */
  constructor(private readonly isSteady = false) {}

  /** Returns the reads that this step makes necessary. `followsWholeRead`: the whole state is read before it. */
  add(step: Step, followsWholeRead = false): readonly RequiredRead[] {
    this.at += 1
    if (this.open.size === 0) this.idleAt = this.at
    if (this.open.size === 0 && followsWholeRead) this.unread.clear()
    if (step.kind === 'close') this.open.delete(step.session)
    if (step.kind !== 'statement') return []
    // A combination owns its rows, so no other statement overwrites them.
    const isSampled = step.statement.combination === undefined
    const reads = isSampled ? [...this.takeSample()] : []
    for (const { text } of splitStatements(step.statement.sql)) {
      reads.push(...this.listErased(text, step.session, isSampled).flatMap((one) => this.take(one)))
      this.follow(text, step.session)
    }
    if (isSampled && this.lastCommitAt === this.at) this.commits += 1
    return reads
  }

  private takeSample(): readonly RequiredRead[] {
    if (this.commits < this.nextSample || this.idleAt < this.at) return []
    this.nextSample = this.commits + (this.isSteady ? FIRST_SAMPLE_WRITES : this.commits)
    return [...this.unread.keys()].flatMap((table) => this.take(table))
  }

  private take(table: string): readonly RequiredRead[] {
    const writes = this.unread.get(table)
    if (!writes) return []
    this.unread.delete(table)
    return [
      ...(writes.firstAt < this.idleAt ? [{ table, point: this.idleAt }] : []),
      ...(writes.lastAt >= this.idleAt
        ? [{ table, point: this.at, isImpossible: true as const }]
        : []),
    ]
  }

  private listErased(sql: string, session: string, isSampled: boolean): readonly string[] {
    const kind = statementKind(sql)
    const isReplacing = /^(?:ATTACH|CREATE SCHEMA)$/.test(kind) && /\bOR\s+REPLACE\b/i.test(sql)
    if (kind === 'DETACH' || kind === 'DROP SCHEMA' || isReplacing) return this.listInside(sql)
    const unread = readEffects(sql).writes.filter(
      ({ type, name }) => type === 'TABLE' && this.unread.has(name),
    )
    const names = unread.map(({ name }) => name)
    const writes = this.unread.get(names[0] ?? '')
    if (!writes) return []
    if (kind === 'DELETE' && /\bWHERE\b(?!\s+(?:true|1\s*=\s*1)\s*$)/i.test(sql)) {
      const isDue = isSampled && writes.lastAt < this.idleAt
      return isDue && this.filteredDeletes++ < FILTERED_DELETES_MAX ? names : []
    }
    const isErased =
      ['DROP TABLE', 'TRUNCATE', 'DELETE'].includes(kind) ||
      (kind === 'CREATE TABLE' && readTarget(sql)?.head.includes('REPLACE')) ||
      (kind === 'ALTER TABLE' && /\bDROP\b(?!\s+(?:DEFAULT|NOT|CONSTRAINT)\b)/i.test(sql)) ||
      // The transaction may go on to drop the table under its new name, as dbt does.
      (kind === 'ALTER TABLE' && this.open.has(session) && unread[0]?.renamed)
    return isErased ? names : []
  }

  /** The unread tables that may be in the schema or database which a statement names. */
  private listInside(sql: string): readonly string[] {
    const names = listNameParts(sql)
    return [...this.unread.keys()].filter((table) => {
      const own = this.qualifiers.get(table)
      return own?.has(ANYWHERE) || names.some((name) => own?.has(name))
    })
  }

  private follow(sql: string, session: string): void {
    const kind = statementKind(sql)
    const pending = this.open.get(session)
    this.hasMovedSession ||= kind === 'USE' || (kind === 'SET' && /search_path|schema/i.test(sql))
    if (kind === 'BEGIN') this.open.set(session, pending ?? new Set())
    else if (endsTransaction(sql, kind)) {
      this.open.delete(session)
      for (const table of kind === 'COMMIT' ? (pending ?? []) : []) this.commit(table)
    } else
      for (const table of this.listWritten(sql, kind))
        if (pending) pending.add(table)
        else this.commit(table)
  }

  private listWritten(sql: string, kind: string): readonly string[] {
    const { writes } = readEffects(sql)
    const isUnnamed = kind === 'EXECUTE' || (kind === 'COPY' && /\bFROM\s+DATABASE\b/i.test(sql))
    if (isUnnamed) return [...this.qualifiers.keys()]
    const isMoved = writes[0]?.renamed !== undefined && this.unread.has(writes[0].name)
    const isFilled =
      isMoved || (!writes[0]?.renamed && /\b(?:select|from|values|pivot)\b/i.test(sql))
    return writes.flatMap(({ type, action, name, text, isTemporary, renamed }) => {
      if (type !== 'TABLE' || renamed) return []
      // Only its own session can read a temporary table.
      if (isTemporary && !this.qualifiers.has(name)) this.temporary.add(name)
      else if (kind === 'CREATE TABLE') this.temporary.delete(name)
      if (this.temporary.has(name)) return []
      const own = this.qualifiers.getOrInsert(name, new Set())
      for (const part of listNameParts(text)) own.add(part)
      if (this.hasMovedSession) own.add(ANYWHERE)
      return action === 'rows' || (action === 'create' && isFilled) ? name : []
    })
  }

  private commit(table: string): void {
    const { at } = this
    this.unread.set(table, { firstAt: this.unread.get(table)?.firstAt ?? at, lastAt: at })
    this.lastCommitAt = at
  }
}

/** After USE, a name does not say where its table is. */
const ANYWHERE = ''
const PLACEHOLDER = /\$\{[^{}]*\}/g

function listNameParts(sql: string): readonly string[] {
  return [...(sql.match(PLACEHOLDER) ?? []), ...listIdentifiers(sql.replaceAll(PLACEHOLDER, ' '))]
}

const cache = new WeakMap<Plan, readonly RequiredRead[]>()

/** The oracles of concurrent clients follow every write, and those of a generated or faulty lake read its snapshots. */
export function listRequiredReads(plan: Plan, { profile }: TargetFacts): readonly RequiredRead[] {
  if (plan.clients || (profile === 'ducklake' && (plan.features.length > 0 || hasFaultSteps(plan))))
    return []
  const cached = cache.get(plan)
  if (cached) return cached
  const planner = new TableReadPlanner(plan.features.includes(WALK))
  const finalDrops = findFinalDrops(plan)
  const reads = plan.steps.flatMap((step, at) => planner.add(step, at === finalDrops))
  cache.set(plan, reads)
  return reads
}

/** Finds the first DROP or DETACH after the plan's last write, or the BEGIN directly before it. */
export function findFinalDrops(plan: Plan): number | undefined {
  // Workloads detach and attach all the time, and check their databases themselves.
  const drops = plan.features.length > 0 ? /^DROP / : /^(?:DROP |DETACH$)/
  let found: number | undefined
  for (let at = plan.steps.length - 1; at >= 0; at -= 1) {
    const texts = splitStatements(statementAt(plan, at)?.sql ?? '')
    const kinds = texts.map(({ text }) => statementKind(text))
    if (kinds.some((kind) => mayChangeRows(kind) || (changesSchema(kind) && !drops.test(kind))))
      return found
    if (kinds.some((kind) => drops.test(kind)) || (found === at + 1 && kinds[0] === 'BEGIN'))
      found = at
  }
  return undefined
}
