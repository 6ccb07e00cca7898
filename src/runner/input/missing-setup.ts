import { SETUPS_MAX, type SkippedSetup } from '../../cases/import/skipped-setup.js'
import type { SourcePlace } from '../../core/input.js'
import { normalizeIdentifier } from '../../sql/identifiers.js'
import { significantTokens } from '../../sql/lexer.js'
import { statementKind } from '../../sql/statement-kind.js'
import { findWrittenObject } from '../../sql/written-object.js'

/** Finds the statements of an input that need an earlier one which did not run. */
export class MissingSetup {
  /** The number of statements that need each skipped one. */
  private readonly dependents = new Map<SkippedSetup, number>()
  /** The objects that were built from missing ones. */
  private readonly derived = new Map<string, SkippedSetup>()
  /** Set while the script believes that it is in a database that was never attached. */
  private used: SkippedSetup | undefined
  private hasQuery = false

  /** The skipped definitions that are not PostgreSQL housekeeping: tables, and whatever the subject rejected. */
  private readonly essential = new WeakSet<SkippedSetup>()

  add(setup: SkippedSetup | undefined, isRejected = false): void {
    if (!setup || this.dependents.size >= SETUPS_MAX) return
    this.dependents.set(setup, 0)
    if (isRejected || statementKind(setup.sql) === 'CREATE TABLE') this.essential.add(setup)
  }

  /** Follows the next statement, and returns the skipped one that it needs. */
  follow(sql: string, place: SourcePlace): SkippedSetup | undefined {
    const kind = statementKind(sql)
    this.hasQuery ||= kind === 'SELECT'
    if (this.dependents.size === 0 || /^(?:DROP|DETACH|ATTACH)/.test(kind)) return undefined
    const written = findWrittenObject(sql)
    const names = new Set(significantTokens(sql).map(({ text }) => normalizeIdentifier(text)))
    if (written && kind.startsWith('CREATE')) names.delete(written.name)
    const named = this.findNamed(names, place)
    if (kind === 'USE') this.used = named
    const cause = named ?? this.used
    if (!cause) return undefined
    this.dependents.set(cause, (this.dependents.get(cause) ?? 0) + 1)
    if (written && this.derived.size < SETUPS_MAX)
      this.derived.set((written.renamed ?? written).name, cause)
    return cause
  }

  /** The skipped statements that the input needed. Without queries, loading is its whole point. */
  listNeeded(): readonly (readonly [setup: SkippedSetup, dependents: number])[] {
    return [...this.dependents].filter(([setup, count]) =>
      setup.kind === 'definition'
        ? count > 0 && this.essential.has(setup)
        : setup.kind === 'setting' || setup.kind === 'rewrite' || count > 0 || !this.hasQuery,
    )
  }

  private findNamed(names: ReadonlySet<string>, place: SourcePlace): SkippedSetup | undefined {
    const direct = [...this.dependents.keys()].find(
      ({ name, file, line }) =>
        (file !== place.file || line <= place.line) && (name === undefined || names.has(name)),
    )
    return direct ?? [...this.derived].find(([name]) => names.has(name))?.[1]
  }
}
