import type { Logger } from 'pino'
import { hasSecondLogin } from '../../config/second-login.js'
import { lookUpSecret } from '../../config/secret.js'
import { getLoginTarget } from '../../config/settings.js'
import type { SideSpecs } from '../../config/side-specs.js'
import { clock, nextScope } from '../../config/surroundings.js'
import { isExternalServer, type TargetSpec } from '../../config/target-spec.js'
import { UsageError } from '../../core/errors.js'
import type { InternalLoss } from '../../core/history.js'
import type { Profile } from '../../core/profile.js'
import type { ServerLog } from '../../core/server-report.js'
import { IN_PROCESS, type Target } from '../../core/target.js'
import { wrapWithOverrides } from '../../core/wrap.js'
import { ServerWatch } from '../../execute/both-sides/controls/server-watch.js'
import {
  describeSettingDifferences,
  type EndpointSettings,
  listOwnSettings,
  mergeFunctions,
  readEndpointSettings,
  type SettingValues,
  usesUtc,
} from '../../execute/both-sides/endpoint-settings.js'
import { isStandalone } from '../../execute/both-sides/reference-crash.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { findLostOutcome } from '../../execute/ends-connection.js'
import type { Claim } from '../../report/events.js'
import { buildNote } from '../../report/note.js'
import { buildMutantClaims } from '../../report/run-claims.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { absentProfile, absentTarget, isAbsent } from '../../targets/absent.js'
import type { ContainmentRules } from '../../targets/containment/rules.js'
import { isSinceDuckDB2 } from '../../targets/duckdb/version.js'
import type { EndpointHooks } from '../../targets/postgres-protocol/endpoint-hooks.js'
import type { ConnectionSettings } from '../../targets/postgres-protocol/settings/connection-settings.js'
import { createManagedFolder } from '../../targets/processes/managed-folder.js'
import type { RetryPolicy } from '../../targets/retry-until-back.js'
import type { ReferenceVariant } from '../../triage/confirm/investigation.js'
import { buildContainmentRules } from './containment-rules.js'
import { logTarget } from './logged-target.js'
import type { OpenedSide, SideEnvironment, TargetIncident } from './opened-side.js'
import { PendingOperations } from './pending-operations.js'
import { Restarter } from './restarter.js'

export interface OpenedSides {
  readonly sides: Sides
  /** The same reference with the baseline in place of the subject. */
  readonly baseline?: Sides
  readonly endpoints?: OpenedSide['endpoints']
  /** The subject's settings that change results, and are not the reference's defaults. Undefined if their versions differ. */
  readonly serverSettings?: SettingValues
  /** Runs the `--restart` command if the subject needs it. */
  readonly restart?: RetryPolicy['restart']
  /** Returns the first connection that the subject lost outside a case's steps since the last call. */
  readonly takeInternalLoss?: () => InternalLoss | undefined
  readonly perturbed: () => Promise<readonly ReferenceVariant[]>
  readonly disturbances: (sinceNs?: bigint) => number
  readonly secrets: readonly string[]
  /** One claim for each of the subject's mutants, which is verified if it has acted so far. */
  readonly listMutantClaims: () => readonly Claim[]
  /** Returns one pair of sides per worker. The first is `sides`; the others have their own connections. */
  readonly lanes: (count: number) => Promise<readonly Sides[]>
  close(): Promise<void>
}

type DuckDBSpec = Extract<TargetSpec, { kind: 'duckdb' }>

type OnIncident = (incident: TargetIncident) => void

/** `onUnexpected` is for the subject only. */
export interface SidesCallbacks
  extends Partial<Pick<EndpointHooks<ConnectionSettings>, 'over' | 'onUnexpected'>> {
  readonly onBaselineFailure?: SidesCallbacks['onUnexpected']
  readonly onSecret?: (secret: string) => void
  readonly untimed?: SideEnvironment['untimed']
  /** Receives the connections, statements, retries and fault commands of every side. */
  readonly logger?: Logger
}

