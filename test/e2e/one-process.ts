import { type ChildProcess, spawn } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { MAIN } from './built.js'

const PROGRAM = fileURLToPath(new URL('many-commands.mjs', import.meta.url))

/** Marks the end of a command's output, which never contains this character. */
const END = '\0'

export interface CommandLine {
  readonly cwd: string
  readonly args: readonly string[]
  readonly env: Readonly<Record<string, string>>
}

interface Output {
  stdout: string
  stderr: string
}

/** How a command ended: with a code, or with the signal that ended its process. */
export interface Exit extends Readonly<Output> {
  readonly code: number | null
  readonly signal: NodeJS.Signals | null
}

/**
 * Runs commands sequentially in one shared process. A command finishes only when Node would exit a
 * dedicated process, so a command that leaks a handle hangs here too.
 */
export class OneProcess {
  private process: ChildProcess | undefined
  private last: Promise<unknown> = Promise.resolve()

  constructor(private readonly main = MAIN) {}

  run(line: CommandLine): Promise<Exit> {
    const ended = this.last.then(() => this.runNext(line))
    this.last = ended
    return ended
  }

  /** Kills the process, including any command that hangs. */
  kill(): void {
    this.process?.kill('SIGKILL')
  }

  private runNext(line: CommandLine): Promise<Exit> {
    const child = this.process?.connected ? this.process : this.start()
    this.process = child
    return new Promise((resolve) => {
      const output = { stdout: '', stderr: '' }
      let code: number | undefined
      const look = () => {
        if (code === undefined || !output.stdout.endsWith(END) || !output.stderr.endsWith(END))
          return
        finish({ code, signal: null })
      }
      const finish = (how: Pick<Exit, 'code' | 'signal'>) => {
        for (const name of ['stdout', 'stderr'] as const) child[name]?.removeAllListeners('data')
        for (const event of ['message', 'close']) child.removeAllListeners(event)
        resolve({ ...how, stdout: whole(output.stdout), stderr: whole(output.stderr) })
      }
      for (const name of ['stdout', 'stderr'] as const) {
        child[name]?.on('data', (text: string) => {
          output[name] += text
          look()
        })
      }
      child.on('message', (message) => {
        code = Number(message)
        look()
      })
      child.on('close', (exitCode, signal) => {
        this.process = undefined
        finish({ code: exitCode, signal })
      })
      child.send(line)
    })
  }

  private start(): ChildProcess {
    const child = spawn(process.execPath, [PROGRAM, this.main], {
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    })
    for (const stream of [child.stdout, child.stderr]) stream?.setEncoding('utf8')
    // The test process does not wait for the child, which exits with it.
    for (const one of [child, child.channel, child.stdout, child.stderr])
      (one as { unref?: () => void } | null | undefined)?.unref?.()
    return child
  }
}

function whole(text: string): string {
  return text.endsWith(END) ? text.slice(0, -END.length) : text
}
