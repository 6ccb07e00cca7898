import { type Dirent, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { type LakeStorageConfig, mergeRepairCommands } from '../../config/lake-storage.js'
import type { FlagsOf } from '../../config/options/commands.js'
import { createOptionReader, resolveSetting } from '../../config/options/resolve.js'
import {
  getLoginTarget,
  resolveReportsFolder,
  resolveSides,
  type TargetFlags,
} from '../../config/settings.js'
import type { SideSpecs } from '../../config/side-specs.js'
import { clock } from '../../config/surroundings.js'
import { isExternalServer, type TargetSpec } from '../../config/target-spec.js'
import { UsageError } from '../../core/errors.js'
import { EXIT } from '../../core/exit-codes.js'
import { LAUNCHER } from '../../core/launcher.js'
import type { Outcome } from '../../core/outcome.js'
import { disruptsNode } from '../../report/faults.js'
import { createMasker } from '../../report/mask.js'
import { formatDuration, pluralize } from '../../report/numbers.js'
import { readRun } from '../../report/render.js'
import { findRunFolders } from '../../report/runs.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { printRepairCommands } from '../../runner/open-targets/fault-journal.js'
import { buildStorageError, createLakeStorage } from '../../runner/open-targets/lake-storage.js'
import { lookUpRunState } from '../../runner/open-targets/own-run.js'
import { resolveEndpoints } from '../../runner/open-targets/pg-side.js'
import { connectForQuackCleanup } from '../../runner/open-targets/quack-side.js'
import { OWN_PREFIX, parseOwnName } from '../../targets/own-names.js'
import {
  type LeftoverObject,
  OwnNamesOnEndpoint,
} from '../../targets/postgres-protocol/cleanup/find-own.js'
import {
  type ConnectionSettings,
  formatAddress,
} from '../../targets/postgres-protocol/settings/connection-settings.js'
import {
  detectAbandonedTransaction,
  rollBackSharedSession,
} from '../../targets/postgres-protocol/shared-session.js'
import { type CleaningRules, type CleanupDecision, decideCleanup } from '../../targets/to-clean.js'

interface Leftover {
  readonly kind: LeftoverObject['kind'] | 'folder' | 'prefix'
  readonly name: string
  /** Returns the reason if the removal fails. */
  readonly remove: () => Promise<string | undefined>
}

/** Removes objects that killed runs left on an endpoint, and passes a line about each to `print`. Returns the exit code. */
export async function cleanLeftovers(
  flags: FlagsOf<'clean'>,
  print: (line: string) => void,
): Promise<number> {
  const { dryRun = false } = flags
  const rules: CleaningRules = {
    nowMs: clock.nowMs(),
    olderThanMs: createOptionReader('clean', flags)('olderThan'),
    runNamed: lookUpRunState,
  }
  // Print the repair commands first, because connecting to a paused node would hang.
  printUnrepairedFaults(flags)
  return cleanSubject(flags, { rules, isDry: dryRun, print })
}

/** Removes only what the given processes created, unless they are still running on this machine. Throws UsageError. */
export async function removeLeftoversOf(
  owners: readonly string[],
  flags: TargetFlags,
): Promise<void> {
  const rules = { nowMs: clock.nowMs(), olderThanMs: 0, runNamed: lookUpRunState }
  await cleanSubject(flags, { rules, isDry: false, print: printStderrLine, owners })
}

/** How many of the latest runs `clean` searches for unrepaired faults. */
const RUNS_READ_MAX = 20

/** Only prints: the user may have repaired the node since, and a second `start` can harm a running node. */
function printUnrepairedFaults(flags: TargetFlags): void {
  const specs = resolveSides({ ...flags, reference: 'none' })
  const { name } = getLoginTarget(specs.subject)
  const faults = mergeRepairCommands(specs)
  if (!faults) return
  for (const folder of findRunFolders(resolveReportsFolder(flags))
    .slice(-RUNS_READ_MAX)
    .toReversed()) {
    try {
      const run = readRun(folder)
      if (![name, `ducklake:${name}`].includes(run.subject?.name ?? '')) continue
      printRepairCommands(run.unrepaired, faults)
      // A run injects faults only into a healthy cluster, so older faults were repaired by then.
      if (run.unrepaired.length > 0 || run.faults.some((one) => one.faults.some(disruptsNode)))
        return
    } catch (error) {
      if (!(error instanceof UsageError)) throw error
      printStderrLine(`could not check ${folder} for unrepaired faults: ${error.message}`)
    }
  }
}

interface CleanOptions extends Omit<RemovalOptions, 'say'> {
  readonly print: (line: string) => void
  /** Limits the cleanup to the names that these processes created. */
  readonly owners?: readonly string[]
}

async function cleanSubject(flags: TargetFlags, options: CleanOptions): Promise<number> {
  const { subject, lakeStorage } = resolveSides({ ...flags, reference: 'none' })
  // A resumed run has used the storage only if its subject is a DuckLake client.
  if (!lakeStorage || (options.owners && subject.kind !== 'ducklake'))
    return cleanEndpoint(flags, options)
  const exitCode = isExternalServer(getLoginTarget(subject))
    ? await cleanEndpoint(flags, options)
    : EXIT.agree
  return Math.max(exitCode, await cleanStorage(lakeStorage, options))
}

async function cleanStorage(
  config: LakeStorageConfig,
  { rules, isDry, print, owners }: CleanOptions,
): Promise<number> {
  const storage = createLakeStorage(config)
  const names = await storage.listOwnNames().catch((error: Error) => {
    throw buildStorageError(config, error.message)
  })
  const found = names
    .map((name): Leftover => ({ kind: 'prefix', name, remove: () => storage.remove(name) }))
    .filter((one) => isOwnedBy(owners, one))
  if (found.length > 0) return removeAll(found, { rules, isDry, say: print })
  if (!owners) print(`nothing in ${config.prefix} has a name that begins with goldeneye_`)
  return EXIT.agree
}

function isOwnedBy(owners: CleanOptions['owners'], { name }: Leftover): boolean {
  return owners?.includes(parseOwnName(name)?.run ?? '') ?? true
}

async function cleanEndpoint(flags: TargetFlags, options: CleanOptions): Promise<number> {
  const endpoint = resolveEndpointToClean(flags)
  const exitCode = await cleanLogin(endpoint, options)
  const spec = endpoint.spec.kind === 'pg' ? endpoint.spec.secondLogin : undefined
  if (!spec) return exitCode
  const print = (line: string) => options.print(`second login: ${line}`)
  return Math.max(exitCode, await cleanLogin({ ...endpoint, spec }, { ...options, print }))
}

async function cleanLogin(
  {
    spec,
    passwords,
    extensionDirectory,
    hooks,
    scratch,
  }: ReturnType<typeof resolveEndpointToClean>,
  { rules, isDry, print, owners }: CleanOptions,
): Promise<number> {
  const secrets: string[] = []
  const onSecret = (secret: string) => secrets.push(secret)
  const endpoints = spec.kind === 'pg' ? resolveEndpoints(spec, { passwords, onSecret }) : []
  const others =
    spec.kind === 'quack' &&
    (await connectForQuackCleanup(spec, { passwords, onSecret, extensionDirectory }))
  const mask = createMasker(secrets)
  const say = (line: string) => print(mask(line))
  if (!owners)
    for (const one of endpoints)
      await endAbandonedTransaction(one, { isDry, say }, scratch?.subject !== undefined)
  const endpoint =
    others ||
    (await OwnNamesOnEndpoint.open(endpoints, {
      hooks: hooks?.subject,
      cluster: spec.kind === 'pg' ? spec.cluster : undefined,
    }))
  try {
    const found = (await listLeftovers(endpoint, spec)).filter((one) => isOwnedBy(owners, one))
    if (found.length === 0) {
      const places = endpoints.map(formatAddress).join(', ') || spec.name
      if (!owners) say(`nothing on ${places} has a name that begins with goldeneye_`)
      return EXIT.agree
    }
    return await removeAll(found, { rules, isDry, say })
  } finally {
    await endpoint.close()
    for (const warning of endpoint.warnings) printStderrLine(mask(warning))
  }
}

type CleanedSpec = Extract<TargetSpec, { kind: 'pg' | 'quack' }>

/**
 * Only an external server can hold leftovers: all other targets are discarded after their run.
 * Throws UsageError.
 */
function resolveEndpointToClean(flags: TargetFlags): {
  readonly spec: CleanedSpec
} & Pick<SideSpecs, 'passwords' | 'extensionDirectory' | 'hooks' | 'scratch'> {
  const { subject, passwords, extensionDirectory, hooks, scratch, config } = resolveSides({
    ...flags,
    reference: 'none',
  })
  const next = `pass the server: ${LAUNCHER} clean --subject postgres://user@host:5432/db`
  if (resolveSetting('subject', flags, config) === undefined)
    throw new UsageError('no server to clean was given', next)
  const spec = subject.kind === 'ducklake' ? (subject.catalog ?? subject) : subject
  if (spec.kind === 'pg' || spec.kind === 'quack')
    return { spec, passwords, extensionDirectory, hooks, scratch }
  throw new UsageError(
    `${subject.name} is started and removed with each run, so there is nothing to clean`,
    next,
  )
}

/**
 * Must run before the cleanup: an abandoned shared transaction could reject every statement or roll
 * back the removals.
 */
async function endAbandonedTransaction(
  endpoint: ConnectionSettings,
  { isDry, say }: Pick<RemovalOptions, 'isDry' | 'say'>,
  isDisposable: boolean,
): Promise<void> {
  const kind = await detectAbandonedTransaction(endpoint)
  if (kind === 'none' || kind === 'unknown') return
  // A failed transaction blocks even reads and can only be rolled back, so a dry run ends it too.
  const isKept = isDry && kind === 'open'
  if (kind === 'open' && !isDry && !isDisposable)
    throw new UsageError(
      `all clients of ${formatAddress(endpoint)} share an open transaction, and a ROLLBACK would undo their writes`,
      'end it yourself, or name the database with --scratch if it is disposable',
    )
  const verb = isKept ? 'would end' : describeRollback(await rollBackSharedSession(endpoint))
  say(`${verb}  an abandoned transaction that all clients of ${formatAddress(endpoint)} share`)
}

function describeRollback(outcome: Outcome | undefined): string {
  return outcome && outcome.kind !== 'unknown' ? 'ended  ' : 'could not end'
}

async function listLeftovers(
  endpoint: OwnNamesOnEndpoint,
  spec: CleanedSpec,
): Promise<readonly Leftover[]> {
  const { name } = spec
  const files = spec.kind === 'pg' ? spec.files : undefined
  const found = await endpoint.find().catch((error: Error) => {
    throw new UsageError(
      `cannot list the schemas of ${name}: ${error.message}`,
      'manually drop the schemas whose names begin with goldeneye_',
    )
  })
  const onEndpoint = found.map((one) => ({ ...one, remove: () => endpoint.drop(one) }))
  return [...onEndpoint, ...(files === undefined ? [] : listLeftoverFolders(files))]
}

/** Each scope has its own subfolder in the --subject-files folder. */
function listLeftoverFolders(files: string): readonly Leftover[] {
  const isOurs = (entry: Dirent) => entry.isDirectory() && entry.name.startsWith(OWN_PREFIX)
  const folders = readdirSync(files, { withFileTypes: true }).filter(isOurs)
  return folders.map(({ name }) => ({
    kind: 'folder',
    name,
    remove: async () => {
      try {
        rmSync(join(files, name), { recursive: true, force: true })
        return undefined
      } catch (error) {
        return (error as Error).message
      }
    },
  }))
}

interface RemovalOptions {
  readonly rules: CleaningRules
  readonly isDry: boolean
  readonly say: (line: string) => void
}

async function removeAll(
  found: readonly Leftover[],
  { rules, isDry, say }: RemovalOptions,
): Promise<number> {
  const fates = found.map((leftover) => ({ leftover, fate: decideCleanup(leftover.name, rules) }))
  let [removed, refused] = [0, 0]
  for (const { leftover, fate } of fates) {
    const refusal = fate.goes && !isDry ? await leftover.remove() : undefined
    if (refusal !== undefined) refused += 1
    else if (fate.goes) removed += 1
    say(formatLeftover(leftover, fate, { isDry, refusal }))
  }
  const verb = isDry ? 'would be removed' : 'removed'
  say(`${pluralize(removed, 'object')} ${verb}, ${found.length - removed} left`)
  if (fates.some(({ fate }) => fate.isAbandonable)) say(HOW_TO_REMOVE_MORE)
  return refused === 0 ? EXIT.agree : EXIT.inconclusive
}

const HOW_TO_REMOVE_MORE =
  '  next: add --older-than 2h if no run on another machine lasts that long; --older-than 0 ignores the age'

function formatLeftover(
  { kind, name }: Leftover,
  { goes, ageMs, because }: CleanupDecision,
  { isDry, refusal }: { readonly isDry: boolean; readonly refusal: string | undefined },
): string {
  const age = ageMs === undefined ? '' : `, ${formatDuration(ageMs)} old`
  if (refusal !== undefined)
    return `not removed  ${kind} ${name}${age}: ${refusal.replace(/(?<!\s)\s*\n\s*/g, ' ')}`
  const [goesText, staysText] = isDry ? ['would remove', 'would leave '] : ['removed', 'left   ']
  return `${goes ? goesText : staysText}  ${kind} ${name}${age}: ${because}`
}