/** Opens both sides. On failure, closes whatever was opened and throws UsageError or TargetLost. */
export async function openSides(
  specs: SideSpecs,
  onIncident: OnIncident,
  care: SidesCallbacks = {},
): Promise<OpenedSides> {
  if (specs.waitMs !== undefined) {
    const { awaitEndpoints } = await import('./await-endpoints.js')
    await awaitEndpoints(specs, care.over)
  }
  const losses: InternalLoss[] = []
  const onUnexpected: SidesCallbacks['onUnexpected'] = (asked) => {
    const outcome = findLostOutcome({ outcomes: [asked.outcome] })
    if (outcome) {
      const first = losses.pop() ?? { ...asked, outcome, isDown: false }
      losses.push({ ...first, isDown: first.isDown || outcome.isSent === false })
    }
    care.onUnexpected?.(asked)
  }
  const opener = new Opener(specs, onIncident, { ...care, onUnexpected })
  try {
    const { left, right, unstable, serverSettings } = await opener.alignSettings(
      await opener.openBoth(),
    )
    const [reference, subject] = [left.target, right.target]
    // Since DuckDB 2.0, every error aborts the transaction. If only one side is 2.0, that
    // difference must be reported.
    const isSince2 = [reference, subject].every(
      ({ facts }) => isAbsent(facts) || isSinceDuckDB2(facts.duckdb),
    )
    const aborts = isSince2 && { statusAfterError: 'postgres' as const }
    const profile = { ...right.profile, capabilities: intersectCapabilities(left, right) }
    const sides = opener.pairSides({
      reference,
      subject,
      profile: { ...profile, unstable, ...aborts },
    })
    const before = specs.baseline && (await opener.openLogged(specs.baseline, 'baseline'))
    const lanes = [Promise.resolve<Sides>(sides)]
    const { endpoints } = right
    const { restarter, acted } = opener
    // What a mutant did to the initial probes does not count.
    acted.clear()
    const server = getLoginTarget(specs.subject)
    const mutants = ('mutant' in server && server.mutant?.split('+')) || []
    // A probe that lost its connection belongs to no case.
    losses.pop()
    return {
      sides,
      baseline:
        before &&
        opener.pairSides({
          reference,
          subject: before.target,
          profile: {
            ...before.profile,
            capabilities: intersectCapabilities(left, before),
            unstable,
            ...aborts,
          },
        }),
      endpoints,
      serverSettings,
      restart: restarter && endpoints && ((trouble) => restarter.restart(endpoints, trouble)),
      lanes: (count) => {
        // Server log entries are attributed to the running case, so --server-log allows only one worker.
        while (lanes.length < (subject.log ? 1 : count))
          lanes.push(opener.openAgain({ left, right }, sides.profile, lanes.length + 1))
        return Promise.all(lanes.slice(0, count))
      },
      takeInternalLoss: () => losses.pop(),
      perturbed: () => opener.perturbedReferences(),
      disturbances: (sinceNs = 0n) => opener.disturbedAtNs.filter((at) => at >= sinceNs).length,
      secrets: opener.secrets,
      listMutantClaims: () => buildMutantClaims(mutants, acted),
      close: () => opener.close(),
    }
  } catch (error) {
    await opener.close()
    throw error
  }
}

function markUtc(target: Target): Target {
  return wrapWithOverrides(target, {
    get facts() {
      return { ...target.facts, isUtc: true as const }
    },
  })
}

interface BothOpened {
  readonly left: OpenedSide
  readonly right: OpenedSide
}

class Opener {
  readonly secrets: string[] = []
  readonly restarter: Restarter | undefined
  /** The subject's mutants that have acted. */
  readonly acted = new Set<string>()
  readonly disturbedAtNs: bigint[] = []
  private isUtc = false
  private readonly closers: (() => Promise<void>)[] = []
  /** A set, because every worker reports the same warning. */
  private readonly warnings = new Set<string>()
  private readonly referenceIncidents = new Set<TargetIncident['kind']>()
  private readonly folder = createManagedFolder('goldeneye-')
  private perturbed: readonly ReferenceVariant[] | undefined
  /** Starts as the user's choice, and is replaced once the subject's DuckDB version is known. */
  private reference: TargetSpec
  private readonly containment: ContainmentRules
  private both: BothOpened | undefined
  private readonly pending = new PendingOperations(clock.nowMs)

  constructor(
    private readonly specs: SideSpecs,
    private readonly report: OnIncident,
    private readonly care: SidesCallbacks,
  ) {
    this.reference = specs.reference
    this.containment = buildContainmentRules(specs)
    // Report a restart without counting it as a disturbance: a statement caused it, so it does not
    // invalidate a confirmation.
    const say = (detail: string, kind: TargetIncident['kind'] = 'other') =>
      report({ kind, target: specs.subject.name, detail })
    this.restarter = specs.restart === undefined ? undefined : new Restarter(specs.restart, say)
  }

