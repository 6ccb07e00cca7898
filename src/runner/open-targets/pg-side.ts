import { userInfo } from 'node:os'
import { resolve } from 'node:path'
import { parseUrlMutants } from '../../config/mutant.js'
import { nextScope } from '../../config/surroundings.js'
import type { TargetSpec } from '../../config/target-spec.js'
import { homeDirectory } from '../../core/files/home-directory.js'
import { formatCommand } from '../../core/launcher.js'
import type { Profile } from '../../core/profile.js'
import { buildNote, buildSkipNote } from '../../report/note.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import type { FilesDirectory } from '../../targets/binder.js'
import { type ClusterNodes, moveToAddress } from '../../targets/postgres-protocol/cluster-nodes.js'
import { createCommandControl } from '../../targets/postgres-protocol/command-control.js'
import { openPgTarget } from '../../targets/postgres-protocol/open-pg-target.js'
import type { PgTarget } from '../../targets/postgres-protocol/pg-target.js'
import type { PgTargetOptions } from '../../targets/postgres-protocol/pg-target-options.js'
import {
  type ConnectionDefaults,
  type ConnectionSettings,
  listEndpointSecrets,
  parsePgUrl,
} from '../../targets/postgres-protocol/settings/connection-settings.js'
import { listUrlSecrets } from '../../targets/postgres-protocol/settings/url-secrets.js'
import { generic } from '../../targets/profile/generic.js'
import { resolveProfile } from '../../targets/profile/named.js'
import { FaultJournal } from './fault-journal.js'
import type { OpenedSide, SideEnvironment } from './opened-side.js'
import { markRunActive } from './own-run.js'

type PgSpec = Extract<TargetSpec, { kind: 'pg' }>

/** Opens an external endpoint, which outlives the run. Throws UsageError if it cannot be used. */
export function openUrlSide(spec: PgSpec, around: SideEnvironment): Promise<OpenedSide> {
  const { faults } = around
  const journal = faults && new FaultJournal(faults, around)
  const control =
    journal && ((nodes: ClusterNodes) => journal.watch(createCommandControl(faults, nodes)))
  return openPgSide(spec, { ...around, control }, () => {
    const end = markRunActive()
    return ({ isClean }) => {
      end({ isClean })
      // An endpoint may refuse to drop the run's objects, or stop accepting connections before cleanup.
      const command = formatCommand('clean', '--subject', spec.name)
      if (!isClean)
        warnOnce(
          `this run could not check or finish its cleanup. To remove what is left: ${command}`,
        )
    }
  })
}

export async function openPgSide(
  spec: PgSpec,
  around: SideEnvironment,
  begin: typeof markRunActive = () => () => undefined,
): Promise<OpenedSide> {
  const endpoints = await openEndpointsWithMutant(spec, around)
  const shared = resolveFilesDirectory(spec)
  const files = shared && { ...shared, copies: around.copies }
  const open = async (
    asked: Profile | string,
    cluster: PgSpec['cluster'],
    { check, knowledge }: Pick<PgTargetOptions, 'check' | 'knowledge'>,
  ): Promise<PgTarget> => {
    const { secrets, containment, usage, control, scratch, skipsCancelProbe } = around
    const probeName = nextScope().schema
    const common = {
      name: spec.name,
      endpoints,
      files,
      secrets,
      containment,
      probeName,
      usage,
      control,
    }
    const options = {
      ...common,
      profile: asked,
      cluster,
      hooks: around.hooks,
      check,
      knowledge,
      scratch,
      skipsCancelProbe,
      commands: around.commands,
      onNote: (detail: string, isSkip = false) =>
        around.onIncident((isSkip ? buildSkipNote : buildNote)(spec.name, detail)),
    }
    const end = begin()
    try {
      const target = await openPgTarget(options)
      around.onOpened(async () => {
        await target.close()
        for (const warning of target.warnings) around.onWarning(warning)
        end({ isClean: target.leftovers.length === 0 })
      })
      return target
    } catch (error) {
      // A probe that was interrupted may have left its schema on the endpoint.
      end({ isClean: around.care?.over?.aborted !== true })
      throw error
    }
  }
  const { unprotected } = around
  const target = await open(spec.profile ?? 'generic', spec.cluster, { check: { unprotected } })
  for (const detail of target.restrictions) around.onIncident(buildNote(spec.name, detail))
  return {
    target,
    profile: restrictFileCapability(target.profile, files),
    endpoints,
    duckdb: target.duckdb,
    // The profile is known by now, so the endpoint is not probed again.
    again: async () => ({
      target: await open(
        target.profile,
        { ...spec.cluster, ...target.facts.topology },
        { knowledge: target.knowledge },
      ),
    }),
  }
}

