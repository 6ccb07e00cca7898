import { UsageError } from '../../core/errors.js'
import { formatLimit, TEXT_LENGTH_MAX } from '../../core/limits.js'
import { adaptDuckDBInput } from './duckdb/adapt.js'
import { readInBestDialect } from './duckdb/dialect.js'
import type { LoadedCase, LoadOptions } from './loaded-case.js'
import type { ScriptFile } from './psql/script-source.js'
import { readInput } from './read-input.js'
import { rejectUnsendable } from './reject-unsendable.js'
import { markSetup } from './setup/prepend.js'
import { ScriptSteps } from './stream/script-steps.js'

export interface ScriptPart extends Pick<ScriptFile, 'path' | 'isMigration' | 'isDownMigration'> {
  /** It belongs to another case, which this one needs. */
  readonly isSetup?: boolean
}

/**
 * Loads several scripts as one case, so that each is translated with the tables of those before it.
 * Down migrations are read only to count their statements.
 */
export async function loadJoinedScripts(
  name: string,
  parts: readonly ScriptPart[],
  options: LoadOptions,
): Promise<LoadedCase> {
  const { keepsVolatile, isFuzzed, fromDatabase, library, setup } = options
  const files = await readAll(name, parts, options)
  const head = files.map((file) => file.head).join('\n')
  const { plan, setupSources, ...read } = await readInBestDialect(
    head,
    (isDuckDB) => ({
      ...convertFiles(
        new ScriptSteps(name, { head, isDuckDB, keepsVolatile, isFuzzed, fromDatabase }),
        files,
      ),
      isDuckDB,
    }),
    { library, isDuckDB: options.isDuckDB },
  )
  const loaded = await adaptDuckDBInput({ case: { header: {}, plan }, ...read }, name)
  if (!setup?.length) return loaded
  const stepCount = (loaded.sources ?? []).findLastIndex((one) => one && setupSources.has(one)) + 1
  return markSetup(loaded, { files: setup, stepCount })
}

function convertFiles(script: ScriptSteps, files: readonly (ScriptPart & ScriptFile)[]) {
  const parts = files.map((file) => {
    script.openFile(file)
    const part = script.read(file.head, true)
    rejectUnsendable(part, file.path)
    if (file.isSetup) script.resetCounts()
    return { ...part, isSetup: file.isSetup, includes: script.includes }
  })
  const { sessions, clients } = script
  const steps = parts.flatMap((part) => part.steps)
  return {
    plan: { sessions, steps, ...(clients.length > 0 && { clients }), features: [] },
    found: script.found,
    skipped: script.skipped(),
    remarks: script.remarks(),
    reading: script.reading(),
    foreignKeys: script.listForeignKeys(),
    lines: parts.flatMap(({ lines }) => lines),
    sources: parts.flatMap(({ sources }) => sources),
    includes: parts.flatMap(({ includes }) => includes),
    setupSources: new Set<object | undefined>(
      parts.flatMap(({ sources, isSetup }) => (isSetup ? sources : [])),
    ),
  }
}

async function readAll(
  name: string,
  parts: readonly ScriptPart[],
  options: LoadOptions,
): Promise<readonly (ScriptPart & ScriptFile)[]> {
  const files: (ScriptPart & ScriptFile)[] = []
  let length = 0
  for (const part of parts) {
    const head = await readInput(part.path, options)
    files.push({ ...part, head })
    length += head.length
    if (length > TEXT_LENGTH_MAX)
      throw new UsageError(
        `${name}: the files of this case have more than ${formatLimit(TEXT_LENGTH_MAX)} characters, which is the limit.`,
        'Join them into one file in the order in which they run, and replay that file.',
      )
  }
  return files
}