  /** Opens the subject first if the choice of reference depends on it. */
  async openBoth(): Promise<BothOpened> {
    const { reference, subject } = this.specs
    const isDependent = reference.kind === 'duckdb' && isExternalServer(subject)
    const first = isDependent ? undefined : await this.openLogged(reference, 'reference')
    // Follow the log before anything is sent to the subject, because some sanitizers report a bug only once.
    const log = await this.followedLog()
    const right = await this.openLogged(subject, 'subject')
    if (log) Object.assign(right.target, { log })
    if (isDependent) this.reference = await this.referenceFor(reference, right)
    this.both = { left: first ?? (await this.openLogged(this.reference, 'reference')), right }
    return this.both
  }

  private async followedLog(): Promise<ServerLog | undefined> {
    const { serverLog } = this.specs
    if (serverLog === undefined) return undefined
    const { openServerLog } = await import('../../targets/server-log/server-log.js')
    const log = await openServerLog(serverLog)
    this.closers.push(() => log.close())
    return log
  }

  /**
   * Matches the reference to the endpoint's DuckDB: the same version unless the user chose one, and
   * file storage if the endpoint uses it.
   */
  private async referenceFor(named: DuckDBSpec, { duckdb }: OpenedSide): Promise<DuckDBSpec> {
    if (!duckdb) return named
    const { selectMatchingReference: referenceLike } = await import('./own-version.js')
    const around = { ...this.around('reference'), isRecording: this.specs.isRecording }
    const spec = this.specs.isReferenceOpen ? await referenceLike(duckdb, named, around) : named
    return { ...spec, storage: duckdb.storage }
  }

  async openLogged(spec: TargetSpec, side: SideEnvironment['role']): Promise<OpenedSide> {
    const plain = this.addLibrary(await this.open(spec, side), spec)
    const opened = side === 'reference' ? plain : this.addWatch(plain)
    const log = this.care.logger?.child({ side })
    if (!log || opened === ABSENT) return opened
    const { address, version } = opened.target.facts
    log.info({ address, version }, 'target opened')
    return {
      ...opened,
      target: logTarget(opened.target, log, this.pending),
      again: async (worker) => ({
        target: logTarget((await opened.again(worker)).target, log.child({ worker }), this.pending),
      }),
    }
  }

  /** Sets `Target.health` for a server. */
  private addWatch(opened: OpenedSide): OpenedSide {
    const { target } = opened
    if (isAbsent(target.facts) || isStandalone({ target: target.facts })) return opened
    const health = new ServerWatch({ nextScope, nowNs: clock.nowNs })
    const wrap = (one: Pick<OpenedSide, 'target'>) => ({
      target: wrapWithOverrides(one.target, { health }),
    })
    return { ...opened, ...wrap(opened), again: (worker) => opened.again(worker).then(wrap) }
  }

  /** Sets `Target.findLibrary`. Nothing is installed until a model needs it. */
  private addLibrary(opened: OpenedSide, spec: TargetSpec): OpenedSide {
    const version = opened.target.facts.duckdb ?? ''
    if (!isSinceDuckDB2(version)) return opened
    let found: Promise<string | undefined> | undefined
    const find = async () => {
      const named = this.both?.left.target.facts.duckdb === version ? this.reference : spec
      if (named.kind === 'duckdb' && named.library) return named.library
      const { findClosestLibrary } = await import('./own-version.js')
      return findClosestLibrary(version, this.around('own-version'))
    }
    const findLibrary = () => {
      found ??= find()
      return found
    }
    const wrap = ({ target }: Pick<OpenedSide, 'target'>) => ({
      target: wrapWithOverrides(target, { findLibrary }),
    })
    return { ...opened, ...wrap(opened), again: (worker) => opened.again(worker).then(wrap) }
  }

  /** Opens one target. The module for each kind of target is imported only when needed. */
  private async open(spec: TargetSpec, role: SideEnvironment['role']): Promise<OpenedSide> {
    const around = this.around(role)
    if (role !== 'reference' && hasSecondLogin({ ...this.specs, subject: spec }))
      return (await import('./tenant-side.js')).openTenantSide(spec, around)
    switch (spec.kind) {
      case 'none':
        return ABSENT
      case 'duckdb':
        return (await import('./duckdb-side.js')).openDuckDBSide(spec, around)
      case 'lab':
        return (await import('./lab-side.js')).openLabSide(spec, around)
      case 'pg':
        return (await import('./pg-side.js')).openUrlSide(spec, around)
      case 'postgres':
        return (await import('./postgres-side.js')).openPostgresSide(spec, around)
      case 'quack': {
        const { openQuackSide } = await import('./quack-side.js')
        return openQuackSide(spec, around)
      }
      case 'ducklake': {
        const { openLakeSide } = await import('./lake-side.js')
        return openLakeSide(spec, around, (catalog) => this.open(catalog, role))
      }
    }
  }

