import type { CorpusSchema } from '../../../generate/corpus/source.js'
import { formatNameList } from '../../../report/headline/scope.js'
import { getSharedStatementReader } from '../../../targets/containment/reader.js'
import { definesSchema, isTableQuery } from '../../shared/inputs/schema-file.js'
import { readCatalogTables } from './catalog-tables.js'
import type { LoadedSource } from './loaded-source.js'
import { readTableNames, type TableNames } from './table-names.js'

/** The tables and views that each schema creates. */
type SchemaNames = ReadonlyMap<CorpusSchema, ReadonlySet<string>>

/** Finds the files that define a schema, and lends each schema to the files that only use its tables. */
export async function addSchemas(
  sources: readonly LoadedSource[],
): Promise<readonly LoadedSource[]> {
  const reader = await getSharedStatementReader()
  const split: LoadedSource[] = []
  for (const source of sources) split.push(await splitOffSchema(source))
  const schemas = new Map<CorpusSchema, ReadonlySet<string>>()
  for (const schema of split.flatMap((source) => source.schema ?? [])) {
    const { created } = readTableNames(schema.steps, reader)
    schemas.set(schema, new Set([...created, ...schema.tables.map(({ bareName }) => bareName)]))
  }
  return split.map((source) =>
    source.isSelfContained
      ? source
      : lendSchema(source, readTableNames(source.plan.steps, reader), schemas),
  )
}

function looksLikeSchema({ plan, needs, isSelfContained }: LoadedSource): boolean {
  return !isSelfContained && !needs.lake && definesSchema(plan)
}

async function splitOffSchema(source: LoadedSource): Promise<LoadedSource> {
  if (!looksLikeSchema(source)) return source
  const { plan } = source
  const end =
    plan.steps.findLastIndex((step) => step.kind === 'statement' && !isTableQuery(step)) + 1
  const steps = plan.steps.slice(0, end)
  const tables = await readCatalogTables(steps)
  if (tables.length === 0) return source
  return { ...source, schema: { steps, tables }, plan: { ...plan, steps: plan.steps.slice(end) } }
}

/** Also notes the tables that are still missing, because their statements fail on both sides and test nothing. */
function lendSchema(source: LoadedSource, names: TableNames, schemas: SchemaNames): LoadedSource {
  const schema = source.schema ?? findSchema(names, schemas)
  const lent = schema && schemas.get(schema)
  const missing = [...names.required].filter((name) => !names.created.has(name) && !lent?.has(name))
  const notes = [...source.notes]
  if (missing.length > 0)
    notes.push(
      `no CREATE statement for ${formatNameList(missing)} runs before this file; add one schema with all of its tables to --corpus`,
    )
  else if (!schema && looksLikeSchema(source))
    notes.push('no writes are generated, because it leaves no table in DuckDB')
  return { ...source, schema, notes }
}

/** The schema with the most of the tables and views that a file uses. It must have none that the file creates. */
function findSchema({ created, used }: TableNames, schemas: SchemaNames): CorpusSchema | undefined {
  const scores = [...schemas.values()].map((names) =>
    [...created].some((name) => names.has(name))
      ? 0
      : [...used].filter((name) => names.has(name)).length,
  )
  return [...schemas.keys()][scores.indexOf(Math.max(1, ...scores))]
}
