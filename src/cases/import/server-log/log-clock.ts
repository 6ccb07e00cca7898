const MINUTE_MS = 60_000
const HALF_HOUR_MS = 30 * MINUTE_MS

/** Offsets from UTC in minutes, by the abbreviations that PostgreSQL writes. */
const OFFSET_MINUTES: Readonly<Record<string, number>> = {
  UTC: 0,
  GMT: 0,
  Z: 0,
  WET: 0,
  WEST: 60,
  BST: 60,
  CET: 60,
  CEST: 120,
  MET: 60,
  MEST: 120,
  EET: 120,
  EEST: 180,
  MSK: 180,
  IDT: 180,
  EST: -300,
  EDT: -240,
  CST: -360,
  CDT: -300,
  MST: -420,
  MDT: -360,
  PST: -480,
  PDT: -420,
  AKST: -540,
  AKDT: -480,
  HST: -600,
  HDT: -540,
  NST: -210,
  NDT: -150,
  AST: -240,
  ADT: -180,
  JST: 540,
  KST: 540,
  HKT: 480,
  SGT: 480,
  AWST: 480,
  ACST: 570,
  ACDT: 630,
  AEST: 600,
  AEDT: 660,
  NZST: 720,
  NZDT: 780,
}

/** A larger backward jump is not treated as a daylight saving change. */
const CLOCK_CHANGE_MS_MAX = 3 * 60 * MINUTE_MS
/** Entries of different sessions may be out of order by up to this much. */
const DISORDER_MS_MAX = 5 * MINUTE_MS

const TIME =
  /^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)(?:[.,](\d+)(?!\d))? ?(?:([+-]\d\d)(?::?(\d\d))?|(\S*))$/

/** Parses log timestamps. For an unknown time zone, it infers clock changes from the order of the entries. */
export class LogClock {
  /** The inferred offset to add to the timestamps of each zone name. */
  private readonly corrections = new Map<string, number>()
  private lastMs: number | undefined

  /**
   * Converts `2026-11-22 19:25:01.123 CET` to milliseconds since 1970. Returns undefined if it is
   * not a timestamp.
   */
  read(text: string): number | undefined {
    if (/^\d{9,11}\.\d{3}$/.test(text)) return Math.round(Number(text) * 1000)
    const [, date, time, fraction = '0', hours, minutes = '00', zone = ''] = TIME.exec(text) ?? []
    const localMs = Date.parse(`${date}T${time}.${fraction.slice(0, 3).padEnd(3, '0')}Z`)
    if (date === undefined || Number.isNaN(localMs)) return undefined
    const timeMs =
      hours === undefined
        ? this.inZone(localMs, zone.toUpperCase())
        : localMs - parseUtcOffsetMs(hours, minutes)
    this.lastMs = timeMs
    return timeMs
  }

  private inZone(localMs: number, zone: string): number {
    const plainMs = localMs - (OFFSET_MINUTES[zone] ?? 0) * MINUTE_MS
    const timeMs = plainMs + (this.corrections.get(zone) ?? 0)
    const backMs = (this.lastMs ?? timeMs) - timeMs
    if (zone === 'UTC' || backMs <= DISORDER_MS_MAX || backMs > CLOCK_CHANGE_MS_MAX) return timeMs
    const setBackMs = Math.ceil(backMs / HALF_HOUR_MS) * HALF_HOUR_MS
    this.corrections.set(zone, (this.corrections.get(zone) ?? 0) + setBackMs)
    return timeMs + setBackMs
  }
}

function parseUtcOffsetMs(hours: string, minutes: string): number {
  const sign = hours.startsWith('-') ? -1 : 1
  return (Number(hours) * 60 + sign * Number(minutes)) * MINUTE_MS
}
