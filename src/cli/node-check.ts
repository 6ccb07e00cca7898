import { writeSync } from 'node:fs'
import { EXIT } from '../core/exit-codes.js'

/** As in package.json. */
const REQUIRED = 26

/** Exits with a usage error on a Node.js that cannot run goldeneye. Call it before any library is loaded. */
export function exitIfNodeIsTooOld(): void {
  const { node } = process.versions
  if (Number.parseInt(node, 10) >= REQUIRED) return
  writeSync(
    process.stderr.fd,
    `goldeneye: Node.js ${node} is too old to run goldeneye\n  next: install Node.js ${REQUIRED} or newer\n`,
  )
  process.exit(EXIT.usage)
}
