import { spawn } from 'node:child_process'
import { findFreePorts } from '../../src/targets/processes/free-ports.js'

/** Runs in a separate process, with the DuckDB version that the extensions were built for. */
const PROGRAM = `
const { DuckDBInstance } = await import(process.env.MODULE)
const instance = await DuckDBInstance.create(':memory:', { allow_unsigned_extensions: 'true' })
const connection = await instance.connect()
for (const file of JSON.parse(process.env.FILES)) await connection.run("LOAD '" + file + "'")
await connection.run("CALL quack_serve('" + process.env.ADDRESS + "', token => '" + process.env.TOKEN + "', allow_other_hostname => true)")
console.log('ready')
// Without a reference the database would be collected after some seconds, and its server would stop.
globalThis.kept = [instance, connection]
process.stdin.resume().on('end', () => process.exit())`

/** A real DuckDB server on this machine. */
export interface RunningServer {
  readonly address: string
  readonly stop: () => Promise<void>
}

export async function startQuack(
  { files, module = '@duckdb/node-api' }: QuackProgram,
  token: string,
  host = 'localhost',
): Promise<RunningServer> {
  const [port] = await findFreePorts(1)
  const address = `quack:${host}:${port}`
  const env = { ...process.env, MODULE: module, FILES: JSON.stringify(files), ADDRESS: address }
  const server = spawn(process.execPath, ['--input-type=module', '--eval', PROGRAM], {
    env: { ...env, TOKEN: token },
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const ended = new Promise<void>((resolve) => server.once('exit', () => resolve()))
  const stop = () => {
    server.kill('SIGKILL')
    return ended
  }
  const isReady = new Promise<boolean>((resolve) => server.stdout.once('data', () => resolve(true)))
  if (await Promise.race([isReady, ended])) return { address, stop }
  throw new Error('the server has ended')
}

interface QuackProgram {
  readonly files: readonly string[]
  readonly module: string | undefined
}
