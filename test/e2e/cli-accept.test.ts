import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { goldeneye, newPlace } from './cli.js'

const TIMEOUT = { timeout: 600_000 }

test(
  'a job is green once the findings of one run are accepted, until there is another fault',
  TIMEOUT,
  async () => {
    const place = newPlace()
    const run = (mutant: string, ...more: readonly string[]) => {
      const subject = ['--subject', `lab:mutant=${mutant},nodes=1`]
      return goldeneye(place, ['run', 'types', '--seed', '1', '--cases', '1', ...subject, ...more])
    }
    const first = await run('time-24-wraps')
    expect(first.code).toBe(1)
    const [, command = ''] = /npx goldeneye (known add (?:GE-\w+ )+)/.exec(first.stdout) ?? []
    const why = ['--issue', 'https://example.org/7', '--reason', 'waits for 2.0']
    expect((await goldeneye(place, [...command.trim().split(' '), ...why])).code).toBe(0)
    const second = await run('time-24-wraps')
    expect([second.code, second.stdout]).toEqual([0, expect.stringContaining('1 known difference')])
    expect((await run('timestamp-with-t', '--max-findings', '1')).code).toBe(1)
  },
)

const INCREMENTS = `CREATE TABLE t (c INTEGER);
INSERT INTO t VALUES (0), (5);
UPDATE t SET c = c + 1;
SELECT c FROM t;
UPDATE t SET c = c + 1 WHERE c > 2;
SELECT sum(c) FROM t;
SELECT string_agg(c::VARCHAR, ',' ORDER BY c) FROM t;
`

test('accepting a wrong write accepts what the same file reads of its data', TIMEOUT, async () => {
  const place = newPlace()
  const file = join(place.folder, 'increments.sql')
  writeFileSync(file, INCREMENTS)
  const replay = () =>
    goldeneye(place, ['replay', file, '--subject', 'lab:mutant=update-applied-twice,nodes=1'])
  const first = await replay()
  const [, id = ''] = /known add (GE-\w+) --/.exec(first.stdout) ?? []
  expect([first.code, first.stdout]).toEqual([1, expect.stringContaining('type INTEGER (another')])
  const why = ['--issue', 'https://example.org/7', '--reason', 'waits for 2.0']
  expect((await goldeneye(place, ['known', 'add', id, ...why])).code).toBe(0)
  expect((await replay()).code).toBe(0)
})
