import { realpathSync } from 'node:fs'
import { join } from 'node:path'
import { loadConfig } from '../../config/config.js'
import { getConfigPathFromEnv } from '../../config/find-config.js'
import { COMMANDS } from '../../config/options/commands.js'
import { listFlags } from '../../config/options/flag.js'
import { resolveSetting } from '../../config/options/resolve.js'
import { resolveReportsFolder } from '../../config/settings.js'
import type { TargetSpec } from '../../config/target-spec.js'
import { UsageError } from '../../core/errors.js'
import { isSmokeCheck } from '../../report/case-tables.js'
import { EVENTS_FILE } from '../../report/event-log.js'
import type { EventOf } from '../../report/events.js'
import { pluralize } from '../../report/numbers.js'
import { readEvents } from '../../report/read-events.js'
import { formatDisplayPath } from '../../report/render.js'
import { findRunFolders } from '../../report/runs.js'
import { summarizeRun } from '../../report/summary.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { listAllWorkloads, selectOracles } from '../../runner/registry.js'
import { readRunProgress } from '../../runner/run-progress.js'
import { stripUrlSecrets } from '../../targets/postgres-protocol/settings/url-secrets.js'
import { parseTargetFlags } from '../shared/inputs/one-case.js'
import type { SearchOptions } from '../shared/options.js'
import type { ResumedRun } from './resumed-run.js'
import { type RunRequest, runRequest } from './run-request.js'

/**
 * The run that `--resume` names, or the latest one. Returns undefined if there is none yet. Throws
 * UsageError.
 */
export function runToResume(flags: SearchOptions): ResumedRun | undefined {
  const named = typeof flags.resume === 'string' ? flags.resume : undefined
  const folders = findRunFolders(named ?? resolveReportsFolder(flags)).toReversed()
  for (const folder of folders) {
    const log = readEvents(join(folder, EVENTS_FILE))
    const [started] = log
    if (started?.type !== 'run-started' || !isSearch(started)) continue
    return {
      ...readRunProgress(log),
      folder: realpathSync(folder),
      started,
      summary: summarizeRun(log),
      isDefault: isDefaultRun(started),
    }
  }
  if (named === undefined) return undefined
  throw new UsageError(
    `${named} contains no run that can be resumed`,
    'name the folder of a run, such as reports/2026-11-22T102407Z-run-a1b2; the default is the latest run',
  )
}

/** Distinguishes `run` from `replay`, which has no seed in its settings. */
function isSearch({ config }: EventOf<'run-started'>): boolean {
  return 'seed' in config
}

/** If the log does not say, a run with most of the default workloads counts as a default run. */
function isDefaultRun({ config: { isDefault }, workloads }: EventOf<'run-started'>): boolean {
  return typeof isDefault === 'boolean'
    ? isDefault
    : workloads.length * 2 > listAllWorkloads().length
}

/**
 * Merges the original run's flags with the current ones. Throws UsageError if that would generate
 * different cases.
 */
export function buildResumeRequest(resumed: ResumedRun, given: SearchOptions): RunRequest {
  const { started, summary } = resumed
  const had = reconstructRunFlags(started)
  const now = Object.fromEntries(Object.entries(given).filter(([, value]) => isGiven(value)))
  for (const name of [
    'reference',
    'subject',
    'profile',
    'mutant',
    'unprotected',
    'scratch',
    'serverDatabase',
  ] as const) {
    const [other, before] = [given[name], had[name] ?? DEFAULT_TARGETS[name]]
    if (other !== undefined && stripUrlSecrets(other) !== stripUrlSecrets(before ?? ''))
      throw resumeConflictError(name, stripUrlSecrets(other), before)
  }
  // Keep the original baseline run: a folder of runs would now resolve to the resumed run itself.
  const earlier = typeof started.config.baseline === 'string' && { baseline: had.baseline }
  const request = runRequest(
    {
      ...had,
      ...restorePasswords(had, given),
      ...now,
      ...earlier,
    },
    resumed,
  )
  requireSameCases(started, request)
  const { durationMs } = request.search
  const leftMs = durationMs && Math.max(0, durationMs - summary.elapsedMs)
  return { ...request, search: { ...request.search, durationMs: leftMs } }
}

/**
 * The log stores URLs without secrets. If the environment or the config file has the same URL,
 * uses that one.
 */
