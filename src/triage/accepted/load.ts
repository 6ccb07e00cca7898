import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { loadCase } from '../../cases/import/load.js'
import type { Case } from '../../core/case.js'
import { UsageError } from '../../core/errors.js'
import type { Known } from '../../core/known.js'
import { skeleton } from '../../sql/skeleton.js'

export const KNOWN_FOLDER = 'corpus/known'

const EXTENSION = '.case.sql'

export interface KnownCase {
  readonly name: string
  readonly file: string
  readonly known: Known
  readonly case: Case
}

export async function loadKnown(folder: string): Promise<readonly KnownCase[]> {
  if (!existsSync(folder) || !statSync(folder).isDirectory()) {
    throw new UsageError(
      `the known differences folder ${folder} does not exist`,
      'name an existing folder with --known, or omit the flag; known add creates the folder',
    )
  }
  const names = readdirSync(folder)
    .filter((name) => name.endsWith(EXTENSION))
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
  return one
}

/** Returns the index of the write that `after=` names in a known difference's case. */
export function findAfterStep({ case: { plan }, known: { match } }: KnownCase): number | undefined {
  const at = plan.steps.findLastIndex(
    (step) => step.kind === 'statement' && skeleton(step.statement.sql) === match.after,
  )
  return at < 0 ? undefined : at
}
