// Runs real clients through `goldeneye record`, for record.mjs and record-introspection.mjs.
import { spawn, spawnSync } from 'node:child_process'
import { readFileSync, rmSync } from 'node:fs'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

const HERE = fileURLToPath(new URL('.', import.meta.url))
const GOLDENEYE = fileURLToPath(new URL('../../dist/src/cli/main.js', import.meta.url))

/** Runs a command in `folder` and returns its output. `$URL` and `$JDBC` point to the given server. */
export function runShell(folder, command, { href = '', username, host, pathname } = {}) {
  const JDBC = `jdbc:postgresql://${host}${pathname}?user=${username}`
  const env = { ...process.env, HERE: HERE.replace(/\/$/, ''), URL: href, JDBC, TZ: 'UTC' }
  const options = {
    cwd: resolve(folder),
    env,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  }
  const { status, stdout } = spawnSync('sh', ['-c', command], options)
  if (status !== 0) throw new Error(`${command} ended with ${status}`)
  return stdout.trim()
}

/** Calls `act` with the URL of a recording proxy in front of `url`, and returns the lines of the trace. */
export async function recordTraffic(url, trace, act) {
  rmSync(trace, { force: true })
  const words = [GOLDENEYE, 'record', '--to', url, '--listen', '127.0.0.1:0', '--output', trace]
  const recorder = spawn('node', words, { stdio: ['ignore', 'ignore', 'pipe'] })
  const ended = new Promise((done) => recorder.on('exit', done))
  const proxy = new URL(url)
  proxy.port = await new Promise((found, lost) => {
    recorder.on('exit', () => lost(new Error('the recorder has ended')))
    recorder.stderr.on('data', (bytes) => {
      const [, number] = /connect to [^ ]*:(\d+)/.exec(bytes) ?? []
      if (number) found(number)
    })
  })
  try {
    await act(proxy)
  } finally {
    recorder.kill('SIGINT')
    await ended
  }
  return readFileSync(trace, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
}
