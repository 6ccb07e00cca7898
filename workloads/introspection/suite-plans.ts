import {
  CONNECTION_QUERIES,
  CONNECTION_SETTINGS,
  type Driver,
  FILTERED_DDL,
  FILTERED_TABLE,
  formatStandIn,
  INFORMATION_SCHEMA_FILTERS,
  type LookupGroup,
  newScript,
  PG_CATALOG_FILTERS,
  type Plan,
  planFrom,
  type Statement,
  send,
  statement,
} from '../../src/building-blocks.js'
import { buildCatalogStatement, getClientName, isAboutTable, type Recording } from './recording.js'
import { DDL_SESSION } from './schema-changes.js'

/** A DuckDB server gets the `postgres` text of a statement only in a driver's session. */
const CLIENT: Driver = { name: 'client 1', startup: { client_encoding: 'UTF8' } }

/** Builds plans that together send every lookup and every recorded query. */
export function buildSuitePlans(recordings: readonly Recording[]): readonly Plan[] {
  const ddl = FILTERED_DDL.map((sql) => statement(sql, { expect: 'ok' }))
  return [
    ...[CONNECTION_SETTINGS, CONNECTION_QUERIES].flatMap((group) =>
      (['simple', 'extended'] as const).map((delivery) =>
        buildPlan(CLIENT, buildLookups(group, delivery)),
      ),
    ),
    ...[INFORMATION_SCHEMA_FILTERS, PG_CATALOG_FILTERS].map((group) =>
      buildPlan(CLIENT, [...ddl, ...buildLookups(group, 'simple')]),
    ),
    ...recordings.map((one) => buildPlan(one.driver, [...ddl, ...buildRecordedCalls(one)])),
  ]
}

function buildPlan(driver: Driver, statements: readonly Statement[]): Plan {
  const script = newScript([{ name: DDL_SESSION, node: 'leader', driver }])
  for (const one of statements) send(script, DDL_SESSION, one)
  return planFrom(script)
}

function buildLookups(
  { call, lookups }: LookupGroup,
  mode: Statement['delivery'],
): readonly Statement[] {
  return lookups.map(({ name, sql, params: texts = [], check }) => {
    const params = texts.map((text) => ({ type: 'VARCHAR', text }))
    const delivery = params.length > 0 ? 'extended' : mode
    const built = buildCatalogStatement({ name, sql, params, delivery }, call)
    return check ? built : { ...built, sql: formatStandIn({ call, name }, 0, 'SET') }
  })
}

function buildRecordedCalls(recording: Recording): readonly Statement[] {
  return recording.calls.flatMap((call) => {
    const name = `${getClientName(recording)} ${call.name}`
    const table = isAboutTable(call) ? FILTERED_TABLE : undefined
    return call.queries.map((query) => buildCatalogStatement(query, name, table))
  })
}
