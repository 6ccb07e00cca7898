import { read } from 'node:fs'

/** DuckDB blocks a thread of libuv's pool per running statement; the default of 4 lets slow ones block all others. */
export const THREAD_POOL_SIZE = 64

/** The pipe to which the parent writes one byte to wake a thread in the child. */
export const WAKING_FD = 4

/**
 * Parks the threads of libuv's pool in a blocking read until they are needed, because work that
 * moves between threads is about 20% slower.
 */
export class IdleThreads {
  private count = 0

  /** Parks all threads but one. Call it only while no statement is running. */
  wait(): void {
    for (; this.count < THREAD_POOL_SIZE - 1; this.count += 1)
      read(WAKING_FD, Buffer.alloc(1), 0, 1, null, () => {
        this.count -= 1
      })
  }
}
