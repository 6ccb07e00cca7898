import { basename } from 'node:path'
import * as z from 'zod'
import { clip } from '../../core/clip.js'
import {
  formatSchemaIssue,
  type GoldeneyeFile,
  readGoldeneyeJson,
  unusableFileError,
} from '../../core/files/goldeneye-json.js'
import { LAUNCHER } from '../../core/launcher.js'
import { CAPABILITIES, PROJECTIONS, type Profile, type TypeSpelling } from '../../core/profile.js'
import { getBaseTypeName, parseDuckType } from '../../values/types/duck-type.js'

/**
 * The format versions, declared at the top of a file. Version 2 adds the features that the endpoint
 * rejects.
 */
const FORMAT = 2
const FORMAT_WITHOUT_REFUSALS = 1

const PROFILE: GoldeneyeFile = {
  kind: 'profile',
  format: FORMAT,
  writtenBy: `${LAUNCHER} probe profile --output <file>`,
}

const typeSchema = z.union([
  z.strictObject({ missing: z.literal(true) }),
  z.strictObject({
    /** 0 if no value of the type came back unchanged. */
    oid: z.number().int(),
    /** PostgreSQL's type modifier. Omitted if it is -1. */
    modifier: z.number().int().optional(),
    /** The text returned for a sample value, which shows how the type is formatted. */
    text: z.string().nullable(),
    lossy: z.strictObject({ as: z.enum(PROJECTIONS), because: z.string() }).optional(),
    /**
     * The transfer modes that reject the type (such as `result binary`), and how many edge values
     * the other modes reject.
     */
    refused: z.array(z.string()).optional(),
    refusedValues: z.number().int().optional(),
    /** The transfer modes that return wrong values. */
    wrong: z.array(z.string()).optional(),
  }),
])

const fileSchema = z.strictObject({
  goldeneye: z.string(),
  endpoint: z.string(),
  capabilities: z.array(z.enum(CAPABILITIES)),
  statusAfterError: z.enum(['duckdb', 'postgres']),
  batches: z.enum(['each', 'transaction']).optional(),
  sql: z.literal('postgres').optional(),
  followers: z.literal('read-only').optional(),
  reads: z.enum(['linearizable', 'local']),
  tables: z.enum(['shared', 'local']).optional(),
  movesSessions: z.literal(true).optional(),
  connectMsMax: z.number().int().positive().optional(),
  awayMsMax: z.number().int().positive().optional(),
  sessionSetup: z.array(z.string()),
  leaderQuery: z.string().optional(),
  missingCatalog: z.array(z.string()).readonly().optional(),
  refused: z.array(z.strictObject({ needs: z.array(z.string()), because: z.string() })).optional(),
  types: z.record(z.string(), typeSchema),
})

/** The profile of an endpoint as it is written to a file. Its types are listed by DuckDB's full spelling. */
export type ProfileFile = z.output<typeof fileSchema>
export type TypeEntry = z.output<typeof typeSchema>

/** Whether `--profile` names a file instead of a built-in profile. */
export function isProfilePath(name: string): boolean {
  return /\.json$/i.test(name) || /[\\/]/.test(name)
}

/** Throws UsageError with a hint if the file is not a profile of this or an earlier version. */
export function readProfileFile(path: string): ProfileFile {
  const parsed = fileSchema.safeParse(readGoldeneyeJson(path, PROFILE))
  if (!parsed.success)
    throw unusableFileError(
      `${path} is not a valid profile: ${parsed.error.issues.slice(0, 3).map(formatSchemaIssue).join('; ')}`,
      PROFILE,
    )
  for (const type of Object.keys(parsed.data.types)) checkType(type, path)
  return parsed.data
}

function checkType(type: string, path: string): void {
  try {
    parseDuckType(type)
  } catch {
    throw unusableFileError(
      `${path} is not a valid profile: "${clip(type, 80)}" is not a DuckDB type`,
      PROFILE,
    )
  }
}

/** Formats a profile file deterministically: sorted, with one line per type. */
export function printProfileFile(file: ProfileFile): string {
  const { goldeneye: _, endpoint, types, capabilities, refused = [], ...rest } = file
  const head = [
    formatJsonMember(
      'goldeneye',
      `profile ${refused.length > 0 ? FORMAT : FORMAT_WITHOUT_REFUSALS}`,
    ),
    formatJsonMember('endpoint', endpoint),
    `  "capabilities": [\n${sortNames(capabilities)
      .map((one) => `    ${JSON.stringify(one)}`)
      .join(',\n')}\n  ]`,
    ...sortNames(Object.keys(rest)).flatMap((name) => {
      const value = rest[name as keyof typeof rest]
      return value === undefined ? [] : [formatJsonMember(name, value)]
    }),
  ]
  if (refused.length > 0) {
    const entries = refused.map((one) => `    ${formatOneLineJson(one)}`)
    head.push(`  "refused": [\n${entries.join(',\n')}\n  ]`)
  }
  const lines = sortNames(Object.keys(types)).map(
    (name) => `    ${JSON.stringify(name)}: ${formatOneLineJson(types[name] as TypeEntry)}`,
  )
  return `{\n${[...head, `  "types": {\n${lines.join(',\n')}\n  }`].join(',\n')}\n}\n`
}

function formatJsonMember(name: string, value: unknown): string {
  return `  ${JSON.stringify(name)}: ${JSON.stringify(value)}`
}

/** Formats an object on one line, with its keys sorted. */
export function formatOneLineJson(entry: object): string {
  const members = Object.entries(entry).filter(([, value]) => value !== undefined)
  const texts = members
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => `${JSON.stringify(name)}: ${JSON.stringify(value)}`)
  return `{ ${texts.join(', ')} }`
}

function sortNames<T extends string>(names: readonly T[]): readonly T[] {
  return [...names].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0))
}

/** Loads a profile and names it after its file. Throws UsageError as readProfileFile does. */
export function loadProfileFromFile(path: string): Profile {
  const { types, capabilities, goldeneye: _, endpoint, ...rest } = readProfileFile(path)
  return {
    ...rest,
    name: basename(path).replace(/(?:\.profile)?\.json$/, ''),
    summary: `Learned from ${endpoint}.`,
    capabilities: new Set(capabilities),
    types: buildTypeSpellings(types),
  }
}

/** Types with the same key are merged: INTEGER[] and VARCHAR[] are both LIST. */
function buildTypeSpellings(types: ProfileFile['types']): ReadonlyMap<string, TypeSpelling> {
  const byKey = new Map<string, Present[]>()
  for (const [name, entry] of Object.entries(types)) {
    if ('missing' in entry || entry.oid === 0) continue
    const key = getBaseTypeName(parseDuckType(name))
    byKey.getOrInsert(key, []).push(entry)
  }
  return new Map([...byKey].map(([key, entries]) => [key, mergeTypeEntries(entries)]))
}

type Present = Exclude<TypeEntry, { missing: true }>

/**
 * A key is lossy only if all its types are: a list of timestamps may lose digits, but a list of
 * integers does not.
 */
function mergeTypeEntries(entries: readonly Present[]): TypeSpelling {
  const lossy = entries[0]?.lossy
  const isShared = entries.every((entry) => entry.lossy?.as === lossy?.as)
  const textOnly = (['result', 'parameter'] as const)
    .filter((of) => entries.every(({ refused }) => refused?.includes(`${of} binary`)))
    .map((of) => `${of}s` as const)
  return {
    oids: [...new Set(entries.map(({ oid }) => oid))],
    ...(lossy && isShared ? { lossy } : {}),
    ...(textOnly.length > 0 ? { textOnly } : {}),
  }
}
