/** The worker thread that executes a generator's statements, while the main thread waits for each answer. */

import { workerData } from 'node:worker_threads'
import type { ModelAnswer, ModelChannel, ModelRequest } from '../../core/model-request.js'
import type { Outcome } from '../../core/outcome.js'
import { enableIdleProcesses } from '../processes/idle-processes.js'
import { getEvaluator } from './evaluate.js'
import { type RunStep, withPrivateDatabase } from './private-database.js'

const { port, answered } = workerData as ModelChannel
let current: { readonly run: RunStep; readonly close: () => Promise<void> } | undefined

enableIdleProcesses()
port.on('message', async (request: ModelRequest) => {
  const answer: ModelAnswer = await execute(request).then(
    (outcome) => ({ outcome }),
    (error: Error) => ({ failure: error.message }),
  )
  port.postMessage(answer)
  Atomics.store(answered, 0, 1)
  Atomics.notify(answered, 0)
})

async function execute(request: ModelRequest): Promise<Outcome | undefined> {
  if (request.op === 'evaluate') return getEvaluator(request.library)(request.sql)
  if (request.op === 'step') return current?.run(request.step)
  await current?.close()
  current = undefined
  if (request.op === 'open') current = await open(request.library)
  return undefined
}

function open(library: string | undefined): Promise<typeof current> {
  return new Promise((resolve, reject) => {
    const ended = Promise.withResolvers<void>()
    const close = (): Promise<void> => {
      ended.resolve()
      return lent
    }
    const lend = (run: RunStep): Promise<void> => {
      resolve({ run, close })
      return ended.promise
    }
    const lent = withPrivateDatabase('guarded', lend, library)
    lent.catch(reject)
  })
}