function restorePasswords(had: SearchOptions, given: SearchOptions): SearchOptions {
  const config = loadConfig(given.config ?? had.config ?? getConfigPathFromEnv())
  const current = {
    reference: resolveSetting('reference', {}, config),
    subject: resolveSetting('subject', {}, config),
    baseline: resolveSetting('baseline', {}),
  }
  const names = (['reference', 'subject', 'baseline'] as const).filter(
    (name) => stripUrlSecrets(current[name] ?? '') === (had[name] && stripUrlSecrets(had[name])),
  )
  return Object.fromEntries(names.map((name) => [name, current[name]]))
}

function isGiven(value: unknown): boolean {
  return value !== undefined && !(Array.isArray(value) && value.length === 0)
}

const DEFAULT_TARGETS: Readonly<Record<string, string>> = { reference: 'duckdb', subject: 'lab' }

/** Reconstructs a run's flags, without passwords. */
function reconstructRunFlags({
  config,
  workloads,
  oracles,
  targetFlags,
  seed,
}: EventOf<'run-started'>): SearchOptions {
  const text = (name: string) => (name in config ? String(config[name]) : undefined)
  const shard = config.shard as RunRequest['search']['shard']
  const { corpus, ...corpusFlags }: SearchOptions & { readonly corpus?: readonly string[] } =
    config.corpusFlags ?? {}
  return {
    ...parseTargetFlags(targetFlags),
    workload: workloads,
    oracle: oracles,
    seed,
    shard: shard && `${shard.part}/${shard.of}`,
    ...restoreSearchFlags(config),
    mutate: corpus,
    ...corpusFlags,
    guidance: text('guidance'),
    known: config.known === false ? false : text('known'),
    baseline: getBaselineName(config.baseline),
  }
}

const RUN_FLAGS = listFlags(COMMANDS.run?.flags)

/** Converts logged settings back to the text of their flags. */
export function restoreSearchFlags(settings: Readonly<Record<string, unknown>>): SearchOptions {
  return Object.fromEntries(
    RUN_FLAGS.flatMap(({ name, setting }) => {
      if (setting === undefined || settings[setting] === undefined) return []
      return [[name, `${settings[setting]}${setting.endsWith('Ms') ? 'ms' : ''}`]]
    }),
  )
}

/** A baseline is a target, or the folder of a run. */
function getBaselineName(baseline: unknown): string | undefined {
  return typeof baseline === 'string' ? baseline : (baseline as TargetSpec | undefined)?.name
}

const MAY_CHANGE = new Set(
  RUN_FLAGS.filter(({ mayChangeOnResume }) => mayChangeOnResume).map(({ setting }) => setting),
)

function requireSameCases(started: EventOf<'run-started'>, request: RunRequest): void {
  const names = (all: readonly { readonly name: string }[]) => all.map(({ name }) => name)
  const { search } = request
  const now = { ...search, workloads: names(request.workloads), oracles: names(request.oracles) }
  const { workloads, config } = started
  // An older log lists `state` without the oracle that it now implies.
  const oracles = names(selectOracles(started.oracles))
  const before: Readonly<Record<string, unknown>> = { ...config, workloads, oracles }
  for (const [name, value] of Object.entries(now)) {
    const [other, had] = [formatSettingValue(value), formatSettingValue(before[name])]
    if (!MAY_CHANGE.has(name) && other !== had) throw resumeConflictError(name, other, had)
  }
}

function formatSettingValue(value: unknown): string | undefined {
  if (Array.isArray(value)) return value.join(', ')
  // Format a shard as on the command line: `3/8`.
  return value && typeof value === 'object' ? Object.values(value).join('/') : value?.toString()
}

function resumeConflictError(name: string, now = 'none', before = 'none'): UsageError {
  return new UsageError(
    `cannot resume a run with different cases: expected ${name} ${before}, got ${now}`,
    'omit the flag, or start a new run without --resume',
  )
}

export function printResumeNote({ folder, finished }: ResumedRun): void {
  const cases = [...finished].filter((key) => !isSmokeCheck(key.replace(/ \d+$/, ''))).length
  printStderrLine(
    `resuming ${formatDisplayPath(folder)}: ${pluralize(cases, 'case')} finished so far`,
  )
}

/** Whether the run is complete, with nothing left to resume. */
export function isRunComplete({ summary }: ResumedRun, leftMs: number | undefined): boolean {
  const { finished, verdict, lost, open, unfollowed } = summary
  const isWhole = finished && ['agree', 'findings', 'inconclusive'].includes(verdict)
  return isWhole && lost.length + open.length + unfollowed.length === 0 && !leftMs
}
