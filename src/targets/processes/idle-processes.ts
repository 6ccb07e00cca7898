import type { ChildProcess } from 'node:child_process'

/**
 * Starting a DuckDB process costs about ten times as much as creating an instance in a running one.
 * A program that runs hundreds of commands, such as goldeneye's test suite, can therefore keep
 * processes between them: it stores an empty Map under this key of `globalThis`. Without that Map,
 * every process is killed when its target closes.
 */
const IDLE_PROCESSES: unique symbol = Symbol.for('goldeneye.idleProcesses')

/** A run with a finding on a three-node lab has about this many processes of one kind. */
const IDLE_COUNT_MAX = 8

function getIdleProcesses(): Map<string, ChildProcess[]> | undefined {
  return (globalThis as { [IDLE_PROCESSES]?: Map<string, ChildProcess[]> })[IDLE_PROCESSES]
}

export function enableIdleProcesses(): void {
  Object.assign(globalThis, { [IDLE_PROCESSES]: new Map() })
}

/** Whether `keepIdleProcess` has room for this kind. Processes of one kind must be interchangeable. */
export function canKeepIdleProcess(kind: string): boolean {
  const idle = getIdleProcesses()
  return idle !== undefined && (idle.get(kind)?.length ?? 0) < IDLE_COUNT_MAX
}

/** Takes a process away from its owner, which must have closed its DuckDB instance. It exits with this process. */
export function keepIdleProcess(kind: string, child: ChildProcess): void {
  for (const event of ['message', 'disconnect', 'exit', 'error']) child.removeAllListeners(event)
  for (const stream of child.stdio) stream?.removeAllListeners('data')
  for (const handle of listHandles(child)) handle.unref?.()
  const idle = getIdleProcesses()
  if (idle) idle.set(kind, [...(idle.get(kind) ?? []), child])
  else child.kill('SIGKILL')
}

export function takeIdleProcess(kind: string): ChildProcess | undefined {
  const child = getIdleProcesses()?.get(kind)?.pop()
  if (!child) return undefined
  if (!child.connected) return takeIdleProcess(kind)
  for (const handle of listHandles(child)) handle.ref?.()
  return child
}

/** Everything of a child that keeps this process alive. */
function listHandles(child: ChildProcess): readonly { ref?(): void; unref?(): void }[] {
  return [child, child.channel, ...child.stdio].flatMap((one): object[] => (one ? [one] : []))
}
