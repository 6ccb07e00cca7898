import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { loadCase } from '../../../cases/import/load.js'
import { UsageError } from '../../../core/errors.js'
import { listCurrentSpellings } from '../../../stored/known.js'
import { findAfterStep, type KnownCase } from './known-case.js'

export const KNOWN_FOLDER = 'corpus/known'

const EXTENSION = '.case.sql'

export async function loadKnown(folder: string): Promise<readonly KnownCase[]> {
  if (!existsSync(folder) || !statSync(folder).isDirectory()) {
    throw new UsageError(
      `the known differences folder ${folder} does not exist`,
      'name an existing folder with --known, or omit the flag; known add creates the folder',
    )
  }
  const names = readdirSync(folder)
    .filter((name) => name.toLowerCase().endsWith(EXTENSION))
    .sort()
  return Promise.all(names.map((name) => loadOne(join(folder, name), name)))
}

async function loadOne(file: string, name: string): Promise<KnownCase> {
  const { case: loaded } = await loadCase(file)
  const { known } = loaded.header
  if (!known) {
    throw new UsageError(
      `${file}:1: this file is in the known differences folder but names no issue`,
      'add the lines `-- known: <issue>`, `-- reason: ...` and `-- match: ...`, or move the file',
    )
  }
  const one = { name: name.slice(0, -EXTENSION.length), file, known, case: loaded }
  if (known.match.after !== undefined && findAfterStep(one) === undefined) {
    throw new UsageError(
      `${file}: no statement of this case matches the skeleton in \`after\``,
      'put the write back into the case, or remove after="..." from the line `-- match:`',
    )
  }
  return migrateKnown(one)
}

export function migrateKnown(one: KnownCase): KnownCase {
  return { ...one, spellings: listCurrentSpellings(one.known.match) }
}
