import { existsSync, mkdtempSync, readdirSync, rmSync, statSync, utimesSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import {
  completeStagedSuite,
  lockSuite,
  replaceSuiteFiles,
} from '../../../src/commands/check/expectations/suite/suite-lock.js'
import { SUITE_MANIFEST, SUITE_WORK_FOLDER } from '../../../src/core/case.js'
import { writeWholeFile } from '../../../src/core/files/write-file.js'

const ELSEWHERE = JSON.stringify({ pid: 1, started: null, where: 'another container' })

function createSuite() {
  const folder = mkdtempSync(join(tmpdir(), 'suite-lock-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return { folder, lock: join(folder, SUITE_WORK_FOLDER, 'lock') }
}

test.each([ELSEWHERE, ''])('a lock without a heartbeat expires: %j', async (text) => {
  const { folder, lock } = createSuite()
  writeWholeFile(lock, text, 'create')
  utimesSync(lock, 0, 0)
  const unlock = await lockSuite(folder)
  utimesSync(lock, 0, 0)
  await vi.waitUntil(() => statSync(lock).mtimeMs > 0, { timeout: 60_000 })
  unlock()
  expect(readdirSync(folder)).toEqual([])
})

test('a lock with a heartbeat holds', async () => {
  const { folder, lock } = createSuite()
  writeWholeFile(lock, ELSEWHERE, 'create')
  const locking = lockSuite(folder)
  utimesSync(lock, 1, Date.now() / 1000 + 1)
  await expect(locking).rejects.toThrow('another job is recording')
})

test('a job whose lock was taken over changes nothing', async () => {
  const { folder, lock } = createSuite()
  const unlock = await lockSuite(folder)
  writeWholeFile(lock, ELSEWHERE, 'replace')
  expect(() => replaceSuiteFiles(folder, new Map(), [])).toThrow('another job is recording')
  unlock()
  expect(existsSync(lock)).toBe(true)
})

test('completing a staged suite removes the files of removed cases', async () => {
  const { folder } = createSuite()
  const files = new Map([
    ['new.expected', ''],
    [SUITE_MANIFEST, '{}'],
  ])
  // A folder in the place of the old file stops the update just after staging.
  writeWholeFile(join(folder, 'old.expected/x'), '', 'create')
  expect(() => replaceSuiteFiles(folder, files, ['old.expected'])).toThrow()
  rmSync(join(folder, 'old.expected'), { recursive: true })
  writeWholeFile(join(folder, 'old.expected'), '', 'create')
  await completeStagedSuite(folder)
  expect(readdirSync(folder).sort()).toEqual([...files.keys()].sort())
})
