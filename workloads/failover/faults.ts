import {
  type ClientCall,
  defineProgram,
  readArguments,
  UsageError,
} from '../../src/building-blocks.js'
import type { Client } from '../attach-storm/at-once/client-routines.js'
import { newStorm } from '../attach-storm/at-once/storm.js'
import { type FaultSchedule, SCHEDULES } from './schedules.js'

const DEFAULTS = {
  schedule: 'kill-leader',
  /** The number of acknowledged writes before the first fault. */
  before: 200,
  /** The number of further writes before each later fault or repair. */
  between: 20,
}

export const faults = defineProgram({
  name: 'faults',
  summary: 'Injects node or connection faults while other clients write, then repairs them.',
  connects: true,
  read: (args) => {
    const { schedule, ...writes } = readArguments('faults', args, DEFAULTS)
    const found: FaultSchedule | undefined = Object.entries(SCHEDULES).find(
      ([name]) => name === schedule,
    )?.[1]
    if (found) return { schedule: found, writes }
    throw new UsageError(
      `the client program "faults" has no schedule "${schedule}"`,
      `the schedules are ${Object.keys(SCHEDULES).join(', ')}`,
    )
  },
  start: function* ({ schedule, writes }, { share }: ClientCall): Client {
    const storm = share(newStorm)
    storm.isHeld = true
    try {
      // This records the leader before the first fault, for the report.
      yield { kind: 'nodes' }
      yield* schedule.run(writes)
    } finally {
      Object.assign(storm, { isHeld: false, isOver: true })
    }
  },
})
