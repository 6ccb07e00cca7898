import {
  type Evidence,
  type Mismatch,
  normalizeIdentifier,
  readDdl,
  SqlText,
  statementAt,
  statementsOf,
} from '../../src/building-blocks.js'
import { classifyStatement } from './describe.js'
import { isQuery } from './lake.js'
import { parseStep } from './predict.js'

/** Maps each table to itself, and each view to itself and the tables that it reads. */
type Sources = ReadonlyMap<string, readonly string[]>

/** The reads that can be wrong while a table's current rows are right. */
const HISTORY_READS: readonly string[] = ['time travel', 'change feed']

/**
 * Lists the mismatches that no earlier one explains. A wrong result may mean that the table itself
 * is wrong, so its later statements are skipped, as are those of any table written from it.
 */
export function listIndependentMismatches(
  { plan, subject }: Evidence,
  compare: (stepIndex: number) => Mismatch | undefined,
): readonly Mismatch[] {
  const sources = mapSources(statementsOf(plan).flatMap(parseStep))
  const suspects = new Set<string>()
  const mismatches: Mismatch[] = []
  for (const { stepIndex, status } of subject.records) {
    const sent = statementAt(plan, stepIndex)
    const statements = sent ? parseStep(sent) : []
    const tables = statements.flatMap((sql) => listTables(sql, sources))
    const isRead = statements.every(isQuery)
    const form = HISTORY_READS.find((one) =>
      statements.every((sql) => classifyStatement(sql) === one),
    )
    const scopes = tables.map((table) => (form ? `${form} of ${table}` : table))
    const isSuspect = [...tables, ...scopes].some((one) => suspects.has(one))
    const mismatch = isSuspect ? undefined : compare(stepIndex)
    if (mismatch) mismatches.push(mismatch)
    if (mismatch || (isSuspect && !isRead)) for (const scope of scopes) suspects.add(scope)
    // A wrong COMMIT, a wrong maintenance call or an aborted transaction may affect any table.
    if ((mismatch || isSuspect) && (status === 'E' || (!isRead && tables.length === 0))) break
  }
  return mismatches
}

function mapSources(statements: readonly SqlText[]): Sources {
  const sources = new Map<string, readonly string[]>()
  for (const sql of statements) {
    const name = findNewName(sql)
    if (name === undefined) continue
    const read = sql.has('VIEW') || sql.has('RENAME TO') ? listTables(sql, sources) : []
    sources.set(name, [...new Set([name, ...(sources.get(name) ?? []), ...read])])
  }
  return sources
}

function findNewName(sql: SqlText): string | undefined {
  const { kind = '', name, alteration } = readDdl(sql.text) ?? {}
  if (alteration?.action === 'RENAME TO') return normalizeIdentifier(alteration.value)
  return name && /^CREATE (?:TABLE|VIEW)$/.test(kind)
    ? new SqlText(name).listNames().at(-1)
    : undefined
}

/** Includes names in strings, which is how DuckLake's functions take a table. */
function listTables(sql: SqlText, sources: Sources): readonly string[] {
  return sql.tokens.flatMap((_, at) => sources.get(sql.name(at)) ?? [])
}
