import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import type { OnActed } from '../../mutants/mutants.js'
import { FaultyConnections } from '../../mutants/proxy/faulty-connections.js'
import type { MutantStack } from '../../mutants/stack.js'
import { CONNECT_TIMEOUT_MS } from './connection/connect.js'
import { chooseEncryption, openTransport } from './connection/transport.js'
import { type ConnectionSettings, formatAddress } from './settings/connection-settings.js'

/** Endpoints behind fault-injecting proxies. `stop` stops the proxies and leaves the servers running. */
export interface FaultyEndpoints {
  readonly endpoints: readonly ConnectionSettings[]
  readonly stop: () => Promise<void>
}

/**
 * Starts an in-process proxy that injects the mutant's faults in front of each server. `isStandby`
 * identifies standbys by index.
 */
export async function startFaultProxies(
  upstream: readonly ConnectionSettings[],
  mutant: MutantStack,
  isStandby: (at: number) => boolean = () => false,
  onActed?: OnActed,
): Promise<FaultyEndpoints> {
  const started: FaultyServer[] = []
  const stop = async () => {
    await Promise.all(started.map((server) => server.stop()))
  }
  const start = async (settings: ConnectionSettings, at: number): Promise<ConnectionSettings> => {
    const connect = (isCancel: boolean) => connectUpstream(settings, isCancel)
    const behind = { connect, isStandby: () => isStandby(at) }
    const server = await startFaultyServer(new FaultyConnections(mutant, behind, onActed))
    started.push(server)
    const others = settings.others && (await all(settings.others, at))
    const standsFor = formatAddress({ ...settings, others: [] })
    return {
      ...toLoopbackSettings(settings),
      port: server.port,
      standsFor,
      ...(others && { others }),
    }
  }
  const all = (servers: readonly ConnectionSettings[], from = 0) =>
    Promise.all(servers.map((settings, at) => start(settings, from + at)))
  try {
    return { endpoints: await all(upstream), stop }
  } catch (error) {
    await stop()
    throw error
  }
}

/** Clients reach the proxy over unencrypted loopback. The proxy handles TLS to the server. */
function toLoopbackSettings(settings: ConnectionSettings): ConnectionSettings {
  return {
    ...settings,
    host: '127.0.0.1',
    hostAddress: undefined,
    sslMode: 'disable',
    sslNegotiation: undefined,
    channelBinding: undefined,
  }
}

interface FaultyServer {
  readonly port: number
  readonly stop: () => Promise<void>
}

async function startFaultyServer(connections: FaultyConnections): Promise<FaultyServer> {
  const server = createServer((client) => connections.accept(client))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    port: (server.address() as AddressInfo).port,
    stop: () => {
      connections.end()
      return new Promise((resolve) => server.close(() => resolve()))
    },
  }
}

async function connectUpstream(settings: ConnectionSettings, isCancel: boolean): Promise<Socket> {
  const { connectTimeoutMs = CONNECT_TIMEOUT_MS } = settings
  // A cancel request must get through even after the run's deadline.
  const reached = { ...settings, over: undefined }
  // Cancel requests are unencrypted (connection/cancel.ts).
  const isPlain = isCancel && settings.sslNegotiation !== 'direct'
  return (
    await openTransport(reached, isPlain ? 'plain' : chooseEncryption(settings), connectTimeoutMs)
  ).socket
}
