import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { FrameReader } from '../../src/wire/client/frame-reader.js'

export interface Delays {
  readonly roundTripMs: number
  /** Added to each response that ends a transaction with a write. */
  readonly commitMs: number
}

/** Forwards a loopback port without TLS, and returns the new port. The proxy does not keep the process alive. */
export async function startDelayingProxy(
  port: number,
  { roundTripMs, commitMs }: Delays,
): Promise<number> {
  const proxy = createServer((client) => {
    const server = connect(port, '127.0.0.1')
    const countCommits = createCommitCounter()
    forward(client, server, () => roundTripMs / 2)
    forward(server, client, (data) => roundTripMs / 2 + commitMs * countCommits(data))
  })
  await once(proxy.listen(0, '127.0.0.1').unref(), 'listening')
  return (proxy.address() as AddressInfo).port
}

/** A short delay does not overtake a longer one. */
function forward(from: Socket, to: Socket, getDelayMs: (data: Buffer) => number): void {
  let sent: Promise<unknown> = Promise.resolve()
  const after = (delayMs: number, act: () => void): void => {
    sent = Promise.all([sent, sleep(delayMs)]).then(act)
  }
  from.setNoDelay()
  from.on('data', (data: Buffer) => after(getDelayMs(data), () => to.write(data)))
  from.on('close', () => after(0, () => to.end()))
  from.on('error', () => to.destroy())
}

const NOT_WRITING = /^(?:SELECT|SET|RESET|SHOW|BEGIN|START|COMMIT|EXPLAIN|USE)/

function createCommitCounter(): (data: Buffer) => number {
  const reader = new FrameReader()
  let hasWritten = false
  return (data) => {
    let commits = 0
    reader.push(data)
    for (let frame = reader.next(); frame; frame = reader.next()) {
      const type = String.fromCharCode(frame.type)
      const text =
        type === 'C' || type === 'Z' ? frame.buffer.toString('latin1', frame.body, frame.end) : ''
      if (type === 'C')
        hasWritten = !text.startsWith('ROLLBACK') && (hasWritten || !NOT_WRITING.test(text))
      if (type !== 'Z' || text !== 'I') continue
      commits += Number(hasWritten)
      hasWritten = false
    }
    return commits
  }
}
