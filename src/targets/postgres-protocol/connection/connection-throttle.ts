import { setTimeout as pause } from 'node:timers/promises'
import pLimit from 'p-limit'
import type { ConnectionSettings } from '../settings/connection-settings.js'
import { ConnectFailure } from './connect-failure.js'

/**
 * Delay before each attempt, in milliseconds. A server needs a moment to notice that a client has
 * disconnected.
 */
const WAITS_MS = [0, 50, 100, 200, 400]

/**
 * Opens connections concurrently until the endpoint rejects one, then one at a time. Some servers
 * accept no client while another is logging in.
 */
export class ConnectionThrottle {
  private readonly oneAtATime = pLimit(1)
  private readonly pending = new Set<Promise<unknown>>()
  private isSerial = false
  private begun = 0
  /** Whether the endpoint has accepted a connection before. */
  private isKnown = false

  /** Throws ConnectFailure if the endpoint accepts no more connections. */
  async open<T>(connect: () => Promise<T>): Promise<T> {
    if (this.isSerial) return this.oneAtATime(() => this.connectWithRetries(connect))
    const overlapsEarlier = this.pending.size > 0
    this.begun += 1
    const { begun } = this
    try {
      return await this.track(connect())
    } catch (error) {
      const isConcurrent = overlapsEarlier || this.begun > begun
      await Promise.allSettled(this.pending)
      if (!this.isKnown || !isRefusal(error, isConcurrent)) throw error
      this.isSerial ||= isConcurrent
      return this.oneAtATime(() => this.connectWithRetries(connect))
    }
  }

  private async connectWithRetries<T>(connect: () => Promise<T>): Promise<T> {
    for (const [at, waitMs] of WAITS_MS.entries()) {
      await pause(waitMs)
      try {
        return await connect()
      } catch (error) {
        if (at === WAITS_MS.length - 1 || !isRefusal(error, false)) throw error
      }
    }
    throw new Error('unreachable: the last attempt returns or throws')
  }

  private track<T>(connecting: Promise<T>): Promise<T> {
    const noted = connecting
      .then((made) => {
        this.isKnown = true
        return made
      })
      .finally(() => this.pending.delete(noted))
    this.pending.add(noted)
    return noted
  }
}

/**
 * While other connections are being opened, any failure may mean that the server is busy, even a
 * closed port or a custom error.
 */
function isRefusal(error: unknown, isConcurrent: boolean): boolean {
  if (!(error instanceof ConnectFailure) || error.obstacle === 'banned') return false
  return error.obstacle === 'crowded' || isConcurrent
}

const throttles = new WeakMap<ConnectionSettings, ConnectionThrottle>()

/**
 * Returns the instance shared by all users of these settings, because concurrent cases each have
 * their own node objects.
 */
export function getConnectionThrottle(settings: ConnectionSettings): ConnectionThrottle {
  return throttles.getOrInsertComputed(settings, () => new ConnectionThrottle())
}
