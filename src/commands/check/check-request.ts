import { join } from 'node:path'
import { toMilliseconds } from '../../config/duration.js'
import { createOptionReader, resolveSetting } from '../../config/options/resolve.js'
import { resolveSearch } from '../../config/search-settings.js'
import { requireSecondLogin } from '../../config/second-login.js'
import { getLoginTarget, resolveSides } from '../../config/settings.js'
import type { SideSpecs } from '../../config/side-specs.js'
import { UsageError } from '../../core/errors.js'
import { addLakeClients, allNeedLakeClient } from '../../runner/open-targets/lake-run.js'
import { getBundledDuckDBVersion } from '../../runner/open-targets/own-version.js'
import {
  listAllOracles,
  listNameableWorkloads,
  selectOracles,
  selectWorkloads,
} from '../../runner/registry.js'
import type { CommandOptions } from '../shared/options.js'
import { resolveOutput } from '../shared/output.js'
import type { Manifest } from './expectations/suite/manifest.js'
import { applyRecordedCluster } from './expectations/suite/recorded-cluster.js'
import { findManifest, PROFILE_COPY } from './expectations/suite/suite-folder.js'

/** The name under which `--workload` selects the smoke checks. */
export const SMOKE = 'smoke'

/** The name under which `--workload` selects no generated cases, for a suite of only the user's files. */
const NONE = 'none'

export interface CheckFlags extends CommandOptions<'check'> {
  readonly expected: string
  /** The cases that the user named. */
  readonly only?: readonly string[]
}

/** Whether only some cases run. An update then keeps the suite's settings and all other cases. */
export function isPartial({ only = [], lastFailed }: CheckFlags): boolean {
  return only.length > 0 || lastFailed === true
}

export function isFullUpdate(flags: CheckFlags): boolean {
  return flags.update === true && !isPartial(flags)
}

export type CheckRequest = ReturnType<typeof resolveCheckRequest>

/** Validates the flags and combines them with the recorded settings. Opens no target. Throws UsageError. */
export function resolveCheckRequest(given: CheckFlags) {
  rejectConflicts(given)
  const manifest = readPreviousManifest({ ...given, update: isFullUpdate(given) })
  const kept = given.regenerate ? undefined : manifest
  rejectUnusedFlags(given, kept !== undefined)
  const workloads = kept
    ? listNameableWorkloads().filter(({ name }) => kept.workloads.includes(name))
    : selectNamedWorkloads(given.workload ?? [])
  const needsClient = workloads.length > 0 && allNeedLakeClient(workloads)
  const lakeCatalog = {
    prefersPostgres: !kept || isFullUpdate(given) || kept.prefersPostgresCatalog,
  }
  const flags = applyRecordedTargets(needsClient ? addLakeClients(given, lakeCatalog) : given, kept)
  const { config, baseline: _, ...resolved } = resolveSides(flags)
  const specs = withRecordedCluster(resolved, kept, isFullUpdate(given))
  if (given.workload?.length) requireSecondLogin(workloads, specs)
  if (specs.reference.kind === 'none')
    throw new UsageError(
      'check needs a reference to know the correct results',
      'remove --reference none',
    )
  // The default subject is the built-in lab, which would pass in place of the user's server.
  if (resolveSetting('subject', given, config) === undefined)
    throw new UsageError(
      'check needs a subject',
      'name your server with --subject URL, or try it with --subject lab',
    )
  const seed = kept?.seed ?? flags.seed ?? '1'
  const timeout = flags.timeout ?? (kept && toMilliseconds(kept.timeoutMs))
  const read = createOptionReader('check', flags)
  return {
    output: resolveOutput(needsClient ? flags : given, config),
    flags,
    /** The flags without the recorded targets. */
    given,
    lakeCatalog,
    config,
    specs,
    manifest,
    kept,
    workloads,
    oracles: kept && !isFullUpdate(flags) ? selectOracles(kept.oracles) : listAllOracles(),
    search: resolveSearch({ ...flags, seed, timeout }, config),
    runs: read('runs'),
    workers: read('workers'),
    count: read('cases'),
  }
}

