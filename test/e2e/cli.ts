import { spawn } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, onTestFinished } from 'vitest'
import { MAIN } from './built.js'
import { OneProcess } from './one-process.js'

/** One test's working directory and temporary directory. */
export interface Place {
  readonly folder: string
  /** The commands' TMPDIR. Anything left in it is a leak. */
  readonly temporary: string
}

/** Creates the folders, which are removed when the test ends. */
export function newPlace(): Place {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-cli-e2e-'))
  const temporary = join(folder, 'tmp')
  mkdirSync(temporary)
  onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }))
  return { folder, temporary }
}

/** How a command ended. */
export interface Ended {
  /** As in a shell, 128 or more if a signal killed the process. */
  readonly code: number
  readonly stdout: string
  readonly stderr: string
}

/** A running command. */
export interface Running {
  readonly pid: number
  readonly ended: Promise<Ended>
  /** What it has printed so far. */
  readonly printed: () => string
  readonly kill: (signal: NodeJS.Signals) => void
}

/** The environment of a command that works on input at a stated limit. */
export const HEAP_CAP = { NODE_OPTIONS: '--max-old-space-size=2048' }

/** Starts the compiled command, like `npx --no-install goldeneye`. It is killed when the test ends. */
export function start(
  place: Place,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Running {
  const child = spawn(process.execPath, [MAIN, ...args], {
    cwd: place.folder,
    env: environment(place, env),
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const printed = { stdout: '', stderr: '' }
  child.stdout.on('data', (chunk) => {
    printed.stdout += String(chunk)
  })
  child.stderr.on('data', (chunk) => {
    printed.stderr += String(chunk)
  })
  const ended = new Promise<Ended>((resolve) => {
    child.on('close', (code, signal) => resolve({ code: exitCode(code, signal), ...printed }))
  })
  onTestFinished(async () => {
    child.kill('SIGKILL')
    await ended
  })
  return {
    pid: child.pid ?? 0,
    ended,
    printed: () => printed.stdout + printed.stderr,
    kill: (signal) => void child.kill(signal),
  }
}

export function environment(place: Place, env: Readonly<Record<string, string>>) {
  return {
    PATH: process.env.PATH ?? '',
    HOME: homedir(),
    COLUMNS: process.env.COLUMNS ?? '',
    TMPDIR: place.temporary,
    XDG_STATE_HOME: join(place.folder, 'state'),
    // No test may download the DuckLake extensions from the internet.
    GOLDENEYE_EXTENSION_REPOSITORY: join(place.folder, 'no-extensions'),
    ...env,
  }
}

function exitCode(code: number | null, signal: NodeJS.Signals | null): number {
  if (code !== null) return code
  return signal === 'SIGKILL' ? 137 : 128
}

/** One process for the commands of all test files that this worker runs. */
const commands = new OneProcess()

/** Runs a command to completion in the shared process. */
export async function goldeneye(
  place: Place,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<Ended> {
  let isOver = false
  onTestFinished(() => {
    if (!isOver) commands.kill()
  })
  const line = { cwd: place.folder, args, env: environment(place, env) }
  const { code, signal, stdout, stderr } = await commands.run(line)
  isOver = true
  return { code: exitCode(code, signal), stdout, stderr }
}

/** Asserts a usage error: one sentence and a next step on stderr, exit code 2, and no files left behind. */
export function expectUsageError(
  place: Place,
  { code, stdout, stderr }: Ended,
  expected: { readonly says: string; readonly next: string },
): void {
  // Ignore the progress lines that are printed while waiting for a slow endpoint.
  const message = stderr.replaceAll(/^(?:starting|[^\n]+ Waiting up to) [^\n]+ \.\.\.\n/gm, '')
  expect(message).toMatch(/^goldeneye: [^\n]+\n {2}next: [^\n]+\n$/)
  const [sentence = '', next = ''] = message.split('\n')
  expect(sentence).toContain(expected.says)
  expect(next).toContain(expected.next)
  expect(stdout).toBe('')
  expect(code).toBe(2)
  expect(existsSync(join(place.folder, 'reports'))).toBe(false)
  expect(readdirSync(place.temporary)).toEqual([])
}

/** Each poll may read every process on the machine, or all events of a run. */
const POLL_MS = 100

/** Polls until `look` returns a value. Fails if the command exits first or the test times out. */
export async function until<T>(running: Running, look: () => T | undefined): Promise<T> {
  let isOver = false
  void running.ended.then(() => {
    isOver = true
  })
  for (;;) {
    const found = look()
    if (found !== undefined) return found
    if (isOver) throw new Error(`the command ended before:\n${running.printed()}`)
    await pause(POLL_MS)
  }
}

/** The run's folder in reports/, or undefined if it does not exist yet. */
export function runFolder(place: Place): string | undefined {
  const reports = join(place.folder, 'reports')
  if (!existsSync(reports)) return undefined
  const runs = readdirSync(reports).filter((name) => /^\d{4}-/.test(name))
  return runs[0] && join(reports, runs[0])
}

export type Event = Readonly<Record<string, unknown>> & { readonly type: string }

/** The run's events so far, without a partially written last line. */
export function eventsOf(place: Place): readonly Event[] {
  const file = join(runFolder(place) ?? '', 'events.ndjson')
  if (!existsSync(file)) return []
  const lines = readFileSync(file, 'utf8').split('\n').slice(0, -1)
  return lines.map((line) => JSON.parse(line) as Event)
}

/** Waits until a run has finished this many cases. */
export async function untilCases(place: Place, running: Running, count: number): Promise<void> {
  const enough = () =>
    eventsOf(place).filter(({ type }) => type === 'case-finished').length >= count || undefined
  await until(running, enough)
}

/** Commands run in an empty environment, but npm may need these variables to reach its registry. */
export const NETWORK_SETTINGS = Object.fromEntries(
  Object.entries(process.env).filter(([name]) =>
    /^(?:npm_config_(?:registry|cafile|userconfig)|NODE_EXTRA_CA_CERTS|\w+_proxy)$/i.test(name),
  ),
)
