import type { InputOptions, RunOptions } from '../shared/options.js'

export interface ReduceFlags extends RunOptions, InputOptions {
  readonly maxExecutions?: string
  readonly journal?: string
  readonly output?: string
}