  private around(role: SideEnvironment['role']): SideEnvironment {
    const { restarter } = this
    const restart: EndpointHooks<ConnectionSettings>['restart'] =
      restarter && ((endpoint, trouble) => restarter.restart([endpoint], trouble))
    const detail = 'the server also closed an idle connection, so it has crashed'
    const onCrash = () => this.report({ kind: 'crashed', target: this.specs.subject.name, detail })
    return {
      role,
      directory: this.folder.path,
      secrets: lookUpSecret,
      containment: this.containment,
      unprotected: role === 'subject' ? this.specs.unprotected : undefined,
      scratch:
        role === 'own-version' || role === 'control' ? undefined : this.specs.scratch?.[role],
      hooks: role === 'subject' || role === 'baseline' ? this.specs.hooks?.[role] : undefined,
      skipsCancelProbe: this.specs.skipsCancelProbe,
      commands: this.specs.commands,
      onWarning: (warning) => this.warnings.add(warning),
      passwords: this.specs.passwords,
      faults: role === 'subject' ? this.specs.faults : undefined,
      extensionDirectory: this.specs.extensionDirectory,
      lakeStorage: role === 'subject' || role === 'baseline' ? this.specs.lakeStorage : undefined,
      onOpened: (close) => this.closers.push(close),
      untimed: this.care.untimed ?? ((work) => work()),
      onIncident: this.onIncident,
      onActed: (name) => void (role === 'subject' && this.acted.add(name)),
      care: {
        ...(role === 'subject' ? { ...this.care, restart, onCrash } : { over: this.care.over }),
        // A connection that the baseline closes does not excuse a crash of the subject.
        ...(role === 'baseline' && {
          onCrash: () => undefined,
          onUnexpected: this.care.onBaselineFailure,
        }),
        awayMsMax: this.specs.waitMs,
      },
      onSecret: (secret) => {
        this.secrets.push(secret)
        this.care.onSecret?.(secret)
      },
    }
  }

  private readonly onIncident = (incident: TargetIncident): void => {
    if (incident.kind === 'other') this.report(incident)
    else if (this.reference.kind === 'duckdb' && incident.target.startsWith('reference')) {
      // Reducing an upstream crash kills the reference many times without affecting the subject, so
      // report it only once.
      if (!this.referenceIncidents.has(incident.kind)) this.report(incident)
      this.referenceIncidents.add(incident.kind)
    } else {
      // No process sends itself SIGKILL. Any other death, and a restart after it, is the subject's own.
      if (this.disturbedAtNs.length > 0 || incident.detail.includes('SIGKILL'))
        this.disturbedAtNs.push(clock.nowNs())
      this.report(incident)
    }
  }

  async openAgain({ left, right }: BothOpened, profile: Profile, lane: number): Promise<Sides> {
    const [reference, subject] = await Promise.all([
      left.again(`reference-lane-${lane}`),
      right.again(`subject-lane-${lane}`),
    ])
    return this.pairSides({ reference: reference.target, subject: subject.target, profile })
  }

  /** Notes a shared time zone, and protects a server from the cases that crash standalone DuckDB. */
  pairSides(opened: Sides): Sides {
    const { subject, profile } = opened
    const reference = this.isUtc ? markUtc(opened.reference) : opened.reference
    const sides = { ...opened, reference }
    const isScreened =
      isStandalone({ target: reference.facts }) && subject.facts.address !== IN_PROCESS
    if (!isScreened || this.specs.sendsCrashes) return sides
    return {
      ...sides,
      subject: wrapWithOverrides(subject, { crashScreen: { reference, profile } }),
    }
  }

  /** Gives the reference the server's settings that affect results, and reports each one that still differs. */
  async alignSettings({ left: first, right }: BothOpened) {
    const [initial, actual] = await Promise.all([
      this.readSettings(first),
      this.readSettings(right),
    ])
    // Another DuckDB version has other defaults, which are no choice of the user.
    const [own, other] = [first, right].map(
      ({ target }) => /^\d+\.\d+/.exec(target.facts.duckdb ?? '')?.[0],
    )
    const isAlike = own === other && !isStandalone({ target: right.target.facts })
    const serverSettings = isAlike ? listOwnSettings(initial, actual) : undefined
    const left = await this.reopenReference(
      first,
      this.specs.recordedSettings ?? serverSettings ?? {},
    )
    const expected = left === first ? initial : await this.readSettings(left)
    for (const detail of describeSettingDifferences(expected, actual))
      this.report(buildNote(right.target.facts.name, detail))
    this.isUtc = usesUtc(expected) && usesUtc(actual)
    this.both = { left, right }
    return { left, right, serverSettings, unstable: mergeFunctions([expected, actual]) }
  }

