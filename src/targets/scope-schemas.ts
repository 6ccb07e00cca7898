import type { ErrorClass } from '../core/error-class.js'
import { isSuccess, type Outcome } from '../core/outcome.js'
import { quoteIdentifier, quoteString } from '../sql/identifiers.js'
import { getFirstCell } from './first-cell.js'

/** The error classes that mean the schema exists, or another client is creating it. */
const TAKEN: readonly ErrorClass[] = ['catalog', 'constraint', 'transaction']

/**
 * Creates scope schemas on a server. A CREATE SCHEMA may have committed even though its response
 * was lost, or was an error during a leader change. Only a retry after such a response accepts an
 * existing schema.
 */
export class ScopeSchemas {
  private readonly mayExist = new Set<string>()
  private readonly databases = new Map<string, string>()

  async create(schema: string, send: (sql: string) => Promise<Outcome>): Promise<Outcome> {
    const unless = this.mayExist.has(schema) ? 'IF NOT EXISTS ' : ''
    const outcome = await send(`CREATE SCHEMA ${unless}${quoteIdentifier(schema)}`)
    const isTaken = outcome.kind === 'error' && TAKEN.includes(outcome.errorClass)
    if (isSuccess(outcome)) this.mayExist.delete(schema)
    else if (!isTaken) this.mayExist.add(schema)
    return outcome
  }

  /**
   * Finds the database that contains this schema. Queries the catalog, because a server may rewrite
   * `current_database()`.
   */
  async databaseOf(schema: string, node: string, send: (sql: string) => Promise<Outcome>) {
    if (this.databases.has(node)) return this.databases.get(node)
    const found = await send(
      `SELECT database_name FROM duckdb_schemas() WHERE schema_name = ${quoteString(schema)}`,
    )
    // The name goes into search paths unescaped, so one with a quote, backslash, comma or dollar sign counts as unknown.
    const name = getFirstCell(found)?.match(/^[^'"\\,$]+$/)?.[0]
    if (name !== undefined) this.databases.set(node, name)
    return name
  }
}
