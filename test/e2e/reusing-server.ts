import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { onTestFinished } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'

const FATAL = 'SFATAL\0CXX000\0Mthe default database of this connection does not exist\0\0'

/**
 * Starts a DuckDB server behind a proxy that imitates a server that reuses its DuckDB connections.
 * If a session closes while it is in one of its own databases, later logins fail. A query for `garbled` gets an invalid response,
 * and a session that sends one for `stuck` gets no more responses.
 */
export async function startReusingServer({ ignoresReset = false, failuresPerSession = 1 } = {}) {
  const { port: upstream } = await startServer()
  const counts = { usedDatabases: 0, staleConnections: 0, rejectedLogins: 0 }
  const server = createServer((client) => {
    client.on('error', () => undefined)
    if (counts.rejectedLogins < counts.staleConnections * failuresPerSession)
      return rejectLogin(client)
    const backend = connect(upstream, '127.0.0.1').on('error', () => undefined)
    let isMoved = false
    client.on('data', (bytes) => {
      if (/USE "?goldeneye_\w+_moved/.test(bytes.toString('latin1'))) {
        isMoved = true
        counts.usedDatabases += 1
      }
      if (bytes.includes('RESET search_path') && !ignoresReset) isMoved = false
      if (bytes.includes('stuck')) backend.unpipe(client)
      if (bytes.includes('garbled')) client.write('?\0\0\0\x04')
      if (bytes.toString('latin1').endsWith('X\0\0\0\x04')) release()
    })
    client.on('close', release)
    function release(): void {
      if (isMoved) counts.staleConnections += 1
      isMoved = false
    }
    client.pipe(backend).pipe(client)
  })

  function rejectLogin(client: Socket): void {
    client.on('data', (bytes) => {
      const isTlsRequest = bytes.length === 8
      if (isTlsRequest) return void client.write('N')
      counts.rejectedLogins += 1
      const header = Buffer.from([0x45, 0, 0, 0, FATAL.length + 4])
      client.end(Buffer.concat([header, Buffer.from(FATAL)]))
    })
  }

  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void server.close())
  return { url: `postgres://u@127.0.0.1:${(server.address() as AddressInfo).port}/db`, counts }
}
