import { writeWholeFile } from '../../core/files/write-file.js'
import { formatClaim } from '../claims.js'
import type { CommandResult } from '../command-result.js'
import { mapExitCodeToVerdict } from '../conclusion.js'
import { createPainter } from '../console/paint.js'
import { formatSummary } from '../console/summary-layout.js'
import { detectTerminal } from '../console/terminal.js'
import { writeOwn } from './guard.js'
import { writeOptionalOutput } from './optional-output.js'

/** A gate sets this variable to the file from which it reads a command's conclusion. */
export const RESULT_FILE_VARIABLE = 'GOLDENEYE_GATE_RESULT'

/** Prints a command's summary and returns its exit code. Use stderr if stdout holds data, such as JSON. */
export function printSummary(result: CommandResult, to: 'stdout' | 'stderr' = 'stdout'): number {
  const { exitCode, claims = [] } = result
  const lines = formatSummary(
    { ...result, verdict: mapExitCodeToVerdict(exitCode), evidence: claims.map(formatClaim) },
    createPainter(detectTerminal(process[to], process.env).color),
  )
  writeOwn(process[to], `\n${lines.join('\n')}\n`, 'colours')
  const file = process.env[RESULT_FILE_VARIABLE]
  if (file) writeOptionalOutput(file, () => writeWholeFile(file, result.conclusion, 'replace'))
  return exitCode
}
