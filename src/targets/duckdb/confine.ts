import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import type { DuckDBConnection } from '@duckdb/node-api'
import { quoteString } from '../../sql/identifiers.js'
import { splitStatements } from '../../sql/split.js'
import { tokenizeWithDepth } from '../../sql/token-depth.js'

/** Lets a DuckDB use files in these folders alone, for good. Before 1.2 it has no such list, and uses no file. */
export async function confine(admin: DuckDBConnection, folders: readonly string[]): Promise<void> {
  const [own] = folders
  if (own !== undefined) mkdirSync(own, { recursive: true })
  const ownPlace = (name: string) => quoteString(own === undefined ? '' : join(own, name))
  await admin.run(`SET GLOBAL temp_directory = ${ownPlace('temp')}`)
  // DuckDB looks there when it lists the extensions that it has loaded. None is installed.
  await admin.run(`SET GLOBAL extension_directory = ${ownPlace('extensions')}`)
  await admin.run('SET GLOBAL autoinstall_known_extensions = false')
  const listed = `SET GLOBAL allowed_directories = [${folders.map(quoteString).join()}]`
  await admin.run(listed).catch((error: Error) => {
    if (!error.message.includes('unrecognized configuration parameter')) throw error
  })
  await admin.run('SET GLOBAL allow_persistent_secrets = false')
  // The first use of secrets makes the setting final. Before 1.5, a persistent one would be written anywhere.
  await admin.run('FROM duckdb_secrets()')
  await admin.run('SET GLOBAL enable_external_access = false')
}

/** Why DuckDB has refused a statement of a case since `confine`; undefined for any other error. */
export function outsideOfFolders(message: string): string | undefined {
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

/** Why SET may not name where DuckDB logs: before 1.5 any file; later versions then refuse every other statement. */
export function writtenBySetting(sql: string): string | undefined {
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
