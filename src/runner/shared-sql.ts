import type { Row } from '../core/outcome.js'
import { type OptionalSyntax, type SharedSql, SYNTAX_PROBES } from '../core/shared-sql.js'
import { IN_PROCESS, type Scope, type Target } from '../core/target.js'
import { probeInScope } from '../execute/both-sides/probe-scope.js'
import { COLUMN_TYPES } from '../generate/columns/types.js'
import { splitStatements } from '../sql/split.js'
import { isAbsent } from '../targets/absent.js'
import { readBundledDuckDBVersion } from '../targets/duckdb/installed.js'
import { isSinceDuckDB2 } from '../targets/duckdb/version.js'

/** Returns the rows of a statement, or undefined if it fails. */
type Query = (sql: string) => Promise<readonly Row[] | undefined>

/**
 * Probes which types, functions and newer syntax both sides support.
 * Types are probed only on standalone DuckDB: a server that fails to return a type may
 * have a bug, which the run must report. The runner learns what a server rejects cleanly.
 */
export async function probeSharedSql(
  { reference, subject }: { readonly reference: Target; readonly subject: Target },
  nextScope: () => Scope,
): Promise<SharedSql> {
  const missingTypes = new Set<string>()
  let syntax = Object.keys(SYNTAX_PROBES) as readonly OptionalSyntax[]
  let functions: ReadonlySet<string> | undefined
  const sides = [reference, subject].filter(({ facts }) => !isAbsent(facts))
  const bundled = readBundledDuckDBVersion().split('-')[0]
  const isBundled = sides.every(({ facts }) => (facts.duckdb ?? bundled) === bundled)
  // The generators are written for the bundled DuckDB.
  if (isBundled) return { missingTypes, syntax: new Set() }
  for (const side of sides) {
    await probeInScope(side, { scope: nextScope() }, async (ask) => {
      const query: Query = async (sql) => {
        const outcome = await ask(sql)
        return outcome.kind === 'rows' ? outcome.rows : outcome.kind === 'done' ? [] : undefined
      }
      syntax = await filterAsync(syntax, (name) => succeeds(SYNTAX_PROBES[name], query))
      if (side.facts.address === IN_PROCESS)
        for (const type of await findMissingTypes(query)) missingTypes.add(type)
      const rows = await query('SELECT DISTINCT lower(function_name) FROM duckdb_functions()')
      const names = rows?.map(([name]) => name ?? '')
      if (names?.length) functions = new Set(names.filter((name) => functions?.has(name) ?? true))
    })
  }
  const abortsOnEveryError = sides.every(({ facts }) => isSinceDuckDB2(facts.duckdb))
  const library = await sides[0]?.findLibrary?.()
  return { missingTypes, syntax: new Set(syntax), functions, abortsOnEveryError, library }
}

async function succeeds(script: string, query: Query): Promise<boolean> {
  for (const { text } of splitStatements(script)) if (!(await query(text))) return false
  return true
}

function findMissingTypes(query: Query): Promise<readonly string[]> {
  const names = COLUMN_TYPES.map(({ name }) => name)
  return filterAsync(names, async (name) => !(await query(`SELECT NULL::${name} AS x`)))
}

async function filterAsync<T>(
  items: readonly T[],
  keeps: (item: T) => Promise<boolean>,
): Promise<readonly T[]> {
  const kept: T[] = []
  for (const item of items) if (await keeps(item)) kept.push(item)
  return kept
}
