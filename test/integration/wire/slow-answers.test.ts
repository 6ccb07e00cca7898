import type { Socket } from 'node:net'
import { setImmediate as turn } from 'node:timers/promises'
import { expect, onTestFinished, test, vi } from 'vitest'
import {
  complete,
  dataRow,
  linesOf,
  linkTo,
  message,
  ready,
  rowDescription,
  run,
  startBackend,
} from '../../unit/wire/backend.js'

const LIMITS = { timeoutMs: 30_000, cancelGraceMs: 1000 }
const NOTHING = Buffer.alloc(0)

/**
 * Sends SQL and advances the clock by `share` of the timeout after each response chunk. Returns the
 * outcomes and the cancel count.
 */
async function answeredSlowly(text: string, pieces: readonly Buffer[], end: Buffer, share = 1) {
  let server: Socket | undefined
  const backend = await startBackend((_type, _body, socket) => {
    server = socket
    return undefined
  })
  const link = await linkTo(backend)
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const reply = run(link, { text }, LIMITS)
  while (!server) await turn()
  for (const [at, piece] of pieces.entries()) {
    // The notice shows when the client has read the chunk.
    server.write(Buffer.concat([piece, message('N', `SNOTICE\0Mpiece ${at}\0\0`)]))
    while (!link.notices.some((one) => one.includes(`piece ${at}`))) await turn()
    vi.advanceTimersByTime(LIMITS.timeoutMs * share)
  }
  server.write(Buffer.concat([end, ready()]))
  return { lines: linesOf(await reply), cancels: backend.cancels }
}

test('does not time out while rows keep arriving', async () => {
  const pieces = [Buffer.concat([rowDescription(['v']), dataRow('a')]), dataRow('b'), dataRow('c')]
  const result = await answeredSlowly('SELECT v FROM t', pieces, complete('SELECT 3'))
  expect(result).toEqual({ lines: ['SELECT [["a"],["b"],["c"]]'], cancels: 0 })
})

test('notices do not count as progress', async () => {
  const { cancels } = await answeredSlowly('CHECKPOINT', [NOTHING], complete('CHECKPOINT'))
  expect(cancels).toBe(1)
})

test('allows more time for a thousand statements in one query', async () => {
  const tags = Buffer.concat(Array.from({ length: 1000 }, () => complete('UPDATE 1')))
  const text = 'UPDATE t SET v = 1;'.repeat(1000)
  const { lines, cancels } = await answeredSlowly(text, [NOTHING, NOTHING, NOTHING], tags)
  expect([lines.length, cancels]).toEqual([1000, 0])
})

test('gives up on a stalled response after one timeout, not two', async () => {
  const pieces = [Buffer.concat([rowDescription(['v']), dataRow('a')]), NOTHING]
  const { cancels } = await answeredSlowly('SELECT v FROM t', pieces, complete('SELECT 1'), 0.56)
  expect(cancels).toBe(1)
})
