import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { eventsOf, expectUsageError, goldeneye, newPlace, runFolder, start } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

test.each([
  [['runn'], "unknown command 'runn'", 'did you mean run?'],
  [
    ['queries', '--seed', '5'],
    "unknown command 'queries'",
    'npx --no-install goldeneye run queries',
  ],
  [
    ['postgres://h/x'],
    'expected a command, got a URL',
    'npx --no-install goldeneye run --subject URL',
  ],
  [['run', '--sed', '5'], "unknown option '--sed'", 'did you mean --seed?'],
  [['check', '--no-bail'], "unknown option '--no-bail'", 'check --help lists the flags'],
  [
    ['run', '--seed'],
    "option '--seed <number>' argument missing",
    'goldeneye run --help lists the flags',
  ],
  [['run', '--extension-dir', '--quiet'], '--extension-dir needs a value', './--quiet'],
  [['run', '--log-level', 'loud'], "'loud' is invalid", 'debug, info, warn, error'],
  [['replay'], "missing required argument 'file'", '--help'],
  [['run', '--seed', 'abc'], '"abc" is not a seed', 'an integer from 0'],
  [['run', '--cases', '0'], '--cases "0" is not a whole number of at least 1', '--cases 10'],
  [['run', '--duration', 'xyz'], '--duration "xyz" is not a duration', '--duration 10m'],
  [['run', '--duration', '0'], '--duration "0" is not between', '--duration 60s'],
  [['run', '--restart', 'true'], '--restart needs a server URL', 'give --subject a URL'],
  [['run', '--wait', '9s'], '--wait needs a server URL', 'give --subject a URL'],
  [['run', 'attachstorm'], 'there is no workload "attachstorm"', 'did you mean attach-storm?'],
  [['run', '--oracle', 'sate'], 'there is no oracle "sate"', 'did you mean state?'],
  [['run', '--reporter', 'junitt'], 'there is no reporter "junitt"', 'did you mean junit?'],
  [['run', '--subject', 'lab:mutant=xyz'], 'there is no mutant "xyz"', 'goldeneye list mutants'],
  [['run', '--subject', 'lba'], '"lba" is not a target', 'did you mean lab?'],
  [
    ['run', '--subject', 'postgres://h/x', '--profile', 'duckgress'],
    'there is no profile "duckgress"',
    'did you mean duckgres?',
  ],
  [
    ['run', '--subject', 'postgres://h:port/x'],
    'port in the URL must be a number',
    'postgres://user@host',
  ],
  [['run', '--config', 'missing.json'], 'cannot be read: there is no such file', '--config'],
  [['replay', 'missing.sql'], 'missing.sql: there is no such file', 'Name a readable file'],
  [['replay', 'GE-00000000'], 'no run in reports has the finding GE-00000000', '--out'],
  [['reduce', 'missing.sql'], 'missing.sql: there is no such file', 'Name a readable file'],
  [['reduce', '.'], '. is a folder', 'name its file'],
  [
    ['reduce', 'GE-1234'],
    'GE-1234 is not a valid finding id',
    'eight lowercase hexadecimal digits',
  ],
  [
    ['reduce', 'a.sql', '--output', 'no/x.sql'],
    'the folder no does not exist',
    'create the folder',
  ],
  [['corpus', 'add', '.'], '. is a folder', 'name its file'],
  [['reduce', 'a.sql', '--workers', '0'], '--workers "0" is not a whole number', '--workers 10'],
  [['report', 'missing'], 'missing/events.ndjson cannot be read', 'reports/latest'],
  [['list', 'mutant'], 'there is no list of "mutant"', 'did you mean mutants?'],
  [['lab', 'upp'], 'unknown lab action "upp"', 'did you mean up?'],
  [['lab', 'up', '--directory', '/dev/null'], 'cannot create a lab in /dev/null', '--directory'],
  [['lab', 'kill'], 'lab kill needs a node', 'goldeneye lab kill n2'],
  [['lab', 'status'], 'no lab is running', 'goldeneye lab up'],
])('%j is a usage error', async (args, says, next) => {
  const place = newPlace()
  expectUsageError(place, await goldeneye(place, args), { says, next })
})

test('prints the help and exits 0 without arguments', async () => {
  const place = newPlace()
  const { code, stdout, stderr } = await goldeneye(place, [])
  expect(code).toBe(0)
  expect(stdout).toContain('Usage: goldeneye')
  expect(stdout).toContain('goldeneye run')
  expect(stderr).toBe('')
})

test.each([
  ['empty.sql', '', 'no statements to run', 'goldeneye reads SQL scripts'],
  ['binary.sql', Buffer.from([0xff, 0xfe, 0]), 'this is not UTF-16LE text', 'UTF-8'],
  ['newer.case.sql', '-- goldeneye case 9\nSELECT 1;', 'case format 9 is not supported', 'newer'],
  [
    'bad.case.sql',
    '-- goldeneye case 1\n-- @sesion a\nSELECT 1;',
    ':2: @sesion',
    'Valid directives are',
  ],
  ['line.jsonl', '{"kind":"prepare"\n', 'line.jsonl:1: this line is not valid JSON', 'JSON object'],
  ['kind.jsonl', '{"kind":"dance","sql":"SELECT 1"}\n', 'unknown record kind "dance"', ''],
])('replay rejects %s', async (name, text, says, next) => {
  const place = newPlace()
  writeFileSync(join(place.folder, name), text)
  expectUsageError(place, await goldeneye(place, ['replay', name]), { says, next })
})

