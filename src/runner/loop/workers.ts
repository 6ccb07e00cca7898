import type { Sides } from '../../execute/both-sides/trial-settings.js'

/** Decides how many cases run concurrently, and provides the sides for each. */
export interface Workers {
  readonly count: number
  /** Whether goldeneye chooses the count. The user may then not have made room for the connections. */
  readonly isAutomatic: boolean
  /** Whether the measured work should end, so that the count can change. */
  readonly isDueToChange: boolean
  /** Returns one pair of sides per worker. */
  openLanes(): Promise<readonly Sides[]>
  /** Runs cases that may share the targets, and learns from the load whether more workers would help. */
  measure(work: () => Promise<void>): Promise<void>
  /** Reports that such a case did not pass. */
  backOff(): void
}

/** A number of workers that the user or the command has set. */
export function createFixedWorkers(
  count: number,
  open: (count: number) => Promise<readonly Sides[]>,
): Workers {
  return {
    count,
    isAutomatic: false,
    isDueToChange: false,
    openLanes: () => open(count),
    measure: (work) => work(),
    backOff: () => undefined,
  }
}
