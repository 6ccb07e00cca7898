import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { onTestFinished } from 'vitest'
import { findFreePorts } from '../../src/targets/processes/free-ports.js'

/** Undefined if PgBouncer is not installed. */
export const PGBOUNCER: string | undefined = [
  ...(process.env.PATH ?? '').split(delimiter),
  '/usr/sbin',
]
  .map((folder) => join(folder, 'pgbouncer'))
  .find((path) => existsSync(path))

/** Starts PgBouncer in front of a server on loopback and returns its port. It stops when the test ends. */
export async function startPgBouncer(
  server: { readonly port: number; readonly user: string },
  settings: string,
): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-pgbouncer-'))
  chmodSync(folder, 0o755)
  const [port] = (await findFreePorts(1)) as [number]
  const config = join(folder, 'pgbouncer.ini')
  writeFileSync(
    config,
    `[databases]
* = host=127.0.0.1 port=${server.port} user=${server.user}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = ${port}
unix_socket_dir =
auth_type = any
${settings}
`,
  )
  const account = process.getuid?.() === 0 ? ['--user', 'nobody'] : []
  const child = spawn(PGBOUNCER ?? 'pgbouncer', [...account, config], {
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  const ended = once(child, 'close')
  onTestFinished(async () => {
    child.kill('SIGKILL')
    await ended
    rmSync(folder, { recursive: true, force: true })
  })
  let log = ''
  return new Promise((resolve, reject) => {
    child.stderr.on('data', (chunk: Buffer) => {
      log = log.slice(-2000) + chunk
      if (log.includes('process up')) resolve(port)
    })
    ended.then(() => reject(new Error(`PgBouncer exited:\n${log}`)), reject)
  })
}
