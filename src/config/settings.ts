import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { UsageError } from '../core/errors.js'
import { splitScenarios } from '../core/fault-consent.js'
import { findNearestWord } from '../core/nearest.js'
import { DATABASE_SHARINGS } from '../core/server-facts.js'
import { EVENTS_FILE } from '../report/event-log.js'
import { stripUrlSecrets } from '../targets/postgres-protocol/settings/url-secrets.js'
import { checkSpec } from './check-spec.js'
import { toClusterSettings } from './cluster.js'
import { type Config, loadConfig } from './config.js'
import { parseDuration } from './duration.js'
import { getConfigPathFromEnv } from './find-config.js'
import { listConfiguredLogins } from './logins.js'
import type { FlagsOf } from './options/commands.js'
import { type GivenFlags, toFlagName } from './options/flag.js'
import { createOptionReader, resolveSetting } from './options/resolve.js'
import type { TARGETS } from './options/shared.js'
import { listLogins } from './second-login.js'
import type { SideSpecs } from './side-specs.js'
import {
  buildLakeSpec,
  extractLakeCatalogTarget,
  isExternalServer,
  parseTargetSpec,
  type TargetSpec,
} from './target-spec.js'

export type TargetFlags = GivenFlags<typeof TARGETS> &
  Pick<FlagsOf<'run'>, 'faults' | 'baseline' | 'out'>

export function resolveReportsFolder(flags: TargetFlags): string {
  const config = loadConfig(flags.config ?? getConfigPathFromEnv())
  return createOptionReader('run', flags, config)('out')
}

/**
 * Resolves --baseline to a run folder. It may name the run or a folder of runs. Undefined if it
 * names a target.
 */
export function findBaselineRun(flags: TargetFlags): string | undefined {
  const named = resolveSetting('baseline', flags)
  if (named === undefined) return undefined
  return [named, join(resolveReportsFolder(flags), named)]
    .flatMap((folder) => findNewestRun(folder) ?? [])
    .at(0)
}

/**
 * Returns the folder itself if it is a run, or else the newest run in it. Run names sort by time,
 * and `latest` after them.
 */
export function findNewestRun(folder: string): string | undefined {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return undefined
  const names = ['', ...readdirSync(folder).sort().reverse()]
  return names.map((name) => join(folder, name)).find((run) => existsSync(join(run, EVENTS_FILE)))
}

export function resolveSides(flags: TargetFlags): SideSpecs & { readonly config: Config } {
  const config = loadConfig(flags.config ?? getConfigPathFromEnv())
  const passwords = new Map<TargetSpec, string>()
  const lookUp = (name = '') =>
    Object.hasOwn(config.targets, name) ? config.targets[name] : undefined
  const resolve = (text: string, flag: string): TargetSpec => {
    const target = lookUp(text)
    const catalog = target ? undefined : extractLakeCatalogTarget(text)
    if (catalog) return buildLakeSpec(resolve(catalog, flag), flag)
    if (!target) return parseSpecWithSuggestion(text, flag, Object.keys(config.targets))
    const spec = buildSpecFromConfig(text, target)
    const logins = listConfiguredLogins(target)
    for (const [at, login] of listLogins(spec).entries()) {
      const variable = logins[at]?.password?.env
      if (variable) passwords.set(login, requirePasswordVariable(variable, text))
    }
    return spec
  }
  const referenceText = resolveSetting('reference', flags, config)
  const isReferenceOpen = referenceText === undefined
  const reference = applyPostgresDir(resolve(referenceText ?? 'duckdb', '--reference'), flags)
  const subjectText = chooseSubject(flags, config)
  const subject = resolve(subjectText, '--subject')
  const findTarget = (name = '') => lookUp(name) ?? lookUp(extractLakeCatalogTarget(name))
  const configured = findTarget(subjectText)
  const { wait, restart: command, log, faults } = configured?.kind === 'pg' ? configured : {}
  const refined = applyPostgresDir(applyTargetFlags(subject, flags), flags)
  const baselineText = findBaselineRun(flags) ? undefined : resolveSetting('baseline', flags)
  const baseline = baselineText && applyPostgresDir(resolve(baselineText, '--baseline'), flags)
  const all = [reference, refined, ...(baseline ? [baseline] : [])]
  all.forEach(checkSpec)
  const password = passwords.get(getLoginTarget(subject))
  if (password !== undefined) passwords.set(getLoginTarget(refined), password)
  const extensionDirectory = resolveSetting('extensionDir', flags, config)
  const { unprotected } = flags
  if (unprotected !== undefined && flags.mutant !== undefined)
    throw new UsageError(
      '--mutant can rewrite statements, which is not safe with --unprotected',
      'remove one of the two flags',
    )
  if (unprotected !== undefined && isExternalServer(getLoginTarget(reference)))
    throw new UsageError(
      '--unprotected applies only to the subject, but the reference is also an external server',
      'remove the flag, or use standalone DuckDB as the reference',
    )
  const waitMs = waitOf(flags, wait, all)
  const serverLog = resolveServerLog(flags, log, refined)
  const restart = resolveRestartCommand(flags, command, refined)
  const also = baseline ? { baseline } : {}
  const sides = { reference, subject: refined, ...also, passwords, extensionDirectory, unprotected }
  const scratchOf = (name = '') => {
    const target = lookUp(name)
    return target && 'scratch' in target ? target.scratch : undefined
  }
  const scratch = {
    reference: scratchOf(referenceText),
    subject: checkScratch(flags, refined) ?? scratchOf(subjectText),
    baseline: scratchOf(baselineText),
  }
  const hooksOf = (name = '') => {
    const target = findTarget(name)
    return target?.kind === 'pg' ? target.hooks : undefined
  }
  const crashes = readReferenceCrashes(flags)
  const requested = splitScenarios(flags.faults)
  const addRequest = <T extends object>(commands?: T) => commands && { ...commands, requested }
  const { lakeStorage } = config
  return {
    ...sides,
    ...crashes,
    isReferenceOpen,
    scratch,
    waitMs,
    restart,
    serverLog,
    faults: addRequest(faults),
    lakeStorage: lakeStorage && { ...lakeStorage, faults: addRequest(lakeStorage.faults) },
    hooks: { subject: hooksOf(subjectText), baseline: hooksOf(baselineText) },
    config,
  }
}

