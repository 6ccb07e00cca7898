import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { quoteShellWord } from '../../core/shell-word.js'
import type { Kept } from '../../core/target.js'
import { quoteIdentifier, quoteString } from '../../sql/identifiers.js'
import type { RunQuery } from '../state/table-contents.js'
import { saveDatabase } from './save-state.js'

/** Where the files go, and what they are called: `<folder>/<name>.duckdb`, `<folder>/<name>-<database>.duckdb`. */
interface KeptFileName {
  readonly folder: string
  readonly name: string
  /** A folder that DuckDB can write to. */
  readonly scratch: string
}

/**
 * Saves the main database and the scope's attached databases to files, and returns the commands
 * that open them.
 */
export async function keepAsFiles(
  schema: string,
  place: KeptFileName,
  run: RunQuery,
): Promise<Kept> {
  const { folder, name } = place
  mkdirSync(place.scratch, { recursive: true })
  const making = mkdtempSync(join(place.scratch, 'kept-'))
  const main = `${name}.duckdb`
  const notes = [...(await saveDatabase('memory', join(making, main), run))]
  const attached: string[] = []
  for (const database of await listAttachedDatabases(schema, run)) {
    const file = `${name}-${database.slice(schema.length + 1)}.duckdb`
    notes.push(...(await saveDatabase(database, join(making, file), run)))
    attached.push(`ATTACH ${quoteString(join(folder, file))} AS ${quoteIdentifier(database)};`)
  }
  cpSync(making, folder, { recursive: true })
  rmSync(making, { recursive: true })
  return {
    shells: [
      {
        command: `duckdb ${quoteShellWord(join(folder, main))}`,
        first: [...attached, `USE ${quoteIdentifier(schema)};`].join(' '),
      },
    ],
    cleanUp: [`rm -r ${quoteShellWord(folder)}`],
    notes,
  }
}

export function buildStateNotSavedResult(why: string): Kept {
  return { shells: [], cleanUp: [], notes: [`its state could not be saved: ${why}`] }
}

async function listAttachedDatabases(schema: string, run: RunQuery): Promise<readonly string[]> {
  const found = await run(`
    SELECT database_name FROM duckdb_databases()
    WHERE starts_with(database_name, ${quoteString(`${schema}_`)}) ORDER BY ALL`)
  return found.kind === 'rows' ? found.rows.map(([database]) => database ?? '') : []
}
