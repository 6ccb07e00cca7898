import { getLoginTarget } from '../../config/settings.js'
import type { SideSpecs } from '../../config/side-specs.js'
import { clock } from '../../config/surroundings.js'
import { UsageError } from '../../core/errors.js'
import type { TargetFacts } from '../../core/target.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { awaitEndpoints } from '../../runner/open-targets/await-endpoints.js'
import { resolveEndpoints } from '../../runner/open-targets/pg-side.js'
import { getFirstCell } from '../../targets/first-cell.js'
import { ConnectFailure } from '../../targets/postgres-protocol/connection/connect-failure.js'
import { closeSocketGracefully } from '../../targets/postgres-protocol/connection/limits.js'
import { detectDuckDBVersion } from '../../targets/postgres-protocol/embedded-duckdb.js'
import { PgLink } from '../../targets/postgres-protocol/pg-link.js'
import {
  type ConnectionSettings,
  formatAddress,
} from '../../targets/postgres-protocol/settings/connection-settings.js'
import { connectUpstream, listHosts, selectHost } from '../record/proxy/upstream.js'
import type { Ask } from './comparison/user-tables.js'
import { WriteGuard } from './comparison/write-guard.js'
import { resolveUpstreamEndpoints } from './proxy-options.js'

const LIMITS = { timeoutMs: 10_000, cancelGraceMs: 1_000, expects: ['anything'] } as const

/** A connection for goldeneye's own queries, reopened if it is lost. It sets no session state, which a pooler would pass on. */
export interface OwnLink {
  readonly ask: Ask
  readonly version: string
  readonly duckdb: string | undefined
  readonly close: () => Promise<void>
}

export interface Production {
  readonly hosts: readonly ConnectionSettings[]
  /** The host to which the proxy connects at the start. */
  readonly host: ConnectionSettings
  readonly facts: TargetFacts
  /** Undefined if the login of --to fails. */
  readonly link: OwnLink | undefined
}

/** Throws ConnectFailure. */
export async function openOwnLink(settings: ConnectionSettings): Promise<OwnLink> {
  let link = Promise.resolve(await PgLink.open(settings))
  const query: Ask = async (sql) => {
    link = link.then((one) =>
      one.death === undefined ? one : PgLink.open(settings).catch(() => one),
    )
    return (await link).query(sql, LIMITS)
  }
  const version = getFirstCell(await query('SELECT version()')) ?? ''
  const duckdb = await detectDuckDBVersion(query, version)
  // The session that holds a lock may be waiting for this query.
  const limited: Ask = (sql) => query(`SET LOCAL lock_timeout = '1s'; ${sql}`)
  const canLimit = duckdb === undefined && (await limited('SELECT 1')).kind === 'rows'
  return {
    ask: canLimit ? limited : query,
    version,
    duckdb,
    close: async () => (await link).close(),
  }
}

/** Throws ConnectFailure if no host can be reached. */
export async function openProduction(url: string): Promise<Production> {
  const endpoints = resolveUpstreamEndpoints(url)
  const { socket, endpoint: host } = await connectUpstream(endpoints)
  await closeSocketGracefully(socket)
  const link = await openOwnLink(endpoints.find((one) => one.sessionAttributes) ?? host).catch(
    (error: unknown) => {
      if (!(error instanceof ConnectFailure)) throw error
      printStderrLine(
        `goldeneye cannot log in at --to, so table contents are not compared: ${error.message}`,
      )
      return undefined
    },
  )
  const address = formatAddress(host)
  const { version = '', duckdb } = link ?? {}
  const facts = { name: `postgres://${address}`, version, duckdb, profile: '', address, nodes: [] }
  return { hosts: listHosts(endpoints), host, facts, link }
}

/** The one host of --subject that receives the traffic; undefined if goldeneye starts the candidate. */
export async function findCandidateHost(specs: SideSpecs): Promise<ConnectionSettings | undefined> {
  const spec = getLoginTarget(specs.subject)
  if (spec.kind !== 'pg') return undefined
  await awaitEndpoints(specs, undefined)
  const [first] = resolveEndpoints(spec, { passwords: specs.passwords, onSecret: () => undefined })
  return first && selectHost(first)
}

/** Throws UsageError unless the databases of --to and --subject are proven to be different. */
export async function openGuard(
  { hosts, host }: Production,
  candidate: ConnectionSettings | undefined,
  isReadOnly: boolean,
): Promise<WriteGuard> {
  const guard = new WriteGuard({ hosts, candidate, isReadOnly, nowMs: clock.nowMs })
  const proof = await guard.prove({ server: formatAddress(host), database: host.database })
  if (proof.kind === 'unproven')
    throw new UsageError(
      `--subject is not proven to be a different database from --to, so writes could be applied twice: ${proof.because}`,
      'give both URLs a working login, and name an independent, writable copy with --subject',
    )
  if (proof.kind === 'same')
    throw new UsageError(
      '--subject and --to are the same database, so every write would be applied twice',
      'point --subject at a copy of the database',
    )
  return guard
}