function readReferenceCrashes({
  referenceCrashes = 'skip',
}: TargetFlags): Pick<SideSpecs, 'sendsCrashes'> {
  if (referenceCrashes === 'skip') return {}
  if (referenceCrashes === 'send') return { sendsCrashes: true }
  throw new UsageError(
    `--reference-crashes must be skip or send, got "${referenceCrashes}"`,
    'use send only if it is safe to crash the server',
  )
}

function checkScratch({ scratch }: TargetFlags, subject: TargetSpec): string | undefined {
  if (scratch === undefined || isExternalServer(getLoginTarget(subject))) return scratch
  throw new UsageError(
    `--scratch is for a server that you run, and goldeneye starts ${subject.name} itself`,
    'remove it, or give --subject a URL',
  )
}

/** An empty subject usually comes from a missing secret in CI. Falling back to the lab would pass without testing the server. */
function chooseSubject(flags: TargetFlags, config: Config): string {
  const text = resolveSetting('subject', flags, config)
  if (text === undefined && process.env.GOLDENEYE_SUBJECT === undefined) return 'lab'
  if (text?.trim()) return text
  throw new UsageError(
    `${text === undefined ? 'GOLDENEYE_SUBJECT' : '--subject'} is empty, so there is no server to test`,
    'set it to a URL such as postgres://user@host:5432/db, or to "lab"; in CI, check that the secret exists',
  )
}

function resolveServerLog(
  { serverLog }: TargetFlags,
  configured: string | undefined,
  { kind, name }: TargetSpec,
): string | undefined {
  if (serverLog === undefined || kind !== 'duckdb')
    return resolveSetting('serverLog', { serverLog }) ?? configured
  throw new UsageError(
    `--server-log needs a server, but ${name} is not a server`,
    'remove it, or give --subject a URL',
  )
}

function resolveRestartCommand(
  { restart }: TargetFlags,
  configured: string | undefined,
  subject: TargetSpec,
): string | undefined {
  // A script may pass an unset variable, which expands to an empty string.
  if (!restart?.trim()) return configured
  if (isByUrl(subject)) return restart
  throw new UsageError(
    `--restart needs a server URL, but goldeneye manages ${subject.name} itself`,
    'remove it, or give --subject a URL',
  )
}

function waitOf(
  flags: TargetFlags,
  configured: string | undefined,
  specs: readonly TargetSpec[],
): number | undefined {
  const text = resolveSetting('wait', flags) ?? configured
  if (text === undefined) return undefined
  if (specs.some(isByUrl)) return parseDuration(text, '--wait', 0)
  // The environment variable may be set for other commands, so it is ignored here.
  if (flags.wait === undefined) return undefined
  throw new UsageError(
    '--wait needs a server URL, but goldeneye starts these targets itself',
    'remove it, or give --subject a URL',
  )
}

/** Returns the target to connect and log in to. For the DuckLake client, that is the one with its catalog. */
export function getLoginTarget(spec: TargetSpec): TargetSpec {
  return spec.kind === 'ducklake' ? (spec.catalog ?? spec) : spec
}

