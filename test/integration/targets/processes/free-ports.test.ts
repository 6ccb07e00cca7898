import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { findFreePorts } from '../../../../src/targets/processes/free-ports.js'

test('ports are distinct, and below those that the system assigns to connections', async () => {
  // Among this many random choices, some are almost certainly equal.
  const ports = await findFreePorts(400)
  expect(new Set(ports).size).toBe(400)
  expect(Math.max(...ports)).toBeLessThan(32_768)
})

test('a server can listen on the port, which stays reserved while the server is down', async () => {
  const [port] = await findFreePorts(1)
  const server = createServer().listen(port, '127.0.0.1')
  await once(server, 'listening')
  await once(server.close(), 'close')

  const rival = createSocket('udp4')
  onTestFinished(() => void rival.close())
  await expect(once(rival.bind(port, '127.0.0.1'), 'listening')).rejects.toThrow('EADDRINUSE')
})
