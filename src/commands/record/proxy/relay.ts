import type { Socket } from 'node:net'

export type ByteObserver = (bytes: Buffer) => void

/**
 * Forwards bytes from one socket to another, with backpressure. `look` observes them, and `pass`
 * may transform them.
 */
export function relaySocketData(
  from: Socket,
  to: Socket,
  { look, pass = (bytes) => bytes }: { look: ByteObserver; pass?: (bytes: Buffer) => Buffer },
): void {
  from.on('data', (bytes: Buffer) => {
    if (!to.write(pass(bytes))) {
      from.pause()
      to.once('drain', () => from.resume())
    }
    look(bytes)
  })
  from.on('end', () => to.end())
  from.on('error', () => undefined)
  // Flush what was already received before closing.
  from.on('close', () => to.destroySoon())
  from.resume()
}
