import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { goldeneye, newPlace } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

test('a gate continues after a failed group, writes both reports, and a rerun shows no changes', async () => {
  const place = newPlace()
  const gates = {
    broken: ['run nothing-of-this-name'],
    answers: [{ run: ['query'], cases: 1 }, 'replay a.sql'],
  }
  writeFixedWorkloads(place, { query: 'SELECT 2 AS y;' }, { subject: 'duckdb', gates })
  writeFileSync(join(place.folder, 'a.sql'), 'SELECT 1 AS x;\n')
  const first = await goldeneye(place, ['gate'])
  expect(first.stdout).toContain('1 of 2 groups passed; broken: usage error')
  expect(first.code).toBe(2)
  const record = JSON.parse(readFileSync(join(place.folder, 'reports/gate.json'), 'utf8'))
  const [query, replayed] = record.groups[1].commands
  expect(query.again).toBe(
    'npx --no-install goldeneye run query --cases 1 --subject duckdb --seed 1',
  )
  expect(query.run.cases).toHaveLength(1)
  expect(existsSync(join(place.folder, 'reports', replayed.run.folder, 'index.html'))).toBe(true)
  expect(readFileSync(join(place.folder, 'reports/gate.html'), 'utf8')).toContain(query.run.folder)

  const again = await goldeneye(place, ['gate', 'answers', '--against', 'reports/gate.json'])
  expect(again.stdout).not.toMatch(/^ *(?:worse|different) {2}/m)
  expect(again.code).toBe(0)
})