test('a missing temporary folder is a usage error', async () => {
  const place = newPlace()
  const args = ['run', 'types', '--cases', '1', '--subject', 'duckdb']
  const ended = await goldeneye(place, args, { TMPDIR: join(place.folder, 'none') })
  expectUsageError(place, ended, { says: 'cannot create a temporary folder', next: 'set TMPDIR' })
})

test('replay rejects a folder without cases', async () => {
  const place = newPlace()
  mkdirSync(join(place.folder, 'cases'))
  const ended = await goldeneye(place, ['replay', 'cases'])
  expectUsageError(place, ended, { says: 'cases contains no cases', next: 'pass a case file' })
})

test.each([
  ['{"cases": 5,\n "seed" "1"}', 'is not valid JSON (line 2)'],
  ['{"cases": "many"}', 'is not a valid config: cases: '],
  ['{"subject": "prod"}', '"prod" is not a target'],
])('rejects the config %s', async (text, says) => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'goldeneye.config.json'), text)
  expectUsageError(place, await goldeneye(place, ['run']), { says, next: '' })
})

const ON_ITSELF = ['--reference', 'duckdb', '--subject', 'duckdb']

test.each([
  ['a file', 'file', 'a part of the path is a file'],
  ['below a file', 'file/reports', 'a part of the path is a file'],
  ['impossible to create', '/proc/goldeneye/reports', 'the folder cannot be created'],
])('rejects an output folder that is %s', async (_, out, says) => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'file'), 'mine')
  const ended = await goldeneye(place, ['run', '--cases', '1', '--out', out, ...ON_ITSELF])
  expectUsageError(place, ended, { says, next: 'choose a different folder with --out' })
  expect(readFileSync(join(place.folder, 'file'), 'utf8')).toBe('mine')
  expect(readdirSync(place.folder).sort()).toEqual(['file', 'tmp'])
})

test('reduce exits 3 for a case that agrees, and does not overwrite existing files', async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'agrees.sql'), 'SELECT 1;')
  const agreed = await goldeneye(place, ['reduce', 'agrees.sql', ...ON_ITSELF])
  expect(agreed.stderr).toContain('both sides agree, there is nothing to reduce')
  expect(agreed.stdout).toBe('')
  expect(agreed.code).toBe(3)
  const over = await goldeneye(place, ['reduce', 'agrees.sql', '--output', 'agrees.sql'])
  expectUsageError(place, over, { says: 'agrees.sql already exists', next: '--output' })
  expect(readFileSync(join(place.folder, 'agrees.sql'), 'utf8')).toBe('SELECT 1;')
  const foreign = await goldeneye(place, ['reduce', 'agrees.sql', '--journal', 'agrees.sql'])
  expectUsageError(place, foreign, {
    says: 'agrees.sql is not a reduction journal',
    next: '--journal',
  })
  expect(readFileSync(join(place.folder, 'agrees.sql'), 'utf8')).toBe('SELECT 1;')
})

test('reduce names a missing secret and its line', async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'secret.sql'), "-- goldeneye case 1\nSELECT '${secret:key}';\n")
  const ended = await goldeneye(place, ['reduce', 'secret.sql'])
  const next = 'export GOLDENEYE_SECRET_KEY'
  expectUsageError(place, ended, { says: 'secret.sql:2: the secret key is not set', next })
})

test('report regenerates reports from the event log, and rejects a damaged log', async () => {
  const place = newPlace()
  writeFixedWorkloads(place, { one: 'SELECT 1;' })
  const ran = await goldeneye(place, ['run', '--cases', '1', '--quiet', ...ON_ITSELF])
  expect(ran.code).toBe(0)
  const folder = runFolder(place) ?? ''
  const again = await goldeneye(place, ['report'])
  expect(again.code).toBe(0)
  expect(again.stdout).toContain('0 findings after 1 case')
  const before = readFileSync(join(folder, 'report.json'), 'utf8')
  const events = readFileSync(join(folder, 'events.ndjson'), 'utf8')
  writeFileSync(join(folder, 'events.ndjson'), events.replace('case-finished', 'case-fin"ished'))
  const damaged = await goldeneye(place, ['report', folder])
  expect(damaged.code).toBe(2)
  expect(damaged.stderr).toMatch(
    /^goldeneye: [^\n]+ line \d+ is not a valid event[^\n]+\n {2}next: [^\n]+\n$/,
  )
  expect(readFileSync(join(folder, 'report.json'), 'utf8')).toBe(before)
  writeFileSync(join(folder, 'events.ndjson'), '')
  const empty = await goldeneye(place, ['report', folder])
  expect(empty.code).toBe(2)
  expect(empty.stderr).toMatch(/^goldeneye: [^\n]+\n {2}next: [^\n]+\n$/)
  expect(eventsOf(place)).toEqual([])
})

test('a Node.js before 26 is a usage error', async () => {
  const place = newPlace()
  const runOn = (version: string) => {
    const code = `Object.defineProperty(process.versions,'node',{value:'${version}'})`
    return start(place, ['--version'], { NODE_OPTIONS: `--import=data:text/javascript,${code}` })
      .ended
  }
  expectUsageError(place, await runOn('25.9.0'), {
    says: 'Node.js 25.9.0 is too old',
    next: 'install Node.js 26',
  })
  expect(await runOn('26.0.0')).toMatchObject({ code: 0, stderr: '' })
})
