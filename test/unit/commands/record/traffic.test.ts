import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { FollowedSession } from '../../../../src/commands/shadow/stream/followed-session.js'
import type { TrafficEvent } from '../../../../src/commands/shadow/stream/format.js'
import { readTraffic } from '../../../../src/commands/shadow/stream/reader.js'
import { TrafficWriter } from '../../../../src/commands/shadow/stream/writer.js'
import { done, pack, query, ready } from './exchanges.js'

function newTraffic(bytesMax = 1 << 30) {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-traffic-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const place = { folder, key: '0f'.repeat(32) }
  const failures: unknown[] = []
  const onFailure = (error: unknown) => failures.push(error)
  return {
    place,
    failures,
    writer: new TrafficWriter({ place, bytesMax, nowUs: () => 7, onFailure }),
  }
}

async function all(
  place: ReturnType<typeof newTraffic>['place'],
): Promise<readonly TrafficEvent[]> {
  const events: TrafficEvent[] = []
  for await (const some of readTraffic(place, new AbortController().signal)) events.push(...some)
  return events
}

test('spooled events are read back in order, and are encrypted on disk', async () => {
  const { place, writer } = newTraffic()
  const session = new FollowedSession(() => writer, 3, { user: 'app' })
  session.client(Buffer.from('p: a password'))
  session.server(ready)
  session.client(query('SELECT 4711'))
  session.server(pack(done, ready))
  session.closed()
  writer.add('end', 0)
  await writer.close()
  const written = readdirSync(place.folder).map((name) => readFileSync(join(place.folder, name)))
  expect(Buffer.concat(written).includes('SELECT')).toBe(false)
  const events = await all(place)
  expect(events.map(({ kind, session: number }) => `${kind} ${number}`)).toEqual([
    ...['open 3', 'client 3', 'server 3', 'closed 3', 'end 0'],
  ])
  expect(events[1]?.bytes).toEqual(query('SELECT 4711'))
  expect(events[1]?.us).toBe(7)
})

test('if the spool is full, a session is skipped until it is idle and there is room again', async () => {
  const { place, writer } = newTraffic(1)
  const other = newTraffic()
  let present = writer
  const session = new FollowedSession(() => present, 1, {})
  session.server(ready)
  // There is no reader yet, and each spool file holds one request.
  for (let request = 0; request < 6; request += 1) {
    session.client(query('SELECT 1'))
    session.server(ready)
    await writer.written()
  }
  writer.add('end', 0)
  await writer.close()
  expect((await all(place)).map(({ kind }) => kind)).toEqual([
    ...['open', ...Array(4).fill(['client', 'server']).flat(), 'gap', 'end'],
  ])
  present = other.writer
  session.client(query('SELECT 3'))
  session.closed()
  present.add('end', 0)
  await present.close()
  expect((await all(other.place)).map(({ kind }) => kind)).toEqual([
    ...['open', 'again', 'client', 'closed', 'end'],
  ])
})
