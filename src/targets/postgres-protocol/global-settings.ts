import { quoteIdentifier, quoteString } from '../../sql/identifiers.js'
import { significantTokens } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import { checkSettingStatement } from '../containment/settings.js'
import { MAY_BE_REJECTED } from './pg-link.js'
import type { PgNode } from './pg-node.js'

/** DuckDB cannot change every setting back. */
const MAY_FAIL = { expects: MAY_BE_REJECTED }

type Values = ReadonlyMap<string, string | null>

/** Undoes the global settings of one case on a server that goldeneye started, as the reference does by restarting. */
export class GlobalSettings {
  private saved: Promise<readonly Values[]> | undefined
  private readonly undoing = new Set<string>()

  constructor(private readonly nodes: readonly PgNode[]) {}

  /** Saves the settings before the first statement that may change one for all sessions. */
  async before(sql: string): Promise<void> {
    for (const { text } of splitStatements(sql)) {
      const undo = findUndoStatement(text)
      if (undo !== undefined) this.undoing.add(undo)
    }
    if (!splitStatements(sql).some(({ text }) => isGlobal(text))) return
    this.saved ??= Promise.all(this.nodes.map(readValues))
    await this.saved
  }

  async restore(): Promise<void> {
    for (const node of this.nodes) for (const sql of this.undoing) await node.query(sql, MAY_FAIL)
    for (const [at, saved] of ((await this.saved) ?? []).entries()) {
      const node = this.nodes[at] as PgNode
      const changed = async () =>
        [...(await readValues(node))].filter(
          ([name, value]) => saved.has(name) && saved.get(name) !== value,
        )
      // Try RESET first, because DuckDB cannot parse every value that it prints.
      for (const [name] of await changed())
        await node.query(`RESET GLOBAL ${quoteIdentifier(name)}`, MAY_FAIL)
      for (const [name] of await changed())
        await node.query(
          `SET GLOBAL ${quoteIdentifier(name)} = ${quoteString(saved.get(name) ?? '')}`,
          MAY_FAIL,
        )
    }
  }
}

/** Undoes shared state that duckdb_settings() does not list. */
function findUndoStatement(sql: string): string | undefined {
  if (!/^(?:pragma|call)\b|^create\b.*\bsecret\b/is.test(sql)) return undefined
  const text = significantTokens(sql)
    .map((token) => token.text)
    .join(' ')
  if (/^pragma "?disable_checkpoint_on_shutdown\b/i.test(text))
    return 'PRAGMA enable_checkpoint_on_shutdown'
  if (/^(?:pragma|call) "?enable_logging\b/i.test(text))
    return 'CALL disable_logging(); CALL truncate_duckdb_logs()'
  const secret =
    /^create (?:or replace )?(?:temp\w* )?secret (?:if not exists )?(\w+|"[^"]+")?/i.exec(text)
  if (!secret) return undefined
  return `DROP SECRET IF EXISTS ${secret[1] ?? `__default_${/\btype '?(\w+)/i.exec(text)?.[1]}`}`
}

function isGlobal(sql: string): boolean {
  const isSetting = ['SET', 'RESET', 'PRAGMA'].includes(statementKind(sql))
  return isSetting && checkSettingStatement(significantTokens(sql)) !== undefined
}

async function readValues(node: PgNode): Promise<Values> {
  const found = await node.query('SELECT name, value FROM duckdb_settings()')
  const rows = found.kind === 'rows' ? found.rows : []
  return new Map(rows.map(([name, value]) => [name ?? '', value ?? null]))
}
