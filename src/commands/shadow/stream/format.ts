import { createCipheriv } from 'node:crypto'
import { join } from 'node:path'

/**
 * `gap`: the session is skipped from here on. `again`: it resumes, outside a transaction. `stop`:
 * later traffic is not replayed. `tick`: all earlier traffic has been written. `end`: the last
 * event.
 */
const KINDS = ['open', 'client', 'server', 'closed', 'gap', 'again', 'end', 'stop', 'tick'] as const
export type TrafficKind = (typeof KINDS)[number]

/** An event in an application's session. */
export interface TrafficEvent {
  readonly kind: TrafficKind
  readonly session: number
  /** Microseconds since 1970. */
  readonly us: number
  /**
   * The forwarded bytes. For `open`, the startup parameters as JSON. For `again` and `closed`, the
   * number of skipped requests. For `tick`, the system's monotonic clock in nanoseconds.
   */
  readonly bytes: Buffer
}

/** The proxy adds this key to the parameters of `open`: the address of the session's server. `_pq_.` keys are never settings. */
export const SERVER_KEY = '_pq_.goldeneye_server'

/**
 * The on-disk spool for traffic. It is encrypted, because applications send passwords, and the key
 * exists only in memory.
 */
export interface TrafficSpool {
  readonly folder: string
  /** 32 bytes in hexadecimal. */
  readonly key: string
}

/** Spool files are numbered from 1. The reader deletes each one after reading it. */
export function getSpoolPartPath({ folder }: TrafficSpool, part: number): string {
  return join(folder, `part-${part}`)
}

/** Both encrypts and decrypts, because CTR mode is its own inverse. */
export function createSpoolPartCipher({ key }: TrafficSpool, part: number) {
  const counter = Buffer.alloc(16)
  counter.writeUInt32BE(part)
  return createCipheriv('aes-256-ctr', Buffer.from(key, 'hex'), counter)
}

const HEADER_BYTES = 17

export function encodeEventHeader({ kind, session, us, bytes }: TrafficEvent): Buffer {
  const header = Buffer.allocUnsafe(HEADER_BYTES)
  header.writeUInt32BE(bytes.length)
  header.writeUInt8(KINDS.indexOf(kind), 4)
  header.writeUInt32BE(session, 5)
  header.writeDoubleBE(us, 9)
  return header
}

/** Parses the event at this offset. Returns undefined if it is incomplete. */
export function parseEventAt(
  bytes: Buffer,
  at: number,
): { readonly event: TrafficEvent; readonly end: number } | undefined {
  const body = at + HEADER_BYTES
  if (body > bytes.length) return undefined
  const end = body + bytes.readUInt32BE(at)
  if (end > bytes.length) return undefined
  const event = {
    kind: KINDS[bytes.readUInt8(at + 4)] as TrafficKind,
    session: bytes.readUInt32BE(at + 5),
    us: bytes.readDoubleBE(at + 9),
    bytes: bytes.subarray(body, end),
  }
  return { event, end }
}
