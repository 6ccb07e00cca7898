import { homedir } from 'node:os'

/** Debian's home for accounts without one. A shared temporary folder would let other users plant files in it. */
const NO_HOME = '/nonexistent'

/** Never throws, unlike `homedir()` for a uid that has neither HOME nor a passwd entry, as in some containers. */
export function homeDirectory(): string {
  try {
    return homedir()
  } catch {
    return NO_HOME
  }
}
