import { readFileSync } from 'node:fs'
import * as z from 'zod'
import { UsageError } from '../core/errors.js'
import { migrateEvent } from '../stored/event-log.js'
import { EVENT_TYPES, EVENT_VERSION, eventSchema, type RunEvent } from './events.js'

const versioned = z.looseObject({ v: z.number().int().positive(), type: z.string() })

/** Reads an event log, ignoring an incomplete last line and unknown event types. Throws UsageError. */
export function readEvents(file: string): readonly RunEvent[] {
  const lines = readText(file).split('\n')
  // The text after the last line feed is incomplete, or empty if the log is complete.
  lines.pop()
  return lines.flatMap((line, index) => parseLine(line, `${file} line ${index + 1}`))
}

function readText(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code ?? String(error)
    throw new UsageError(
      `the event log ${file} cannot be read (${code})`,
      'pass the folder of a run, such as reports/latest',
    )
  }
}

function parseLine(line: string, where: string): readonly RunEvent[] {
  const raw = versioned.safeParse(parseJson(line, where))
  if (!raw.success) throw buildInvalidEventError(where, z.prettifyError(raw.error))
  const { v: version, type } = raw.data
  if (version > EVENT_VERSION)
    throw new UsageError(
      `the events have version ${version}, and this goldeneye reads up to version ${EVENT_VERSION}`,
      'update goldeneye to the version that wrote the run (see "tool" in its run.json)',
    )
  if (!EVENT_TYPES.has(type)) return []
  const parsed = eventSchema.safeParse(version === 1 ? migrate(raw.data, where) : raw.data)
  if (!parsed.success) throw buildInvalidEventError(where, z.prettifyError(parsed.error))
  return [parsed.data]
}

function migrate(event: z.infer<typeof versioned>, where: string): unknown {
  try {
    return { ...migrateEvent(event), v: EVENT_VERSION }
  } catch (error) {
    if (!(error instanceof TypeError)) throw error
    throw buildInvalidEventError(where, 'a field is missing or has the wrong type')
  }
}

function parseJson(line: string, where: string): unknown {
  try {
    return JSON.parse(line)
  } catch {
    throw buildInvalidEventError(where, 'invalid JSON')
  }
}

function buildInvalidEventError(where: string, why: string): UsageError {
  return new UsageError(
    `${where} is not a valid event: ${why}`,
    'the log was changed after it was written; restore it, or run again',
  )
}
