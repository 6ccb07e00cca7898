import { UsageError } from '../../core/errors.js'
import { writeOrThrowUsageError } from '../../core/write-errors.js'
import { printStderrLine } from './lines.js'

/** Writes an output that the verdict does not depend on. A failure causes only a warning. */
export function writeOptionalOutput(what: string, write: () => void): void {
  try {
    writeOrThrowUsageError(what, '', write)
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    printStderrLine(`warning: ${error.message}`)
  }
}
