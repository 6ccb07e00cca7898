import { existsSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, resolve } from 'node:path'
import * as z from 'zod'
import { describeJsonError, parseEditedJson } from '../files/json.js'
import { describeReadError } from '../files/read-bytes.js'
import { readTextFile } from '../files/read-text.js'
import { UsageError } from '../model/errors.js'
import { findNearestWord } from '../model/nearest.js'
import type { Oracle } from '../model/verdict.js'
import type { Workload } from '../model/workload.js'
import { faultsSchema } from './faults.js'
import { importedSettings, isCodeConfig, nearestConfig } from './find-config.js'
import { LAB_NODES_MAX, POSTGRES_READS, QUACK_ADDRESS, REPLICATIONS } from './target-spec.js'

const KNOWN_DIFFERENCES = 'corpus/known'

/**
 * Accepts `42` and `"42"` alike. A number beyond the safe integer range is rejected, because it
 * would be rounded.
 */
const text = z
  .union([z.string(), z.number()])
  .refine((value) => typeof value === 'string' || Math.abs(value) <= Number.MAX_SAFE_INTEGER, {
    message: 'is too long for a number: write it in quotes',
  })
  .transform(String)

const fromEnvironment = z.strictObject({ env: z.string().min(1) })

const targetSchema = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('duckdb'),
    threads: z.number().int().min(1).max(64).default(1),
  }),
  z.strictObject({
    kind: z.literal('lab'),
    nodes: z.number().int().min(1).max(LAB_NODES_MAX).default(3),
    mutant: z.string().optional(),
  }),
  z.strictObject({
    kind: z.literal('postgres'),
    replication: z.enum(REPLICATIONS).default('async'),
    reads: z.enum(POSTGRES_READS).default('linearizable'),
    standbys: z
      .number()
      .int()
      .min(1)
      .max(LAB_NODES_MAX - 1)
      .default(2),
    directory: z.string().optional(),
    mutant: z.string().optional(),
  }),
  z.strictObject({
    kind: z.literal('quack'),
    address: z.string().regex(QUACK_ADDRESS, 'must be like quack:host:port'),
    scratch: z.string().min(1).optional(),
    password: fromEnvironment.optional(),
  }),
  z.strictObject({
    kind: z.literal('pg'),
    url: z.string().regex(/^postgres(ql)?:\/\//i, 'must begin with postgres://'),
    /** The name of an environment variable, because a password must not be stored in the file. */
    password: fromEnvironment.optional(),
    profile: z.string().optional(),
    files: z.string().optional(),
    scratch: z.string().min(1).optional(),
    wait: text.optional(),
    restart: z.string().optional(),
    log: z.string().min(1).optional(),
    image: z.string().min(1).optional(),
    faults: faultsSchema.optional(),
  }),
])

/** `"run types --cases 40"`, or the same as `{ "run": ["types"], "cases": 40 }`. */
const commandSchema = z.union([
  z.string().trim().min(1),
  z.record(z.string(), z.union([z.string(), z.number(), z.literal(true), z.array(z.string())])),
])

const configSchema = z.strictObject({
  $schema: z.string().optional(),
  targets: z.record(z.string(), targetSchema).default({}),
  reference: z.string().optional(),
  subject: z.string().optional(),
  workloads: z.array(z.string()).optional(),
  seed: text.optional(),
  cases: z.number().int().positive().optional(),
  workers: z.number().int().positive().optional(),
  duration: text.optional(),
  maxFindings: z.number().int().positive().optional(),
  timeout: text.optional(),
  out: z.string().optional(),
  extensionDir: z.string().optional(),
  knownDifferences: z.string().optional(),
  /** Named groups of commands that must all pass for `goldeneye gate`. */
  gates: z.record(z.string().min(1), z.array(commandSchema).min(1)).optional(),
})

export type Config = z.output<typeof configSchema>

/** What `goldeneye.config.ts` exports: the settings of `goldeneye.config.json`, and workloads and oracles of your own. */
export interface ConfigFile extends Omit<z.input<typeof configSchema>, 'workloads'> {
  /** The default workloads for `run`: your own, and built-in ones by name. */
  readonly workloads?: readonly (Workload | string)[]
  /** Your own oracles. They judge every case, together with the built-in ones. */
  readonly oracles?: readonly Oracle[]
}

/**
 * Reads a config file. By default, it searches the working directory and its parents within the
 * same repository.
 */
export function loadConfig(path: string | undefined): Config {
  const file = path === undefined ? nearestConfig() : resolve(path)
  const settings = isCodeConfig(file) ? importedSettings(file) : undefined
  const content = settings ? '' : readConfig(file, path !== undefined)
  if (content === undefined) return configSchema.parse({})
  const parsed = configSchema.safeParse(settings ?? parseJson(content, file))
  if (parsed.success) return path === undefined ? rebasePaths(parsed.data, file) : parsed.data
  const { issues } = parsed.error
  const close = issues.flatMap((issue) => suggestKey(issue) ?? [])[0]
  throw new UsageError(
    `${file} is no valid config: ${issues.map(formatIssue).join('; ')}`,
    close ? `did you mean ${close}?` : 'mend the file, or name another one with --config',
  )
}

function suggestKey(issue: z.core.$ZodIssue): string | undefined {
  if (issue.code !== 'unrecognized_keys') return undefined
  const { path, keys } = issue
  const known = path.length === 0 ? configSchema.shape : path[2] === 'faults' && faultsSchema.shape
  return findNearestWord(keys[0] ?? '', Object.keys(known || {}))
}

/**
 * Rebases the paths of a config file in a parent folder, including the default reports folder, on
 * the working directory.
 */
function rebasePaths(config: Config, file: string): Config {
  const folder = relative('.', dirname(file))
  if (folder === '') return config
  const from = (path: string | undefined) =>
    path === undefined || isAbsolute(path) ? path : join(folder, path)
  const { out = 'reports', extensionDir, knownDifferences } = config
  const known = join(folder, KNOWN_DIFFERENCES)
  return {
    ...config,
    out: from(out),
    extensionDir: from(extensionDir),
    knownDifferences: from(knownDifferences) ?? (existsSync(known) ? known : undefined),
  }
}

/**
 * Formats an issue such as `targets.prod.url: must begin with postgres://`. It omits the value,
 * which may be a secret.
 */
function formatIssue({ path, message }: z.core.$ZodIssue): string {
  return path.length === 0 ? message : `${path.join('.')}: ${message}`
}

function readConfig(file: string, asked: boolean): string | undefined {
  try {
    return readTextFile(file)
  } catch (error) {
    if (error instanceof UsageError) throw error
    if ((error as NodeJS.ErrnoException).code === 'ENOENT' && !asked) return undefined
    throw new UsageError(
      `the config file ${file} cannot be read: ${describeReadError(error)}`,
      'name another one with --config',
    )
  }
}

function parseJson(content: string, file: string): unknown {
  try {
    return parseEditedJson(content)
  } catch (error) {
    throw new UsageError(
      `${file} ${describeJsonError(error)}`,
      'mend the file, or name another one with --config',
    )
  }
}
