import type { SkipCount } from './skips.js'

export interface RecordSource {
  readonly path: string
  readonly head: string
  readonly skips: SkipCount
  readonly logLinePrefix?: string
}
