import { formatClaim } from '../claims.js'
import type { CommandResult } from '../command-result.js'
import { mapExitCodeToVerdict } from '../conclusion.js'
import { createPainter } from '../console/paint.js'
import { formatSummary } from '../console/summary-layout.js'
import { detectTerminal } from '../console/terminal.js'
import { writeOwn } from './guard.js'

/** Prints a command's summary and returns its exit code. Use stderr if stdout holds data, such as JSON. */
export function printSummary(result: CommandResult, to: 'stdout' | 'stderr' = 'stdout'): number {
  const { exitCode, claims = [] } = result
  const lines = formatSummary(
    { ...result, verdict: mapExitCodeToVerdict(exitCode), evidence: claims.map(formatClaim) },
    createPainter(detectTerminal(process[to], process.env).color),
  )
  writeOwn(process[to], `\n${lines.join('\n')}\n`, 'colours')
  return exitCode
}
