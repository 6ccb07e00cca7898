import { clip } from '../../core/clip.js'
import { detectTerminal } from '../console/terminal.js'
import { writeOwn } from './guard.js'
import { printStderrLine } from './lines.js'

/** How often progress is printed if the line cannot be repainted. */
const PROGRESS_EVERY_MS = 5000

export type ProgressPrinter = (line: string, isLast: boolean) => void

/** Repaints one line on a terminal, and otherwise prints a line periodically. Prints nothing if `isQuiet`. */
export function probeProgress(isQuiet: boolean): ProgressPrinter {
  if (isQuiet) return () => undefined
  const { live, columns } = detectTerminal(process.stderr, process.env)
  let lastMs = performance.now()
  return (line, isLast) => {
    if (live) {
      writeOwn(process.stderr, `\r\u001b[2K${isLast ? '' : clip(line, columns - 1)}`, 'colours')
    } else if (performance.now() - lastMs >= PROGRESS_EVERY_MS) {
      lastMs = performance.now()
      printStderrLine(line)
    }
  }
}
