import { type ClientCall, defineProgram, readArguments } from '../../../src/building-blocks.js'
import { type Client, waitMilliseconds } from './client-routines.js'
import { newStorm } from './storm.js'

const DEFAULTS = {
  /** The phase ends when this many sessions have finished, or after `timeMs`. */
  sessions: 1,
  timeMs: 20_000,
}

/**
 * The polling interval. A busy process wakes up late each time, so a short interval would add up to
 * a large drift.
 */
const POLL_MS = 250

/** Ends a storm phase on time. It opens no connection, and must be the first client of its phase. */
export const stormClock = defineProgram({
  name: 'storm-clock',
  summary: 'Ends a storm phase when its sessions have finished or its time limit is reached.',
  connects: true,
  read: (args) => readArguments('storm-clock', args, DEFAULTS),
  start: runStormClock,
})

function* runStormClock({ sessions, timeMs }: typeof DEFAULTS, { share }: ClientCall): Client {
  const storm = share(newStorm)
  if (storm.isAway) return
  Object.assign(storm, { isOver: false, ended: 0, arrived: 0, connected: 0 })
  for (let leftMs = timeMs; leftMs > 0 && storm.ended < sessions; leftMs -= POLL_MS)
    yield* waitMilliseconds(POLL_MS)
  storm.isOver = true
  storm.isAway = storm.connected === 0
}
