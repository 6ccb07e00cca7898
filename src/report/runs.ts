import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { EVENTS_FILE } from './event-log.js'

/** The folders of all runs in a folder and in those below it, the oldest first; the folder itself where it is a run. */
export function runsIn(folder: string): readonly string[] {
  if (existsSync(join(folder, EVENTS_FILE))) return [folder]
  if (!existsSync(folder) || !statSync(folder).isDirectory()) return []
  return (
    readdirSync(folder, { withFileTypes: true })
      // Not `latest`, which is a link to one of them.
      .filter((entry) => entry.isDirectory())
      .flatMap(({ name }) => runsIn(join(folder, name)))
      .sort((one, other) => (basename(one) < basename(other) ? -1 : 1))
  )
}
