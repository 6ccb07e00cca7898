import { collectTableNames } from '../../../cases/features/case-features.js'
import type { Step } from '../../../core/plan.js'
import type { CorpusSchema } from '../../../generate/corpus/source.js'
import { getSql, hasKind } from '../../../generate/corpus/steps.js'
import { significantTokens } from '../../../sql/lexer.js'
import { findWrittenObject } from '../../../sql/written-object.js'
import { definesSchema, isTableQuery } from '../../shared/inputs/schema-file.js'
import { readCatalogTables } from './catalog-tables.js'
import type { LoadedSource } from './loaded-source.js'

/** Finds the files that define a schema, and lends each schema to the files that only use its tables. */
export async function addSchemas(
  sources: readonly LoadedSource[],
): Promise<readonly LoadedSource[]> {
  const split: LoadedSource[] = []
  for (const source of sources) split.push(await splitOffSchema(source))
  const schemas = split.flatMap(({ schema }) => schema ?? [])
  return split.map((source) =>
    source.schema || source.isSelfContained
      ? source
      : { ...source, schema: findSchema(source, schemas) },
  )
}

async function splitOffSchema(source: LoadedSource): Promise<LoadedSource> {
  const { plan, needs, isSelfContained } = source
  if (isSelfContained || needs.lake || !definesSchema(plan)) return source
  const end =
    plan.steps.findLastIndex((step) => step.kind === 'statement' && !isTableQuery(step)) + 1
  const steps = plan.steps.slice(0, end)
  const tables = await readCatalogTables(steps)
  if (tables.length === 0)
    return {
      ...source,
      notes: [...source.notes, 'no writes are generated, because it leaves no table in DuckDB'],
    }
  return { ...source, schema: { steps, tables }, plan: { ...plan, steps: plan.steps.slice(end) } }
}

/** The schema with the most of the tables and views that a file uses. It must have none that the file creates. */
function findSchema(
  { plan }: LoadedSource,
  schemas: readonly CorpusSchema[],
): CorpusSchema | undefined {
  if (schemas.length === 0) return undefined
  const own = new Set(listCreatedNames(plan.steps))
  const used = new Set(
    plan.steps.flatMap((step) => [...collectTableNames(significantTokens(getSql(step)))]),
  )
  const scores = schemas.map(({ steps, tables }) => {
    const names = [...listCreatedNames(steps), ...tables.map(({ bareName }) => bareName)]
    return names.some((name) => own.has(name)) ? 0 : names.filter((name) => used.has(name)).length
  })
  return schemas[scores.indexOf(Math.max(1, ...scores))]
}

function listCreatedNames(steps: readonly Step[]): readonly string[] {
  return steps
    .filter((step) => hasKind(step, /^CREATE (?:TABLE|VIEW)$/))
    .flatMap((step) => findWrittenObject(getSql(step))?.name ?? [])
}
