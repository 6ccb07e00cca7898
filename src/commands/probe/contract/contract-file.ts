import * as z from 'zod'
import { FEATURE_KINDS } from '../../../../workloads/smoke/examples/feature.js'
import {
  formatSchemaIssue,
  type GoldeneyeFile,
  printByLine,
  readGoldeneyeJson,
  unusableFileError,
} from '../../../core/files/goldeneye-json.js'
import { LAUNCHER } from '../../../core/launcher.js'
import { BEHAVIOURS, type ContractReport, type FeatureResult } from './report.js'

const FORMAT = 1

const CONTRACT: GoldeneyeFile = {
  kind: 'contract',
  format: FORMAT,
  writtenBy: `${LAUNCHER} probe sql --output <file>`,
}

const entrySchema = z.strictObject({
  is: z.enum(BEHAVIOURS),
  in: z.string().optional(),
  run: z.string().optional(),
})

const fileSchema = z.strictObject({
  goldeneye: z.string(),
  endpoint: z.string(),
  reference: z.string(),
  features: z.partialRecord(z.enum(FEATURE_KINDS), z.record(z.string(), entrySchema)),
})

export type ContractFile = z.output<typeof fileSchema>
export type ContractEntry = z.output<typeof entrySchema>

export function buildContractFile({ endpoint, reference, features }: ContractReport): ContractFile {
  const byKind = FEATURE_KINDS.flatMap((kind) => {
    const entries = features.flatMap((one) =>
      one.kind === kind ? [[one.name, toContractEntry(one)]] : [],
    )
    return entries.length === 0 ? [] : [[kind, Object.fromEntries(entries)]]
  })
  return {
    goldeneye: `contract ${FORMAT}`,
    endpoint: endpoint.version,
    reference,
    features: Object.fromEntries(byKind),
  }
}

function toContractEntry({ behaviour, differsIn, example }: FeatureResult): ContractEntry {
  return {
    is: behaviour,
    ...(differsIn !== undefined && { in: differsIn }),
    ...(example !== undefined && { run: example }),
  }
}

/** Prints a contract for version control: sorted, one line per feature, and stable between runs. */
export function printContract({ endpoint, reference, features }: ContractFile): string {
  const kinds = FEATURE_KINDS.flatMap((kind) => {
    const named = features[kind]
    if (named === undefined) return []
    const sorted = Object.entries(named).sort(([a], [b]) => (a < b ? -1 : 1))
    return [[kind, Object.fromEntries(sorted)]]
  })
  const head = { goldeneye: `contract ${FORMAT}`, endpoint, reference }
  return `${printByLine({ ...head, features: Object.fromEntries(kinds) }, 3)}\n`
}

export function flattenContractEntries({
  features,
}: ContractFile): ReadonlyMap<string, ContractEntry> {
  return new Map(
    Object.entries(features).flatMap(([kind, named]) =>
      Object.entries(named).map(([name, entry]) => [`${kind} ${name}`, entry] as const),
    ),
  )
}

export function readContract(path: string): ContractFile {
  const parsed = fileSchema.safeParse(readGoldeneyeJson(path, CONTRACT))
  if (parsed.success) return parsed.data
  const issues = parsed.error.issues.slice(0, 3).map(formatSchemaIssue)
  throw unusableFileError(`${path} is not a valid contract file: ${issues.join('; ')}`, CONTRACT)
}
