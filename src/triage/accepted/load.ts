import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { loadCase } from '../../cases/import/load.js'
import type { Case } from '../../model/case.js'
import { UsageError } from '../../model/errors.js'
import type { Known } from '../../model/known.js'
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
      `there is no folder ${folder} of known differences`,
      'name one with --known, or leave it out; known add makes it with its first file',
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
      `${file}:1: this case lies with the known differences and names no issue`,
      'give it the lines `-- known: <issue>`, `-- reason: ...` and `-- match: ...`, or move it',
    )
  }
  const one = { name: name.slice(0, -EXTENSION.length), file, known, case: loaded }
  if (known.match.after !== undefined && findAfterStep(one) === undefined) {
    throw new UsageError(
      `${file}: no statement of this case has the skeleton that \`after\` names`,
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
