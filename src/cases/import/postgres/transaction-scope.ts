import { identifierName } from '../../../sql/identifiers.js'
import { significantTokens } from '../../../sql/lexer.js'
import { isRead, statementKind } from '../../../sql/statement-kind.js'
import type { Translation } from './alter.js'

const ROLLED_BACK =
  'only PostgreSQL has ROLLBACK TO SAVEPOINT: the whole transaction is rolled back, and its remaining statements are skipped'
const SETTING = /^(?:re)?set (?:(local|session) )?(search_path|time ?zone)\b/i
const CONTROL = /^(?:BEGIN|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET|RESET)$/

interface Transaction {
  readonly begin: string
  /** The number of statements so far that may have changed something. */
  changes: number
  readonly savepoints: { readonly name: string; readonly changes: number }[]
  /** The settings that SET LOCAL has changed. */
  readonly locals: Set<string>
  isAbandoned: boolean
}

/** Translates the savepoints and SET LOCAL statements of one session. DuckDB has neither, and both affect other statements. */
export class TransactionScope {
  private open: Transaction | undefined
  /** By setting: the statement that gave it its session-level value. */
  private readonly settings = new Map<string, string>()

  constructor(private readonly translateOne: (sql: string) => Translation) {}

  translate(sql: string): Translation {
    const { open } = this
    const kind = statementKind(sql)
    const words = CONTROL.test(kind)
      ? significantTokens(sql)
          .map(({ text }) => text)
          .filter((text) => text !== ';')
      : []
    const code = words.join(' ')
    const isPartial = kind === 'ROLLBACK' && / to /i.test(code)
    if (open && (kind === 'COMMIT' || kind === 'ROLLBACK') && !isPartial) return this.end(open, sql)
    if (open?.isAbandoned) return [ROLLED_BACK]
    if (kind === 'BEGIN')
      this.open ??= {
        begin: sql,
        changes: 0,
        savepoints: [],
        locals: new Set(),
        isAbandoned: false,
      }
    if (open && (isPartial || kind === 'SAVEPOINT' || kind === 'RELEASE')) {
      const name = identifierName(words.at(-1) ?? '').toLowerCase()
      return this.followSavepoint(open, kind, name) ?? this.translateOne(sql)
    }
    if (open && (!isRead(sql) || /\b(?:insert|update|delete)\b.*\breturning\b/is.test(sql)))
      open.changes += 1
    const [, scope, setting] = SETTING.exec(code) ?? []
    if (setting === undefined) return this.translateOne(sql)
    const name = setting.toLowerCase().replace(' ', '')
    if (scope?.toLowerCase() !== 'local') {
      this.settings.set(name, sql)
      return this.translateOne(sql)
    }
    if (!open) return ['only PostgreSQL has SET LOCAL without BEGIN']
    open.locals.add(name)
    return this.translateOne(code.replace(/ local/i, ''))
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
      open.changes = 0
      return [{ sql: 'ROLLBACK' }, ...this.restoreSettings(open), ...this.translateOne(open.begin)]
    }
    if (before === changes) return undefined
    open.isAbandoned = true
    return [ROLLED_BACK]
  }

  private end(open: Transaction, sql: string): Translation {
    this.open = undefined
    return [
      ...this.translateOne(open.isAbandoned ? 'ROLLBACK' : sql),
      ...this.restoreSettings(open),
    ]
  }

  private restoreSettings({ locals }: Transaction): Translation {
    const names = [...locals]
    locals.clear()
    return names.flatMap((name) => {
      const earlier = this.translateOne(this.settings.get(name) ?? `RESET ${name}`)
      return typeof earlier[0] === 'object' ? earlier : [{ sql: `RESET ${name}` }]
    })
  }
}
