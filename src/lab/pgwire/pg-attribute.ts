import { significantTokens, type Token } from '../../sql/lexer.js'
import { getPgKindOfSharedType, OID } from '../../values/types/sql-types.js'

/**
 * The scalar types that DuckDB's pg_type lists with PostgreSQL's OID. It lists strings as varchar,
 * not text.
 */
const TYPES = [
  ...['BOOLEAN', 'SMALLINT', 'INTEGER', 'BIGINT', 'DECIMAL', 'FLOAT', 'DOUBLE', 'BLOB', 'UUID'],
  ...['DATE', 'TIME', 'TIME WITH TIME ZONE', 'TIMESTAMP', 'TIMESTAMP WITH TIME ZONE', 'INTERVAL'],
]

function getTypeOid(type: string): number {
  const kind = getPgKindOfSharedType(type)
  return kind === undefined ? OID.varchar : OID[kind]
}

const TYPE_OID = `CASE split_part(data_type, '(', 1) ${TYPES.map(
  (type) => `WHEN '${type}' THEN ${getTypeOid(type)}`,
).join(' ')} ELSE ${OID.varchar} END`

/** Precision and scale as PostgreSQL packs them. */
const TYPE_MODIFIER = `CASE WHEN data_type LIKE 'DECIMAL(%'
  THEN numeric_precision * 65536 + numeric_scale + 4 ELSE -1 END`

/** Replaces DuckDB's pg_attribute, which has internal type ids that match no row in its pg_type. */
const PG_ATTRIBUTE = `(SELECT table_oid AS attrelid, column_name AS attname, ${TYPE_OID} AS atttypid,
  0 AS attstattarget, NULL AS attlen, column_index AS attnum, 0 AS attndims, -1 AS attcacheoff,
  ${TYPE_MODIFIER} AS atttypmod, false AS attbyval, NULL AS attstorage, NULL AS attalign,
  NOT is_nullable AS attnotnull, column_default IS NOT NULL AS atthasdef, false AS atthasmissing,
  '' AS attidentity, '' AS attgenerated, false AS attisdropped, true AS attislocal, 0 AS attinhcount,
  0 AS attcollation, NULL AS attcompression, NULL AS attacl, NULL AS attoptions, NULL AS attfdwoptions,
  NULL AS attmissingval FROM duckdb_columns() WHERE database_name = current_database())`

const BEFORE_TABLE = new Set(['FROM', 'JOIN', ','])
/** Keywords that can follow a table name, and so are not an alias. */
const NO_ALIAS = new Set(
  'ON USING JOIN LEFT RIGHT FULL INNER CROSS NATURAL WHERE GROUP HAVING ORDER LIMIT OFFSET UNION EXCEPT INTERSECT'.split(
    ' ',
  ),
)

/** Clients join pg_attribute with pg_type to find out the types of a table's columns, so both need the same OIDs. */
export function rewritePgAttributeOids(sql: string): string {
  if (!/\bpg_attribute\b/i.test(sql)) return sql
  const tokens = significantTokens(sql)
  const word = (at: number) => tokens[at]?.text.toUpperCase() ?? ''
  let text = ''
  let done = 0
  for (const [at, token] of tokens.entries()) {
    if (word(at) !== 'PG_ATTRIBUTE' || word(at + 1) === '.') continue
    const first = word(at - 1) === '.' ? at - 2 : at
    if (!BEFORE_TABLE.has(word(first - 1))) continue
    const alias = hasAlias(tokens[at + 1]) ? '' : ' AS pg_attribute'
    text += `${sql.slice(done, tokens[first]?.start)}${PG_ATTRIBUTE}${alias}`
    done = token.start + token.text.length
  }
  return text + sql.slice(done)
}

function hasAlias(next: Token | undefined): boolean {
  return (
    /^(?:word|quoted-identifier)$/.test(next?.kind ?? '') &&
    !NO_ALIAS.has(next?.text.toUpperCase() ?? '')
  )
}
