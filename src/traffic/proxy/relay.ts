import type { Socket } from 'node:net'

export type Onlooker = (bytes: Buffer) => void

/** Sends on what one socket receives to another, at the speed of the slower one. `pass`: what is sent instead. */
export function relay(
  from: Socket,
  to: Socket,
  { look, pass = (bytes) => bytes }: { look: Onlooker; pass?: (bytes: Buffer) => Buffer },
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
  // What was received before is still sent.
  from.on('close', () => to.destroySoon())
  from.resume()
}
