import { basename } from 'node:path'
import * as z from 'zod'
import {
  type GoldeneyeFile,
  issueInWords,
  readGoldeneyeJson,
  refusedFile,
} from '../../files/goldeneye-json.js'
import { clip } from '../../model/clip.js'
import { CAPABILITIES, PROJECTIONS, type Profile, type TypeSpelling } from '../../model/profile.js'
import { parseDuckType, typeKey } from '../../types/duck-type.js'

/** The versions of the format, which a file names in its first line. Version 2 adds what the endpoint refuses. */
const FORMAT = 2
const FORMAT_WITHOUT_REFUSALS = 1

const PROFILE: GoldeneyeFile = {
  kind: 'profile',
  format: FORMAT,
  writtenBy: 'npx --no-install goldeneye probe profile --output <file>',
}

const typeSchema = z.union([
  z.strictObject({ missing: z.literal(true) }),
  z.strictObject({
    /** 0 where no value of the type was returned unchanged. */
    oid: z.number().int(),
    /** PostgreSQL's type modifier; -1 is left out. */
    modifier: z.number().int().optional(),
    /** The text that was returned for a value which shows how the type is written. */
    text: z.string().nullable(),
    lossy: z.strictObject({ as: z.enum(PROJECTIONS), because: z.string() }).optional(),
    /** The ways of sending that refuse the type (`result binary`), and how many edge values the others refuse. */
    refused: z.array(z.string()).optional(),
    refusedValues: z.number().int().optional(),
    /** The ways of sending that return wrong values. */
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
  refused: z.array(z.strictObject({ needs: z.array(z.string()), because: z.string() })).optional(),
  types: z.record(z.string(), typeSchema),
})

/** The profile of an endpoint as it is written to a file. Its types are listed by DuckDB's full spelling. */
export type ProfileFile = z.output<typeof fileSchema>
export type TypeEntry = z.output<typeof typeSchema>

/** Whether `--profile` names a file and not one of the profiles that goldeneye has. */
export function isProfilePath(name: string): boolean {
  return /\.json$/i.test(name) || /[\\/]/.test(name)
}

/** Throws UsageError, one sentence and what to do, when the file is no profile of this version or of an earlier one. */
export function readProfileFile(path: string): ProfileFile {
  const parsed = fileSchema.safeParse(readGoldeneyeJson(path, PROFILE))
  if (!parsed.success)
    throw refusedFile(
      `${path} is no profile: ${parsed.error.issues.slice(0, 3).map(issueInWords).join('; ')}`,
      PROFILE,
    )
  for (const type of Object.keys(parsed.data.types)) checkType(type, path)
  return parsed.data
}

function checkType(type: string, path: string): void {
  try {
    parseDuckType(type)
  } catch {
    throw refusedFile(`${path} is no profile: "${clip(type, 80)}" is no type of DuckDB`, PROFILE)
  }
}

/** The file's text: sorted, a line for each type, nothing in it that differs from run to run. */
export function printProfileFile(file: ProfileFile): string {
  const { goldeneye: _, endpoint, types, capabilities, refused = [], ...rest } = file
  const head = [
    member('goldeneye', `profile ${refused.length > 0 ? FORMAT : FORMAT_WITHOUT_REFUSALS}`),
    member('endpoint', endpoint),
    `  "capabilities": [\n${sorted(capabilities)
      .map((one) => `    ${JSON.stringify(one)}`)
      .join(',\n')}\n  ]`,
    ...sorted(Object.keys(rest)).flatMap((name) => {
      const value = rest[name as keyof typeof rest]
      return value === undefined ? [] : [member(name, value)]
    }),
  ]
  if (refused.length > 0) {
    const entries = refused.map((one) => `    ${oneLine(one)}`)
    head.push(`  "refused": [\n${entries.join(',\n')}\n  ]`)
  }
  const lines = sorted(Object.keys(types)).map(
    (name) => `    ${JSON.stringify(name)}: ${oneLine(types[name] as TypeEntry)}`,
  )
  return `{\n${[...head, `  "types": {\n${lines.join(',\n')}\n  }`].join(',\n')}\n}\n`
}

function member(name: string, value: unknown): string {
  return `  ${JSON.stringify(name)}: ${JSON.stringify(value)}`
}

/** An object on one line, its members in the order of their names. */
export function oneLine(entry: object): string {
  const members = Object.entries(entry).filter(([, value]) => value !== undefined)
  const texts = members
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => `${JSON.stringify(name)}: ${JSON.stringify(value)}`)
  return `{ ${texts.join(', ')} }`
}

function sorted<T extends string>(names: readonly T[]): readonly T[] {
  return [...names].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0))
}

/** The profile that a file stands for; its name is that of the file. Throws UsageError as readProfileFile does. */
export function profileFromFile(path: string): Profile {
  const { types, capabilities, goldeneye: _, endpoint, ...rest } = readProfileFile(path)
  return {
    ...rest,
    name: basename(path).replace(/(?:\.profile)?\.json$/, ''),
    summary: `Learned from ${endpoint}.`,
    capabilities: new Set(capabilities),
    types: spellingsOf(types),
  }
}

/** Types with the same key are merged: INTEGER[] and VARCHAR[] are both LIST. */
function spellingsOf(types: ProfileFile['types']): ReadonlyMap<string, TypeSpelling> {
  const byKey = new Map<string, Present[]>()
  for (const [name, entry] of Object.entries(types)) {
    if ('missing' in entry || entry.oid === 0) continue
    const key = typeKey(parseDuckType(name))
    byKey.set(key, [...(byKey.get(key) ?? []), entry])
  }
  return new Map([...byKey].map(([key, entries]) => [key, spellingOf(entries)]))
}

type Present = Exclude<TypeEntry, { missing: true }>

/** A loss counts only where all types of the key have it: a list of timestamps may lose digits, one of integers not. */
function spellingOf(entries: readonly Present[]): TypeSpelling {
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
