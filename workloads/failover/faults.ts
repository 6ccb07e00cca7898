import {
  type ClientCall,
  DAMAGES,
  defineProgram,
  readArguments,
  UsageError,
} from '../../src/building-blocks.js'
import type { Client } from '../attach-storm/at-once/client-routines.js'
import { newStorm } from '../attach-storm/at-once/storm.js'
import { newPin } from './pinned-writer.js'
import type { FaultSchedule } from './routines.js'
import { SCHEDULES } from './schedules.js'

const DEFAULTS = {
  schedule: 'kill-leader',
  /** The number of acknowledged writes before the first fault. */
  before: 200,
  /** The number of further writes before each later fault or repair. */
  between: 20,
  /** What `corrupt` does to the node's files. */
  damage: 'corrupt-log',
}

export const faults = defineProgram({
  name: 'faults',
  summary: 'Injects node or connection faults while other clients write, then repairs them.',
  connects: true,
  read: (args) => {
    const { schedule, damage: name, ...writes } = readArguments('faults', args, DEFAULTS)
    const damage = DAMAGES.find((one) => one === name)
    if (!damage)
      throw new UsageError(
        `the client program "faults" has no damage "${name}"`,
        `the damages are ${DAMAGES.join(', ')}`,
      )
    const found: FaultSchedule | undefined = Object.entries(SCHEDULES).find(
      ([name]) => name === schedule,
    )?.[1]
    if (found) return { schedule: found, writes, damage }
    throw new UsageError(
      `the client program "faults" has no schedule "${schedule}"`,
      `the schedules are ${Object.keys(SCHEDULES).join(', ')}`,
    )
  },
  start: function* ({ schedule, writes, damage }, { share }: ClientCall): Client {
    const storm = share(newStorm)
    storm.isHeld = true
    try {
      // This records the leader before the first fault, for the report.
      yield { kind: 'nodes' }
      yield* schedule.run({ ...writes, damage, pin: share(newPin) })
    } finally {
      Object.assign(storm, { isHeld: false, isOver: true })
    }
  },
})
