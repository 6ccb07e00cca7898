/** A count with commas between thousands: `31,402`. */
export function formatCount(count: number): string {
  return String(Math.round(count)).replace(/\B(?=(\d{3})+$)/g, ',')
}

/** Example: `1 case`, `2 cases`. */
export function pluralize(count: number, noun: string, many = `${noun}s`): string {
  return `${formatCount(count)} ${count === 1 ? noun : many}`
}

/** Example: `83%`. Shows 0 or 100 only if that is exact, and `–` if the whole is 0. */
export function formatPercent(part: number, whole: number): string {
  if (whole === 0) return '–'
  if (part === 0 || part === whole) return part === 0 ? '0%' : '100%'
  return `${Math.min(99, Math.max(1, Math.round((100 * part) / whole)))}%`
}

/** Examples: `450 ms`, `3.2 s`, `38 s`, `8m12s`, `1h02m`. */
export function formatDuration(ms: number): string {
  if (ms < 1000) return `${Math.round(ms)} ms`
  if (ms < 9950) return `${(ms / 1000).toFixed(1)} s`
  const seconds = Math.round(ms / 1000)
  if (seconds < 60) return `${seconds} s`
  const minutes = Math.floor(seconds / 60)
  if (minutes < 60) return `${minutes}m${padToTwoDigits(seconds % 60)}s`
  return `${Math.floor(minutes / 60)}h${padToTwoDigits(minutes % 60)}m`
}

/** A rate per second such as `2.6/s` or `71/s`; `–` before any time has passed. */
export function formatRate(count: number, ms: number): string {
  if (ms <= 0) return '–'
  const rate = (count * 1000) / ms
  return `${rate < 10 ? rate.toFixed(1) : formatCount(rate)}/s`
}

function padToTwoDigits(number: number): string {
  return String(number).padStart(2, '0')
}

/** Rounds to one decimal. That is enough for milliseconds and pixels, and keeps logs and pages small. */
export function roundToTenths(value: number): number {
  return Math.round(value * 10) / 10
}
