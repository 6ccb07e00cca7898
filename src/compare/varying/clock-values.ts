const MINUTE_MS = 60_000
const HOUR_MS = 60 * MINUTE_MS
const DAY_MS = 24 * HOUR_MS

/** How far a correct server's value may be from the reference's, by what the value says about its time. */
const TOLERANCE_MS = {
  /** The clocks of two machines differ by minutes. */
  instant: HOUR_MS,
  /** A server that has not confirmed UTC may be in any time zone. */
  local: 23 * HOUR_MS,
  /** If a value was truncated, those few minutes or hours can move it by a whole unit. */
  day: 2 * DAY_MS,
  year: 367 * DAY_MS,
} as const

/** A value that may come from a clock. */
export interface ClockValue {
  /** Values of different forms cannot be compared. */
  readonly form: 'timestamp' | 'time of day' | 'epoch'
  readonly ms: number
  readonly toleranceMs: number
}

const TIME = String.raw`(\d\d:\d\d:\d\d(?:\.\d+)?) ?(Z|[+-]\d\d(?::?\d\d){0,2})?`
const TIMESTAMP = new RegExp(String.raw`^(\d{4}-\d\d-\d\d)(?:[ T]${TIME})?$`)
const TIME_OF_DAY = new RegExp(`^${TIME}$`)
/** The seconds, milliseconds, microseconds or nanoseconds since 1970 of a time from 2017 to 2064. */
const EPOCH = /^((?:1[5-9]|2\d)\d{8})(?:\d{3}){0,3}(?:\.\d+)?$/

/** Reads a value of any type from its text. A number counts only with `hasEpochs`. */
export function parseClockValue(
  cell: string,
  hasEpochs: boolean,
  isUtc = false,
): ClockValue | undefined {
  // A time that has the wrong type is still a time. The comparison of types reports that.
  const text = cell.replace(/^not [A-Z_ ]+: /, '')
  const unzoned = isUtc ? 'instant' : 'local'
  const [, timeOfDay, offset] = TIME_OF_DAY.exec(text) ?? []
  if (timeOfDay) {
    const ms = (Date.parse(`1970-01-02T${timeOfDay}Z`) - parseOffsetMs(offset)) % DAY_MS
    return { form: 'time of day', ms: ms || 0, toleranceMs: TOLERANCE_MS[unzoned] }
  }
  const seconds = hasEpochs ? EPOCH.exec(text)?.[1] : undefined
  if (seconds) return buildValue('epoch', Number(seconds) * 1_000, unzoned)
  const [, date, time = '00:00:00', zone] = TIMESTAMP.exec(text) ?? []
  const localMs = Date.parse(`${date}T${time}Z`)
  if (Number.isNaN(localMs)) return undefined
  return buildValue('timestamp', localMs - parseOffsetMs(zone), zone ? 'instant' : unzoned)
}

function buildValue(form: ClockValue['form'], ms: number, kind: 'instant' | 'local'): ClockValue {
  const isFirstOfMonth = ms % DAY_MS === 0 && new Date(ms).getUTCDate() === 1
  const truncated = ms % HOUR_MS === 0 ? (isFirstOfMonth ? 'year' : 'day') : undefined
  return { form, ms, toleranceMs: TOLERANCE_MS[truncated ?? kind] }
}

function parseOffsetMs(zone = ''): number {
  const [hours = 0, minutes = 0] = zone.match(/\d\d/g)?.map(Number) ?? []
  return (zone.startsWith('-') ? -1 : 1) * (hours * HOUR_MS + minutes * MINUTE_MS)
}

/** `elapsedMs` is how much later one side may have read its clock. */
export function isNearClock(expected: ClockValue, actual: ClockValue, elapsedMs: number): boolean {
  const apartMs = Math.abs(expected.ms - actual.ms)
  const shortestMs = expected.form === 'time of day' ? Math.min(apartMs, DAY_MS - apartMs) : apartMs
  return expected.form === actual.form && shortestMs <= expected.toleranceMs + elapsedMs
}
