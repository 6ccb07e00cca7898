import { lookup } from 'node:dns/promises'
import { isIP } from 'node:net'
import { UsageError } from '../../../core/errors.js'
import type { PgNode } from '../pg-node.js'

/** A node always agrees with itself. Throws UsageError if two of these addresses lead to one socket. */
export async function verifyDistinctNodes(nodes: readonly PgNode[]): Promise<void> {
  if (nodes.length < 2) return
  const seen = new Map<string, PgNode>()
  for (const node of nodes)
    for (const socket of new Set(await listSockets(node))) {
      const other = seen.get(socket)
      if (other)
        throw new UsageError(
          `${other.address} and ${node.address} are the same server, so comparing them would test no replication.`,
          'List each node once, with its own address.',
        )
      seen.set(socket, node)
    }
}

async function listSockets({ settings }: PgNode): Promise<readonly string[]> {
  const { host, hostAddress = host, port, sslMode } = settings
  // A TLS gateway may serve several nodes on one socket, and tell them apart by their names.
  const mayRouteByName = sslMode !== 'disable' && isIP(host) === 0 && host !== 'localhost'
  if (host.startsWith('/') || mayRouteByName) return [`${host} ${hostAddress} ${port}`]
  // The attempt to connect reports a name that cannot be resolved.
  const found = await lookup(hostAddress, { all: true }).catch(() => [])
  return found.map(
    ({ address }) => `${address.replace(/^(?:::1|0\.0\.0\.0)$/, '127.0.0.1')} ${port}`,
  )
}
