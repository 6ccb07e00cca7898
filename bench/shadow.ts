import { spawn, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'

/**
 * Measures the latency that `goldeneye shadow` adds to a statement. pgbench sends `SELECT 1` in one
 * session: directly, through goldeneye, and optionally through pgbouncer. Run it on an idle machine.
 *
 *     npm run bench -- bench/shadow.ts postgres://me@127.0.0.1:5501/app postgres://me@127.0.0.1:5502/app [port of pgbouncer]
 */
const [to = '', candidate = '', bouncer] = process.argv.slice(2)
const LISTEN = 6643
const ROUNDS = 5

const url = new URL(to)
const shadow = spawn(
  process.execPath,
  ['dist/src/cli/main.js', 'shadow', '--to', to, '--compare', candidate, '--listen', `${LISTEN}`],
  { stdio: ['ignore', 'ignore', 'pipe'] },
)
let said = ''
shadow.stderr.on('data', (text) => {
  said += String(text)
})
while (!said.includes('connect to')) await pause(100)

const ports = {
  'without anything': url.port,
  goldeneye: `${LISTEN}`,
  ...(bouncer && { pgbouncer: bouncer }),
}
const folder = mkdtempSync(join(tmpdir(), 'goldeneye-bench-'))
const script = join(folder, 'one.sql')
writeFileSync(script, 'SELECT 1;\n')

/** Returns the average latency in microseconds. */
function measureLatency(port: string): number {
  const login = ['-h', url.hostname, '-p', port, '-U', url.username, url.pathname.slice(1)]
  const { stdout } = spawnSync('pgbench', ['-n', '-T', '3', '-f', script, ...login], {
    encoding: 'utf8',
  })
  return 1000 * Number(/latency average = ([\d.]+) ms/.exec(stdout)?.[1])
}

const times = new Map<string, number[]>()
for (let round = 0; round < ROUNDS; round += 1)
  for (const [name, port] of Object.entries(ports))
    times.set(name, [...(times.get(name) ?? []), measureLatency(port)])
for (const [name, all] of times) {
  const median = all.toSorted((a, b) => a - b)[Math.floor(ROUNDS / 2)] ?? 0
  console.log(`${name}: ${median.toFixed(0)} µs for each statement, median of ${ROUNDS} rounds`)
}
shadow.kill('SIGINT')
rmSync(folder, { recursive: true })
