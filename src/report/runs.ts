import { closeSync, existsSync, openSync, readdirSync, readSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { EVENTS_FILE } from './event-log.js'

/** Finds all run folders at or below a folder, oldest first. */
export function findRunFolders(folder: string): readonly string[] {
  return sortRunFolders(listRunFolders(folder))
}

function listRunFolders(folder: string): readonly string[] {
  if (existsSync(join(folder, EVENTS_FILE))) return [folder]
  if (!existsSync(folder) || !statSync(folder).isDirectory()) return []
  return (
    readdirSync(folder, { withFileTypes: true })
      // This skips `latest`, which is a symlink to one of the runs.
      .filter((entry) => entry.isDirectory())
      .flatMap(({ name }) => listRunFolders(join(folder, name)))
  )
}

/** Sorts oldest first. A folder's name has only whole seconds, so its log supplies the milliseconds. */
export function sortRunFolders(folders: readonly string[]): readonly string[] {
  return folders
    .map((folder) => ({
      folder,
      key: basename(folder).replace(/(?<=T\d{6})Z/, () => `${readStartMilliseconds(folder)}Z`),
    }))
    .sort((one, other) => (one.key < other.key ? -1 : 1))
    .map(({ folder }) => folder)
}

/** The start time is among the first fields of a log. */
const HEAD_BYTES = 16_384

function readStartMilliseconds(folder: string): string {
  const head = Buffer.alloc(HEAD_BYTES)
  let descriptor: number | undefined
  try {
    descriptor = openSync(join(folder, EVENTS_FILE), 'r')
    readSync(descriptor, head)
  } catch {
    // The command that reads this log reports why it cannot.
  } finally {
    if (descriptor !== undefined) closeSync(descriptor)
  }
  return /"startedAt":"[^"]*\.(\d{3})Z"/.exec(head.toString())?.[1] ?? '000'
}
