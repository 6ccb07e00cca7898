import { join } from 'node:path'
import { UsageError } from '../../../core/errors.js'
import { formatLimit, TEXT_LENGTH_MAX } from '../../../core/limits.js'
import { adaptDuckDBInput } from '../duckdb/adapt.js'
import { readInBestDialect } from '../duckdb/dialect.js'
import type { LoadedCase, LoadOptions } from '../loaded-case.js'
import { readInput } from '../read-input.js'
import { rejectUnsendable } from '../reject-unsendable.js'
import { ScriptSteps } from '../stream/script-steps.js'
import type { Migrations } from './layout.js'

/** Loads a migration folder as one case. Down migrations are read only to count their statements. */
export async function loadMigrations(
  folder: string,
  { up, down }: Migrations,
  options: LoadOptions,
): Promise<LoadedCase> {
  const texts = await readAll(folder, [...up, ...down], options)
  const head = [...texts.values()].join('\n')
  const { plan, ...read } = await readInBestDialect(
    head,
    (isDuckDB) =>
      convertFiles(
        new ScriptSteps(folder, { head, isDuckDB, keepsVolatile: options.keepsVolatile }),
        texts,
        up.length,
      ),
    { library: options.library },
  )
  return adaptDuckDBInput({ case: { header: {}, plan }, ...read }, folder)
}

function convertFiles(script: ScriptSteps, texts: ReadonlyMap<string, string>, upCount: number) {
  const parts = [...texts].map(([path, text], index) => {
    script.openFile({ path, head: text, isDownMigration: index >= upCount })
    const part = script.read(text, true)
    rejectUnsendable(part, path)
    return { ...part, includes: script.includes }
  })
  const plan = {
    sessions: script.sessions,
    steps: parts.flatMap(({ steps }) => steps),
    features: [],
  }
  return {
    plan,
    found: script.found,
    skipped: script.skipped(),
    remarks: script.remarks(),
    lines: parts.flatMap(({ lines }) => lines),
    sources: parts.flatMap(({ sources }) => sources),
    includes: parts.flatMap(({ includes }) => includes),
  }
}

async function readAll(
  folder: string,
  files: readonly string[],
  options: LoadOptions,
): Promise<ReadonlyMap<string, string>> {
  const texts = new Map<string, string>()
  let length = 0
  for (const path of files.map((file) => join(folder, file))) {
    const text = await readInput(path, options)
    texts.set(path, text)
    length += text.length
    if (length > TEXT_LENGTH_MAX)
      throw new UsageError(
        `${folder}: these migrations have more than ${formatLimit(TEXT_LENGTH_MAX)} characters, which is the limit.`,
        'Join them into one file in version order, and replay that file.',
      )
  }
  return texts
}
