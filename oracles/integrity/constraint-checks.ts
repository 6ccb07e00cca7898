import {
  type Check,
  type CheckRecord,
  type Evidence,
  type History,
  type Outcome,
  type Plan,
  SqlText,
  statement,
} from '../../src/building-blocks.js'
import {
  buildDuckDBCatalogQuery,
  type Constraint,
  POSTGRES_CATALOG_QUERY,
  readConstraints,
} from './catalog.js'
import { type Checkpoint, listCheckpoints } from './checkpoints.js'
import { listInPlan } from './in-plan.js'
import { listPlainReads, showsViolation } from './plain-reads.js'
import { findSchemaDivergence } from './schema-divergence.js'
import { buildTableQueries, isVolatile, ORACLE, type TableQuery } from './violations.js'

/** What is known about a table at a checkpoint. */
export type Result =
  | { readonly kind: 'holds' | 'volatile' }
  | { readonly kind: 'unchecked'; readonly because: string }
  | Violation

export interface Violation extends Checkpoint {
  readonly kind: 'violated'
  readonly constraint: Constraint
  readonly count: string
  /** Whether a plain read of the table shows it too. */
  readonly isRead: boolean
}

/** Reads the catalog at each checkpoint, and then the tables for which it lists constraints. */
export function listConstraintChecks(plan: Plan): readonly Check[] {
  return listPoints(plan).map((point) => {
    const build = (label: string, about: string, sql: string): Check => {
      const { after, session } = point
      return { oracle: ORACLE, label, about, after, session, statement: statement(sql) }
    }
    const readTables = (catalog: Outcome): readonly Check[] =>
      buildTableQueries(plan, selectConstraints(plan, point, catalog)).map((query) => ({
        ...build('rows', query.table, query.sql),
        controls: (outcome) =>
          (outcome.kind === 'rows' ? outcome.rows : [])
            .flatMap(([id]) => query.constraints[Number(id ?? Number.NaN)] ?? [])
            .flatMap(listPlainReads)
            .map((sql) => build('plain', query.table, sql)),
      }))
    const postgres = { ...build('catalog', '', POSTGRES_CATALOG_QUERY), followUps: readTables }
    return {
      ...build('catalog', '', buildDuckDBCatalogQuery(plan)),
      followUps: (outcome) => (outcome.kind === 'error' ? [postgres] : readTables(outcome)),
    }
  })
}

/** A reduced case is checked where it contains the oracle's query. */
function listPoints(plan: Plan): readonly Checkpoint[] {
  const inPlan = listInPlan(ORACLE, plan)
  return inPlan.length > 0 ? inPlan : listCheckpoints(plan)
}

function selectConstraints(plan: Plan, { tables }: Checkpoint, catalog: Outcome) {
  return readConstraints(plan, catalog).filter(
    ({ table }) => tables?.includes(new SqlText(table).listNames().at(-1) ?? '') ?? true,
  )
}

/** Judges the subject's rows by the reference's catalog, and by its own only if that is missing. */
export function listResults(evidence: Evidence): readonly Result[] {
  const { plan, reference, subject } = evidence
  const divergence = findSchemaDivergence(evidence)
  return listPoints(plan).flatMap((point): readonly Result[] => {
    const own = listRecords(subject, point)
    const trusted = findCatalog(listRecords(reference, point))
    const catalog = trusted ?? findCatalog(own)
    if (!catalog) return [{ kind: 'unchecked', because: 'the catalog could not be read' }]
    if (trusted && point.after >= divergence)
      return [{ kind: 'unchecked', because: 'DDL took effect on only one side' }]
    const constraints = selectConstraints(plan, point, catalog)
    return [
      ...constraints.filter(isVolatile).map((): Result => ({ kind: 'volatile' })),
      ...buildTableQueries(plan, constraints).flatMap((query) => judgeTable(query, own, point)),
    ]
  })
}

function listRecords({ checks = [] }: History, { after }: Checkpoint): readonly CheckRecord[] {
  return checks.filter(({ check }) => check.oracle === ORACLE && check.after === after)
}

function findCatalog(records: readonly CheckRecord[]): Outcome | undefined {
  return records.find(({ check, outcome }) => check.label === 'catalog' && outcome?.kind === 'rows')
    ?.outcome
}

function judgeTable(
  { sql, constraints }: TableQuery,
  records: readonly CheckRecord[],
  point: Checkpoint,
): readonly Result[] {
  const unchecked: Result = { kind: 'unchecked', because: 'a table could not be read' }
  const findOutcome = (sent: string) =>
    records.find(({ check }) => check.statement.sql === sent)?.outcome
  const outcome = findOutcome(sql)
  if (outcome?.kind !== 'rows') return [unchecked]
  if (outcome.rows.length === 0) return [{ kind: 'holds' }]
  return outcome.rows.toSorted().map(([id, count]): Result => {
    const constraint = constraints[Number(id ?? Number.NaN)]
    if (!constraint || !count) return unchecked
    const isRead = showsViolation(constraint, listPlainReads(constraint).map(findOutcome))
    return { ...point, kind: 'violated', constraint, count, isRead }
  })
}
