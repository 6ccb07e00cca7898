import { realpathSync } from 'node:fs'
import { basename, dirname, relative, resolve } from 'node:path'
import { isFile } from '../../../core/files/file-tree.js'
import type { Step } from '../../../core/plan.js'
import { statement } from '../../../core/statement.js'
import { readPaths } from '../../../sql/read-paths.js'
import { isRead, statementKind } from '../../../sql/statement-kind.js'
import type { LoadedCase } from '../loaded-case.js'
import { isOutsideFolder } from '../psql/included-files.js'
import { isExportScript } from './exports.js'
import { convertFileLoad, type FileLoad } from './file-rows.js'
import { replaceSteps } from './replace-steps.js'

/** Puts the rows of exported tables and dbt seeds into the case, so that they reach any server. */
export async function embedDataFiles(
  loaded: LoadedCase,
  path: string,
  hasSeeds: boolean,
): Promise<LoadedCase> {
  const { steps } = loaded.case.plan
  const loads = steps.map((step, at) => {
    if (step.kind !== 'statement' || statementKind(step.statement.sql) !== 'COPY') return undefined
    const script = loaded.sources?.[at]?.file ?? path
    if (!hasSeeds && !isExportScript(script)) return undefined
    const folder = resolve(dirname(script))
    return parseFileLoad(
      step.statement.sql,
      hasSeeds && basename(folder) === 'logs' ? dirname(folder) : folder,
    )
  })
  const files = loads.flatMap((load) => load?.file ?? [])
  if (files.length === 0) return loaded
  const { withPrivateDatabase } = await import('../../../targets/duckdb/private-database.js')
  const converted = new Map<Step, readonly Step[]>()
  await withPrivateDatabase('as-written', async (run) => {
    for (const [at, step] of steps.slice(0, loads.findLastIndex(Boolean) + 1).entries()) {
      const load = loads[at]
      if (step.kind === 'statement' && load) {
        const all = await convertFileLoad(load, (sql) =>
          run({ ...step, statement: statement(sql) }),
        )
        converted.set(
          step,
          all.map((one) => ({ ...step, statement: { ...step.statement, ...one } })),
        )
      } else if (step.kind !== 'statement' || !isRead(step.statement.sql)) await run(step)
    }
  })
  const includes = [...(loaded.includes ?? []), ...files]
  return replaceSteps({ ...loaded, includes }, (step) => converted.get(step) ?? [step])
}

function parseFileLoad(sql: string, root: string): FileLoad | undefined {
  const [read] = readPaths(sql)
  const file = read && findMovedFile(read.path, root)
  if (!read || file === undefined) return undefined
  const [, table, columns] =
    /\bCOPY\s+((?:"[^"]*"|[^\s"(])+)\s*(?:\((.*)\)\s*)?FROM\s*$/is.exec(sql.slice(0, read.start)) ??
    []
  return table === undefined ? undefined : { table, columns, file, options: sql.slice(read.end) }
}

/** The path was valid where the input was written. This finds the longest end of it that exists below `root`. */
function findMovedFile(path: string, root: string): string | undefined {
  const parts = path.split(/[\\/]/)
  return parts
    .map((_, at) => resolve(root, ...parts.slice(at)))
    .find(
      (file) => isFile(file) && !isOutsideFolder(relative(realpathSync(root), realpathSync(file))),
    )
}
