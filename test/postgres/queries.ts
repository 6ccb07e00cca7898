import type { TypeValues } from './type-values.js'

/** A table of the values as strings (`v`) with their position (`i`), followed by NULL. */
function literals({ values }: TypeValues): string {
  const texts = values.map((value) => quoted(typeof value === 'string' ? value : value[0]))
  return `unnest(ARRAY[${[...texts, 'NULL'].join(', ')}]) WITH ORDINALITY AS x(v, i)`
}

function quoted(value: string): string {
  return `'${value.replaceAll("'", "''")}'`
}

/** A query with one row per value, and one for NULL, in column `c`. */
export function rowsQuery(values: TypeValues): string {
  return `SELECT v::${values.postgres} AS c FROM ${literals(values)} ORDER BY i`
}

/** A query with three rows in column `c`: an array of all values and NULL, an empty array, and NULL. */
export function arraysQuery(values: TypeValues): string {
  const array = `(SELECT array_agg(v::${values.postgres} ORDER BY i) FROM ${literals(values)})`
  return `SELECT c FROM (VALUES (1, ${array}), (2, '{}'), (3, NULL)) AS t(i, c) ORDER BY i`
}
