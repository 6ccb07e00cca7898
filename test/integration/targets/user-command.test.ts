import { expect, test } from 'vitest'
import { runCommand } from '../../../src/targets/processes/user-command.js'

test("returns the command's output and gives it no input", async () => {
  expect(await runCommand('cat; echo n1; echo no reason >&2')).toBe('n1')
})

test.each([
  ['echo no such pod >&2; exit 1', 'the command failed: no such pod'],
  ['exit 3', 'the command failed: it exited with 3'],
  ['kill -9 $$', 'the command failed: it exited with a signal'],
])('reports why a command failed: %s', async (command, reason) => {
  await expect(runCommand(command)).rejects.toThrow(reason)
})

test('kills the command and its children on timeout', async () => {
  await expect(runCommand('sleep 1000 | cat', 10)).rejects.toThrow('took longer than 0.01 s')
})

test('does not wait for background processes', async () => {
  const pid = Number(await runCommand('sleep 1000 & echo $!'))
  expect(process.kill(pid, 'SIGKILL')).toBe(true)
})
