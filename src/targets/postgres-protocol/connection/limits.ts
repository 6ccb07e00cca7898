import type { Socket } from 'node:net'

/** The deadline for a socket's response, on the `performance.now` clock. `over` can end the wait earlier. */
export interface SocketDeadline {
  readonly untilMs: number
  readonly over?: AbortSignal
}

/** A socket did not respond in time. */
export class NoAnswer extends Error {
  override readonly name = 'NoAnswer'
}

/** How long the peer may take to close its side of a connection. */
const CLOSE_TIMEOUT_MS = 1000

/**
 * Waits for `answer` until the deadline, then throws NoAnswer. Every wait during connection setup
 * uses this, because socket events may never arrive.
 */
export async function awaitWithDeadline<T>(
  socket: Socket,
  { untilMs, over }: SocketDeadline,
  answer: Promise<T>,
): Promise<T> {
  let giveUp: () => void = () => undefined
  const late = new Promise<never>((_, reject) => {
    giveUp = () => reject(new NoAnswer('timeout expired'))
  })
  const timer = setTimeout(giveUp, untilMs - performance.now())
  over?.addEventListener('abort', giveUp, { once: true })
  if (over?.aborted) giveUp()
  try {
    return await Promise.race([answer, late])
  } catch (error) {
    socket.destroy()
    throw error
  } finally {
    clearTimeout(timer)
    over?.removeEventListener('abort', giveUp)
  }
}

/** Sends an optional last message and waits for the peer to close. Destroys the socket after the timeout. */
export async function closeSocketGracefully(
  socket: Socket,
  last?: Uint8Array,
  timeoutMs = CLOSE_TIMEOUT_MS,
): Promise<void> {
  if (socket.destroyed) return
  await new Promise<void>((resolve) => {
    const timer = setTimeout(() => socket.destroy(), timeoutMs)
    socket.on('error', () => undefined)
    socket.once('close', () => {
      clearTimeout(timer)
      resolve()
    })
    // Discard remaining data: the stream only ends once it has been consumed.
    socket.resume()
    if (last) socket.end(last)
    else socket.end()
  })
}
