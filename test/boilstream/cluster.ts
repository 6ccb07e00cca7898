import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type PgServer, startPgServer } from '../../src/lab/pgwire/server.js'
import { CERTIFIED_HOST, makeCertificate } from '../postgres/certificate.js'
import { passwordsOf } from '../unit/lab/pgwire/scram.js'
import { Door, type DoorOptions } from './door.js'
import { BoilStreamNode } from './node.js'

/** A temporary login, as the server's web page gives one. */
export const USER = 'user_8f3a'
export const PASSWORD = 'temporary-password'

const CONNECTIONS_MAX = 100

export interface BoilStreamOptions {
  readonly nodes?: number
  readonly connectionsMax?: number
  /** After how many statements the search path changes. The logins take them in turn. */
  readonly moments?: readonly number[]
}

/**
 * A server that behaves as BoilStream's documentation says, as far as that matters to goldeneye: real DuckDBs, real TLS. What
 * the documentation does not say is as in the lab. Undefined where openssl cannot make a certificate.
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
  const nodes = await Promise.all(
    Array.from({ length: count }, () => BoilStreamNode.start(connectionsMax, moments)),
  )
  const servers = await Promise.all(nodes.map(serve))
  const open = (upstream: readonly number[], takes: DoorOptions['takes']) =>
    Door.open({ upstream, cert, key, takes })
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
  readonly doors: readonly Door[]
  readonly gateway: Door
  readonly remove: () => void
}

/** The running cluster. A class because it owns servers. */
export class BoilStream {
  constructor(
    readonly nodes: readonly BoilStreamNode[],
    private readonly parts: Parts,
    /** The authority that clients may check the nodes by. */
    readonly rootCertificate: string,
  ) {}

  /** `localhost:40001,localhost:40002`: each node by its own port. */
  get hosts(): string {
    return this.parts.doors.map(({ port }) => `${CERTIFIED_HOST}:${port}`).join(',')
  }

  /** One address for all nodes, each connection to the next one, with TLS from the first byte: releases before 0.10.26. */
  get gateway(): string {
    return `${CERTIFIED_HOST}:${this.parts.gateway.port}`
  }

  /** Without the password, which is PASSWORD. */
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
