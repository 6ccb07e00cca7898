import pg from 'pg'
import { expect, test } from 'vitest'
import { statementsOf } from '../../src/core/plan.js'
import { findClosingBracket, splitAtCommas } from '../../src/sql/brackets.js'
import { significantTokens, type Token } from '../../src/sql/lexer.js'
import { evaluateInDuckDB } from '../../src/targets/duckdb/evaluate.js'
import { listFixedPlans } from '../integration/workloads/inventory/suite.js'
import type { Postgres } from './server.js'

/** The overloads that the default suite need not call, by their reason. */
const OMITTED: Readonly<Record<string, RegExp>> = {
  'a server answers it from its own roles, connection, settings or version':
    /^(?:has_\w+_privilege|pg_has_role|(?:current|session)_user|inet_\w+|current_(?:query|setting|schemas)|version|txid_current|pg_(?:conf_load|postmaster_start)_time)\(/,
  "it takes or returns an OID, which is the server's own":
    /^(?:(?:col|obj|shobj)_description|format_type|pg_\w+_is_visible|pg_get_\w+|pg_\w+_temp_schema)\(/,
  "DuckDB only imitates it for PostgreSQL's clients, so a server may rightly give PostgreSQL's result":
    /^(?:pg_typeof|pg_size_pretty)\(/,
  'it only waits': /^pg_sleep\(/,
  'DuckDB rejects it for every value': /^timezone\((?:DATE|INTERVAL)\)/,
}

interface Overload {
  readonly name: string
  /** Null in a macro, which accepts any type. */
  readonly types: readonly (string | null)[]
  readonly isVariadic: boolean
}

async function queryJson<T>(sql: string): Promise<readonly T[] | undefined> {
  const outcome = await evaluateInDuckDB(sql)
  return outcome.kind === 'rows' ? outcome.rows.map(([text]) => JSON.parse(text ?? '')) : undefined
}

async function listNames({ settings }: Postgres, sql: string): Promise<ReadonlySet<string>> {
  const { host, port, user, database } = settings
  const client = new pg.Client({ host, port, user, database })
  await client.connect()
  const { rows } = await client.query(sql).finally(() => client.end())
  return new Set(rows.map(({ name }) => name))
}

/** `kinds` are the function types of DuckDB. */
async function listSharedOverloads(
  postgres: Postgres,
  kinds: string,
  condition: string,
): Promise<readonly Overload[]> {
  const names = await listNames(
    postgres,
    `SELECT proname AS name FROM pg_proc WHERE ${condition} AND pronamespace = 11`,
  )
  const all = await queryJson<Overload>(`SELECT DISTINCT
    to_json({name: function_name, types: parameter_types, isVariadic: varargs IS NOT NULL})::VARCHAR
    FROM duckdb_functions() WHERE function_type IN (${kinds})`)
  return (all ?? []).filter(({ name }) => names.has(name))
}

function listFixedSql(): readonly string[] {
  const texts = listFixedPlans()
    .flatMap(statementsOf)
    .map(({ sql }) => sql)
  return [...new Set(texts.filter(({ length }) => length < 5000))]
}

/** Lists the signatures that none of the statements calls. */
async function listUncalled(all: readonly Overload[], texts: readonly string[]): Promise<string[]> {
  const names = new Set(all.map(({ name }) => name))
  const missing = new Set(all)
  for (const sql of texts)
    for (const { name, args } of listCalls(sql, names)) {
      const open = [...missing].filter((one) => one.name === name)
      if (open.length === 0) continue
      const typeList = args.map((one) => `typeof(${one})`).join()
      const [types] = (await queryJson<string[]>(`SELECT to_json([${typeList}])::VARCHAR`)) ?? []
      for (const one of open) if (types && isCallOf(one, types, all)) missing.delete(one)
    }
  return [...missing].map(({ name, types }) => `${name}(${types.join()})`)
}

/** Lists the arguments of each call of these functions in a statement. */
function listCalls(sql: string, names: ReadonlySet<string>) {
  const tokens = significantTokens(sql)
  const print = (some: readonly Token[]) => some.map(({ text }) => text).join(' ')
  return tokens.flatMap(({ text: name }, at) => {
    if (!names.has(name) || tokens[at + 1]?.text !== '(') return []
    const inner = tokens.slice(at + 2, findClosingBracket(tokens, at + 1))
    const args = splitAtCommas(inner).map(print).filter(Boolean)
    return { name, args: name === 'position' ? print(inner).split(' IN ') : args }
  })
}

function matchesType(wanted: string | null, actual = ''): boolean {
  if (wanted === null || /^(?:ANY|T)$/.test(wanted)) return true
  if (/^(?:ANY|T)\[\]$/.test(wanted)) return actual.endsWith('[]')
  return wanted === actual.replace(/^DECIMAL\(.*/, 'DECIMAL')
}

/** An argument must have the exact type only where that chooses between overloads. */
function isCallOf(one: Overload, types: readonly string[], all: readonly Overload[]): boolean {
  if (one.isVariadic) return types.length >= one.types.length
  const rivals = all.filter(
    ({ name, types }) => name === one.name && types.length === one.types.length,
  )
  return (
    types.length === one.types.length &&
    one.types.every(
      (type, at) =>
        matchesType(type, types[at]) || rivals.every((other) => other.types[at] === type),
    )
  )
}

export function overloads(postgres: Postgres): void {
  test('the default suite calls each overload of the scalar functions that PostgreSQL has too', async () => {
    const all = await listSharedOverloads(postgres, "'scalar', 'macro'", "prokind = 'f'")
    expect(all.length).toBeGreaterThan(300)
    const signatures = await listUncalled(all, listFixedSql())
    const reasons = Object.values(OMITTED)
    expect(signatures.filter((one) => !reasons.some((reason) => reason.test(one)))).toEqual([])
    expect(reasons.filter((reason) => !signatures.some((one) => reason.test(one)))).toEqual([])
  })

  test('it has each overload of the shared table functions in FROM', async () => {
    const all = await listSharedOverloads(postgres, "'table'", 'proretset')
    expect(all.length).toBeGreaterThanOrEqual(10)
    const sources = listFixedSql().flatMap((sql) => /(?<= FROM )\w+\(.*/.exec(sql) ?? [])
    // This one lists the server's own time zones.
    expect(await listUncalled(all, sources)).toEqual(['pg_timezone_names()'])
  })

  test('it calls each shared aggregate and window function', async () => {
    const all = await listSharedOverloads(postgres, "'aggregate'", "prokind IN ('a', 'w')")
    const names = new Set(all.map(({ name }) => name))
    expect(names.size).toBeGreaterThan(40)
    for (const sql of listFixedSql())
      for (const { name } of listCalls(sql, names)) names.delete(name)
    expect([...names]).toEqual([])
  })

  test('it names a column by each keyword that neither reserves', async () => {
    const reserved = await listNames(
      postgres,
      "SELECT word AS name FROM pg_get_keywords() WHERE catcode IN ('R', 'T')",
    )
    const allowed = await queryJson<string>(`SELECT to_json(keyword_name)::VARCHAR
      FROM duckdb_keywords() WHERE keyword_category IN ('unreserved', 'column_name')`)
    const used = listFixedPlans()
      .filter(({ features }) => features.includes('keywords'))
      .flatMap(statementsOf)
      .flatMap(({ sql }) => / AS t\((.*)\)$/.exec(sql)?.[1]?.split(', ') ?? [])
    expect(used.sort()).toEqual(allowed?.filter((word) => !reserved.has(word)).sort())
  })
}
