import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type PgServer, startPgServer } from '../../src/lab/pgwire/server.js'
import { CERTIFIED_HOST, makeCertificate } from '../postgres/certificate.js'
import { passwordsOf } from '../unit/lab/pgwire/scram.js'
import { BoilStreamNode } from './node.js'
import { RaftGroup } from './raft-group.js'
import { TlsProxy, type TlsProxyOptions } from './tls-proxy.js'

/** Temporary credentials, like those that the server's web page issues. */
const USER = 'user_8f3a'
export const PASSWORD = 'temporary-password'

const CONNECTIONS_MAX = 100

export interface BoilStreamOptions {
  readonly nodes?: number
  readonly connectionsMax?: number
  /** After how many statements the search path changes. Logins cycle through these values. */
  readonly moments?: readonly number[]
}

/**
 * Starts a stand-in that follows BoilStream's documentation wherever it matters to goldeneye, with
 * real DuckDBs and real TLS. Undocumented behavior is the same as in the lab. Returns undefined if
 * openssl cannot create a certificate.
 */
export async function startBoilStream({
  nodes: count = 2,
  connectionsMax = CONNECTIONS_MAX,
  moments,
}: BoilStreamOptions = {}): Promise<BoilStream | undefined> {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-boilstream-'))
  const certificate = makeCertificate(folder)
  const remove = () => rmSync(folder, { recursive: true, force: true })
  if (!certificate) {
    remove()
    return undefined
  }
  const [cert, key] = [certificate.certificatePath, certificate.keyPath].map((path) =>
    readFileSync(path, 'utf8'),
  ) as [string, string]
  const group = new RaftGroup()
  const nodes = await Promise.all(
    Array.from({ length: count }, () => BoilStreamNode.start(group, connectionsMax, moments)),
  )
  const servers = await Promise.all(nodes.map(serve))
  const open = (upstream: readonly number[], takes: TlsProxyOptions['takes']) =>
    TlsProxy.open({ upstream, cert, key, takes })
  const ports = servers.map(({ port }) => port)
  const doors = await Promise.all(ports.map((port) => open([port], 'both')))
  const gateway = await open(ports, 'direct')
  return new BoilStream(nodes, { servers, doors, gateway, remove }, certificate.certificatePath)
}

function serve(node: BoilStreamNode): Promise<PgServer> {
  return startPgServer({
    host: '127.0.0.1',
    port: 0,
    engine: node,
    authenticate: passwordsOf({ [USER]: PASSWORD }),
    mutations: new Set(['no-copy']),
  })
}

interface Parts {
  readonly servers: readonly PgServer[]
  readonly doors: readonly TlsProxy[]
  readonly gateway: TlsProxy
  readonly remove: () => void
}

/** The running cluster. It owns the servers, so call `close`. */
export class BoilStream {
  constructor(
    readonly nodes: readonly BoilStreamNode[],
    private readonly parts: Parts,
    /** The CA certificate with which clients can verify the nodes. */
    readonly rootCertificate: string,
  ) {}

  /** Each node's own address: `localhost:40001,localhost:40002`. */
  get hosts(): string {
    return this.parts.doors.map(({ port }) => `${CERTIFIED_HOST}:${port}`).join(',')
  }

  /** One round-robin address for all nodes that requires direct TLS, as in releases before 0.10.26. */
  get gateway(): string {
    return `${CERTIFIED_HOST}:${this.parts.gateway.port}`
  }

  /** The URL omits the password, which is PASSWORD. */
  url(database = 'memory', hosts = this.hosts): string {
    return `postgres://${USER}@${hosts}/${database}?sslmode=require`
  }

  async close(): Promise<void> {
    const { servers, doors, gateway, remove } = this.parts
    await Promise.all([...doors, gateway].map((door) => door.close()))
    await Promise.all(servers.map((server) => server.close()))
    await Promise.all(this.nodes.map((node) => node.close()))
    remove()
  }
}
