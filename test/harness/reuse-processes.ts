import type { ChildProcess } from 'node:child_process'
import { afterAll, beforeAll } from 'vitest'

// Importing this file makes the test worker reuse DuckDB processes and lab nodes, each with a new
// database. See src/targets/processes/idle-processes.ts.

const IDLE_PROCESSES = Symbol.for('goldeneye.idleProcesses')
const shared = globalThis as { [IDLE_PROCESSES]?: Map<string, ChildProcess[]> }
shared[IDLE_PROCESSES] ??= new Map()

/**
 * Starts and kills every process of the surrounding file or `describe`, as in production. Use it to
 * test crashes, cleanup and resource usage. For a command, use `start` instead of `goldeneye`.
 */
export function useFreshProcesses(): void {
  const idle = shared[IDLE_PROCESSES]
  beforeAll(() => {
    shared[IDLE_PROCESSES] = undefined
  })
  afterAll(() => {
    shared[IDLE_PROCESSES] = idle
  })
}
