import { existsSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

const FOLDER =
  process.env.GOLDENEYE_TRACES ??
  fileURLToPath(new URL('../../../../shared/traces', import.meta.url))

/** Reads a recorded trace. Traces are not in the repository, so this returns undefined if they are absent. */
export function recorded(name: string): string | undefined {
  const path = `${FOLDER}/${name}`
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined
}

/** Builds the title of a test that needs traces, with a prominent note if it is skipped. */
export function titleOf(title: string, text: string | undefined): string {
  return text === undefined
    ? `${title} (SKIPPED: no traces; set GOLDENEYE_TRACES to their folder)`
    : title
}
