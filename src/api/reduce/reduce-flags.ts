import type { InputOptions, RunOptions } from '../options.js'

export interface ReduceFlags extends RunOptions, InputOptions {
  readonly maxExecutions?: string
  readonly journal?: string
  readonly output?: string
}
