import type { Step } from '../../../core/plan.js'
import {
  getSql,
  hasKind,
  hasOnlyKind,
  hasUnboundParameters,
  listIdlePositions,
  type Steps,
} from '../../../generate/corpus/steps.js'
import { formatNameList } from '../../../report/headline/scope.js'
import { readDdl } from '../../../sql/ddl/read-ddl.js'
import type { StatementReader } from '../../../sql/names/statement-facts.js'
import { changesSchema, mayChangeRows } from '../../../sql/statement-classes.js'
import { getSharedStatementReader } from '../../../targets/containment/reader.js'
import { type BuiltSchema, buildSchema } from './build-schema.js'
import type { LoadedSource } from './loaded-source.js'
import { readTableNames } from './table-names.js'

/** Splits each file, with the files that it needs, into a schema and the statements that run on it. */
export async function addSchemas(
  sources: readonly LoadedSource[],
): Promise<readonly LoadedSource[]> {
  const built = new Map<string, BuiltSchema | undefined>()
  const split: LoadedSource[] = []
  for (const source of sources) {
    const { plan, setup, foreignKeys } = source
    const defining = new Set(listDefiningSteps(source))
    const history = source.needs.lake ? [] : [...setup, ...defining].map(removeMark)
    const key = JSON.stringify([history, foreignKeys])
    const isNew = history.length > 0 && !built.has(key)
    if (isNew) built.set(key, await buildSchema(history, foreignKeys))
    const schema = built.get(key)
    const steps = schema
      ? plan.steps.filter((step) => !defining.has(step))
      : [...setup, ...plan.steps]
    const notes = [...source.notes, ...((isNew && schema?.notes) || [])]
    if (!schema && defining.size > 0)
      notes.push('no writes are generated, because it leaves no table in DuckDB')
    if (!schema && foreignKeys.length > 0)
      notes.push(`on both sides, foreign keys are omitted (${foreignKeys.length})`)
    const skippedCount = schema && defining.size > 0 ? 0 : source.skippedCount
    split.push({ ...source, schema, notes, skippedCount, plan: { ...plan, steps } })
  }
  const reader = await getSharedStatementReader()
  const schemas = [...built.values()].flatMap((schema) => schema ?? [])
  return split.map((source) =>
    source.isSelfContained ? source : findTables(source, schemas, reader),
  )
}

/** The statements of a schema are not evidence. */
function removeMark(step: Step): Step {
  return step.kind === 'statement'
    ? { ...step, statement: { ...step.statement, sourceIndex: undefined } }
    : step
}

/** A script with this many definitions is mainly a schema, even if it also writes and queries. */
const LARGE_SCHEMA_DEFINITIONS = 30

/** A file defines a schema if it creates tables, and does not both write and query them as a test script does. */
function listDefiningSteps({
  plan: { steps },
  setup,
  isSelfContained,
  isFolder,
  isSetup,
}: LoadedSource): Steps {
  if (isSelfContained) return []
  if (isFolder || steps.every((step) => hasOnlyKind(step, /^CREATE INDEX$/))) return steps
  const isDefinition = (step: Step): boolean => hasKind(step, changesSchema)
  if (isSetup && steps.some(isDefinition) && !steps.some(usesSchema)) return steps
  const creates = steps.filter((step) => hasKind(step, /^CREATE TABLE$/))
  // A table that is computed from another file's tables is a query of them.
  if (creates.every((step) => setup.length > 0 && readDdl(getSql(step))?.query)) return []
  const firstUse = steps.findIndex(usesSchema)
  if (firstUse < 0) return steps
  const isScript =
    steps.some((step) => hasKind(step, mayChangeRows)) &&
    !steps.some(hasUnboundParameters) &&
    steps.slice(0, firstUse).filter(isDefinition).length < LARGE_SCHEMA_DEFINITIONS
  if (isScript) return []
  const end = listIdlePositions(steps.slice(0, firstUse)).at(-1) ?? 0
  const onlyCreates = !steps.slice(end).some((step) => hasKind(step, /^(?:ALTER|DROP|USE|SET)\b/))
  return steps.filter((step, at) => at < end || (onlyCreates && isDefinition(step)))
}

function usesSchema(step: Step): boolean {
  return hasUnboundParameters(step) || (hasKind(step, /^SELECT$/) && /\bFROM\b/i.test(getSql(step)))
}

/**
 * Notes the tables that nothing creates, because their statements test nothing. A streamed file is
 * loaded without the files that it needs, so it gets the schema with most of its tables.
 */
function findTables(
  source: LoadedSource,
  schemas: readonly BuiltSchema[],
  reader: StatementReader,
): LoadedSource {
  const { created, required } = readTableNames(source.plan.steps, reader)
  const needed = [...required].filter((name) => !created.has(name))
  const listMissing = (schema: LoadedSource['schema']): readonly string[] => {
    const views = readTableNames(schema?.prelude ?? [], reader).created
    return needed.filter(
      (name) => !views.has(name) && !schema?.definitions.some((one) => one.name === name),
    )
  }
  const [schema] = [source.schema, ...(source.isStreamed && !source.schema ? schemas : [])]
    .map((one) => ({ one, count: listMissing(one).length }))
    .sort((a, b) => a.count - b.count)
    .map(({ one }) => one)
  const missing = listMissing(schema)
  const note = `no CREATE statement for ${formatNameList(missing)} runs before this file; add its schema to --mutate`
  return { ...source, schema, notes: missing.length > 0 ? [...source.notes, note] : source.notes }
}
