import { maskParameter } from '../../../core/connection-secrets.js'
import {
  type ConnectionSettings,
  formatAddress,
} from '../../../targets/postgres-protocol/settings/connection-settings.js'
import {
  describeDatabase,
  type Proof,
  type ProofOptions,
  proveDistinct,
} from './distinct-databases.js'

/** Where a session of the application is connected. */
export interface SessionRoute {
  /** The address of its production host. */
  readonly server: string | undefined
  readonly database: string | undefined
}

export interface WriteGuardOptions extends ProofOptions {
  /** The hosts of --to. */
  readonly hosts: readonly ConnectionSettings[]
  /** Undefined if goldeneye has started the candidate, which therefore needs no proof. */
  readonly candidate: ConnectionSettings | undefined
}

/** A failed login is not repeated sooner, because some servers ban clients for it. */
const RETRY_MS = 60_000

/** Admits a session to the candidate only if its database there is proven to differ from its production database. */
export class WriteGuard {
  private readonly proofs = new Map<string, Promise<Proof>>()
  /** Databases of the candidate that turned out to serve the application. No session may write there. */
  private readonly live = new Set<string>()

  constructor(private readonly options: WriteGuardOptions) {}

  async prove({ server, database }: SessionRoute): Promise<Proof> {
    const { hosts, candidate } = this.options
    if (!candidate) return { kind: 'distinct' }
    const host = hosts.find((one) => formatAddress(one) === server)
    if (!host || !database)
      return { kind: 'unproven', because: 'the database of the session is unknown' }
    const production = { ...host, database }
    const copy = locateCopy(candidate, host.database, database)
    if (this.live.has(copy.database)) return { kind: 'same' }
    const key = describeDatabase(production)
    const known = this.proofs.get(key)
    if (known) return known
    const pending = proveDistinct(production, copy, this.options)
    this.proofs.set(key, pending)
    const proof = await pending
    if (proof.kind === 'same') this.live.add(copy.database)
    if (proof.kind === 'unproven') setTimeout(() => this.proofs.delete(key), RETRY_MS).unref()
    return proof
  }

  /** Says why a session must not be replayed; undefined if it may be. */
  async findObjection(route: SessionRoute): Promise<string | undefined> {
    const proof = await this.prove(route)
    if (proof.kind === 'distinct') return undefined
    const reason =
      proof.kind === 'unproven'
        ? `the candidate is not proven to be a different database (${proof.because})`
        : 'the candidate is a database that the application uses'
    return `sessions of database ${maskParameter('dbname', String(route.database))} are not replayed: ${reason}`
  }
}

/** The database of --to (`copied`) maps to that of --subject. Other databases keep their names. */
export function locateCopy(
  candidate: ConnectionSettings,
  copied: string,
  database = copied,
): ConnectionSettings {
  return database === copied ? candidate : { ...candidate, database }
}
