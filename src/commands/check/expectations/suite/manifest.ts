import { z } from 'zod'
import {
  formatSchemaIssue,
  type GoldeneyeFile,
  printByLine,
  readGoldeneyeJson,
  unusableFileError,
} from '../../../../core/files/goldeneye-json.js'
import { GAP_REASONS } from '../../../../core/gap.js'
import { LAUNCHER } from '../../../../core/launcher.js'
import { type Capability, PROJECTIONS, type Profile } from '../../../../core/profile.js'
import { migrateManifest } from '../../../../stored/suite-manifest.js'
import { recordedClusterSchema } from './recorded-cluster.js'

const SUITE_FILE: GoldeneyeFile = {
  kind: 'suite',
  format: 1,
  writtenBy: `${LAUNCHER} check --update --regenerate`,
}

const typeSchema = z.object({
  oids: z.array(z.number()).readonly(),
  lossy: z.object({ as: z.enum(PROJECTIONS), because: z.string() }).optional(),
  textOnly: z
    .array(z.enum(['results', 'parameters']))
    .readonly()
    .optional(),
})

/** The parts of a profile that decide how results are compared. */
const rulesSchema = z.object({
  capabilities: z.array(z.string()),
  statusAfterError: z.enum(['duckdb', 'postgres']),
  status: z.literal('untold').optional(),
  batches: z.enum(['each', 'transaction']).optional(),
  reads: z.enum(['linearizable', 'local']),
  movesSessions: z.literal(true).optional(),
  commands: z.literal('extended').optional(),
  missingCatalog: z.array(z.string()).readonly().optional(),
  types: z.record(z.string(), typeSchema),
})

/** The key of goldeneye's commit in `environment`. It is absent if the build did not know its commit. */
export const OWN_COMMIT = "goldeneye's commit"

/** A case's name is its path in the suite, so it must not be able to leave the folder. */
const CASE_NAME = /^[\w-]+\/[\w-]+$/

const manifestSchema = z.object({
  goldeneye: z.string(),
  seed: z.string().regex(/^\d+$/),
  workloads: z.array(z.string()).readonly(),
  oracles: z.array(z.string()).readonly(),
  timeoutMs: z.number().int().positive(),
  reference: z.object({ kind: z.string(), version: z.string() }),
  /** The name of a built-in profile, or of the profile file in the suite. Absent if it was probed. */
  profile: z
    .string()
    .regex(/^[\w.-]+$/)
    .optional(),
  rules: rulesSchema,
  /** The guarantees and nodes of a cluster, if they were recorded. */
  cluster: recordedClusterSchema.optional(),
  /** Facts that decide what is sent and how it is judged, so that a check can name a change. */
  environment: z.record(z.string(), z.string()).optional(),
  /** The server's settings that change results, if they are not DuckDB's defaults. Absent if an earlier release recorded it. */
  settings: z.record(z.string().regex(/^\w+$/), z.string()).optional(),
  /** The files and folders given with `--corpus`. */
  corpus: z.array(z.string()).readonly().optional(),
  /** Whether DuckLake cases use the server as their catalog if they can, rather than a file. */
  prefersPostgresCatalog: z.boolean(),
  /** Recorded with `--accept-divergence`. */
  acceptsDivergence: z.boolean().optional(),
  /** The scenarios of each case that `--faults` added, by case name. Their commands stay in the config file. */
  faults: z.record(z.string(), z.array(z.string()).readonly()).optional(),
  /** Workloads and corpus files that have no case in the suite, with the reason. */
  skipped: z.record(z.string(), z.string()),
  /** For some features that the server rejected during the recording: a case file that ends with such a statement. */
  unsupported: z.record(z.string(), z.string()).optional(),
  /** How goldeneye's own requests failed during the recording. Absent if an earlier release recorded it. */
  ownFailures: z.array(z.string()).readonly().optional(),
  cases: z.record(
    z.string().regex(CASE_NAME),
    z.object({
      workload: z.string(),
      index: z.number().int().nonnegative(),
      hash: z.string(),
      /** The number of recorded checks. */
      checks: z.number().int(),
      slowSteps: z.array(z.number().int()).optional(),
      /** For a case that depends on timing: how often it was recorded. */
      timedRuns: z.number().int().min(3).optional(),
      /** The numbers of the steps whose failures mask later ones. The case was also recorded without them. */
      maskingSteps: z.array(z.number().int().positive()).optional(),
      /** For the copy of a corpus file: the hash of the file's own case, and its steps that the copy lacks. */
      source: z
        .object({
          hash: z.string(),
          /** Why the copy lacks the storage clause of a step. */
          unstored: z.record(z.string(), z.string()).optional(),
          skipped: z.record(
            z.string(),
            z.object({ reason: z.enum(GAP_REASONS), because: z.string() }),
          ),
        })
        .optional(),
    }),
  ),
})

/** Everything besides the subject that a verdict depends on. It holds no address. */
export type Manifest = z.output<typeof manifestSchema>
export type SuiteSettings = Omit<Manifest, 'goldeneye' | 'cases'>

/** Throws UsageError. */
export function readManifest(file: string): Manifest {
  const parsed = manifestSchema.safeParse(migrateManifest(readGoldeneyeJson(file, SUITE_FILE)))
  if (parsed.success) return parsed.data
  const problems = parsed.error.issues.slice(0, 3).map(formatSchemaIssue).join('; ')
  throw unusableFileError(`${file} is not a valid suite: ${problems}`, SUITE_FILE)
}

export function printManifest(settings: SuiteSettings, cases: Manifest['cases']): string {
  const manifest = manifestSchema.parse({
    ...settings,
    goldeneye: `suite ${SUITE_FILE.format}`,
    cases,
  })
  return `${printByLine(JSON.parse(JSON.stringify(manifest)), 2)}\n`
}

/** Whether two manifests are the same, apart from the commit of goldeneye that recorded them. */
export function isSameRecording(one: Omit<Manifest, 'goldeneye'>, other: Manifest): boolean {
  const print = (manifest: typeof one): string => {
    const { [OWN_COMMIT]: _, ...environment } = manifest.environment ?? {}
    return printManifest({ ...manifest, environment }, manifest.cases)
  }
  return print(one) === print(other)
}

export function extractRules(profile: Profile): Manifest['rules'] {
  const capabilities = [...profile.capabilities].sort()
  return rulesSchema.parse({ ...profile, capabilities, types: Object.fromEntries(profile.types) })
}

/** Replaces the probed rules with the recorded ones. Otherwise the probe could adapt to a regression and hide it. */
export function applyRecordedRules(profile: Profile, rules: Manifest['rules']): Profile {
  const { statusAfterError, status, batches, reads, movesSessions } = rules
  return {
    ...profile,
    statusAfterError,
    status,
    batches,
    reads,
    movesSessions,
    // The reference still reads a column that the server has lost since, so the final states differ.
    missingCatalog: profile.missingCatalog?.filter((one) => rules.missingCatalog?.includes(one)),
    capabilities: new Set(rules.capabilities as Capability[]),
    types: new Map(Object.entries(rules.types)),
  }
}
