import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { goldeneye, newPlace } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

test('a job passes once its findings are marked as known, and fails for a new bug', async () => {
  const place = newPlace()
  writeFixedWorkloads(place, {
    times: "SELECT '24:00:00'::TIME;\nSELECT '2024-01-02 03:04:05'::TIMESTAMP;",
  })
  const run = (mutant: string, ...more: readonly string[]) => {
    const subject = ['--subject', `lab:mutant=${mutant},nodes=1`]
    return goldeneye(place, ['run', '--cases', '1', ...subject, ...more])
  }
  const first = await run('time-24-wraps')
  expect(first.code).toBe(1)
  const [, command = ''] =
    /npx --no-install goldeneye (known add (?:GE-\w+ )+)/.exec(first.stdout) ?? []
  const why = ['--issue', 'https://example.org/7', '--reason', 'waits for 2.0']
  expect((await goldeneye(place, [...command.trim().split(' '), ...why])).code).toBe(0)
  const second = await run('time-24-wraps')
  expect([second.code, second.stdout]).toEqual([0, expect.stringContaining('1 known difference')])
  expect((await run('timestamp-with-t', '--reduce-budget', '0')).code).toBe(1)
})

test('known add accepts only the findings that it is given', async () => {
  const place = newPlace()
  const file = join(place.folder, 'case.sql')
  writeFileSync(file, "SELECT 'inf'::DOUBLE;\nSELECT '-inf'::DOUBLE;\nSELECT ['inf'::FLOAT];")
  const replay = () =>
    goldeneye(place, ['replay', file, '--subject', 'lab:mutant=plus-inf,nodes=1'])
  const [first = '', ...others] = suggestedIds((await replay()).stdout)
  const why = ['--issue', 'https://example.org/7', '--reason', 'waits for 2.0']
  expect((await goldeneye(place, ['known', 'add', first, ...why])).code).toBe(0)
  expect((await replay()).code).toBe(1)
  expect((await goldeneye(place, ['known', 'add', ...others, ...why])).code).toBe(0)
  expect((await replay()).code).toBe(0)
})

test('reduce ID reduces the mismatch of that finding, not the first one of its case', async () => {
  const place = newPlace()
  const file = join(place.folder, 'unreduced.case.sql')
  const header = '-- goldeneye case 1\n-- finding: GE-00000000   oracle: differential   kind: value'
  writeFileSync(file, `${header}\nSELECT 'inf'::DOUBLE;\nSELECT 1, '24:00:00'::TIME;\n`)
  const subject = 'lab:mutant=plus-inf+time-24-wraps,nodes=1'
  const { code, stdout } = await goldeneye(place, ['reduce', file, '--subject', subject])
  expect([code, stdout.match(/^SELECT.*/gm)]).toEqual([1, [expect.stringContaining('24:00:00')]])
})

function suggestedIds(summary: string): readonly string[] {
  return /known add (.*?) --issue/.exec(summary)?.[1]?.split(' ') ?? []
}

const INCREMENTS = `CREATE TABLE t (c INTEGER);
INSERT INTO t VALUES (0), (5);
UPDATE t SET c = c + 1;
SELECT c FROM t;
UPDATE t SET c = c + 1 WHERE c > 2;
SELECT sum(c) FROM t;
SELECT string_agg(c::VARCHAR, ',' ORDER BY c) FROM t;
`

test('a known wrong write is also accepted in other files, but a different write is not', async () => {
  const place = newPlace()
  const replay = (text: string, mutant = 'update-applied-twice') => {
    const file = join(place.folder, 'increments.sql')
    writeFileSync(file, text)
    return goldeneye(place, ['replay', file, '--subject', `lab:mutant=${mutant},nodes=1`])
  }
  const first = await replay(INCREMENTS)
  const [id = ''] = suggestedIds(first.stdout)
  const headline = 'UPDATE t SET c = c + 1 stores 2 instead of 1'
  expect([first.code, first.stdout]).toEqual([1, expect.stringContaining(headline)])
  const page = readFileSync(join(place.folder, 'reports/latest/index.html'), 'utf8')
  expect(page).toContain(`<span class="title">${headline}</span>`)
  const why = ['--issue', 'https://example.org/7', '--reason', 'waits for 2.0']
  const added = await goldeneye(place, ['known', 'add', id, ...why])
  expect([added.code, added.stderr]).toEqual([0, expect.stringContaining('every write like')])
  expect((await replay(INCREMENTS)).code).toBe(0)
  const table = 'CREATE TABLE u (n INTEGER DEFAULT 7); INSERT INTO u VALUES (3), (4);'
  expect((await replay(`${table} UPDATE u SET n = n + 2; SELECT avg(n) FROM u;`)).code).toBe(0)
  const other = `${table} UPDATE u SET n = DEFAULT; SELECT n FROM u;`
  expect((await replay(other, 'update-default-keeps-value')).code).toBe(1)

  const file = join(place.folder, added.stdout.trim())
  writeFileSync(file, readFileSync(file, 'utf8').replace(/^UPDATE.*\n/m, ''))
  const broken = await replay(INCREMENTS)
  expect([broken.code, broken.stderr]).toEqual([
    2,
    expect.stringContaining('the skeleton in `after`'),
  ])
})

test('known add says if an entry covers every statement', async () => {
  const add = async (sql: string, mutant: string) => {
    const place = newPlace()
    writeFileSync(join(place.folder, 'a.sql'), sql)
    const subject = ['--subject', `lab:mutant=${mutant},nodes=1`]
    const ids = suggestedIds((await goldeneye(place, ['replay', 'a.sql', ...subject])).stdout)
    const why = ['--issue', 'https://example.org/7', '--reason', 'waits for 2.0']
    const { code, stderr } = await goldeneye(place, ['known', 'add', ...ids, ...why])
    expect(code).toBe(0)
    return stderr
  }
  expect(
    await add("SELECT 1;\nSELECT 2;\nFROM no_such_table;\nSELECT 'x'::INTEGER;", 'one-sqlstate'),
  ).toMatch(/accepts ".+" in every statement/)
  expect(await add("SELECT 'inf'::DOUBLE;", 'plus-inf')).not.toContain('every statement')
})
