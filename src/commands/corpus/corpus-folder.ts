import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { slugify } from '../../cases/case-name.js'
import { UsageError } from '../../core/errors.js'
import { findArchive, isFolder } from '../../core/files/file-tree.js'
import { findUnusedPath } from '../../core/files/new-files.js'
import { writeWholeFile } from '../../core/files/write-file.js'
import { LAUNCHER } from '../../core/launcher.js'
import { writeOrThrowUsageError } from '../../core/write-errors.js'
import { looksLikeFolder } from '../shared/inputs/case-files.js'
import { type Inputs, type InputsOptions, loadInputs } from '../shared/inputs/load-inputs.js'

export const CORPUS = 'corpus'

export type CorpusKind = 'seed' | 'regression' | 'known' | 'case'

/** Loads the named paths, or else the default corpus, with each case once and sorted by path. Throws UsageError. */
export async function loadCorpus(
  names: readonly string[],
  options: InputsOptions = {},
): Promise<Inputs> {
  const asked = names.length > 0 ? names : [CORPUS]
  for (const name of asked) requireCorpusPath(name)
  const inputs = await loadInputs(asked, options)
  const cases = new Map(inputs.cases.map((one) => [one.file, one])).values()
  return { ...inputs, cases: [...cases].sort((a, b) => (a.file < b.file ? -1 : 1)) }
}

/** Loads a folder that may be absent or empty. */
export async function loadCorpusIfAny(
  folder: string,
  options: InputsOptions = {},
): Promise<Inputs> {
  return isFolder(folder)
    ? loadCorpus([folder], { ...options, mayBeEmpty: true })
    : { cases: [], streamed: [], skipped: [] }
}

/** Throws UsageError if the path does not exist. */
export function requireCorpusPath(name: string): void {
  if (existsSync(name) || findArchive(name) !== undefined) return
  throw new UsageError(
    `there is no ${looksLikeFolder(name) ? 'folder' : 'file'} ${name}`,
    name === CORPUS
      ? `name a folder of cases, or create one: ${LAUNCHER} corpus add GE-...`
      : 'name a folder of cases, or a case file',
  )
}

const KINDS: Readonly<Record<string, CorpusKind>> = {
  seeds: 'seed',
  regressions: 'regression',
  known: 'known',
}

/** The nearest parent folder named seeds, regressions or known determines the kind. */
export function classifyCorpusFile(file: string): CorpusKind {
  const folder = file
    .split(/[\\/]/)
    .slice(0, -1)
    .findLast((name) => Object.hasOwn(KINDS, name))
  return (folder && KINDS[folder]) || 'case'
}

interface CaseFileName {
  readonly name: string | undefined
  /** The default name if --name is not given. A number is appended if it is taken. */
  readonly otherwise: string
  readonly flag: '--to' | '--known'
}

export function writeCase(
  folder: string,
  text: string,
  { name, otherwise, flag }: CaseFileName,
): string {
  if (name !== undefined && slugify(name) !== name)
    throw new UsageError(
      `--name "${name}" is not a valid case name`,
      `use lower-case letters, digits and dashes: --name ${slugify(name) || otherwise}`,
    )
  const wanted = join(folder, `${name ?? otherwise}.case.sql`)
  const file = findUnusedPath(wanted)
  if (name !== undefined && file !== wanted) {
    const next = 'choose a different name with --name'
    throw new UsageError(`${wanted} already exists`, next)
  }
  writeOrThrowUsageError(file, `choose a different folder with ${flag}`, () =>
    writeWholeFile(file, text, 'create'),
  )
  return file
}
