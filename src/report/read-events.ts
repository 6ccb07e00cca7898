import { closeSync, openSync, readSync } from 'node:fs'
import { dirname } from 'node:path'
import { StringDecoder } from 'node:string_decoder'
import * as z from 'zod'
import { UsageError } from '../core/errors.js'
import { migrateEvent, migrateExcuse } from '../stored/event-log.js'
import { EVENT_TYPES, EVENT_VERSION, eventSchema, type RunEvent } from './events.js'
import { loadStoredCases } from './long-texts.js'

const CHUNK_BYTES = 1024 * 1024

const versioned = z.looseObject({ v: z.number().int().positive(), type: z.string() })

/** Reads an event log, ignoring an incomplete last line and unknown event types. Throws UsageError. */
export function readEvents(file: string): readonly RunEvent[] {
  return readLines(file)
    .flatMap((line, index) => parseLine(line, `${file} line ${index + 1}`))
    .map((event) => loadStoredCases(event, dirname(file)))
    .toArray()
}

/** Yields the lines that end with a line feed. A whole log may exceed the maximum length of a string. */
function* readLines(file: string): Generator<string, void> {
  let descriptor: number | undefined
  try {
    descriptor = openSync(file, 'r')
    const chunk = Buffer.allocUnsafe(CHUNK_BYTES)
    const decoder = new StringDecoder()
    let rest = ''
    for (let size = readSync(descriptor, chunk); size > 0; size = readSync(descriptor, chunk)) {
      const lines = decoder.write(chunk.subarray(0, size)).split('\n')
      lines[0] = rest + lines[0]
      rest = lines.pop() ?? ''
      yield* lines
    }
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code ?? String(error)
    throw new UsageError(
      `the event log ${file} cannot be read (${code})`,
      'pass the folder of a run, such as reports/latest',
    )
  } finally {
    if (descriptor !== undefined) closeSync(descriptor)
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
  const stored = migrateExcuse(raw.data)
  const parsed = eventSchema.safeParse(version === 1 ? migrate(stored, where) : stored)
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
