import { type ClientCall, defineProgram, readArguments } from '../../../src/building-blocks.js'
import { type Client, waitMilliseconds } from './client-routines.js'
import { newStorm } from './storm.js'

const DEFAULTS = {
  /** The phase ends when this many sessions have finished, or after `timeMs`. */
  sessions: 1,
  timeMs: 20_000,
}

/**
 * The polling interval grows with the time waited. A busy process wakes up late each time, so a
 * short interval would add up to a large drift. A long one would delay the end of a short phase.
 */
const POLL_MS_MIN = 20
const POLL_MS_MAX = 250
const POLL_GROWTH = 0.2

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
  for (let waitedMs = 0; waitedMs < timeMs && storm.ended < sessions;) {
    const pollMs = Math.min(POLL_MS_MIN + Math.floor(POLL_GROWTH * waitedMs), POLL_MS_MAX)
    yield* waitMilliseconds(pollMs)
    waitedMs += pollMs
  }
  storm.isOver = true
  storm.isAway = storm.connected === 0
}
