import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import * as z from 'zod'
import { formatMissingSecretHint } from '../../../cases/file-secrets.js'
import { needsLakeClient } from '../../../cases/import/duckdb/lake-script.js'
import { getCaseDisplayName } from '../../../cases/import/load.js'
import type { LoadedCase } from '../../../cases/import/loaded-case.js'
import { toOptionName } from '../../../config/options/flag.js'
import { resolveSearch } from '../../../config/search-settings.js'
import { lookUpSecret } from '../../../config/secret.js'
import { resolveReportsFolder, resolveSides, type TargetFlags } from '../../../config/settings.js'
import { UsageError } from '../../../core/errors.js'
import { formatCommand, LAUNCHER } from '../../../core/launcher.js'
import type { Step } from '../../../core/plan.js'
import { EVENTS_FILE } from '../../../report/event-log.js'
import { readRun } from '../../../report/render.js'
import type { RunSummary } from '../../../report/summary.js'
import { addLakeClients } from '../../../runner/open-targets/lake-run.js'
import { findMissingSecret } from '../../../runner/required-capabilities.js'
import type { InputOptions, RunOptions } from '../options.js'
import { anonymiseLoadedCase, checkAnonymise } from './anonymised.js'
import { isFindingId } from './case-files.js'
import { type InputsOptions, loadInputs, printSkippedFiles } from './load-inputs.js'

/** The record of the finding in `<run>/findings/GE-.../case.sql`; undefined for any other file. */
export function readFindingRecord(file: string, runs = new Map<string, RunSummary>()) {
  const id = basename(dirname(resolve(file)))
  const folder = join(dirname(file), '..', '..')
  const isOfRun = isFindingId(id) && basename(file) === 'case.sql'
  if (!isOfRun || !existsSync(join(folder, EVENTS_FILE))) return undefined
  const run = runs.getOrInsertComputed(folder, () => readRun(folder))
  const finding = run.findings.find((one) => one.id === id)
  return finding && { finding, run }
}

/**
 * The fields that are read from `mismatch.json`. That file is next to a finding's case, even if the
 * folder was copied without its run.
 */
const mismatchFile = z.object({
  status: z.string(),
  mismatch: z.object({ mismatch: z.string(), stepIndex: z.number().optional() }),
  steps: z.array(z.object({ text: z.string(), reference: z.string() })),
})

/**
 * Reads a finding's `mismatch.json`. Returns undefined if the case is not a finding. Throws
 * UsageError if the finding is unconfirmed.
 */
export function readConfirmedMismatch(file: string): z.output<typeof mismatchFile> | undefined {
  const beside = join(dirname(file), 'mismatch.json')
  if (!existsSync(file) || !existsSync(beside)) return undefined
  const record = readMismatch(beside)
  if (record.status !== 'unconfirmed') return record
  throw new UsageError(
    `${basename(dirname(file))}: this mismatch occurred once and did not reproduce`,
    `run it again first, with the --subject of its run: ${formatCommand('replay', file)}`,
  )
}

function readMismatch(file: string): z.output<typeof mismatchFile> {
  try {
    return mismatchFile.parse(JSON.parse(readFileSync(file, 'utf8')))
  } catch {
    throw new UsageError(
      `${file} is damaged or was not written by goldeneye`,
      `copy it again, or regenerate it from its run: ${LAUNCHER} report reports/<run>`,
    )
  }
}

const manifest = z.object({ targetFlags: z.array(z.string()).default([]) })

/**
 * Defaults the targets to those of the run that reported these findings, because they may not
 * reproduce elsewhere.
 */
export function applyOriginalTargets<T extends TargetFlags>(files: readonly string[], flags: T): T {
  const isNamed = [flags.subject, flags.reference, process.env.GOLDENEYE_SUBJECT].some(Boolean)
  if (isNamed) return flags
  const all = files.map(readRunTargetFlags).filter((one) => one !== undefined)
  const [first] = all
  if (first === undefined) return flags
  if (all.some((one) => JSON.stringify(one) !== JSON.stringify(first)))
    throw new UsageError(
      'these findings were found on different targets',
      'Replay them one by one, or name the target with --subject.',
    )
  return { ...first, ...omitUndefinedValues(flags) }
}

function omitUndefinedValues<T extends object>(flags: T): T {
  return Object.fromEntries(Object.entries(flags).filter(([, value]) => value !== undefined)) as T
}

function readRunTargetFlags(file: string): TargetFlags | undefined {
  const finding = dirname(resolve(file))
  const run = join(dirname(dirname(finding)), 'run.json')
  if (!isFindingId(basename(finding)) || !existsSync(run)) return undefined
  try {
    return parseTargetFlags(manifest.parse(JSON.parse(readFileSync(run, 'utf8'))).targetFlags)
  } catch {
    throw new UsageError(
      `${run} is damaged, so the targets of this finding are unknown`,
      `name them with --subject, or regenerate the file: ${formatCommand('report', dirname(run))}`,
    )
  }
}

/** Parses the target flags that a run recorded, such as `--subject lab`. */
export function parseTargetFlags(words: readonly string[]): TargetFlags {
  const flags = words.flatMap((word, at) =>
    at % 2 === 0 ? [[toOptionName(word), words[at + 1]]] : [],
  )
  return Object.fromEntries(flags)
}

/**
 * Loads the case that an argument names, anonymized if --anonymize is given. Opens no target.
 * Throws UsageError.
 */
export async function loadSingleCase<T extends RunOptions & InputOptions>(word: string, asked: T) {
  checkAnonymise(asked.anonymize)
  const { file, loaded } = await loadOnlyCase(word, {
    ...asked,
    reports: resolveReportsFolder(asked),
  })
  // Use the targets of the run that found it, unless the user names others.
  const targets = applyOriginalTargets([file], asked)
  const flags = needsLakeClient(loaded.case.plan) ? addLakeClients(targets) : targets
  const { config, ...specs } = resolveSides(flags)
  const { timeoutMs } = resolveSearch({ timeout: flags.timeout, seed: '0' }, config)
  const other = anonymiseLoadedCase(loaded, flags.anonymize)
  return { file, name: getCaseDisplayName(file), loaded: other, flags, specs, timeoutMs }
}

/** Loads an argument's case, and names the skipped files. Throws UsageError unless it has exactly one valid case. */
export async function loadOnlyCase(
  word: string,
  options: InputsOptions,
): Promise<{ readonly file: string; readonly loaded: LoadedCase }> {
  const { cases: all, skipped } = await loadInputs([word], { ...options, mayBeEmpty: true })
  printSkippedFiles(skipped)
  const setups = new Set(all.flatMap(({ loaded }) => loaded?.setup?.files ?? []))
  const cases = all.filter(({ file }) => !setups.has(file))
  const [one] = cases
  if (!one || cases.length > 1) {
    const count = one ? ` with ${cases.length} cases` : ''
    throw new UsageError(
      `${word} is a folder${count}`,
      'this command takes one case: name its file',
    )
  }
  if (one.broken) throw one.broken
  return one
}

export function requireSecrets(
  name: string,
  steps: readonly Step[],
  lines?: readonly number[],
): void {
  const plan = { sessions: [], steps, features: [] }
  const secret = findMissingSecret(plan, (one) => lookUpSecret(one) !== undefined)
  if (!secret) return
  const line = lines?.[secret.stepIndex]
  throw new UsageError(
    `${name}${line === undefined ? '' : `:${line}`}: the secret ${secret.name} is not set`,
    formatMissingSecretHint(secret.name),
  )
}