function selectNamedWorkloads(names: readonly string[]): ReturnType<typeof selectWorkloads> {
  const others = names.filter((name) => name !== SMOKE && name !== NONE)
  return names.length > 0 && others.length === 0 ? [] : selectWorkloads(others)
}

/** An update detects the writers again, and keeps the guarantees that the target does not declare. */
function withRecordedCluster(
  specs: SideSpecs,
  manifest: Manifest | undefined,
  isUpdate: boolean,
): SideSpecs {
  if (specs.subject.kind !== 'pg' || !manifest?.cluster) return specs
  const declared = specs.subject.cluster
  const cluster = {
    ...applyRecordedCluster(declared, manifest.cluster),
    ...(isUpdate && { writes: declared?.writes }),
  }
  const subject = { ...specs.subject, cluster }
  const passwords = new Map(
    [...specs.passwords].map(([spec, password]) => [
      spec === specs.subject ? subject : spec,
      password,
    ]),
  )
  return { ...specs, subject, passwords }
}

function readPreviousManifest(flags: CheckFlags): Manifest | undefined {
  const { expected, update, regenerate } = flags
  try {
    const manifest = findManifest(expected)
    if (manifest || update) return manifest
  } catch (error) {
    if (update && regenerate && error instanceof UsageError) return undefined
    throw error
  }
  throw new UsageError(
    `there is no recorded suite in ${expected}`,
    isPartial(flags)
      ? 'record the whole suite first: run check --update without case names or --last-failed'
      : 'record one with check --update, and commit the folder',
  )
}

function rejectConflicts(flags: CheckFlags): void {
  if (resolveSetting('baseline', flags))
    throw new UsageError(
      'check cannot use a baseline, because it compares with its recorded suite',
      'remove the baseline (GOLDENEYE_BASELINE, or the input of the action), or use run --baseline',
    )
  const checking = (['strict', 'shard', 'bail'] as const).find((name) => flags[name])
  if (checking && flags.update)
    throw new UsageError(`--update cannot be used with --${checking}`, 'remove one of them')
  if (flags.lastFailed && flags.only?.length)
    throw new UsageError('--last-failed selects the cases itself', 'remove the flag or the names')
  const whole = (['regenerate', 'corpus'] as const).find((name) => flags[name] !== undefined)
  if (whole && isPartial(flags))
    throw new UsageError(
      `--${whole} applies to the whole suite`,
      'remove it, or do not select cases',
    )
}

function rejectUnusedFlags(flags: CheckFlags, keepsCases: boolean): void {
  const generating = (['workload', 'cases', 'seed'] as const).find(
    (name) => flags[name] !== undefined,
  )
  if (generating && keepsCases)
    throw new UsageError(
      `--${generating} has no effect, because ${flags.expected} already stores its cases`,
      'remove the flag, or replace the cases with --update --regenerate',
    )
  const recording = (['runs', 'corpus', 'regenerate', 'resume'] as const).find(
    (name) => flags[name] !== undefined,
  )
  if (recording && !flags.update)
    throw new UsageError(
      `--${recording} only applies when recording`,
      'add --update, or remove the flag',
    )
}

/** Uses the recorded profile and reference version unless the user names others. An update follows the server's version. */
function applyRecordedTargets(flags: CheckFlags, manifest: Manifest | undefined): CheckFlags {
  if (!manifest) return flags
  const { subject, isReferenceOpen } = resolveSides(flags)
  const endpoint = getLoginTarget(subject)
  const { profile, reference } = manifest
  const needsProfile = endpoint.kind === 'pg' && resolveSetting('profile', endpoint) === undefined
  const isPinned = isReferenceOpen && !isFullUpdate(flags) && reference.kind === 'duckdb'
  return {
    ...flags,
    ...(needsProfile && {
      profile: profile === PROFILE_COPY ? join(flags.expected, profile) : profile,
    }),
    ...(isPinned && {
      reference:
        reference.version === getBundledDuckDBVersion() ? 'duckdb' : `duckdb@${reference.version}`,
    }),
  }
}
