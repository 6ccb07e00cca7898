/** Each line has PostgreSQL's OIDs for a type, and its names in PostgreSQL and DuckDB. */
const TYPES: readonly (readonly [oids: readonly number[], ...names: string[]])[] = [
  [[16], 'boolean', 'bool'],
  [[21], 'smallint', 'int2'],
  [[23], 'integer', 'int', 'int4'],
  [[20], 'bigint', 'int8'],
  [[700], 'real', 'float4', 'float'],
  [[701], 'double precision', 'float8', 'double'],
  [[1700], 'numeric', 'decimal'],
  // DuckDB has one string type, without a length.
  [[1043, 25], 'varchar', 'character varying', 'text'],
  [[17], 'bytea', 'blob'],
  [[2950], 'uuid'],
  [[1082], 'date'],
  [[1083], 'time', 'time without time zone'],
  [[1114], 'timestamp', 'timestamp without time zone'],
  [[1184], 'timestamptz', 'timestamp with time zone'],
  [[1186], 'interval'],
]

/** The size of the length word, which PostgreSQL adds to a type modifier. */
const MODIFIER_OFFSET = 4

/** Formats a type OID and modifier like `format_type`. */
export function formatTypeOid(oid: number, modifier: number): string {
  const [, name] = TYPES.find(([oids]) => oids.includes(oid)) ?? []
  const size = modifier - MODIFIER_OFFSET
  if (name === 'numeric' && size > 0) return `numeric(${size >> 16},${size & 0xffff})`
  if (name === 'varchar' && size > 0) return `varchar(${size})`
  return name ?? `OID ${oid}`
}

/** Whether a catalog's type name describes the declared type. True if the declared type is not in the list. */
export function isSameType(declared: string, listed: string): boolean {
  const [expected, actual] = [parseType(declared), parseType(listed)]
  if (expected.name === undefined) return true
  if (expected.name !== actual.name) return false
  const isOptional =
    (expected.name === 'varchar' && actual.sizes === undefined) ||
    // DuckDB gives a bare DECIMAL a precision, and PostgreSQL does not.
    (expected.name === 'numeric' && expected.sizes === undefined)
  return isOptional || expected.sizes === actual.sizes
}

function parseType(text: string): { readonly name?: string; readonly sizes?: string } {
  const [, name = text, sizes] = /^([^(]*)\((.*)\)$/s.exec(text.toLowerCase()) ?? []
  const bare = name.toLowerCase().trimEnd()
  return { name: TYPES.find((type) => type.includes(bare))?.[1], sizes: sizes?.replaceAll(' ', '') }
}
