import { STOPPING } from '../../../commands/shadow/task.js'

/** Entry point of the comparing process, which is separate from the process that forwards traffic. */
process.title = 'goldeneye'
process.env.TZ = 'UTC'

const gone = new AbortController()
const disconnected = new AbortController()
process.on('message', (message) => message === STOPPING && gone.abort())
process.on('disconnect', () => {
  gone.abort()
  disconnected.abort()
})
const signals = { gone: gone.signal, disconnected: disconnected.signal }

process.once('message', async (task) => {
  const { reportCommandError: explain } = await import('../../exit.js')
  const { endProcess } = await import('../../end-process.js')
  try {
    const { compareShadowTraffic: compare } = await import('../../../commands/shadow/compare.js')
    process.exitCode = (await compare(task as Parameters<typeof compare>[0], signals)).exitCode
  } catch (error) {
    process.exitCode = explain(error, (text) => process.stderr.write(text), 'goldeneye shadow')
  }
  if (process.connected) process.disconnect?.()
  await endProcess()
})
