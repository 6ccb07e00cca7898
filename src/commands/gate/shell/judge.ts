import { constants } from 'node:os'
import { EXIT } from '../../../core/exit-codes.js'
import type { ShellEvidence } from '../../../report/gate/record.js'
import { formatTestCounts } from '../../../report/gate/shell-text.js'
import { formatDuration } from '../../../report/numbers.js'
import type { ProcessResult } from './process-group.js'

export interface ShellVerdict {
  /** One of goldeneye's exit codes. */
  readonly exitCode: number
  readonly reason: string
}

const SIGNAL_EXIT_BASE = 128
const SHELL_ERRORS: Readonly<Record<number, string>> = {
  126: 'not executable',
  127: 'command not found',
}

/** A command passes only if it exits 0 and its JUnit file, if it has one, shows that tests ran and none failed. */
export function judgeShellCommand(
  result: ProcessResult,
  junit: ShellEvidence['junit'],
  timeoutMs: number,
): ShellVerdict {
  const ending = judgeProcess(result, timeoutMs)
  if (!junit || ending.exitCode >= EXIT.interrupted) return ending
  const { file, tests, problem } = junit
  const reason = `${ending.reason}; ${tests ? formatTestCounts(tests) : `${file} ${problem}`}`
  if (tests?.failed.length) return { exitCode: EXIT.findings, reason }
  const lacksEvidence = ending.exitCode === EXIT.agree && !tests?.passed.length
  return { exitCode: lacksEvidence ? EXIT.inconclusive : ending.exitCode, reason }
}

function judgeProcess(
  { exitCode, signal, stoppedBy, startError }: ProcessResult,
  timeoutMs: number,
): ShellVerdict {
  if (startError !== undefined)
    return { exitCode: EXIT.inconclusive, reason: `could not be started: ${startError}` }
  if (stoppedBy === 'timeout')
    return {
      exitCode: EXIT.inconclusive,
      reason: `timed out after ${formatDuration(timeoutMs)}`,
    }
  if (stoppedBy)
    return {
      exitCode: SIGNAL_EXIT_BASE + constants.signals[stoppedBy],
      reason: `interrupted by ${stoppedBy}`,
    }
  if (exitCode === undefined) return { exitCode: EXIT.findings, reason: `killed by ${signal}` }
  const reason = `exited with ${exitCode}`
  const shellError = SHELL_ERRORS[exitCode]
  if (shellError) return { exitCode: EXIT.usage, reason: `${reason} (${shellError})` }
  return { exitCode: exitCode === 0 ? EXIT.agree : EXIT.findings, reason }
}
