// Runs the compiled CLI for many command lines, one at a time. Loading it takes a second of CPU time,
// while most commands in the tests finish within milliseconds.
import { pathToFileURL } from 'node:url'

const main = pathToFileURL(process.argv[2]).href
const WATCHED = [process, process.stdout, process.stderr]
const EVENTS = ['uncaughtException', 'SIGINT', 'SIGTERM', 'error']

/** Node's exit code for a top-level await that never settles. */
const UNSETTLED = 13

// The commands also share their DuckDB processes: see src/targets/processes/idle-processes.ts.
globalThis[Symbol.for('goldeneye.idleProcesses')] = new Map()

let count = 0
let running

// The CLI ends with process.exit(), even if handles are open. Ignore that call, so that a command
// finishes only after it has closed everything.
const { exit } = process
process.exit = (...code) => (code.length > 0 ? exit(...code) : undefined)

process.on('message', ({ cwd, args, env }) => {
  for (const name of Object.keys(process.env)) delete process.env[name]
  Object.assign(process.env, env)
  process.chdir(cwd)
  process.argv = [process.argv[0], process.argv[1], ...args]
  process.exitCode = undefined
  count += 1
  running = { listeners: listeners(), isSettled: false }
  // From now on, only the command keeps this process alive.
  process.channel.unref()
  void import(`${main}?${count}`).then(() => {
    running.isSettled = true
  })
})

// A dedicated process would exit here, because the command has closed all its handles.
process.on('beforeExit', () => {
  if (running === undefined) return
  const code = running.isSettled ? (process.exitCode ?? 0) : UNSETTLED
  for (const [emitter, event, before] of running.listeners)
    for (const one of emitter.listeners(event)) if (!before.includes(one)) emitter.off(event, one)
  running = undefined
  process.exitCode = undefined
  process.channel.ref()
  process.chdir('/')
  for (const stream of [process.stdout, process.stderr]) {
    delete stream.write // Remove the CLI's output filter.
    stream.write('\0')
  }
  process.send(code)
})

function listeners() {
  return WATCHED.flatMap((emitter) =>
    EVENTS.map((event) => [emitter, event, emitter.listeners(event)]),
  )
}
