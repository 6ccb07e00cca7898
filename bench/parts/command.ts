import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { resolveCompiledProgram } from '../../src/core/files/package-folder.js'
import { findRunFolders } from '../../src/report/runs.js'

const OUTPUT_CHARACTERS_MAX = 8000

/** A goldeneye command in its own process, as a user would start it. */
export interface RunningCommand {
  readonly pid: number
  /** Resolves to the exit code, or to null if a signal ended the process. */
  readonly exited: Promise<number | null>
  /** Resolves to the first group of `pattern` once stderr matches it. Rejects if the command ends first. */
  readonly waitForOutput: (pattern: RegExp) => Promise<string>
  /** Acts like Ctrl-C. */
  readonly interrupt: () => void
  /** Returns the folder with the event log. Throws with the command's output if there is none. */
  readonly findRunFolder: () => string
}

/** Starts a command that works and reports in `folder`. It is stopped if this process exits first. */
export function startCommand(
  words: readonly string[],
  folder: string,
  program = resolveCompiledProgram('src/cli/main.ts'),
): RunningCommand {
  const child = spawn(process.execPath, [program, ...words, '--out', folder], {
    cwd: folder,
    // Variables such as GOLDENEYE_SUBJECT would change what is measured.
    env: omitVariables(/^(?:GOLDENEYE_|PG)/),
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  let output = ''
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      output = (output + text).slice(-OUTPUT_CHARACTERS_MAX)
    })
  const stop = () => child.kill()
  process.once('exit', stop)
  const exited = once(child, 'exit')
    .then(([code]) => code as number | null)
    .finally(() => process.off('exit', stop))
  const fail = (why: string): never => {
    throw new Error(`goldeneye ${words[0]} ${why}:\n${output}`)
  }
  return {
    pid: child.pid ?? 0,
    exited,
    waitForOutput: (pattern) =>
      new Promise((resolve, reject) => {
        child.stderr.on('data', () => {
          const found = pattern.exec(output)?.[1]
          if (found !== undefined) resolve(found)
        })
        exited.then((code) => fail(`exited with code ${code}`)).catch(reject)
      }),
    interrupt: () => child.kill('SIGINT'),
    findRunFolder: () => findRunFolders(folder)[0] ?? fail('wrote no event log'),
  }
}

/** Returns this process's environment without the variables whose names match. */
export function omitVariables(names: RegExp): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !names.test(name)))
}

/** Turns Ctrl-C and SIGTERM into a normal exit, whose listeners stop commands and remove folders. */
export function exitOnSignals(): void {
  process.once('SIGINT', () => process.exit(130))
  process.once('SIGTERM', () => process.exit(143))
}
