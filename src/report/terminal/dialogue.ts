import { createInterface } from 'node:readline'

/** Prompts the user and reads the replies line by line. The caller must close it. */
export class Dialogue {
  private readonly input: ReturnType<typeof createInterface>
  private readonly lines: AsyncIterator<string>

  /** Aborting `signal` has the same effect as the end of the input. */
  constructor(
    input: NodeJS.ReadableStream,
    private readonly output: { write(text: string): unknown },
    signal: AbortSignal,
  ) {
    // In terminal mode, readline would catch Ctrl-C and the process would get no SIGINT.
    this.input = createInterface({ input, terminal: false })
    this.lines = this.input[Symbol.asyncIterator]()
    signal.addEventListener('abort', () => this.close(), { once: true })
    if (signal.aborted) this.close()
  }

  say(lines: readonly string[]): void {
    for (const line of lines) this.output.write(`${line}\n`)
  }

  async ask(prompt: string): Promise<string | undefined> {
    this.output.write(prompt)
    const { done, value } = await this.lines.next()
    return done ? undefined : value
  }

  close(): void {
    this.input.close()
  }
}
