import type { Effect } from '../../cases/import/lost/effect.js'
import { findHarmlessness } from '../../cases/import/lost/harmless.js'
import type { LostStatement } from '../../cases/import/lost/lost-statement.js'
import type { InputStatus, SourcePlace } from '../../core/input.js'
import { readEffects } from '../../sql/effects.js'
import { changesSchema } from '../../sql/statement-classes.js'
import { changesSetting, controlsTransaction, statementKind } from '../../sql/statement-kind.js'
import { copiesRows, type InputTables } from './input-tables.js'

/** More objects than this are not followed, so that memory stays bounded. */
const OBJECTS_MAX = 10_000
const SAME_OBJECT_MAX = 20

type Lost = LostStatement & { readonly effect: Effect }

interface LaterStatement {
  readonly sql: string
  readonly status: InputStatus
  readonly place: SourcePlace
}

/** Finds the statements of an input that may depend on an earlier one which did not run. */
export class Dependencies {
  /** The number of statements that depend on each lost one. */
  readonly dependents = new Map<LostStatement, number>()
  /** Also has the objects that were built from missing ones. */
  private readonly byObject = new Map<string, Lost[]>()
  /** The lost statements that name no single object. */
  private readonly unbounded: Lost[] = []
  /** The words of the input's functions that write. */
  private readonly functions = new Map<string, readonly string[]>()
  /** Set while the script believes that it is in a database that was never attached. */
  private used: Lost | undefined

  constructor(
    private readonly tables: InputTables,
    private readonly precedes: (lost: SourcePlace, later: SourcePlace) => boolean,
  ) {}

  /** Functions must be added before the queries that call them. */
  add(lost: LostStatement): void {
    const { effect } = lost
    if (effect?.kind === 'function') this.functions.set(effect.object, effect.words)
    const resolved = effect?.kind === 'call' ? this.resolveCall(effect) : effect
    if (!resolved || this.dependents.size >= OBJECTS_MAX) return
    const one = { ...lost, effect: resolved }
    this.dependents.set(one, 0)
    if ('object' in resolved) this.attach(resolved.object, one)
    else if (this.unbounded.length < SAME_OBJECT_MAX * SAME_OBJECT_MAX) this.unbounded.push(one)
  }

  /** Follows the next statement, and returns the lost one that it depends on. */
  follow(later: LaterStatement): LostStatement | undefined {
    if (this.dependents.size === 0) return undefined
    const { sql, place } = later
    const kind = statementKind(sql)
    if (/^(?:DROP|DETACH|ATTACH)/.test(kind) || controlsTransaction(kind)) return undefined
    const effects = readEffects(sql)
    const [written, names] = [effects.writes[0], new Set(effects.names)]
    if (written && kind.startsWith('CREATE')) names.delete(written.name)
    const candidates = [
      ...[...names].flatMap((name) => this.byObject.get(name) ?? []),
      ...this.unbounded.filter(({ effect }) => this.mayReach(effect, names)),
    ].filter((one) => this.precedes(one, place))
    if (kind === 'USE') this.used = candidates.find(({ effect }) => effect.kind === 'attach')
    const cause = candidates.find(({ effect }) => this.needs(later, effect, names)) ?? this.used
    if (cause) this.dependents.set(cause, (this.dependents.get(cause) ?? 0) + 1)
    // A view reads nothing yet, but passes on what its tables lack.
    const isDerived = written?.renamed || /^(?:PREPARE|CREATE (?:VIEW|MACRO|FUNCTION))$/.test(kind)
    const inherited = cause ?? (isDerived ? candidates[0] : undefined)
    if (written && inherited) this.attach((written.renamed ?? written).name, inherited)
    return cause
  }

  private attach(object: string, lost: Lost): void {
    const known = this.byObject.get(object) ?? []
    if (known.includes(lost) || known.length >= SAME_OBJECT_MAX) return
    if (known.length > 0 || this.byObject.size < OBJECTS_MAX)
      this.byObject.set(object, [...known, lost])
  }

  private resolveCall({ functions, words }: Extract<Effect, { kind: 'call' }>): Effect | undefined {
    const bodies = functions.flatMap((name) => this.functions.get(name) ?? [])
    return bodies.length > 0 ? { kind: 'code', words: [...words, ...bodies] } : undefined
  }

  private mayReach(effect: Effect, names: ReadonlySet<string>): boolean {
    if (effect.kind !== 'code') return true
    const tables = effect.words.filter((word) => this.tables.has(word))
    return tables.length === 0 || tables.some((table) => names.has(table))
  }

  private needs(
    { sql, status }: LaterStatement,
    effect: Effect,
    names: ReadonlySet<string>,
  ): boolean {
    const kind = statementKind(sql)
    if (findHarmlessness(sql) !== undefined) return false
    const usesRows = copiesRows(sql) || !(changesSchema(kind) || changesSetting(kind))
    const isExecuted = status !== 'skipped' && !this.tables.changesNoRow(sql)
    switch (effect.kind) {
      case 'attach':
      case 'import':
        return true
      case 'load':
        return usesRows || status !== 'compared'
      case 'definition':
      case 'function':
        return 'isRelation' in effect && effect.isRelation
          ? usesRows || (status !== 'compared' && kind.endsWith(' TABLE'))
          : status === 'failed' && (usesRows || kind === 'CREATE TABLE')
      case 'default':
        return isExecuted && usesDefault(sql, !names.has(effect.column))
      case 'trigger': {
        const event = kind === 'COPY' ? 'INSERT' : kind
        return isExecuted && (effect.events.includes(event) || kind === 'MERGE')
      }
      case 'setting':
      case 'anything':
        return status !== 'skipped' && (usesRows || kind === 'CREATE TABLE')
      default:
        return isExecuted && usesRows
    }
  }
}

/** A dump gives every column a value, with or without a list of columns. */
function usesDefault(sql: string, omitsColumn: boolean): boolean {
  if (!/^(?:INSERT|COPY|MERGE)$/.test(statementKind(sql))) return false
  const listsColumns = /^\s*(?:\w+\s+into|copy)\s+[^\s(]+\s*\(|\bby\s+name\b/i.test(sql)
  return /\bdefault\b/i.test(sql) || (omitsColumn && listsColumns)
}
