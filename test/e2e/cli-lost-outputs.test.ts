import { spawnSync } from 'node:child_process'
import { openSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { MAIN } from './built.js'
import { environment, newPlace } from './cli.js'

test.each([
  ['replay a.sql --subject lab:nodes=1', 0, 'warning: the job summary'],
  ['export a.sql', 3, ''],
])('with a full stdout and no job summary, %s exits %i', (command, exitCode, warning) => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a.sql'), 'SELECT 1;')
  const GITHUB_STEP_SUMMARY = join(place.folder, 'missing/summary.md')
  const { status, stderr } = spawnSync(process.execPath, [MAIN, ...command.split(' ')], {
    cwd: place.folder,
    env: environment(place, { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY }),
    stdio: ['ignore', openSync('/dev/full', 'w'), 'pipe'],
    encoding: 'utf8',
  })
  expect(stderr).toContain('warning: stdout cannot be written: the disk is full')
  expect(stderr).toContain(warning)
  expect(status).toBe(exitCode)
})
