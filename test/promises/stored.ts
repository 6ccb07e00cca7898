import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, onTestFinished, vi } from 'vitest'
import { readEvents } from '../../src/report/read-events.js'

const STORED = fileURLToPath(new URL('./stored', import.meta.url))

/** The path of a stored file or folder. Tests that write use a copy. */
export function storedPath(name: string): string {
  return join(STORED, name)
}

export function storedText(name: string): string {
  return readFileSync(storedPath(name), 'utf8')
}

/**
 * Requires that every event of a stored log is read with all its fields.
 * Only the version, a second id of wrong data, and a flag of the lab that no release read are dropped.
 */
export function expectLogReadWhole(name: string): void {
  const written = storedText(name).trimEnd().split('\n')
  const dropped = ['v', 'formerId', 'isDisposable']
  const events = written.map((line) =>
    JSON.parse(line, (key, value) => (dropped.includes(key) ? undefined : value)),
  )
  expect(readEvents(storedPath(name))).toMatchObject(events)
}

/** Creates an empty folder that is deleted when the test ends, or by another hook such as `afterAll`. */
export function newFolder(atEnd: (remove: () => void) => void = onTestFinished): string {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-stored-'))
  atEnd(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }))
  return folder
}

/** A copy of a stored file or folder that is deleted when the test ends. */
export function storedCopy(name: string): string {
  const copy = join(newFolder(), name)
  cpSync(storedPath(name), copy, { recursive: true })
  return copy
}

/** What a command prints, and its exit code. */
export interface Printed {
  readonly code: number
  readonly stdout: string
  readonly stderr: string
}

/** Runs a command in this process. */
export async function printedBy(command: () => Promise<number>): Promise<Printed> {
  const printed = { stdout: '', stderr: '' }
  const spies = (['stdout', 'stderr'] as const).map((name) =>
    vi.spyOn(process[name], 'write').mockImplementation((chunk) => {
      printed[name] += String(chunk)
      return true
    }),
  )
  try {
    return { code: await command(), ...printed }
  } finally {
    for (const spy of spies) spy.mockRestore()
  }
}
