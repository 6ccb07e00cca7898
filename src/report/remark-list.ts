import type { TextColour } from './console/paint.js'

export interface Remarks {
  readonly title: string
  readonly lines: readonly string[]
  /**
   * The prefix that a terminal shows on each line instead of the title. If undefined, the lines
   * appear only in report files.
   */
  readonly mark?: string
  readonly tone?: TextColour
}
