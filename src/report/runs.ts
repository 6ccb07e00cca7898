import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { EVENTS_FILE } from './event-log.js'

/** Finds all run folders at or below a folder, oldest first. */
export function findRunFolders(folder: string): readonly string[] {
  if (existsSync(join(folder, EVENTS_FILE))) return [folder]
  if (!existsSync(folder) || !statSync(folder).isDirectory()) return []
  return (
    readdirSync(folder, { withFileTypes: true })
      // This skips `latest`, which is a symlink to one of the runs.
      .filter((entry) => entry.isDirectory())
      .flatMap(({ name }) => findRunFolders(join(folder, name)))
      .sort((one, other) => (basename(one) < basename(other) ? -1 : 1))
  )
}
