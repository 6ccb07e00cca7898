import type { EngineSession } from '../engine.js'

type Types = readonly (string | undefined)[]

const QUANTIFIED_PARAMETER = /\b(?:ANY|SOME|ALL)\s*(\(\s*\$(\d+)\s*\))/gi

/**
 * Adds the type of each undeclared parameter in `k = ANY($1)`, which DuckDB cannot infer. As in PostgreSQL, it is
 * an array of the type that the parameter would have in `k = $1`.
 */
export async function inferArrayTypes(
  session: EngineSession,
  sql: string,
  declared: Types,
): Promise<Types> {
  const untyped = new Set<number>()
  const scalar = sql.replace(QUANTIFIED_PARAMETER, (all: string, one: string, number: string) => {
    if (declared[Number(number) - 1] !== undefined) return all
    untyped.add(Number(number) - 1)
    return one
  })
  if (untyped.size === 0) return declared
  const { parameters } = await session.describe(scalar, declared)
  return parameters.map((type, at) =>
    untyped.has(at) ? `${type === 'UNKNOWN' ? 'VARCHAR' : type}[]` : declared[at],
  )
}
