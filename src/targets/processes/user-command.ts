import { type SpawnOptions, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { closeSync, fstatSync, openSync, readSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { clip } from '../../core/clip.js'

/** Starts a user's shell command in its own process group. Processes that it starts may outlive this one. */
export function startCommand(command: string, output: SpawnOptions['stdio'] = 'ignore') {
  const child = spawn(command, { shell: true, detached: true, stdio: output })
  child.unref()
  const ended = new Promise<number | undefined>((resolve) => {
    child.on('error', () => resolve(undefined))
    child.on('exit', (code) => resolve(code ?? undefined))
  })
  return { pid: child.pid, ended }
}

const COMMAND_MS_MAX = 120_000
const REASON_MAX = 500

/** Runs a command to completion and returns its output. Throws with the reason if it fails or times out. */
export async function runCommand(command: string, msMax = COMMAND_MS_MAX): Promise<string> {
  const [stdoutFile, stderrFile] = [openUnlinkedFile(), openUnlinkedFile()]
  try {
    const { pid, ended } = startCommand(command, ['ignore', stdoutFile, stderrFile])
    let isLate = false
    const timer = setTimeout(() => {
      isLate = true
      if (pid !== undefined) killProcessTree(pid)
    }, msMax)
    const code = await ended
    clearTimeout(timer)
    if (code === 0) return readCapturedOutput(stdoutFile).trim()
    if (isLate) throw new Error(`the command took longer than ${msMax / 1000} s`)
    const reason = readCapturedOutput(stderrFile).trim() || `it exited with ${code ?? 'a signal'}`
    throw new Error(`the command failed: ${clip(reason, REASON_MAX)}`)
  } finally {
    for (const file of [stdoutFile, stderrFile]) closeSync(file)
  }
}

/** Kills a command from `startCommand` and its children. Does nothing if they have already ended. */
function killProcessTree(pid: number): void {
  try {
    process.kill(-pid, 'SIGKILL')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
  }
}

/**
 * Opens an unlinked temporary file for a command's output. A pipe would kill any server that the
 * command leaves running, once nothing reads from it.
 */
function openUnlinkedFile(): number {
  const path = join(tmpdir(), `goldeneye-${randomUUID()}`)
  const file = openSync(path, 'wx+', 0o600)
  rmSync(path)
  return file
}

const BYTES_MAX = 65_536

function readCapturedOutput(file: number): string {
  const bytes = Buffer.alloc(Math.min(fstatSync(file).size, BYTES_MAX))
  return bytes.toString('utf8', 0, readSync(file, bytes, 0, bytes.length, 0))
}
