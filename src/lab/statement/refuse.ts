import { identifierName } from '../../sql/identifiers.js'
import { readSetting } from '../../sql/setting.js'
import { isReadKind } from '../../sql/statement-kind.js'
import type { TokenWithDepth } from '../../sql/token-depth.js'

const READS_FILES =
  /^(READ_|PARQUET_|SNIFF_CSV|GLOB$|SQLITE_(?:SCAN|ATTACH|QUERY)|POSTGRES_|MYSQL_|ICEBERG_|DELTA_|ST_READ)/
const FILE_NAME = /\.(csv|tsv|parquet|json|ndjson|jsonl|txt|xlsx|arrow|db|duckdb)(\.\w+)?'$|\*/i
const NEVER = new Set(['EXPORT', 'IMPORT', 'INSTALL', 'LOAD', 'UPDATE EXTENSIONS'])

/** Functions that depend on the process, the connection or the node, so that the nodes would write different values. */
const NODE_BOUND = new Set([
  ...['SETSEED', 'CURRVAL', 'WRITE_LOG', 'TXID_CURRENT', 'CURRENT_TRANSACTION_ID'],
  ...['CURRENT_CONNECTION_ID', 'CURRENT_QUERY_ID', 'GETENV', 'PG_BACKEND_PID'],
])

/** Process-wide settings that would break the node or let it access files outside its directory. */
const UNSAFE_SETTING =
  /^(access_mode|allow|autoinstall|autoload|block_allocator|custom_|debug_|disabled_filesystems|duckdb_api|enable_external|enable_object|extension_|external_threads|force_|home_directory|http|lock_|log|max_memory|memory_limit|max_temp|password|profiling_output|profile_output|s3_|secret|storage_|temp_directory|threads|user|username|wal_|worker_threads)/i

/** Returns why a statement cannot be replicated exactly, or undefined if it can. */
export function findReplicationObstacle(
  kind: string,
  tokens: readonly TokenWithDepth[],
): string | undefined {
  if (NEVER.has(kind)) return `${kind} changes one node and not the cluster`
  switch (kind) {
    case 'COPY':
      return copyRefusal(tokens)
    case 'ATTACH':
      return explainRejectedAttach(tokens)
    case 'SET':
    case 'RESET':
    case 'PRAGMA':
      return explainRejectedSetting(tokens)
    default:
      return isReadKind(kind) || kind === 'USE' ? undefined : writeRefusal(kind, tokens)
  }
}

function copyRefusal(tokens: readonly TokenWithDepth[]): string | undefined {
  if (tokens[1]?.word === 'FROM' && tokens[2]?.word === 'DATABASE') return undefined
  const to = tokens.findIndex(({ word, depth }) => word === 'TO' && depth === 0)
  const options = tokens
    .slice(to + 2)
    .map(({ word }) => word)
    .join(' ')
  if (
    to < 0 ||
    !isNodePath(tokens[to + 1]) ||
    !/^\( FORMAT (?:BLOB|PARQUET)\b[\w ,]*\)$/.test(options)
  )
    return 'COPY reads or writes a file of one node'
  // Each node writes its own file, and may read its own database files for that.
  const isOwnRead = (at: number) =>
    tokens[at]?.word === 'READ_BLOB' && isNodePath(tokens[at + 2]) && tokens[at + 3]?.word === ')'
  return (
    explainRejectedVolatile('COPY', tokens) ??
    writeRefusal(
      'COPY',
      tokens.filter((_, at) => !isOwnRead(at)),
    )
  )
}

/** Whether a token is a literal path inside the directory of a node. */
function isNodePath(path: TokenWithDepth | undefined): boolean {
  const text = path?.token.text ?? ''
  return /^'[\w.][\w./-]*'$/.test(text) && !text.includes('..')
}

function explainRejectedAttach(tokens: readonly TokenWithDepth[]): string | undefined {
  const path = tokens.find(({ token }) => token.kind === 'string')?.token.text.slice(1, -1)
  if (path === undefined) return 'ATTACH without a path in quotes'
  if (path === ':memory:' || path === '') return undefined
  if (path.startsWith('/') || path.startsWith('~') || path.startsWith('\\')) {
    return 'an absolute path is a file of one node; paths are relative to the directory of a node'
  }
  if (path.split(/[/\\]/).includes('..')) return 'the path leaves the directory of the node'
  if (/^[a-z][a-z0-9_]+:/i.test(path)) return 'only DuckDB files and :memory: can be attached'
  const at = tokens.findIndex(({ word }) => word === 'TYPE')
  const type = tokens[at + 1]?.word.replaceAll("'", '').toUpperCase()
  if (at > 0 && type !== 'DUCKDB') return 'only DuckDB files and :memory: can be attached'
  return undefined
}

function explainRejectedSetting(tokens: readonly TokenWithDepth[]): string | undefined {
  const name = identifierName(readSetting(tokens.map(({ token }) => token)).name?.text ?? '')
  if (tokens[1]?.word === 'VARIABLE')
    return explainRejectedVolatile('SET VARIABLE', tokens) ?? writeRefusal('SET VARIABLE', tokens)
  if (/^import_database$/i.test(name)) return 'IMPORT changes one node and not the cluster'
  if (!UNSAFE_SETTING.test(name)) return undefined
  return `the setting ${name} is the node's own`
}

function writeRefusal(kind: string, tokens: readonly TokenWithDepth[]): string | undefined {
  const isLater = /^CREATE (VIEW|MACRO|FUNCTION)$/.test(kind)
  for (const [at, { token, word }] of tokens.entries()) {
    if (isLater && /^(?:NEXT|SET)VAL$/.test(word))
      return `${kind} with ${word.toLowerCase()}(): one node alone would read it`
    const before = tokens[at - 1]?.word
    if (word === 'TABLESAMPLE' || (word === 'SAMPLE' && before === 'USING'))
      return `${kind} with a sample: each node would choose its own rows`
    const isSource = before === 'JOIN' || (before === 'FROM' && tokens[at - 2]?.word !== 'DISTINCT')
    if (token.kind === 'string' && isSource) {
      if (FILE_NAME.test(token.text)) return `${kind} that reads a file of one node`
    }
    const isCall = token.kind === 'word' && tokens[at + 1]?.word === '('
    if (isCall && READS_FILES.test(word)) return `${kind} that reads a file of one node`
    if (isCall && NODE_BOUND.has(word)) return `${kind} with ${word.toLowerCase()}()`
  }
  return undefined
}

function explainRejectedVolatile(
  kind: string,
  tokens: readonly TokenWithDepth[],
): string | undefined {
  const found = tokens.find(
    ({ word }, at) =>
      /^(RANDOM|UUID|GEN_RANDOM_UUID|UUIDV4|UUIDV7)$/.test(word) && tokens[at + 1]?.word === '(',
  )
  return found ? `${kind} with ${found.word.toLowerCase()}()` : undefined
}
