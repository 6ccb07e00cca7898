import { type ChildProcess, spawn } from 'node:child_process'
import { existsSync, mkdtempDisposableSync, readFileSync } from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { join } from 'node:path'
import { resolveCompiledProgram } from '../../core/files/package-folder.js'
import { RESULT_FILE_VARIABLE } from '../../report/terminal/summary.js'

/**
 * Runs a goldeneye command in a child process, so that the gate survives a crash, and forwards its
 * output. The conclusion is empty unless the command gives a verdict without an event log.
 */
export async function runGoldeneyeProcess(
  words: readonly string[],
  env: NodeJS.ProcessEnv,
  onOutput: (text: Buffer) => void,
): Promise<{ readonly exitCode: number; readonly conclusion: string }> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'goldeneye-gate-'))
  const file = join(folder.path, 'conclusion')
  const exitCode = await runToExit(words, { ...env, [RESULT_FILE_VARIABLE]: file }, onOutput)
  return { exitCode, conclusion: existsSync(file) ? readFileSync(file, 'utf8') : '' }
}

async function runToExit(
  words: readonly string[],
  env: NodeJS.ProcessEnv,
  onOutput: (text: Buffer) => void,
): Promise<number> {
  const child = spawn(process.execPath, [resolveCompiledProgram('src/cli/main.ts'), ...words], {
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  child.stdout.on('data', onOutput)
  const forget = forwardSignals(child)
  const exitCode = await new Promise<number>((resolve) => {
    child.on('close', (code, signal) => {
      resolve(code ?? 128 + (signal ? constants.signals[signal] : 0))
    })
  })
  forget()
  return exitCode
}

/** Forwards SIGINT and SIGTERM to the child. On a terminal, Ctrl-C already reaches it directly. */
function forwardSignals(child: ChildProcess): () => void {
  const interrupt = () => void (process.stdin.isTTY || child.kill('SIGINT'))
  const terminate = () => void child.kill('SIGTERM')
  process.on('SIGINT', interrupt).on('SIGTERM', terminate)
  return () => process.off('SIGINT', interrupt).off('SIGTERM', terminate)
}
