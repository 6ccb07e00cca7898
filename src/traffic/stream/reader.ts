import { existsSync } from 'node:fs'
import { open, rm } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import { eventAt, partCipher, partFile, type TrafficEvent, type TrafficPlace } from './format.js'

const READ_BYTES = 1 << 20
const LOOK_AGAIN_MS = 25

/**
 * Yields events as soon as they are written, up to the `end` event. `gone` is aborted when the
 * writer has gone away.
 */
export async function* readTraffic(
  place: TrafficPlace,
  gone: AbortSignal,
): AsyncGenerator<readonly TrafficEvent[], void> {
  for (let part = 1; ; part += 1) {
    const path = partFile(place, part)
    while (!existsSync(path)) {
      if (gone.aborted) return
      await pause(LOOK_AGAIN_MS)
    }
    for await (const events of readPart(place, part, gone)) {
      yield events
      if (events.at(-1)?.kind === 'end') return
    }
    await rm(path, { force: true })
  }
}

async function* readPart(
  place: TrafficPlace,
  part: number,
  gone: AbortSignal,
): AsyncGenerator<readonly TrafficEvent[], void> {
  const cipher = partCipher(place, part)
  const file = await open(partFile(place, part))
  try {
    const buffer = Buffer.allocUnsafe(READ_BYTES)
    let rest: Buffer = Buffer.alloc(0)
    for (;;) {
      // A part is complete once the next one exists.
      const isWhole = existsSync(partFile(place, part + 1))
      const { bytesRead } = await file.read(buffer)
      if (bytesRead === 0 && (isWhole || gone.aborted)) return
      if (bytesRead === 0) {
        await pause(LOOK_AGAIN_MS)
        continue
      }
      const bytes = Buffer.concat([rest, cipher.update(buffer.subarray(0, bytesRead))])
      const events: TrafficEvent[] = []
      let at = 0
      for (let next = eventAt(bytes, at); next; next = eventAt(bytes, at)) {
        events.push(next.event)
        at = next.end
        if (next.event.kind === 'end') break
      }
      rest = bytes.subarray(at)
      if (events.length > 0) yield events
    }
  } finally {
    await file.close()
  }
}
