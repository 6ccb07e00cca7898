import { fork } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { UsageError } from '../core/errors.js'
import { resolveCompiledProgram } from '../core/files/package-folder.js'
import { LAUNCHER } from '../core/launcher.js'
import type { MutantName } from '../mutants/mutants.js'
import type { LabEndpoint, NodeReport } from './lab.js'

/** The default data folder for `lab up`, relative to the working directory. */
const LAB_DIRECTORY = join('.goldeneye', 'lab')
const DESCRIPTION = 'lab.json'
const ANSWER_TIMEOUT_MS = 60_000

/** The actions available for one node. `promote` makes it the leader. */
export const LAB_ACTIONS = [
  'kill',
  'stop',
  'restart',
  'wipe',
  'pause',
  'continue',
  'isolate',
  'reconnect',
  'upgrade',
  'promote',
] as const
export type LabAction = (typeof LAB_ACTIONS)[number]

export interface LabUpOptions {
  readonly directory?: string
  readonly nodes?: number
  readonly mutants?: readonly MutantName[]
  readonly library?: string
}

export interface LabState {
  readonly directory: string
  /** The process id of its supervisor. */
  readonly pid: number
  readonly mutants: readonly MutantName[]
  readonly endpoints: readonly LabEndpoint[]
  readonly leader: string | undefined
  readonly nodes: readonly NodeReport[]
}

/** The contents of lab.json, which says how to reach the supervisor. Only its owner can read the file. */
export interface LabFile {
  readonly pid: number
  readonly port: number
  readonly token: string
}

/** The supervisor's startup result, sent to its parent. */
export type DaemonStartResult = { readonly state: LabState } | { readonly error: string }

/**
 * Starts a lab that outlives this process. Throws UsageError if startup fails or a lab is already
 * running in the directory.
 */
export async function startBackgroundLab(options: LabUpOptions = {}): Promise<LabState> {
  const directory = resolve(options.directory ?? LAB_DIRECTORY)
  if (await isUp(directory)) {
    throw new UsageError(
      `a lab is already running in ${directory}`,
      `${LAUNCHER} lab status, or lab down first`,
    )
  }
  makeFolder(directory)
  const child = fork(resolveCompiledProgram('src/lab/daemon-main.ts'), [], {
    execArgv: [],
    detached: true,
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  })
  child.send({ ...options, directory })
  const answer = await new Promise<DaemonStartResult>((answered) => {
    child.once('message', (message) => answered(message as DaemonStartResult))
    child.once('exit', () => answered({ error: 'its supervisor exited' }))
  })
  if (child.connected) child.disconnect()
  child.unref()
  if ('state' in answer) return answer.state
  throw buildLabError(`the lab did not come up in ${directory}`, answer.error)
}

function makeFolder(directory: string): void {
  try {
    mkdirSync(directory, { recursive: true })
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new UsageError(
      `cannot create a lab in ${directory} (${code})`,
      'pass a writable folder with --directory',
    )
  }
}

/** Stops every node and the supervisor, and keeps the data. Throws UsageError if no lab is running there. */
export async function stopBackgroundLab(directory?: string): Promise<void> {
  await callSupervisor('down', '', directory)
  rmSync(labFilePath(directory), { force: true })
}

export function fetchLabStatus(directory?: string): Promise<LabState> {
  return callSupervisor('status', '', directory)
}

/** Applies an action to one node and returns the new state. Throws UsageError on failure. */
export function sendLabAction(
  action: LabAction,
  node: string,
  directory?: string,
): Promise<LabState> {
  return callSupervisor(action, node, directory)
}

function buildLabError(what: string, why: string): UsageError {
  return new UsageError(`${what}: ${why}`, `${LAUNCHER} lab status shows the nodes`)
}

export function labFilePath(directory: string | undefined): string {
  return join(resolve(directory ?? LAB_DIRECTORY), DESCRIPTION)
}

async function isUp(directory: string): Promise<boolean> {
  return fetchLabStatus(directory).then(
    () => true,
    () => false,
  )
}

/** Sends a request to the supervisor and returns the lab's new state. */
async function callSupervisor(
  request: LabAction | 'status' | 'down',
  node: string,
  directory: string | undefined,
): Promise<LabState> {
  const path = labFilePath(directory)
  const noLab = (what: string) =>
    new UsageError(
      `no lab is running (${what} is missing or does not respond)`,
      `${LAUNCHER} lab up`,
    )
  if (!existsSync(path)) throw noLab(path)
  const { pid, port, token } = JSON.parse(readFileSync(path, 'utf8')) as LabFile
  const answer = await fetch(`http://127.0.0.1:${port}/${request}/${node}`, {
    headers: { authorization: token },
    signal: AbortSignal.timeout(ANSWER_TIMEOUT_MS),
  }).catch(() => {
    throw noLab(`process ${pid}`)
  })
  if (answer.ok) return (await answer.json()) as LabState
  throw buildLabError(`lab ${request} ${node}`, await answer.text())
}