async function openEndpointsWithMutant(
  spec: PgSpec,
  around: SideEnvironment,
): Promise<readonly ConnectionSettings[]> {
  const endpoints = resolveEndpoints(spec, around)
  if (around.route) return Promise.all(endpoints.map(around.route))
  if (spec.mutant === undefined) return endpoints
  const { startFaultProxies: withFault } = await import(
    '../../targets/postgres-protocol/faulty-endpoints.js'
  )
  const faulty = await withFault(endpoints, parseUrlMutants(spec.mutant), undefined, around.onActed)
  around.onOpened(() => faulty.stop())
  return faulty.endpoints
}

/** Like `resolveEndpoints`, followed by the nodes behind an entry URL. */
export function resolveAllNodes(
  spec: PgSpec,
  around: Parameters<typeof resolveEndpoints>[1],
): readonly ConnectionSettings[] {
  const hosts = resolveEndpoints(spec, around)
  return [
    ...hosts,
    ...(spec.cluster?.nodes ?? []).map((address) =>
      moveToAddress(hosts[0] as ConnectionSettings, address),
    ),
  ]
}

/**
 * Resolves a URL to connection settings. A password in the config file overrides one in the URL,
 * the environment or pgpass.
 */
export function resolveEndpoints(
  spec: PgSpec,
  around: Pick<SideEnvironment, 'passwords' | 'onSecret' | 'care'>,
): readonly ConnectionSettings[] {
  const password = around.passwords.get(spec)
  const surroundings: ConnectionDefaults = {
    environment: process.env,
    home: homeDirectory(),
    systemUser: getSystemUserName(),
    onWarning: warnOnce,
  }
  const { connectMsMax, awayMsMax } = resolveProfile(spec.profile ?? generic.name)
  const complete = (endpoint: ConnectionSettings): ConnectionSettings => ({
    ...endpoint,
    connectTimeoutMs: endpoint.connectTimeoutMs ?? connectMsMax,
    ...(password !== undefined && { password }),
    ...(spec.server && { overrides: { ...spec.server, warn: warnOnce } }),
    ...around.care,
    awayMsMax: around.care?.awayMsMax ?? awayMsMax,
  })
  const endpoints = parsePgUrl(spec.url, surroundings).map(complete)
  for (const secret of [...listUrlSecrets(spec.url), ...endpoints.flatMap(listEndpointSecrets)])
    around.onSecret(secret)
  return endpoints
}

const printedWarnings = new Set<string>()

/** Prints each warning only once, because a run parses the same URL several times. */
function warnOnce(sentence: string): void {
  if (!printedWarnings.has(sentence)) printStderrLine(sentence)
  printedWarnings.add(sentence)
}

/**
 * The folder for database files. Each lab node has its own; any other endpoint needs a folder that
 * both sides can read.
 */
export function resolveFilesDirectory(spec: PgSpec): FilesDirectory | undefined {
  if (spec.profile === 'lab') return { kind: 'endpoint', directory: '.' }
  return spec.files === undefined ? undefined : { kind: 'shared', directory: resolve(spec.files) }
}

export function restrictFileCapability(
  profile: Profile,
  files: FilesDirectory | undefined,
): Profile {
  if (files !== undefined) return profile
  const capabilities = new Set(profile.capabilities)
  capabilities.delete('attach-file')
  return { ...profile, capabilities }
}

/** Undefined if the current user has no name, as in some containers. */
function getSystemUserName(): string | undefined {
  try {
    return userInfo().username
  } catch {
    return undefined
  }
}
