import type { ErrorClass } from '../model/error-class.js'
import { isSuccess, type Outcome } from '../model/outcome.js'
import { quoteIdentifier } from '../sql/identifiers.js'

/** What an endpoint answers where the schema exists, or another client creates it just now. */
const TAKEN: readonly ErrorClass[] = ['catalog', 'constraint', 'transaction']

/**
 * Creates the schemas of scopes on a server. An attempt may have been committed although its answer was lost, or was an error of a
 * cluster that changed its leader. Only after such an attempt is a schema used that exists.
 */
export class ScopeSchemas {
  private readonly mayExist = new Set<string>()

  async create(schema: string, send: (sql: string) => Promise<Outcome>): Promise<Outcome> {
    const unless = this.mayExist.has(schema) ? 'IF NOT EXISTS ' : ''
    const outcome = await send(`CREATE SCHEMA ${unless}${quoteIdentifier(schema)}`)
    const isTaken = outcome.kind === 'error' && TAKEN.includes(outcome.errorClass)
    if (isSuccess(outcome)) this.mayExist.delete(schema)
    else if (!isTaken) this.mayExist.add(schema)
    return outcome
  }
}
