import { existsSync } from 'node:fs'
import { dirname, extname, join, relative, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defineOracle } from '../compare/define.js'
import { decodeEvidenceValues, decodeHistoryValues } from '../compare/rows/read-values.js'
import { UsageError } from '../core/errors.js'
import type { Evidence, History } from '../core/history.js'
import type { Oracle, Verdict } from '../core/verdict.js'
import type { Workload } from '../core/workload.js'
import { wrapCustomWorkload } from '../generate/custom-workload.js'

/** All but the JSON file are modules, which can define workloads and oracles. */
const CONFIG_FILES = ['json', 'ts', 'mts', 'js', 'mjs'].map((end) => `goldeneye.config.${end}`)

export function getConfigPathFromEnv(): string | undefined {
  return process.env.GOLDENEYE_CONFIG?.trim()
}

/** Imports the config file if it is a module, so that `loadConfig` can read it. Throws UsageError. */
export async function prepareConfig(path: string | undefined): Promise<void> {
  const file = path === undefined ? findNearestConfigFile() : resolve(path)
  if (isCodeConfig(file) && existsSync(file)) await importConfig(file)
}

/**
 * Finds the nearest config file. Outside a repository it searches only the working directory, as
 * parent folders may belong to other users.
 */
export function findNearestConfigFile(): string {
  const here = resolve('.')
  for (let folder = here; ; folder = dirname(folder)) {
    const file = findConfigInFolder(folder)
    if (file !== undefined && isInRepository(folder)) return file
    if (existsSync(join(folder, '.git')) || dirname(folder) === folder)
      return findConfigInFolder(here) ?? join(here, 'goldeneye.config.json')
  }
}

/** Finds a folder's config file. Throws UsageError if there are two, because that is ambiguous. */
function findConfigInFolder(folder: string): string | undefined {
  const [file, second] = CONFIG_FILES.map((name) => join(folder, name)).filter((path) =>
    existsSync(path),
  )
  if (second === undefined) return file
  throw new UsageError(
    `there are two config files, ${file} and ${second}`,
    'delete one of them, or name one with --config',
  )
}

function isInRepository(folder: string): boolean {
  return (
    existsSync(join(folder, '.git')) ||
    (dirname(folder) !== folder && isInRepository(dirname(folder)))
  )
}

export interface CustomWorkloadsAndOracles {
  readonly workloads: readonly Workload[]
  readonly oracles: readonly Oracle[]
}

/**
 * Imported config modules by path. They are cached because importing is asynchronous and reading
 * settings is not.
 */
const imported = new Map<
  string,
  { readonly settings: unknown; readonly additions: CustomWorkloadsAndOracles }
>()

const NOTHING: CustomWorkloadsAndOracles = { workloads: [], oracles: [] }

export function isCodeConfig(file: string): boolean {
  return /^\.[mc]?[jt]s$/.test(extname(file))
}

async function importConfig(file: string): Promise<void> {
  const path = resolve(file)
  if (imported.has(path)) return
  const config = await importDefaultExport(path)
  if (typeof config !== 'object' || config === null)
    throw new UsageError(
      `${file} exports no config`,
      'write: export default defineConfig({ workloads: [...] })',
    )
  const { workloads = [], oracles = [], ...settings } = config as Record<string, unknown>
  const [listed, judges] = [
    requireArray(workloads, 'workloads', file),
    requireArray(oracles, 'oracles', file),
  ]
  const custom = listed.filter((one): one is Workload => typeof one !== 'string')
  for (const one of custom) checkMembers(one, ['name', 'plan'], file)
  for (const one of judges) checkMembers(one, ['name', 'judge'], file)
  const additions = {
    workloads: custom.map((one) => wrapCustomWorkload(one, path)),
    oracles: (judges as readonly Oracle[]).map(wrapCustomOracle),
  }
  const names = listed.map((one) => (typeof one === 'string' ? one : (one as Workload).name))
  const named = names.length > 0 ? { workloads: names } : {}
  imported.set(path, { settings: { ...settings, ...named }, additions })
}

