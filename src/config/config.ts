import { existsSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, resolve } from 'node:path'
import * as z from 'zod'
import type { Oracle } from '../core/custom-oracle.js'
import { UsageError } from '../core/errors.js'
import { describeJsonError, parseEditedJson } from '../core/files/json.js'
import { describeReadError } from '../core/files/read-bytes.js'
import { readTextFile } from '../core/files/read-text.js'
import { findNearestWord } from '../core/nearest.js'
import type { Workload } from '../core/workload.js'
import { migrateConfig } from '../stored/config.js'
import { clusterSchema } from './cluster.js'
import { duration, faultsSchema } from './faults.js'
import { findNearestConfigFile, getImportedSettings, isCodeConfig } from './find-config.js'
import { hooksSchema } from './hooks.js'
import { lakeStorageSchema } from './lake-storage.js'
import { buildConfigShape } from './options/resolve.js'
import { textOrNumber } from './options/value-types.js'
import { serverFactsSchema } from './server-facts.js'
import { LAB_NODES_MAX, POSTGRES_READS, QUACK_ADDRESS, REPLICATIONS } from './target-spec.js'

const KNOWN_DIFFERENCES = 'corpus/known'

/** Names an environment variable, because a password must not be stored in the file. */
const password = z
  .strictObject({ env: z.string().min(1).describe('The name of the environment variable.') })
  .optional()

const mutant = z.string().optional().describe('A deliberate bug to inject. See `list mutants`.')

const scratch = z
  .string()
  .min(1)
  .optional()
  .describe('The name of a database on this server that is disposable. Same as `--scratch`.')

const targetSchema = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('pg').describe('A server that you run, reached over the PostgreSQL protocol.'),
    url: z
      .string()
      .regex(/^postgres(ql)?:\/\//i, 'must begin with postgres://')
      .describe(
        'The connection URL, such as `postgres://me@host:5432/db`. Do not include a password.',
      ),
    password: password.describe(
      'Where to read the password. Default: `PGPASSWORD` or `~/.pgpass`.',
    ),
    secondLogin: z
      .strictObject({
        url: z
          .string()
          .regex(/^postgres(ql)?:\/\//i, 'must begin with postgres://')
          .describe('The connection URL of the other tenant. Do not include a password.'),
        password: password.describe(
          'Where to read its password. Default: `PGPASSWORD` or `~/.pgpass`.',
        ),
      })
      .optional()
      .describe('The login of another tenant, which the `tenants` workload needs.'),
    profile: z
      .string()
      .optional()
      .describe('The server profile: a name, or a file from `probe profile`. Default: detected.'),
    files: z
      .string()
      .optional()
      .describe(
        'A folder in which the server may create database files. Same as `--subject-files`.',
      ),
    scratch,
    wait: textOrNumber
      .optional()
      .describe(
        'How long to wait for the server to accept connections, such as `60s`. Same as `--wait`.',
      ),
    restart: z
      .string()
      .optional()
      .describe(
        'A shell command that restarts the server if it is down or serves no query. Same as `--restart`.',
      ),
    log: z
      .string()
      .min(1)
      .optional()
      .describe("The server's log file, or a command that prints the log. Same as `--server-log`."),
    image: z
      .string()
      .min(1)
      .optional()
      .describe("A shell command that prints the server's container image, which `gate` records."),
    server: serverFactsSchema
      .optional()
      .describe(
        'Overrides the facts that goldeneye detects about the server. A value that is less safe than the detected one prints a warning.',
      ),
    cluster: clusterSchema
      .optional()
      .describe(
        'What the nodes of a cluster guarantee. Several hosts in the URL mean one replicated database.',
      ),
    hooks: hooksSchema
      .optional()
      .describe(
        'SQL that only this server gets, for example to opt tables into replication. `{name}` expands to the qualified name of the object, and `{database}`, `{schema}` and `{table}` to its parts.',
      ),
    faults: faultsSchema
      .optional()
      .describe(
        'Shell commands that break and repair the nodes of a cluster. If set, every default run includes a failover case. `{node}`, `{host}` and `{port}` expand to the name and address of a node.',
      ),
  }),
  z.strictObject({
    kind: z
      .literal('quack')
      .describe("A server that you run, reached over Quack, DuckDB's own protocol."),
    address: z
      .string()
      .regex(QUACK_ADDRESS, 'must have the form quack:host:port')
      .describe('The address, such as `quack:host:9494`.'),
    scratch,
    password: password.describe('Where to read the token. Default: `GOLDENEYE_QUACK_TOKEN`.'),
  }),
  z.strictObject({
    kind: z.literal('duckdb').describe('Standalone DuckDB.'),
    threads: z.number().int().min(1).max(64).default(1).describe('The number of DuckDB threads.'),
  }),
  z.strictObject({
    kind: z.literal('lab').describe('A local DuckDB cluster that goldeneye starts.'),
    nodes: z.number().int().min(1).max(LAB_NODES_MAX).default(3).describe('The number of nodes.'),
    mutant,
  }),
  z.strictObject({
    kind: z.literal('postgres').describe('A local PostgreSQL cluster that goldeneye starts.'),
    replication: z
      .enum(REPLICATIONS)
      .default('async')
      .describe('Whether a commit waits for the standbys (`sync`) or not (`async`).'),
    reads: z
      .enum(POSTGRES_READS)
      .default('linearizable')
      .describe(
        'With `linearizable`, a read on a standby waits until the standby has caught up. With `local`, every session uses the primary.',
      ),
    standbys: z
      .number()
      .int()
      .min(1)
      .max(LAB_NODES_MAX - 1)
      .default(2)
      .describe('The number of standbys.'),
    directory: z
      .string()
      .optional()
      .describe(
        'The PostgreSQL installation folder, which contains `bin/`. Same as `--postgres-dir`.',
      ),
    mutant,
  }),
])

