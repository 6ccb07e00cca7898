import { type ChildProcess, spawn } from 'node:child_process'
import { constants } from 'node:os'
import { findConclusion } from '../../report/console/summary-layout.js'
import { resolveCompiledProgram } from '../../targets/processes/package-folder.js'

/**
 * Runs a goldeneye command in a child process, so that the gate survives a crash, and forwards its
 * output.
 */
export async function runGoldeneyeProcess(
  words: readonly string[],
  env: NodeJS.ProcessEnv,
  onOutput: (text: Buffer) => void,
) {
  const child = spawn(process.execPath, [resolveCompiledProgram('src/cli/main.ts'), ...words], {
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  let printed = ''
  child.stdout.on('data', (text: Buffer) => {
    onOutput(text)
    printed = (printed + text).slice(-LAST_LENGTH)
  })
  const forget = forwardSignals(child)
  const exitCode = await new Promise<number>((resolve) => {
    child.on('close', (code, signal) => {
      resolve(code ?? 128 + (signal ? constants.signals[signal] : 0))
    })
  })
  forget()
  return { exitCode, conclusion: findConclusion(printed) }
}

/** Enough of the output to hold its summary. */
const LAST_LENGTH = 20_000

/** Forwards SIGINT and SIGTERM to the child. On a terminal, Ctrl-C already reaches it directly. */
function forwardSignals(child: ChildProcess): () => void {
  const interrupt = () => void (process.stdin.isTTY || child.kill('SIGINT'))
  const terminate = () => void child.kill('SIGTERM')
  process.on('SIGINT', interrupt).on('SIGTERM', terminate)
  return () => process.off('SIGINT', interrupt).off('SIGTERM', terminate)
}
