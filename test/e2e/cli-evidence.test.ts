import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { expectUsageError, goldeneye, newPlace } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

test('an empty --subject is a usage error', async () => {
  const place = newPlace()
  expectUsageError(place, await goldeneye(place, ['run', '--subject', ' ']), {
    says: '--subject is empty',
    next: 'secret',
  })
})

test('a gate whose commands test nothing exits 3', async () => {
  const place = newPlace()
  const gates = { all: ['run query --cases 1 --dry-run'] }
  writeFixedWorkloads(place, { query: 'SELECT 1;' }, { gates })
  const { code, stdout } = await goldeneye(place, ['gate', '--subject', 'duckdb'])
  expect([code, stdout]).toEqual([3, expect.stringContaining('0 of 1 command')])
})

test('--last-failed does not turn an inconclusive run into a success', async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a.sql'), 'SELECT * FROM missing;\n')
  expect((await goldeneye(place, ['replay', 'a.sql', '--subject', 'duckdb'])).code).toBe(3)
  expect((await goldeneye(place, ['run', '--last-failed'])).code).toBe(3)
})
