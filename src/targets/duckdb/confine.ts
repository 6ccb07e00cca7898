import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import type { DuckDBConnection } from '@duckdb/node-api'
import { quoteString } from '../../sql/identifiers.js'
import { splitStatements } from '../../sql/split.js'
import { tokenizeWithDepth } from '../../sql/token-depth.js'

/**
 * Permanently restricts DuckDB's file access to these folders. Versions before 1.2 have no
 * allowlist, so they get no file access.
 */
export async function restrictFileAccess(
  admin: DuckDBConnection,
  folders: readonly string[],
): Promise<void> {
  const [own] = folders
  if (own !== undefined) mkdirSync(own, { recursive: true })
  const ownPlace = (name: string) => quoteString(own === undefined ? '' : join(own, name))
  await admin.run(`SET GLOBAL temp_directory = ${ownPlace('temp')}`)
  // DuckDB reads this folder when it lists loaded extensions. Nothing is installed there.
  await admin.run(`SET GLOBAL extension_directory = ${ownPlace('extensions')}`)
  await admin.run('SET GLOBAL autoinstall_known_extensions = false')
  const listed = `SET GLOBAL allowed_directories = [${folders.map(quoteString).join()}]`
  await admin.run(listed).catch((error: Error) => {
    if (!error.message.includes('unrecognized configuration parameter')) throw error
  })
  await admin.run('SET GLOBAL allow_persistent_secrets = false')
  // The first use of secrets locks this setting. Before 1.5, a persistent secret could be written anywhere.
  await admin.run('FROM duckdb_secrets()')
  await admin.run('SET GLOBAL enable_external_access = false')
}

/** Explains an error caused by the restrictions of `confine`. Returns undefined for any other error. */
export function explainConfinementError(message: string): string | undefined {
  if (!/^Permission Error: .*disabled (?:by|through) configuration/.test(message)) return undefined
  if (/extension/i.test(message)) return 'it loads an extension, which could use any file'
  const path = /^Permission Error: Cannot access \w+ "([^"]*)"/.exec(message)?.[1]
  const file = path === undefined ? 'a file' : `the file ${path}`
  return `it uses ${file}, which is not there or does not belong to the case`
}

const WRITES =
  /^"?(?:profil\w*_output|log_query_path|(?:logging_)?storage|storage_(?:path|config)|save_location)"?$/i
const SETS = /^(?:SET|PRAGMA|CALL)$/
const HARMLESS = /^'(?:memory|stdout|\$\{dir:[a-z0-9_]+\}(?:(?!\.\.)[^'])*)?'$/i

/**
 * Returns the reason to reject a statement that points DuckDB's logs at a file. Before 1.5, DuckDB
 * would write to any path; later versions would reject every following statement.
 */
export function findLogFileSetting(sql: string): string | undefined {
  if (!/_output|log_query_path|enable_(?:logging|profil)|logging_storage/i.test(sql))
    return undefined
  for (const { text } of splitStatements(sql)) {
    const tokens = tokenizeWithDepth(text)
    const isSetting = SETS.test(tokens[0]?.word ?? '') || /\benable_\w+\s*\(/i.test(text)
    const setting = tokens.find(({ word }, at) => {
      const isSet =
        isSetting && WRITES.test(word) && /^(?:=|:=|=>|TO)$/.test(tokens[at + 1]?.word ?? '')
      return isSet && !HARMLESS.test(tokens[at + 2]?.word ?? '')
    })
    if (setting) return `${setting.token.text} names a file that DuckDB would write`
  }
  return undefined
}
