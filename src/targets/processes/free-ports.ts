import { randomInt } from 'node:crypto'
import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { createServer } from 'node:net'

const HOST = '127.0.0.1'
/** By default, Linux, macOS and Windows assign only higher ports to connections and to `listen(0)`. */
const PORTS = { start: 20_000, end: 30_000 }
const ATTEMPTS_MAX = 1_000
/** The oldest reservations are released, so that a process that starts many servers keeps few sockets. */
const RESERVATIONS_MAX = 64

const reservations: Socket[] = []

/**
 * Finds distinct free TCP ports on 127.0.0.1. A port must stay free while its server starts or is
 * down, so this process holds the UDP port with the same number, and other goldeneye processes skip it.
 */
export async function findFreePorts(count: number): Promise<readonly number[]> {
  const sockets = await Promise.all(Array.from({ length: count }, () => reserveAnyPort()))
  const ports = sockets.map((socket) => socket.address().port)
  reservations.unshift(...sockets)
  for (const socket of reservations.splice(RESERVATIONS_MAX)) socket.close()
  return ports
}

async function reserveAnyPort(): Promise<Socket> {
  for (let attempt = 1; ; attempt += 1) {
    const port = randomInt(PORTS.start, PORTS.end)
    const socket = createSocket('udp4').unref()
    try {
      await once(socket.bind(port, HOST), 'listening')
      const server = createServer().listen(port, HOST)
      await once(server, 'listening')
      await once(server.close(), 'close')
      return socket
    } catch (error) {
      socket.close()
      if (attempt === ATTEMPTS_MAX) throw error
    }
  }
}
