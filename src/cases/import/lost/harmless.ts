import { normalizeIdentifier } from '../../../sql/identifiers.js'
import { significantTokens, wordOf } from '../../../sql/lexer.js'
import { rewriteSetConfig } from '../../../sql/set-config.js'
import { readExtensionSetting, readSetting } from '../../../sql/setting.js'
import { controlsTransaction, endsTransaction, statementKind } from '../../../sql/statement-kind.js'
import { readHeadTokens, readTarget } from '../../../sql/statement-target.js'

/**
 * Where a skipped statement changes no result. `routine`: anywhere but in a bug report, where it may be the point.
 * `log`: only in a log or trace, in which drivers send it on every connection.
 */
export type Harmless = 'always' | 'routine' | 'log'

function oneOf(alternatives: string): RegExp {
  return new RegExp(
    `^(?:${alternatives
      .trim()
      .split(/(?<!\s)\s*\n\s*/)
      .join('|')})(?!\\w)`,
    'i',
  )
}

type Table = readonly (readonly [Harmless, RegExp])[]

const STATEMENTS: Table = [
  [
    'routine',
    oneOf(String.raw`
      ALTER (?:DATABASE|ROLE|USER) .* SET
      LOCK|LISTEN|NOTIFY|VACUUM|ANALYZE|(?:FORCE )?CHECKPOINT|REINDEX|CLUSTER|REFRESH
      SAVEPOINT|RELEASE|ROLLBACK (?:\w+ )?TO|DEALLOCATE|CLOSE|SET CONSTRAINTS
      (?:CREATE|ALTER) (?:UNIQUE )?(?:INDEX|POLICY)|ALTER (?:FUNCTION|PROCEDURE|TRIGGER|DOMAIN)
      DROP (?!TABLE|VIEW|SCHEMA)\w+`),
  ],
  [
    'always',
    oneOf(String.raw`
      GRANT|REVOKE|REASSIGN|COMMENT|SECURITY LABEL|(?:FORCE )?INSTALL|LOAD|UNLISTEN
      (?:CREATE|ALTER|DROP)(?: OR REPLACE| PERSISTENT| TEMP\w*)* (?:ROLE|USER|GROUP|DEFAULT PRIVILEGES|DATABASE|EXTENSION|SECRET|PUBLICATION|STATISTICS)
      ALTER .* (?:OWNER TO|OWNED BY)
      (?:CREATE|DROP) SCHEMA (?:IF (?:NOT )?EXISTS )?"?PUBLIC`),
  ],
  ['log', oneOf('DISCARD')],
]

/** Actions of ALTER TABLE that only reject writes or tune the table. */
const TABLE_ACTION = oneOf(String.raw`
  (?:ADD|DROP|ALTER|RENAME|VALIDATE) CONSTRAINT|ADD (?:FOREIGN KEY|CHECK|EXCLUDE)
  (?:ENABLE|DISABLE|(?:NO )?FORCE) (?:ROW LEVEL|TRIGGER|ALWAYS|REPLICA)|REPLICA IDENTITY|CLUSTER ON
  (?:ALTER (?:COLUMN )?\S+ )?(?:RE)?SET (?:\(|STATISTICS|STORAGE|COMPRESSION|(?:UN)?LOGGED|TABLESPACE|WITHOUT)`)

/** Matched against `name value`. */
const SETTINGS: Table = [
  [
    'always',
    oneOf(String.raw`
      \w+_timeout|application_name|client_(?:min_messages|encoding)|names|log_\w+|s3_\w+|\w*progress_bar\w*
      check_function_bodies|escape_string_warning|xmloption|row_security|default_(?:tablespace|with_oids|toast_compression)
      search_path $|default_table_access_method heap|standard_conforming_strings on|datestyle iso|extra_float_digits [1-3]`),
  ],
  [
    'routine',
    oneOf(String.raw`
      role|authorization|session_(?:authorization|replication_role)|synchronous_commit|jit
      (?:enable|disable|force|debug|verify|max_parallel|profil[a-z]+)_\w+|\w+_(?:mem|cost|threshold)|\w*threads
      memory_limit|max_memory|temp_directory|wal_autocheckpoint|preserve_insertion_order|disabled_optimizers`),
  ],
  ['log', /^(?!search_path|schema|time ?zone|default_table_access_method)/],
]

/** The commands of psql and of DuckDB's shell that only show something or change the client. */
const COMMAND = oneOf(String.raw`
  \\(?:d[a-z]*|l|list|z|s[fv]|[ahpqstwxoCHT?]|f|out|timing|pset|q?echo|warn|print|(?:un)?(?:set|restrict)|encoding|conninfo|errverbose|help|quit|sleep|\w+pipeline)
  \\! *(?:echo|date|sleep|clear)
  \.(?:mode|timer|headers?|echo|print|max\w+|width|nullvalue|separator|output|once|tables|schema|databases|indexes|show|help|bail|changes|columns|rows|quit|exit|highlight\w*|log|dump|version|prompt)`)

/** The short list of statements on which no other statement depends. Anything that is not listed may matter. */
export function findHarmlessness(sql: string): Harmless | undefined {
  if (/^[\\.]/.test(sql)) return COMMAND.test(sql) ? 'always' : undefined
  const settings = rewriteSetConfig(sql)
  if (settings) {
    const all = settings.map(findHarmlessness)
    return ([undefined, 'log', 'routine', 'always'] as const).find((one) => all.includes(one))
  }
  const kind = statementKind(sql)
  const words = readHeadTokens(sql).map(({ text }) => text)
  const head = words.join(' ')
  if (/^(?:SET|RESET|PRAGMA)$/.test(kind) && !/^SET CONSTRAINTS/i.test(head))
    return classifySetting(sql)
  if (kind === 'ALTER TABLE' && TABLE_ACTION.test(words.slice(readTarget(sql)?.end).join(' ')))
    return 'routine'
  if (controlsTransaction(kind) && (kind === 'BEGIN' || endsTransaction(sql, kind))) return 'log'
  const ownerChange = kind.startsWith('ALTER') && /\bOWNER\s+TO\s+\S+$/i.test(sql)
  return ownerChange ? 'always' : lookUp(STATEMENTS, head)
}

function classifySetting(sql: string): Harmless | undefined {
  const tokens = significantTokens(sql)
  // An extension's setting may select the engine.
  if (readExtensionSetting(tokens)) return undefined
  const { name, isAssigned } = readSetting(tokens)
  const value = tokens[(name ? tokens.indexOf(name) : 0) + (isAssigned ? 2 : 1)]
  const text = value?.kind === 'string' ? value.text.slice(1, -1) : wordOf(value) || value?.text
  return lookUp(SETTINGS, `${normalizeIdentifier(name?.text)} ${text?.toLowerCase() ?? ''}`)
}

function lookUp(table: Table, text: string): Harmless | undefined {
  return table.find(([, pattern]) => pattern.test(text))?.[0]
}
