import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads'
import { assert } from '../../core/errors.js'
import { buildYarnPnpArguments, resolveCompiledProgram } from '../../core/files/package-folder.js'
import type { ModelAnswer, ModelChannel, ModelRequest } from '../../core/model-request.js'
import type { Outcome } from '../../core/outcome.js'

/** Longer than any timeout of the thread itself. */
const ANSWER_MS_MAX = 120_000

let channel: ModelChannel | undefined

/**
 * Asks the generators' own DuckDB, which runs in another process, so that a crash ends only that one.
 * It blocks, because fast-check draws a value synchronously.
 */
export function askModel(request: ModelRequest): Outcome | undefined {
  channel ??= startThread()
  const { port, answered } = channel
  Atomics.store(answered, 0, 0)
  port.postMessage(request)
  // A notification can arrive late, and then wakes the next request.
  while (Atomics.load(answered, 0) === 0)
    assert(
      Atomics.wait(answered, 0, 0, ANSWER_MS_MAX) !== 'timed-out',
      'the DuckDB of the generators does not answer',
    )
  const { outcome, failure }: ModelAnswer = receiveMessageOnPort(port)?.message ?? {}
  assert(failure === undefined, `the DuckDB of the generators failed: ${failure}`)
  return outcome
}

function startThread(): ModelChannel {
  const { port1, port2 } = new MessageChannel()
  const answered = new Int32Array(new SharedArrayBuffer(4))
  new Worker(resolveCompiledProgram('src/targets/duckdb/model-thread.ts'), {
    workerData: { port: port2, answered } satisfies ModelChannel,
    transferList: [port2],
    execArgv: buildYarnPnpArguments(),
  }).unref()
  return { port: port1, answered }
}
