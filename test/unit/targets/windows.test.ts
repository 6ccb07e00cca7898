import { afterEach, beforeEach, expect, test } from 'vitest'
import { NodeProcess } from '../../../src/lab/node-process.js'
import { openServerLog } from '../../../src/targets/server-log/server-log.js'

const { platform } = process
beforeEach(() => void Object.defineProperty(process, 'platform', { value: 'win32' }))
afterEach(() => void Object.defineProperty(process, 'platform', { value: platform }))

const USAGE_ERROR = expect.objectContaining({
  name: 'UsageError',
  message: expect.stringContaining('Windows'),
  hint: expect.stringContaining('WSL'),
})

test('following a log command is a usage error on Windows', async () => {
  await expect(openServerLog('echo ready')).rejects.toThrow(USAGE_ERROR)
})

test('pausing a lab node is a usage error on Windows', () => {
  const ignore = () => undefined
  const node = new NodeProcess('n1', {
    log: ignore,
    keep: ignore,
    ended: ignore,
    acted: ignore,
    confirm: async () => true,
  })
  expect(() => node.pause()).toThrow(USAGE_ERROR)
})
