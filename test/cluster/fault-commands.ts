import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { onTestFinished } from 'vitest'
import type { LabAction } from '../../src/lab/daemon.js'
import type { Lab } from '../../src/lab/lab.js'

export const nameNodes = (hosts: readonly string[]) =>
  Object.fromEntries(hosts.map((host, at) => [`n${at + 1}`, host]))

/** Sends its arguments to the port that the first one names, and prints the response. */
const CLIENT =
  'const [, port, ...words] = process.argv; const socket = net.connect(port, "127.0.0.1"); socket.write(words.join()); socket.pipe(process.stdout)'

/**
 * Returns a function that builds the shell command for an action on a lab in this process. The
 * commands start much faster than `goldeneye lab`. Each prints the leader and the state of every node.
 */
export async function useLabCommands(lab: Lab) {
  const server = createServer((socket) =>
    socket
      .on('error', () => undefined)
      .once('data', async (request) => {
        const [action, node] = String(request).split(',') as [LabAction | 'status', string]
        try {
          if (action !== 'status') await lab[action](node)
          const states = (await lab.status()).map(({ name, state }) => `${name} ${state}\n`)
          socket.end(`${lab.leader()} leads\n${states.join('')}`)
        } catch {
          socket.resetAndDestroy()
        }
      }),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const { port } = server.address() as AddressInfo
  return (action: LabAction | 'status') =>
    `'${process.execPath}' -e '${CLIENT}' ${port} ${action}${action === 'status' ? '' : ' {node}'}`
}
