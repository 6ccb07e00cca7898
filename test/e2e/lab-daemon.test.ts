import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { UsageError } from '../../src/core/errors.js'
import {
  fetchLabStatus,
  sendLabAction,
  startBackgroundLab,
  stopBackgroundLab,
} from '../../src/lab/daemon.js'

let directory: string

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'goldeneye-daemon-'))
})

afterEach(async () => {
  await stopBackgroundLab(directory).catch(() => undefined)
  rmSync(directory, { recursive: true, force: true })
})

test('a lab in the background: up, status, kill, pause, down', async () => {
  await expect(fetchLabStatus(directory)).rejects.toThrow(UsageError)
  const up = await startBackgroundLab({ directory, nodes: 3, mutants: ['entry-skipped'] })
  expect(up.mutants).toEqual(['entry-skipped'])
  expect(statSync(join(directory, 'lab.json')).mode & 0o777).toBe(0o600)
  await expect(startBackgroundLab({ directory })).rejects.toThrow('a lab is already running')
  const killed = await sendLabAction('kill', up.leader ?? '', directory)
  expect(killed.leader).not.toBe(up.leader)
  expect(killed.nodes.map(({ state }) => state).sort()).toEqual(['down', 'up', 'up'])
  await expect(sendLabAction('wipe', killed.leader ?? '', directory)).rejects.toThrow('is up')
  await expect(sendLabAction('pause', up.leader ?? '', directory)).rejects.toThrow('is down')
  await sendLabAction('pause', killed.leader ?? '', directory)
  await expect(sendLabAction('wipe', killed.leader ?? '', directory)).rejects.toThrow('is paused')
  await expect(sendLabAction('stop', 'n9', directory)).rejects.toMatchObject({
    message: expect.stringContaining('there is no node n9'),
    hint: expect.stringContaining('goldeneye lab status'),
  })
  expect((await fetchLabStatus(directory)).endpoints).toEqual(up.endpoints)
  await stopBackgroundLab(directory)
  await expect(fetchLabStatus(directory)).rejects.toThrow(UsageError)
})
