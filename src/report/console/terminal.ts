import type { WriteStream } from 'node:tty'

export type Terminal = ReturnType<typeof detectTerminal>

const COLUMNS_DEFAULT = 100
const COLUMNS_MIN = 40
const COLUMNS_MAX = 160

/**
 * Detects the terminal. GOLDENEYE_FORCE_TTY=100x30 simulates one of that size; NO_COLOR and
 * FORCE_COLOR override color.
 */
export function detectTerminal(
  { isTTY = false, columns = COLUMNS_DEFAULT }: Partial<Pick<WriteStream, 'isTTY' | 'columns'>>,
  { GOLDENEYE_FORCE_TTY = '', NO_COLOR, FORCE_COLOR }: NodeJS.ProcessEnv,
) {
  const forced = /^(\d{1,4})x\d{1,4}$/.exec(GOLDENEYE_FORCE_TTY)?.[1]
  const live = isTTY || forced !== undefined
  return {
    live,
    color: !NO_COLOR && (FORCE_COLOR ? FORCE_COLOR !== '0' : live),
    columns: Math.min(COLUMNS_MAX, Math.max(COLUMNS_MIN, Number(forced ?? columns))),
  }
}