export function isByUrl(spec: TargetSpec): boolean {
  return getLoginTarget(spec).kind === 'pg'
}

function parseSpecWithSuggestion(text: string, flag: string, names: readonly string[]): TargetSpec {
  try {
    return parseTargetSpec(text, flag)
  } catch (error) {
    const close = findNearestWord(text, [
      'duckdb',
      'lab',
      'postgres',
      'ducklake',
      'quack',
      ...names,
    ])
    if (!(error instanceof UsageError) || !close || close === text) throw error
    throw new UsageError(error.message, `did you mean ${close}? Otherwise ${error.hint}`)
  }
}

function buildSpecFromConfig(name: string, target: Config['targets'][string]): TargetSpec {
  switch (target.kind) {
    case 'duckdb':
      return { kind: 'duckdb', name, threads: target.threads }
    case 'lab':
      return { kind: 'lab', name, nodes: target.nodes, mutant: target.mutant }
    case 'postgres':
      return { ...target, name, directory: target.directory, mutant: target.mutant }
    case 'quack':
      return { kind: 'quack', name, address: target.address }
    case 'pg': {
      const { url, profile, files, secondLogin } = target
      const spec = {
        kind: 'pg',
        name,
        url,
        profile,
        files,
        ...(target.cluster && { cluster: toClusterSettings(target.cluster) }),
        ...(target.server && { server: target.server }),
      } as const
      return secondLogin ? { ...spec, secondLogin: { ...spec, url: secondLogin.url } } : spec
    }
  }
}

function requirePasswordVariable(variable: string, target: string): string {
  const value = process.env[variable]
  if (value !== undefined) return value
  throw new UsageError(
    `the target ${target} takes its password from ${variable}, which is not set`,
    `export ${variable} before you run goldeneye`,
  )
}

function applyTargetFlags(spec: TargetSpec, flags: TargetFlags): TargetSpec {
  if (spec.kind === 'ducklake' && spec.catalog)
    return buildLakeSpec(applyTargetFlags(spec.catalog, flags), '--subject')
  if (spec.kind !== 'pg') {
    if (flags.mutant !== undefined)
      throw new UsageError(
        `--mutant needs a server URL, but the subject is ${spec.name}`,
        `use --subject lab:mutant=${flags.mutant} or postgres:mutant=${flags.mutant}`,
      )
    if (flags.serverDatabase !== undefined)
      throw new UsageError(
        `--server-database needs a server URL, but the subject is ${spec.name}`,
        'remove it, or give --subject a URL',
      )
    if (flags.profile === undefined) return spec
    throw new UsageError(
      `--profile needs a server URL, but ${spec.name} has a built-in profile`,
      'remove it, or give --subject a URL',
    )
  }
  const database = DATABASE_SHARINGS.find((one) => one === flags.serverDatabase)
  return {
    ...spec,
    ...(database && { server: { ...spec.server, database } }),
    profile: resolveSetting('profile', flags) ?? spec.profile,
    files: resolveSetting('subjectFiles', flags) ?? spec.files,
    mutant: flags.mutant,
  }
}

/**
 * Sets PostgreSQL's installation folder. The flag and the environment take precedence over the
 * config file.
 */
function applyPostgresDir(spec: TargetSpec, flags: TargetFlags): TargetSpec {
  if (spec.kind === 'ducklake' && spec.catalog)
    return buildLakeSpec(applyPostgresDir(spec.catalog, flags), '--subject')
  if (spec.kind !== 'postgres') return spec
  return { ...spec, directory: resolveSetting('postgresDir', flags) ?? spec.directory }
}

/** Lists the target flags that a printed command needs to repeat the run, without passwords. */
export function listTargetFlags(flags: TargetFlags, config?: Config): readonly string[] {
  const { mutant, unprotected } = flags
  return toCommandLineArgs({
    reference: resolveSetting('reference', flags, config),
    subject: resolveSetting('subject', flags, config),
    profile: resolveSetting('profile', flags),
    mutant,
    subjectFiles: resolveSetting('subjectFiles', flags),
    extensionDir: resolveSetting('extensionDir', flags),
    postgresDir: resolveSetting('postgresDir', flags),
    unprotected,
    scratch: flags.scratch,
    serverDatabase: flags.serverDatabase,
    referenceCrashes: flags.referenceCrashes,
    serverLog: resolveSetting('serverLog', flags),
    config: flags.config,
  }).map(stripUrlSecrets)
}

/** Converts `{ subjectFiles: 'x' }` to `--subject-files x`. Undefined values are omitted. */
export function toCommandLineArgs(flags: Readonly<Record<string, unknown>>): readonly string[] {
  return Object.entries(flags).flatMap(([name, value]) =>
    value === undefined ? [] : [toFlagName(name), String(value)],
  )
}
