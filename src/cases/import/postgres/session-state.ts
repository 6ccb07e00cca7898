import { normalizeIdentifier } from '../../../sql/identifiers.js'
import { significantTokens } from '../../../sql/lexer.js'
import { isCursorKind } from '../../../sql/original.js'
import { rewriteSetConfig } from '../../../sql/set-config.js'
import { endsTransaction, isRead, statementKind } from '../../../sql/statement-kind.js'
import { INERT } from '../skips.js'
import { Cursors } from './cursors.js'
import type { Translation } from './source.js'

const ROLLED_BACK =
  'only PostgreSQL has ROLLBACK TO SAVEPOINT: the whole transaction is rolled back, and its remaining statements are skipped'
const SETTING = /^(?:re)?set (?:(local|session) )?(search_path|time ?zone)\b/i
const CONTROL = /^(?:BEGIN|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET|RESET|PREPARE|DEALLOCATE)$/
const UPDATES = /\b(?:update|delete|merge)\b/i
const WRITTEN_TABLE =
  /\b(?:update|delete\s+from|into)\s+(?:only\s+)?(?:"?\w+"?\.)?(?:"([^"]+)"|(\w+))/gi

interface Transaction {
  readonly begin: string
  /** The number of statements so far that may have changed something. */
  changes: number
  readonly savepoints: { readonly name: string; readonly changes: number }[]
  /** The settings that the transaction has changed. */
  readonly changedSettings: Set<string>
  readonly settingsBefore: ReadonlyMap<string, string>
  isAbandoned: boolean
}

/** Translates the statements that depend on a session's history: savepoints, SET LOCAL and DEALLOCATE. */
export class SessionState {
  searchPath: readonly string[] = []
  readonly cursors = new Cursors()
  /** Whether the input says that the current statement fails. */
  isFailing = false
  /** Lower-case names of the tables with uncommitted updates or deletes. DuckDB cannot alter those. */
  private readonly updated = new Set<string>()
  private open: Transaction | undefined
  private isInBatch = false
  private readonly undoLog: (() => void)[] = []
  /** The statement that set the session-level value of each setting. */
  private settings = new Map<string, string>()
  /** Maps the lower-case name of each PREPAREd statement to its name as written. */
  private readonly prepared = new Map<string, string>()

  constructor(private readonly translateOne: (sql: string) => Translation) {}

  /** A batch is an implicit transaction. */
  get isInTransaction(): boolean {
    return this.open !== undefined || this.isInBatch
  }

  hasUpdated(table: string): boolean {
    return this.updated.has(table.toLowerCase())
  }

  markUpdated(table: string): void {
    if (this.isInTransaction) this.updated.add(table.toLowerCase())
  }

  /** Sets or deletes a definition so that a rollback restores it. */
  define<T>(definitions: Map<string, T>, key: string, value: T | undefined): void {
    if (this.isFailing) return
    const assign = (one: T | undefined) =>
      one ? definitions.set(key, one) : definitions.delete(key)
    const before = definitions.get(key)
    if (this.open) this.undoLog.push(() => assign(before))
    assign(value)
  }

  undoDefinitions(): void {
    for (const undo of this.undoLog.splice(0).reverse()) undo()
  }

  translateBatch(statements: readonly string[]): Translation {
    this.isInBatch = true
    const all = statements.flatMap((sql) => this.translate(sql))
    this.isInBatch = false
    if (!this.open) this.cursors.endTransaction(true)
    return all
  }

  translateFailing(translate: () => Translation): Translation {
    // The application can recover from this error. Without savepoints, it would abort the transaction.
    if (this.open?.savepoints.length) return [INERT.recovered]
    this.isFailing = true
    const all = translate()
    this.isFailing = false
    return all
  }

