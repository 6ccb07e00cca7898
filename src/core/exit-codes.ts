export const EXIT = {
  agree: 0,
  findings: 1,
  usage: 2,
  inconclusive: 3,
  ourBug: 4,
  interrupted: 130,
  terminated: 143,
} as const

/**
 * A command stopped and cleaned up after Ctrl-C or SIGTERM. A message was already printed when the
 * signal arrived.
 */
export class StoppedBySignal extends Error {
  constructor(readonly exitCode: number) {
    super('stopped by a signal')
  }
}
