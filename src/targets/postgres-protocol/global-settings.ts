import { quoteIdentifier, quoteString } from '../../sql/identifiers.js'
import { significantTokens } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import { checkSettingStatement } from '../containment/settings.js'
import type { PgNode } from './pg-node.js'

type Values = ReadonlyMap<string, string | null>

/** Undoes the global settings of one case on a server that goldeneye started, as the reference does by restarting. */
export class GlobalSettings {
  private saved: Promise<readonly Values[]> | undefined

  constructor(private readonly nodes: readonly PgNode[]) {}

  /** Saves the settings before the first statement that may change one for all sessions. */
  async before(sql: string): Promise<void> {
    if (!splitStatements(sql).some(({ text }) => isGlobal(text))) return
    this.saved ??= Promise.all(this.nodes.map(readValues))
    await this.saved
  }

  async restore(): Promise<void> {
    for (const [at, saved] of ((await this.saved) ?? []).entries()) {
      const node = this.nodes[at] as PgNode
      const changed = async () =>
        [...(await readValues(node))].filter(
          ([name, value]) => saved.has(name) && saved.get(name) !== value,
        )
      // Try RESET first, because DuckDB cannot parse every value that it prints.
      for (const [name] of await changed())
        await node.query(`RESET GLOBAL ${quoteIdentifier(name)}`)
      for (const [name] of await changed())
        await node.query(
          `SET GLOBAL ${quoteIdentifier(name)} = ${quoteString(saved.get(name) ?? '')}`,
        )
    }
  }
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