  translate(sql: string): Translation {
    const settings = rewriteSetConfig(sql)
    if (settings) return settings.flatMap((one) => this.translate(one))
    const { open } = this
    if (!this.isInTransaction) this.updated.clear()
    const kind = statementKind(sql)
    const tokens = CONTROL.test(kind) ? significantTokens(sql) : []
    const words = tokens.map(({ text }) => text).filter((text) => text !== ';')
    const code = words.join(' ')
    if (open && endsTransaction(sql, kind)) {
      const ended = this.end(
        open,
        open.isAbandoned ? 'ROLLBACK' : / chain$/i.test(code) ? kind : sql,
      )
      return / and chain$/i.test(code) ? [...ended, ...this.translate(open.begin)] : ended
    }
    if (open?.isAbandoned) return [ROLLED_BACK]
    if (kind === 'BEGIN') this.begin(sql)
    if (kind === 'DEALLOCATE') return this.deallocate(sql, words.at(-1) ?? '')
    if (kind === 'PREPARE') return this.prepare(sql, words[1] ?? '')
    if (open && (kind === 'ROLLBACK' || kind === 'SAVEPOINT' || kind === 'RELEASE'))
      return (
        this.followSavepoint(open, kind, normalizeIdentifier(words.at(-1) ?? '')) ??
        this.translateOne(sql)
      )
    if (this.isInTransaction && kind !== 'BEGIN') this.followWrites(sql)
    return SETTING.test(code) ? this.changeSetting(sql, code) : this.translateOne(sql)
  }

  private begin(begin: string): void {
    this.open ??= {
      begin,
      changes: 0,
      savepoints: [],
      changedSettings: new Set(),
      settingsBefore: new Map(this.settings),
      isAbandoned: false,
    }
  }

  private followWrites(sql: string): void {
    if (this.open && !isRead(sql) && !isCursorKind(statementKind(sql))) this.open.changes += 1
    if (UPDATES.test(sql))
      for (const [, quoted, plain = ''] of sql.matchAll(WRITTEN_TABLE))
        this.markUpdated(quoted ?? plain)
  }

  private changeSetting(sql: string, code: string): Translation {
    const [, scope = '', setting = ''] = SETTING.exec(code) ?? []
    const name = setting.toLowerCase().replace(' ', '')
    this.open?.changedSettings.add(name)
    if (/local/i.test(scope))
      return this.open ? this.translateOne(code.replace(/ local/i, '')) : [INERT.localSetting]
    this.settings.set(name, sql)
    return this.translateOne(sql)
  }

  private prepare(sql: string, name: string): Translation {
    const all = this.translateOne(sql)
    if (typeof all[0] === 'object' && !this.isFailing)
      this.prepared.set(normalizeIdentifier(name), name)
    return all
  }

  /** A statement that a driver prepared through the protocol is replayed without its name. */
  private deallocate(sql: string, name: string): Translation {
    if (this.prepared.delete(normalizeIdentifier(name))) return [{ sql }]
    if (!/^all$/i.test(name)) return ['deallocates a statement that no PREPARE created']
    if (this.prepared.size === 0) return ['only PostgreSQL has DEALLOCATE ALL']
    const all = [...this.prepared.values()].map((one) => ({ sql: `DEALLOCATE ${one}` }))
    this.prepared.clear()
    return all
  }

  /** Returns undefined if the statement can be dropped without changing any data. */
  private followSavepoint(open: Transaction, kind: string, name: string): Translation | undefined {
    const { savepoints, changes } = open
    if (kind === 'SAVEPOINT') savepoints.push({ name, changes })
    const at = savepoints.findLastIndex((one) => one.name === name)
    const before = savepoints[at]?.changes
    if (at >= 0) savepoints.length = kind === 'RELEASE' ? at : at + 1
    if (kind !== 'ROLLBACK') return undefined
    if (before === 0) {
      const restarted = [...this.end(open, 'ROLLBACK'), ...this.translate(open.begin)]
      this.open?.savepoints.push(...savepoints)
      return restarted
    }
    if (before === changes) return undefined
    open.isAbandoned = true
    return [ROLLED_BACK]
  }

  /** PostgreSQL ends SET LOCAL with the transaction and rolls back SET. DuckDB does neither. */
  private end(open: Transaction, sql: string): Translation {
    if (statementKind(sql) === 'ROLLBACK') {
      this.undoDefinitions()
      this.settings = new Map(open.settingsBefore)
    }
    this.cursors.endTransaction(statementKind(sql) !== 'ROLLBACK')
    this.undoLog.length = 0
    this.open = undefined
    const restored = [...open.changedSettings].flatMap((name) => {
      const earlier = this.translateOne(this.settings.get(name) ?? `RESET ${name}`)
      return typeof earlier[0] === 'object' ? earlier : [{ sql: `RESET ${name}` }]
    })
    return [...this.translateOne(sql), ...restored]
  }
}
