import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { goldeneye, newPlace, type Place } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

const STOPS = `CREATE TABLE innocent (k INTEGER PRIMARY KEY);
INSERT INTO innocent VALUES (1);
ALTER TABLE innocent ADD COLUMN a INTEGER;
CREATE VIEW later AS SELECT 1;
`
const PLAIN = 'CREATE TABLE t (c INTEGER);\nINSERT INTO t VALUES (1);\nSELECT c FROM t;\n'
const STOPPING_LAB = 'lab:mutant=follower-stops-applying'

interface Reported {
  readonly id: string
  readonly status: string
  readonly observed?: string
  readonly case: string
  readonly mismatch: { readonly code: string }
  readonly steps: readonly { readonly text: string }[]
  readonly write?: { readonly stepIndex: number }
}

async function replay(place: Place, files: Readonly<Record<string, string>>, flags: string) {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(place.folder, name), text)
  const ended = await goldeneye(place, ['replay', ...Object.keys(files), ...flags.split(' ')])
  const findings = readFileSync(join(place.folder, 'reports/latest/events.ndjson'), 'utf8')
    .trim()
    .split('\n')
    .map((line): Reported & { readonly type: string } => JSON.parse(line))
    .filter(({ type }) => type === 'finding-closed')
  return { ...ended, findings }
}

test('a node that stops is one finding, and a bug that does not need that node is another', async () => {
  const files = { 'a.sql': STOPS, 'b.sql': PLAIN, 'c.sql': "SELECT '';\n" }
  const flags = `--subject ${STOPPING_LAB}+empty-text-as-null --reduce-budget 0s`
  const { code, stdout, findings } = await replay(newPlace(), files, flags)
  expect(code).toBe(1)
  expect(findings).toMatchObject([
    { mismatch: { code: 'node-stopped' }, case: expect.stringContaining('ADD COLUMN a') },
    { mismatch: { code: 'wrong-value' }, status: 'confirmed' },
  ])
  expect(stdout).toContain('A node stopped applying writes at ALTER TABLE innocent ADD COLUMN a')
  expect(stdout).not.toContain('CREATE VIEW later')
  expect(stdout).toContain('✓ b.sql')
})

test('the statements that stop a node are narrowed down if it can be restarted', {
  tags: 'slow',
  timeout: 300_000,
}, async () => {
  const flags = `--subject ${STOPPING_LAB} --reduce-budget 4m`
  const { findings } = await replay(newPlace(), { 'a.sql': STOPS }, flags)
  expect(findings).toMatchObject([{ mismatch: { code: 'node-stopped' }, status: 'confirmed' }])
  const reduced = findings[0]?.case ?? ''
  expect(reduced).toContain('ADD COLUMN')
  expect(reduced).not.toMatch(/INSERT|VIEW/)
  const again = await replay(
    newPlace(),
    { 'a.sql': reduced },
    `--subject ${STOPPING_LAB} --reduce-budget 0s`,
  )
  expect(again.findings).toMatchObject([{ mismatch: { code: 'node-stopped' } }])
})

test('check blames only the case that stops a node, and --update then records nothing', async () => {
  const place = newPlace()
  const [first, second] = [STOPS, PLAIN].map((text) => `-- goldeneye case 1\n${text}`)
  writeFixedWorkloads(place, { first: first ?? '', second: second ?? '' })
  const check = (flags: string) => goldeneye(place, ['check', ...flags.split(' ')])
  const update = '--update --workload first --workload second --runs 1 --subject lab:nodes=2'
  const stopped = await check(`${update},mutant=follower-stops-applying`)
  expect(stopped.stderr).toMatch(/node \S+ stopped applying writes.*first write.*ADD\s+COLUMN a/s)
  expect(stopped.code).toBe(2)
  expect(readdirSync(place.folder, { recursive: true }).join()).not.toContain('.expected')
  expect((await check(update)).code).toBe(0)
  const { code, stdout } = await check(`--subject ${STOPPING_LAB},nodes=2 --reduce-budget 0s`)
  expect(stdout).toMatch(/node \S* ?stopped applying writes/i)
  expect(stdout).toContain('1 check regressed in 1 case')
  expect(code).toBe(1)
})

test('reruns on a broken server confirm nothing, and blame no plain statement', async () => {
  const files = { 'a.sql': `${PLAIN}TRUNCATE t;\nINSERT INTO t VALUES (2);\n` }
  const flags = '--subject lab:nodes=1,mutant=inserts-fail-for-good'
  const { code, findings } = await replay(newPlace(), files, flags)
  expect(code).toBe(1)
  expect(findings[0]?.case).toContain('TRUNCATE')
  for (const { status, observed } of findings) {
    expect(status).toBe('unconfirmed')
    expect(observed).toContain('the server then also failed INSERT INTO control')
  }
})

const FILLED = "CREATE TABLE t (c VARCHAR);\nINSERT INTO t VALUES ('');\n"

test('a wrong digest is no lost data, even if a correct value also arrives wrongly', async () => {
  const flags = '--subject lab:nodes=1,mutant=sum-as-double+empty-text-as-null'
  const files = { 'a.sql': `-- goldeneye case 1\n${FILLED}` }
  const { code, stdout, findings } = await replay(newPlace(), files, flags)
  expect(code).toBe(1)
  expect(stdout).toContain('digest')
  expect(stdout).not.toContain('LOST OR CORRUPTED DATA')
  expect(findings.filter(({ write }) => write)).toEqual([])
})

test('beside a wrong digest, the write that stores a wrong value is the one that is blamed', async () => {
  const update = "-- @delivery extended\n-- @params VARCHAR ''\nUPDATE t SET c = $1;\n"
  const files = { 'a.sql': `-- goldeneye case 1\n${FILLED}${update}` }
  const flags =
    '--subject lab:nodes=1,mutant=sum-as-double+empty-parameter-as-null --reduce-budget 4m'
  const { stdout, findings } = await replay(newPlace(), files, flags)
  expect(stdout).toContain('LOST OR CORRUPTED DATA (1)')
  const blamed = findings.flatMap(({ steps, write }) => steps[write?.stepIndex ?? -1]?.text ?? [])
  expect(blamed).toEqual(['UPDATE t SET c = $1'])
})
