import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { loadCase } from '../../../../src/cases/import/load.js'
import { UsageError } from '../../../../src/core/errors.js'
import { TEXT_LENGTH_MAX } from '../../../../src/core/limits.js'
import { statementsOf } from '../../../../src/core/plan.js'

const folder = mkdtempSync(join(tmpdir(), 'goldeneye-limits-'))
afterAll(() => rmSync(folder, { recursive: true }))

const deep = `${'['.repeat(1_000_000)}${']'.repeat(1_000_000)}`
const doubled = (times: number) => `\\set a x\n${'\\set a :a:a\n'.repeat(times)}SELECT :'a';\n`
const inLoops = (count: number, text: string) =>
  `${'loop i 0 1\n\n'.repeat(count)}${text}${'endloop\n\n'.repeat(count)}`

test.each([
  [
    'a time',
    'time.jsonl',
    '{"kind":"sql","connection":1,"ts_us":1e400,"sql":"SELECT 1"}',
    ':1: "ts',
  ],
  ['brackets', 'deep.jsonl', `{"kind":${deep},"sql":"SELECT 1"}`, ':1: this line is nested more'],
  ['a dollar quote', 'dollar.sql', 'SELECT 1;\nSELECT $a$ x;\n', ':2: a quote or comment opens'],
  [
    'a cancel of an unknown session',
    'cancel.sql',
    'SELECT 1;\n-- @cancel b\n',
    ':2: there is no session b',
  ],
  [
    'columns',
    'wide.sql',
    `SELECT 1;\nSELECT ${'1, '.repeat(10_000)}1;`,
    ':2: this statement names 10,001',
  ],
  ['variables', 'set.sql', doubled(40), 'uses variables with more than 16 million characters'],
  [
    'loops in loops',
    'deep.test',
    inLoops(200, 'statement ok\nSELECT 1\n\n'),
    ':201: more than 100',
  ],
  ['loop iterations', 'turns.test', 'loop i 0 1e400\n\nendloop\n', 'two whole numbers'],
])('rejects unbounded input: %s', async (_, name, text, says) => {
  const path = join(folder, name)
  writeFileSync(path, text)
  await expect(loadCase(path)).rejects.toThrow(UsageError)
  await expect(loadCase(path)).rejects.toThrow(says)
})

test('skips huge empty loops without running them to the end', async () => {
  const path = join(folder, 'empty.test')
  const loops = 'loop i 0 20000\n\nloop j 0 20000\n\nendloop\n\nendloop\n\n'
  writeFileSync(path, `statement ok\nSELECT 1\n\n${loops}statement ok\nSELECT 2\n`)
  const { case: loaded, skipped } = await loadCase(path)
  expect(statementsOf(loaded.plan).map(({ sql }) => sql)).toEqual(['SELECT 1'])
  expect(skipped).toMatchObject([{ reason: expect.stringContaining('its loops'), count: 1 }])
})

test('limits the number of nested includes', async () => {
  for (let at = 0; at < 12; at += 1)
    writeFileSync(join(folder, `part${at}.sql`), `\\ir part${at + 1}.sql\n`.repeat(3))
  writeFileSync(join(folder, 'part12.sql'), 'SELECT 1;')
  await expect(loadCase(join(folder, 'part0.sql'))).rejects.toThrow('more than 1,000 files')
})

test('rejects a gzip bomb', async () => {
  const path = join(folder, 'much.sql.gz')
  writeFileSync(path, gzipSync(Buffer.alloc(TEXT_LENGTH_MAX + 1), { level: 1 }))
  await expect(loadCase(path)).rejects.toThrow('contains more than 64 million characters')
})

test.skipIf(process.platform === 'win32')('explains why a path is not a regular file', async () => {
  mkdirSync(join(folder, 'folder.sql'))
  symlinkSync('circle.sql', join(folder, 'circle.sql'))
  execFileSync('mkfifo', [join(folder, 'pipe.sql')])
  const whyNot = (name: string) => loadCase(join(folder, name)).catch(({ message }) => message)
  expect(await whyNot('folder.sql')).toContain('this is a folder')
  expect(await whyNot('circle.sql')).toContain('a symbolic link that leads back to itself')
  expect(await whyNot('pipe.sql')).toContain('this is a named pipe')
  expect(await whyNot('circle.sql/a.sql')).toContain('a symbolic link that leads back to itself')
  expect(await whyNot('dollar.sql/a.sql')).toContain('a part of this path is a file')
})
