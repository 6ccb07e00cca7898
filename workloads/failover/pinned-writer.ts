import {
  type ClientCall,
  defineProgram,
  readArguments,
  statement,
} from '../../src/building-blocks.js'
import {
  type Client,
  type ClientRoutine,
  isDone,
  waitMilliseconds,
} from '../attach-storm/at-once/client-routines.js'
import { newStorm } from '../attach-storm/at-once/storm.js'
import { PLAIN, removeSchema } from '../write-bursts/texts.js'

/** The state that a fault schedule shares with the pinned writer. */
export interface Pin {
  /** The node to write to. The writer is idle while this is undefined. */
  node: string | undefined
  /** The number of writes sent so far, which is also the next key. The other writers' keys are higher. */
  sent: number
}

export const newPin = (): Pin => ({ node: undefined, sent: 0 })

const WAIT_MS = 50

/** Other clients follow the leader. This one behaves like an application with an outdated address. */
export const pinnedWriter = defineProgram({
  name: 'pinned-writer',
  summary: 'Keeps writing to the node that the fault schedule names, whatever its role.',
  connects: true,
  read: (args) => readArguments('pinned-writer', args, {}),
  start: function* (_, { share }: ClientCall): Client {
    const [storm, pin] = [share(newStorm), share(newPin)]
    while (!storm.isOver) {
      const { node } = pin
      if (node !== undefined && isDone(yield { kind: 'open', node })) {
        while (!storm.isOver && pin.node === node && (yield* insertRow(pin)))
          yield* waitMilliseconds(WAIT_MS)
        yield { kind: 'close' }
      }
      yield* waitMilliseconds(WAIT_MS)
    }
  },
})

function* insertRow(pin: Pin): ClientRoutine<boolean> {
  const key = String(pin.sent)
  pin.sent += 1
  const rows = [{ key, before: null, after: '1' }]
  const write = { kind: 'changes', rows, table: removeSchema(PLAIN) } as const
  yield { kind: 'note', note: { kind: 'writes', writes: [write] } }
  return isDone(
    yield { kind: 'send', statement: statement(`INSERT INTO ${PLAIN} VALUES (${key}, 1)`) },
  )
}
