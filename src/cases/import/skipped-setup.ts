import { clipLine } from '../../core/clip.js'
import { LIMITATION, type SourcePlace } from '../../core/input.js'
import { readAttach } from '../../sql/attach.js'
import { normalizeIdentifier } from '../../sql/identifiers.js'
import { readsExternalData } from '../../sql/read-paths.js'
import { redactSecrets } from '../../sql/secrets.js'
import { findExtensionSetting } from '../../sql/setting.js'
import { statementKind } from '../../sql/statement-kind.js'
import { findWrittenObject } from '../../sql/written-object.js'

/** A statement that did not run, and that later statements may need. */
export interface SkippedSetup extends SourcePlace {
  readonly kind: 'load' | 'attach' | 'definition' | 'setting' | 'rewrite'
  /** The lowercase name of the object. Undefined if the statement loads a whole database. */
  readonly name: string | undefined
  readonly sql: string
  readonly reason: string
}

/** The most skipped setup statements that are tracked for one input or reason. */
export const SETUPS_MAX = 200
const SQL_LENGTH_MAX = 80

export function printInputSql(sql: string): string {
  return clipLine(redactSecrets(sql), SQL_LENGTH_MAX)
}

const HOUSEKEEPING = /\b(?:pg_\w+|information_schema|duckdb_\w+|setval|set_config|ctid)\b/i

/** Whether a statement reads the input's own tables, unlike the queries with which tools inspect a server. */
export function isUserQuery(sql: string): boolean {
  const kind = statementKind(sql)
  return kind === 'FETCH' || (kind === 'SELECT' && /\bfrom\b/i.test(sql) && !HOUSEKEEPING.test(sql))
}

/** Returns undefined if nothing can depend on the statement. */
export function describeSkippedSetup(
  sql: string,
  reason: string,
  { line, file }: SourcePlace,
): SkippedSetup | undefined {
  const setting = findExtensionSetting(sql)
  // Its value may be a credential.
  if (setting) return { kind: 'setting', name: setting, line, file, reason, sql: `SET ${setting}` }
  // Without one of its pages, a cursor is not tested.
  if (reason.endsWith(LIMITATION) || statementKind(sql) === 'FETCH')
    return { kind: 'rewrite', name: '', line, file, reason, sql: printInputSql(sql) }
  const provided = findProvided(sql.replace(/^\\(?=copy)/, ''))
  return provided && { ...provided, line, file, reason, sql: printInputSql(sql) }
}

function findProvided(sql: string): Pick<SkippedSetup, 'kind' | 'name'> | undefined {
  const kind = statementKind(sql)
  if (kind === 'IMPORT') return { kind: 'load', name: undefined }
  if (kind === 'ATTACH') return { kind: 'attach', name: findAlias(sql) }
  const imported =
    /^\.import\s.*\s"?(\w+)"?\s*$|\bducklake_add_data_files\s*\([^,]*,\s*'([^']*)'/i.exec(sql)
  if (imported) return { kind: 'load', name: (imported[1] ?? imported[2])?.toLowerCase() }
  const name = findWrittenObject(sql)?.name
  if (name === undefined) return undefined
  // dbt inserts the rows of a seed as parameters, and ends the logged statement with three dots.
  if (kind === 'COPY' || readsExternalData(sql) || sql.endsWith('...'))
    return { kind: 'load', name }
  return kind.startsWith('CREATE') ? { kind: 'definition', name } : undefined
}

function findAlias(sql: string): string {
  const { path = '', alias } = readAttach(sql) ?? {}
  return alias ?? normalizeIdentifier(/([^/:.]*)[^/:]*$/.exec(path)?.[1])
}