/** A command must not inherit the workloads and oracles of an earlier command in the same process. */
export function forgetImportedConfigs(): void {
  imported.clear()
}

export function getImportedSettings(file: string): unknown {
  return imported.get(resolve(file))?.settings
}

export function getCustomWorkloadsAndOracles(): CustomWorkloadsAndOracles {
  return [...imported.values()].reduce<CustomWorkloadsAndOracles>(
    (all, { additions: { workloads, oracles } }) => ({
      workloads: [...all.workloads, ...workloads],
      oracles: [...all.oracles, ...oracles],
    }),
    NOTHING,
  )
}

/**
 * Uses jiti, because Node.js only strips types: it rejects enums, and does not resolve an import of
 * `./money.js` to `money.ts`.
 */
async function importDefaultExport(path: string): Promise<unknown> {
  const { createJiti } = await import('jiti')
  const jiti = createJiti(import.meta.url, { interopDefault: false, fsCache: false })
  try {
    return (await jiti.import<{ readonly default?: unknown }>(path)).default
  } catch (error) {
    throw new UsageError(
      `${path} cannot be loaded: ${loadError(error, path)}`,
      'fix the file, or choose a different one with --config',
    )
  }
}

function requireArray(value: unknown, name: string, file: string): readonly unknown[] {
  if (Array.isArray(value)) return value
  throw new UsageError(`${file}: ${name} must be an array`, `write ${name}: [...]`)
}

function checkMembers(one: unknown, members: readonly string[], file: string): void {
  const missing = members.find((name) => !(typeof one === 'object' && one && name in one))
  if (missing === undefined) return
  throw new UsageError(
    `${file}: a workload or an oracle has no "${missing}"`,
    'see docs/guides/extending.md for the required properties',
  )
}

const VERDICTS = ['agree', 'mismatch', 'inconclusive']

/** Wraps an oracle from a config file, which need not have been created with defineOracle. */
function wrapCustomOracle(oracle: Oracle): Oracle {
  const [read, readHistory] = oracle.readsBytes
    ? [(one: Evidence) => one, (one: History) => one]
    : [decodeEvidenceValues, decodeHistoryValues]
  return defineOracle({
    ...oracle,
    summary: oracle.summary ?? '',
    appliesTo: (evidence, profile) => oracle.appliesTo?.(read(evidence), profile) ?? true,
    ...(oracle.predict && {
      predict: async (plan, history, evaluate) =>
        (await oracle.predict?.(plan, readHistory(history), evaluate)) ?? [],
    }),
    judge: (evidence, profile) => {
      const verdict: Partial<Verdict> | undefined = oracle.judge(read(evidence), profile)
      if (!VERDICTS.includes(verdict?.kind ?? ''))
        throw new Error('judge() must return a verdict, such as agree()')
      return { ignored: [], ...verdict } as Verdict
    },
  })
}

/** Formats a module's load error with its location: `Unexpected token (lib/money.ts, line 5)`. */
function loadError(error: unknown, path: string): string {
  const message = error instanceof Error ? error.message : String(error)
  const [firstLine = ''] = message.replace(/^ParseError: /, '').split('\n')
  const place = findStackLocation(error instanceof Error ? `${error.stack}` : '')
  if (!place) return firstLine.trim()
  return `${firstLine.trim()} (${relative(dirname(path), place.file)}, line ${place.line})`
}

const STACK_LOCATION =
  /(?:^|[\s(])(?<file>(?:file:\/\/)?(?:\/|[A-Z]:[\\/])[^()]*?):(?<line>\d+)(?::\d+)?\)?$/

/** Returns the first location in a stack trace, unless it is in Node.js or a package. */
function findStackLocation(
  stack: string,
): { readonly file: string; readonly line: string } | undefined {
  const named = stack.split('\n').find((line) => STACK_LOCATION.test(line) || /\bnode:/.test(line))
  const { file, line } = STACK_LOCATION.exec(named ?? '')?.groups ?? {}
  if (!file || !line || file.includes('node_modules')) return undefined
  return { file: file.startsWith('file:') ? fileURLToPath(file) : file, line }
}
