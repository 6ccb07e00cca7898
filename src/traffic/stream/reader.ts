import { existsSync } from 'node:fs'
import { open, rm } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import { eventAt, partCipher, partFile, type TrafficEvent, type TrafficPlace } from './format.js'

const READ_BYTES = 1 << 20
const LOOK_AGAIN_MS = 25

/**
 * Gives what the writer has written, as soon as it is there, up to an event of the kind `end`. `gone` is aborted when nobody writes any
 * more.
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
      // Whatever is in this part was written before the next one began.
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
