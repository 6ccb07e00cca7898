import { existsSync } from 'node:fs'
import { open, rm } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import {
  createSpoolPartCipher,
  getSpoolPartPath,
  parseEventAt,
  type TrafficEvent,
  type TrafficSpool,
} from './format.js'

const READ_BYTES = 1 << 20
const POLL_MS = 25

/**
 * Yields events as soon as they are written, up to the `end` event. `gone` is aborted when the
 * writer has gone away.
 */
export async function* readTraffic(
  spool: TrafficSpool,
  gone: AbortSignal,
): AsyncGenerator<readonly TrafficEvent[], void> {
  for (let part = 1; ; part += 1) {
    const path = getSpoolPartPath(spool, part)
    while (!existsSync(path)) {
      if (gone.aborted) return
      await pause(POLL_MS)
    }
    for await (const events of readPart(spool, part, gone)) {
      yield events
      if (events.at(-1)?.kind === 'end') return
    }
    await rm(path, { force: true })
  }
}

async function* readPart(
  spool: TrafficSpool,
  part: number,
  gone: AbortSignal,
): AsyncGenerator<readonly TrafficEvent[], void> {
  const cipher = createSpoolPartCipher(spool, part)
  await using file = await open(getSpoolPartPath(spool, part))
  const buffer = Buffer.allocUnsafe(READ_BYTES)
  let rest: Buffer = Buffer.alloc(0)
  for (;;) {
    // A part is complete once the next one exists.
    const isWhole = existsSync(getSpoolPartPath(spool, part + 1))
    const { bytesRead } = await file.read(buffer)
    if (bytesRead === 0 && (isWhole || gone.aborted)) return
    if (bytesRead === 0) {
      await pause(POLL_MS)
      continue
    }
    const bytes = Buffer.concat([rest, cipher.update(buffer.subarray(0, bytesRead))])
    const events: TrafficEvent[] = []
    let at = 0
    for (let next = parseEventAt(bytes, at); next; next = parseEventAt(bytes, at)) {
      events.push(next.event)
      at = next.end
      if (next.event.kind === 'end') break
    }
    rest = bytes.subarray(at)
    if (events.length > 0) yield events
  }
}
