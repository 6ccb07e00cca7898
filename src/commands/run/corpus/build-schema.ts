import type { OmittedForeignKey } from '../../../cases/import/loaded-case.js'
import { printInputSql } from '../../../cases/import/lost/lost-statement.js'
import { isSuccess } from '../../../core/outcome.js'
import type { Step } from '../../../core/plan.js'
import type { CorpusSchema, Definition } from '../../../generate/corpus/schema.js'
import { getSql, hasKind, hasOnlyKind, type Steps, toStep } from '../../../generate/corpus/steps.js'
import { pluralize } from '../../../report/numbers.js'
import { changesSearchPath, findExtensionSetting } from '../../../sql/setting.js'
import { type RunStep, withPrivateDatabase } from '../../../targets/duckdb/private-database.js'
import { type Catalog, foldUnquotedNames, readCatalog } from './catalog.js'
import { type DescribedTable, describeTable } from './catalog-tables.js'
import { addTableElements, type HistoryResult, listFinalDefinitions } from './final-definitions.js'
import { linkTables, listMissingUniqueKeys, printForeignKey } from './foreign-keys.js'

export interface BuiltSchema extends CorpusSchema {
  /** How it differs from what the user's files describe. */
  readonly notes: readonly string[]
}

const PRELUDE = /^(?:(?:CREATE|DROP) SCHEMA|ATTACH|DETACH|USE|SET|RESET|LOAD)$/

/**
 * Runs a history once on a private DuckDB, so the result is the same for every reference, and
 * describes what it leaves. Undefined if that is no table.
 */
export async function buildSchema(
  history: Steps,
  omitted: readonly OmittedForeignKey[],
): Promise<BuiltSchema | undefined> {
  const result = await withPrivateDatabase('guarded', (run) => runHistory(history, omitted, run))
  const { tables, session, failed } = result
  if (tables.length === 0) return undefined
  const prelude = history.filter(
    (step) =>
      findExtensionSetting(getSql(step)) || (hasOnlyKind(step, PRELUDE) && !failed.includes(step)),
  )
  const rebuilt = await withPrivateDatabase('guarded', (run) => rebuild(prelude, result, run))
  const lostKeys = omitted.length - (rebuilt?.keyCount ?? 0)
  const notes = [
    failed[0] &&
      `DuckDB rejects ${pluralize(failed.length, 'statement')} of the schema, first ${printInputSql(getSql(failed[0]))}`,
    !rebuilt &&
      'each case repeats the whole schema, because its objects cannot be created separately',
    lostKeys > 0 && `DuckDB cannot enforce ${lostKeys} of the foreign keys`,
  ].flatMap((note) => note || [])
  return {
    prelude: rebuilt ? prelude : history,
    definitions: rebuilt?.definitions ?? [],
    tables,
    session,
    notes,
  }
}

async function runHistory(
  history: Steps,
  omitted: readonly OmittedForeignKey[],
  run: RunStep,
): Promise<HistoryResult & { readonly failed: Steps }> {
  const session = history.at(-1)?.session ?? 'a'
  // Every shard must get the same rows, even from uuid(), and in any time zone.
  await run(toStep(session, 'SELECT setseed(0)'))
  await run(toStep(session, "SET GLOBAL TimeZone = 'UTC'"))
  const [applied, failed]: [Step[], Step[]] = [[], []]
  let begin = 0
  for (const step of history.filter((one) => !findExtensionSetting(getSql(one)))) {
    const outcome = await run(step)
    if (outcome && !isSuccess(outcome)) failed.push(step)
    else if (hasKind(step, /^BEGIN$/)) begin = applied.length
    else if (hasKind(step, /^ROLLBACK$/)) applied.splice(begin)
    else applied.push(step)
  }
  const catalog = foldUnquotedNames(await readCatalog(run), history.map(getSql).join())
  const movesSession = history.map(getSql).some(changesSearchPath)
  const described: DescribedTable[] = []
  for (const entry of catalog.tables)
    described.push(await describeTable(entry, { run, catalog, movesSession }))
  return { applied, failed, catalog, session, movesSession, tables: linkTables(described, omitted) }
}

/** Creates the final objects with the foreign keys that DuckDB accepts. Undefined if the result is not the history's. */
async function rebuild(
  prelude: Steps,
  result: HistoryResult,
  run: RunStep,
): Promise<{ readonly definitions: readonly Definition[]; readonly keyCount: number } | undefined> {
  if (
    result.applied.some((step) =>
      /^(?:PREPARE|CREATE\s+TEMP\w*\s+(?:VIEW|MACRO))\b/i.test(getSql(step)),
    )
  )
    return undefined
  for (const step of prelude) await run(step)
  const definitions: Definition[] = []
  let keyCount = 0
  for (const { table, ...definition } of listFinalDefinitions(result)) {
    const step = addTableElements(
      definition.step,
      table ? listMissingUniqueKeys(table, result.tables) : [],
    )
    const wanted = table?.foreignKeys.filter(({ isOmitted }) => isOmitted) ?? []
    const keys = await createWithKeys(step, wanted.map(printForeignKey), run)
    if (!keys) return undefined
    keyCount += keys.length
    definitions.push({ ...definition, withKeys: addTableElements(step, keys) })
  }
  const isSame = describeCatalog(await readCatalog(run)) === describeCatalog(result.catalog)
  return isSame ? { definitions, keyCount } : undefined
}

/** Returns the keys with which the object was created, or undefined if it was not. */
async function createWithKeys(
  step: Step,
  keys: readonly string[],
  run: RunStep,
): Promise<readonly string[] | undefined> {
  const create = async (some: readonly string[]): Promise<boolean> =>
    isSuccess(await run(addTableElements(step, some)))
  if (await create(keys)) return keys
  const accepted: string[] = []
  for (const key of keys) {
    await run(toStep(step.session, 'BEGIN'))
    if (await create([key])) accepted.push(key)
    await run(toStep(step.session, 'ROLLBACK'))
  }
  return (await create(accepted)) ? accepted : undefined
}

function describeCatalog({ tables, objects }: Catalog): string {
  const fields = ['database', 'schema', 'name', 'kind', 'columns', 'type', 'isRequired']
  return [...tables, ...objects]
    .map((one) => JSON.stringify(one, fields).toLowerCase())
    .sort()
    .join()
}
