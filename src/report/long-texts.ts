/** Keeps the event log small: the long texts of a finding are files in its folder, which its event names. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { UsageError } from '../core/errors.js'
import { createFileIfAbsent, writeWholeFile } from '../core/files/write-file.js'
import type { EventOf, RunEvent } from './events.js'
import { excerptDeep, hashText } from './excerpts.js'

/** A longer case is not in the log, and gets no `repro.test`. */
const CASE_LENGTH_MAX = 256 * 1024

const CASE_KEYS = ['case', 'originalCase'] as const

/** Fields that later commands parse or compare, and so need whole. */
const WHOLE_KEYS: ReadonlySet<string> = new Set([
  ...CASE_KEYS,
  'test',
  'config',
  'targetFlags',
  'workload',
  'sighting',
  'signature',
  'shows',
  'symptom',
])

type Closed = EventOf<'finding-closed'>

export function excerptEvent<T extends RunEvent>(event: T): T {
  return excerptDeep(event, WHOLE_KEYS)
}

/** Replaces the long texts of a masked event with excerpts, and stores those of a finding in its folder. */
export function storeLongTexts(event: RunEvent, runFolder: string): RunEvent {
  if (event.type !== 'finding-closed') return excerptEvent(event)
  const test = (event.test?.length ?? 0) > CASE_LENGTH_MAX ? undefined : event.test
  const short = excerptEvent({ ...event, test })
  const files = { ...event.files }
  const store = (key: keyof typeof files, text: string): void => {
    // The name has the hash, because a run may log several cases under one id.
    files[key] = `${key === 'originalCase' ? 'case' : key}-${hashText(text)}.txt`
    createFileIfAbsent(join(runFolder, 'findings', event.id, files[key]), text)
  }
  const { reference, subject } = event.mismatch
  if (short.mismatch.reference !== reference) store('expected', reference)
  if (short.mismatch.subject !== subject) store('actual', subject)
  for (const key of CASE_KEYS) if (event[key].length > CASE_LENGTH_MAX) store(key, event[key])
  return Object.keys(files).length > 0 ? { ...short, files } : short
}

/** Copies the files that an event of another run names. */
export function copyStoredTexts(event: RunEvent, fromRun: string, toRun: string): void {
  if (event.type !== 'finding-closed') return
  for (const name of Object.values(event.files ?? {})) {
    const file = join('findings', event.id, name)
    const copyOf = join(fromRun, file)
    if (existsSync(copyOf)) writeWholeFile(join(toRun, file), { copyOf }, 'replace')
  }
}

/** Replaces the cases that have a file of their own with excerpts. */
export function excerptStoredCases<T extends object>(event: T): T {
  const finding = event as Partial<Closed>
  const stored = CASE_KEYS.filter((key) => finding.files?.[key])
  return { ...event, ...Object.fromEntries(stored.map((key) => [key, excerptDeep(finding[key])])) }
}

/** Reverses `excerptStoredCases`. Throws UsageError. */
export function loadStoredCases(event: RunEvent, runFolder: string): RunEvent {
  if (event.type !== 'finding-closed') return event
  const cases = CASE_KEYS.flatMap((key) => {
    const name = event.files?.[key]
    return name ? [[key, readStoredCase(join(runFolder, 'findings', event.id, name))]] : []
  })
  return { ...event, ...Object.fromEntries(cases) }
}

function readStoredCase(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    throw new UsageError(
      `the case ${file} cannot be read (${(error as NodeJS.ErrnoException).code})`,
      'restore the whole folder of the run, including findings/',
    )
  }
}