  private async readSettings({ target }: OpenedSide): Promise<EndpointSettings> {
    if (isAbsent(target.facts)) return { functions: undefined, settings: undefined }
    const onNote = (detail: string): void => this.report(buildNote(target.facts.name, detail))
    return readEndpointSettings(target, nextScope(), { onNote })
  }

  /** Returns the open reference if it needs no settings, or cannot take them. */
  private async reopenReference(open: OpenedSide, settings: SettingValues): Promise<OpenedSide> {
    const assignments = Object.entries(settings).map(([name, value]) => `${name}=${value}`)
    if (this.reference.kind !== 'duckdb' || assignments.length === 0) return open
    const spec = { ...this.reference, settings }
    const reopened = await this.openLogged(spec, 'reference').catch((error: unknown) => {
      if (!(error instanceof UsageError)) throw error
    })
    if (!reopened) return open
    this.reference = spec
    this.report(
      buildNote(spec.name, `running with the server's settings: ${assignments.join(', ')}`),
    )
    await open.target.close()
    return reopened
  }

  /** Only a DuckDB that goldeneye starts as the reference can be run with other settings. */
  async perturbedReferences(): Promise<readonly ReferenceVariant[]> {
    if (this.perturbed) return this.perturbed
    const { reference } = this
    const { createReferenceVariants: doubters } = await import('./duckdb-side.js')
    this.perturbed ??=
      reference.kind === 'duckdb'
        ? [...doubters(reference, this.around('reference')), ...(await this.ownVersion(reference))]
        : this.listCatalogVariants()
    return this.perturbed
  }

  /** If a catalog server is compared with a file catalog, the lab stands in for a healthy server. */
  private listCatalogVariants(): readonly ReferenceVariant[] {
    const { reference, subject } = this.specs
    const isFile = reference.kind === 'ducklake' && !reference.catalog
    if (!isFile || subject.kind !== 'ducklake' || !subject.catalog) return []
    const catalog = { kind: 'lab', name: 'lab:nodes=1', nodes: 1, mutant: undefined } as const
    const spec = { kind: 'ducklake', name: `ducklake:${catalog.name}`, catalog } as const
    let opened: Promise<OpenedSide> | undefined
    const open = async () => {
      opened ??= this.open(spec, 'control')
      return (await opened).target
    }
    return [{ what: "with its catalog on goldeneye's own server", path: 'catalog', open }]
  }

  /**
   * The `own-version` variant. Needed only if the user chose a reference version that differs from
   * the endpoint's.
   */
  private async ownVersion({ settings }: DuckDBSpec): Promise<readonly ReferenceVariant[]> {
    const { left, right } = this.both ?? {}
    if (!right?.duckdb || this.specs.isReferenceOpen) return []
    if (left?.target.facts.duckdb === right.duckdb.version) return []
    const { createSameVersionReference: ownVersion } = await import('./own-version.js')
    return [ownVersion({ ...right.duckdb, settings }, this.around('own-version'))]
  }

  /** Closes everything in reverse order of opening, then throws the first error, if any. */
  async close(): Promise<void> {
    const failures: unknown[] = []
    for (const close of this.closers.splice(0).reverse())
      await close().catch((error: unknown) => failures.push(error))
    this.pending.close()
    await this.folder.close()
    for (const warning of this.warnings) printStderrLine(warning)
    this.warnings.clear()
    if (failures.length > 0) throw failures[0]
  }
}

/** The subject's capabilities that the reference, if there is one, also has. */
function intersectCapabilities(left: OpenedSide, right: OpenedSide): Profile['capabilities'] {
  const { capabilities } = right.profile
  if (left === ABSENT) return capabilities
  return new Set(
    [...capabilities].filter(
      (one) => one === 'second-login' || one === 'replicas' || left.profile.capabilities.has(one),
    ),
  )
}

const ABSENT: OpenedSide = {
  target: absentTarget,
  profile: absentProfile,
  again: async () => ({ target: absentTarget }),
}
