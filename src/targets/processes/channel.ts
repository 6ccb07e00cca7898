/** Functions that another process can call, each with one argument. */
type Calls = { readonly [name: string]: (argument: never) => unknown }

interface Message {
  /** Undefined in a response. */
  readonly call?: string
  readonly argument?: unknown
  /** Undefined for a call that expects no response. */
  readonly id?: number
  readonly answer?: unknown
}

/** A child process, or `process` itself when running as the child. */
interface OtherProcess {
  on(event: 'message', listener: (message: unknown) => void): unknown
  on(event: 'disconnect', listener: () => void): unknown
  send?(message: unknown, done: (error: Error | null) => void): unknown
}

/** Two-way remote function calls over the IPC channel between a parent and its child. */
export class Channel<Theirs extends Calls> {
  private readonly waiting = new Map<number, (answer: unknown) => void>()
  private count = 0

  constructor(
    private readonly process: OtherProcess,
    ours: Calls,
  ) {
    process.on('message', (message) => void this.receive(message as Message, ours))
    process.on('disconnect', () => {
      for (const resolve of this.waiting.values()) resolve(undefined)
    })
  }

  notify<K extends keyof Theirs & string>(call: K, argument: Parameters<Theirs[K]>[0]): void {
    this.send({ call, argument })
  }

  /** Like `notify`, but resolves once the message would survive a crash of this process. */
  deliver<K extends keyof Theirs & string>(
    call: K,
    argument: Parameters<Theirs[K]>[0],
  ): Promise<unknown> {
    return new Promise((resolve) => this.process.send?.({ call, argument }, resolve))
  }

  /** Resolves to undefined if the other process exits before responding. */
  ask<K extends keyof Theirs & string>(
    call: K,
    argument?: Parameters<Theirs[K]>[0],
  ): Promise<Awaited<ReturnType<Theirs[K]>> | undefined> {
    this.count += 1
    const id = this.count
    return new Promise((resolve) => {
      this.waiting.set(id, resolve as (answer: unknown) => void)
      this.send({ call, argument, id })
    })
  }

  private async receive({ call, argument, id, answer }: Message, ours: Calls): Promise<void> {
    if (call !== undefined) {
      const found = await ours[call]?.(argument as never)
      if (id !== undefined) this.send({ id, answer: found })
    } else if (id !== undefined) {
      this.waiting.get(id)?.(answer)
      this.waiting.delete(id)
    }
  }

  private send(message: Message): void {
    this.process.send?.(message, (error) => {
      if (error && message.id !== undefined) this.waiting.get(message.id)?.(undefined)
    })
  }
}