/** `"run types --cases 40"`, or the same as `{ "run": ["types"], "cases": 40 }`. */
const commandSchema = z.union([
  z.string().trim().min(1),
  z.record(z.string(), z.union([z.string(), z.number(), z.literal(true), z.array(z.string())])),
])

/** The descriptions appear in editors and in docs/reference/config.md. */
const configSchema = z.strictObject({
  $schema: z
    .string()
    .optional()
    .describe('The path of the JSON Schema that editors use for completion. goldeneye ignores it.'),
  targets: z
    .record(z.string(), targetSchema)
    .default({})
    .describe(
      'Named targets, for use as the subject, reference or baseline. The `kind` of a target determines its settings.',
    ),
  ...buildConfigShape(),
  lakeStorage: lakeStorageSchema
    .optional()
    .describe(
      "The S3 location for the data files of the subject's DuckLake client. Default: a temporary folder.",
    ),
  gates: z
    .record(z.string().min(1), z.array(commandSchema).min(1))
    .optional()
    .describe(
      'Named groups of commands that must all pass for `gate`. Write a command as `"run types --cases 40"` or as `{ "run": ["types"], "cases": 40 }`. To run your own command, write `{ "shell": "make test", "junit": "results.xml", "timeout": "10m" }`.',
    ),
})

/** Generates the JSON Schema of goldeneye.config.json. It contains no URL, so editors can use it offline. */
export function buildConfigJsonSchema(): z.core.JSONSchema.JSONSchema {
  const { $schema: _, ...schema } = z.toJSONSchema(configSchema, { io: 'input', target: 'draft-7' })
  return { title: 'goldeneye config', ...schema }
}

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
  const file = path === undefined ? findNearestConfigFile() : resolve(path)
  const settings = isCodeConfig(file) ? getImportedSettings(file) : undefined
  const content = settings ? '' : readConfig(file, path !== undefined)
  if (content === undefined) return configSchema.parse({})
  const stored = settings ?? parseJson(content, file)
  const parsed = configSchema.safeParse(
    migrateConfig(stored, file, (value) => duration.safeParse(value).data),
  )
  if (parsed.success) return path === undefined ? rebasePaths(parsed.data, file) : parsed.data
  const { issues } = parsed.error
  const close = issues.flatMap((issue) => suggestKey(issue) ?? [])[0]
  throw new UsageError(
    `${file} is not a valid config: ${issues.map(formatIssue).join('; ')}`,
    close ?? 'fix the file, or choose a different one with --config',
  )
}

function suggestKey(issue: z.core.$ZodIssue): string | undefined {
  if (issue.code !== 'unrecognized_keys') return undefined
  const { path, keys } = issue
  const sections = new Map<unknown, Readonly<Record<string, z.ZodType>>>([
    ['faults', faultsSchema.shape],
    ['cluster', clusterSchema.shape],
    ['hooks', hooksSchema.shape],
    ['lakeStorage', lakeStorageSchema.shape],
  ])
  const known = path.length === 0 ? configSchema.shape : sections.get(path[2] ?? path[0])
  const [key = ''] = keys
  if (
    path.length === 0 &&
    targetSchema.options.some(({ shape }) => 'url' in shape && Object.hasOwn(shape, key))
  )
    return `"${key}" belongs to a target: move it into "targets", beside that target's "url"`
  const close = findNearestWord(key, Object.keys(known ?? {}))
  return close && `did you mean ${close}?`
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
  const { out = 'reports', extensionDir, knownDifferences, lakeStorage } = config
  const known = join(folder, KNOWN_DIFFERENCES)
  return {
    ...config,
    out: from(out),
    extensionDir: from(extensionDir),
    ...(lakeStorage && { lakeStorage: { ...lakeStorage, caFile: from(lakeStorage.caFile) } }),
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
      'check the path, or choose a different file with --config',
    )
  }
}

function parseJson(content: string, file: string): unknown {
  try {
    return parseEditedJson(content)
  } catch (error) {
    throw new UsageError(
      `${file} ${describeJsonError(error)}`,
      'fix the file, or choose a different one with --config',
    )
  }
}
