import { getFirstCell } from '../first-cell.js'
import { detectDuckDBVersion } from './embedded-duckdb.js'
import { NodeWitness } from './node-witness.js'
import type { ConnectionSettings } from './settings/connection-settings.js'

/** The SQLSTATE classes of a node that is starting, stopping or overloaded. */
const UNAVAILABLE = /^(?:08|53|57)/

const NO_RESPONSE = 'the node does not answer queries'

/**
 * Combines `version()`, `server_version` and the version of the embedded DuckDB, because a server
 * may hard-code any of them. Throws if the node is unavailable.
 */
export async function queryNodeVersion(endpoint: ConnectionSettings): Promise<string> {
  const witness = await NodeWitness.open(endpoint)
  if (!witness) throw new Error(NO_RESPONSE)
  const query = async (sql: string) => {
    const outcome = await witness.query(sql)
    // A part that is missing only this time would look like a different version.
    const isUnavailable = outcome.kind === 'error' && UNAVAILABLE.test(outcome.sqlstate ?? '')
    if (outcome.kind === 'unknown' || isUnavailable) throw new Error(NO_RESPONSE)
    return outcome
  }
  try {
    const versionText = getFirstCell(await query('SELECT version()')) ?? ''
    const label = (name: string, part = '') => (versionText.includes(part) ? '' : `${name} ${part}`)
    const duckdb = label('DuckDB', await detectDuckDBVersion(query, versionText))
    const parts = [versionText, duckdb, label('server', witness.serverVersion)].filter(Boolean)
    if (parts.length === 0) throw new Error('the node reports none; add a "version" command')
    return parts.join(', ')
  } finally {
    witness.close()
  }
}
