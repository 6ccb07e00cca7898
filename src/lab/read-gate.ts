/**
 * Lets reads run concurrently with log entries, except entries that need exclusive access, such as
 * DuckDB's CHECKPOINT.
 */
export class ReadGate {
  private readonly readers = new Set<Promise<unknown>>()
  private closed: Promise<unknown> | undefined

  async read<T>(call: () => Promise<T>): Promise<T> {
    while (this.closed) await this.closed
    const reading = call()
    this.readers.add(reading)
    return reading.finally(() => this.readers.delete(reading))
  }

  /** Runs a call while no read is active. Only one such call may run at a time. */
  async exclusively<T>(call: () => Promise<T>): Promise<T> {
    const result = Promise.allSettled(this.readers).then(call)
    this.closed = result.catch(() => undefined)
    return result.finally(() => {
      this.closed = undefined
    })
  }
}
