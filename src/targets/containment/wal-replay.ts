import {
  extractColumnList,
  findAlterHazard,
  hasLookup,
  toShape,
} from '../../sql/ddl/catalog-lookups.js'
import { normalizeQualifiedName } from '../../sql/identifiers.js'
import type { Token } from '../../sql/lexer.js'
import { getUnqualifiedName, type ObjectName } from '../../sql/names/object-names.js'

/** A name in a statement, with the qualified text that is sent for it. */
export interface SentName {
  readonly name: ObjectName
  readonly text: string
}

/** Temporary objects and databases that the case attaches are not in the server's file. */
const OUTSIDE_FILE = /^"?(?:\$\{db:|(?:pg_)?temp"?\.)/i

/**
 * Finds the statements of one case that DuckDB 1.5 cannot replay from its write-ahead log (WAL). After one of them,
 * a crash leaves a file that does not open. A checkpoint is no protection, because any open transaction blocks it.
 *
 * Replay has no default database, so it fails if an ALTER has to look up a function, an operator or a named type,
 * whether in the statement itself or in the existing defaults, checks and generated columns of the table.
 */
export class WalReplayGuard {
  /** Unqualified names of the tables whose definition needs such a lookup. */
  private readonly withLookups = new Set<string>()
  /** The schemas that contain an altered table. */
  private readonly altered = new Set<string>()

  /** Returns why the statement must not be sent. `rules` are the grammar rules of the statement. */
  check(
    rules: readonly string[],
    tokens: readonly Token[],
    names: readonly SentName[],
  ): string | undefined {
    const inFile = names.filter(
      ({ name, text }) => name.use !== 'reads' && !name.isTemporary && !OUTSIDE_FILE.test(text),
    )
    const hazard = inFile.map((target) => this.findHazard(rules, tokens, target)).find(Boolean)
    return (
      hazard && `${hazard} can break WAL replay of a DuckDB file (--scratch <database> allows it)`
    )
  }

  private findHazard(rules: readonly string[], tokens: readonly Token[], { name, text }: SentName) {
    if (rules.includes('CreateTypeStmt')) return 'CREATE TYPE'
    const table = getUnqualifiedName(name, tokens)
    const rest = () => toShape(tokens.slice(name.end))
    if (rules.includes('CreateTableStmt') && hasLookup(extractColumnList(rest())))
      this.withLookups.add(table)
    if (
      rules.includes('DropSchema') &&
      this.altered.has(normalizeQualifiedName(text)) &&
      /\bCASCADE\b/.test(rest())
    )
      return 'DROP SCHEMA CASCADE over an altered table'
    const isComment =
      rules.includes('CommentStatement') && toShape(tokens).includes('COMMENT ON COLUMN')
    if (!isComment && !rules.includes('AlterTableStmt')) return undefined
    const isRename = rest().startsWith('RENAME TO ')
    if (this.withLookups.has(table)) {
      if (!isRename)
        return 'altering a table that has a computed default, check or generated column'
      this.withLookups.add(getUnqualifiedName({ end: name.end + 3 }, tokens))
    }
    const hazard = isComment || isRename ? undefined : findAlterHazard(rest())
    if (hazard === undefined) this.altered.add(normalizeQualifiedName(text).split('.')[0] ?? '')
    return hazard
  }
}
