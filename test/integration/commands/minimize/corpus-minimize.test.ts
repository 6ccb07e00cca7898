import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { runCorpusMinimizeCommand } from '../../../../src/cli/handlers/corpus/corpus-minimize.js'
import { loadCorpus } from '../../../../src/commands/corpus/corpus-folder.js'
import { FeatureIndex } from '../../../../src/commands/minimize/coverage/feature-index.js'
import { describeCases } from '../../../../src/commands/minimize/minimize-files.js'
import {
  type CollectOptions,
  collectFeatures,
} from '../../../../src/commands/minimize/minimize-observe.js'
import {
  type MinimizeFlags,
  resolveMinimizeTask,
} from '../../../../src/commands/minimize/minimize-task.js'
import { createReferencePool } from '../../../../src/commands/minimize/reference-pool.js'
import { UsageError } from '../../../../src/core/errors.js'
import { readBundledDuckDBVersion } from '../../../../src/targets/duckdb/installed.js'
import { zip } from '../../../unit/cases/import/inputs.js'

/** Crashes the process with a stack overflow, because DuckDB parses nested JSON recursively. */
const DEADLY = "SELECT json_structure(repeat('[', 100000) || repeat(']', 100000));\n"

const WRITES = 'CREATE TABLE t (k INTEGER);\nINSERT INTO t VALUES (1), (2);\n'
const CORPUS: Readonly<Record<string, string>> = {
  'seeds/all.case.sql': `${WRITES}SELECT sum(k) FROM t;\n`,
  'seeds/deadly.case.sql': DEADLY,
  'seeds/less.case.sql': WRITES,
  'seeds/twin.case.sql': `${WRITES}SELECT sum(k) FROM t;\n`,
  'regressions/held.case.sql': 'CREATE TABLE t (k INTEGER);\n',
}

/** Creates a temporary folder with these files, which is removed when the test ends. */
function newFolder(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-minimize-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }))
  write(folder, files)
  return folder
}

function write(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
}

const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.sql'))
    .sort()

/** Runs the command on a folder's `corpus` and returns its output, without timings and paths. */
async function minimize(folder: string, flags: MinimizeFlags = {}) {
  const stdout = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  const readOutput = (spy: typeof stdout) =>
    spy.mock.calls
      .map(([text]) => String(text))
      .join('')
      .replaceAll(folder, '')
      .replaceAll(/\d+(?:\.\d)? (m?s)\b/g, 'N $1')
      .replaceAll(/DuckDB \d\S+/g, 'DuckDB N')
  try {
    const own = { index: join(folder, 'index.ndjson'), workers: '1', quiet: true }
    const code = await runCorpusMinimizeCommand([join(folder, 'corpus')], { ...own, ...flags })
    return { code, stdout: readOutput(stdout), stderr: readOutput(stderr) }
  } finally {
    stdout.mockRestore()
    stderr.mockRestore()
  }
}

const inCorpus = (files: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [join('corpus', name), text]))

test('only reports by default, copies with --to, and deletes with --delete', async () => {
  const folder = newFolder(inCorpus(CORPUS))
  const told = await minimize(folder)
  expect(told).toMatchInlineSnapshot(`
    {
      "code": 0,
      "stderr": "",
      "stdout": "3 cases are kept, each with its unique features:
      /corpus/regressions/held.case.sql  N ms  pinned (below regressions/)
      /corpus/seeds/all.case.sql  N ms  14: answer:INSERT some, answer:SELECT one, clause:INSERT INTO, and 11 more
      /corpus/seeds/deadly.case.sql  N ms  5: error:crash, function:json_structure, function:repeat, and 2 more

    2 cases can be removed without losing any feature:
      /corpus/seeds/less.case.sql  N ms
      /corpus/seeds/twin.case.sql  N ms

     verdict  2 of 5 cases redundant
    features  28 before = 28 after
       cases  5 → 3, 1 of them pinned
    run time  N s → N s on DuckDB N
       index  1 cached, 4 analyzed now
    evidence  5 of 5 cases analyzed
    ",
    }
  `)
  expect(filesIn(folder)).toEqual(Object.keys(inCorpus(CORPUS)).sort())

  const to = join(folder, 'smaller')
  expect((await minimize(folder, { to })).stderr).toBe('copied 3 cases to /smaller\n')
  expect(filesIn(to)).toEqual([
    'regressions/held.case.sql',
    'seeds/all.case.sql',
    'seeds/deadly.case.sql',
  ])
  await expect(minimize(folder, { to })).rejects.toThrow(UsageError)

  const broken = join(folder, 'corpus/seeds/broken.case.sql')
  writeFileSync(broken, 'SELECT 1;\n-- @compare rows=sometimes\nSELECT 2;\n')
  const refused = await minimize(folder, { delete: true, yes: true })
  expect(refused.code).toBe(3)
  expect(refused.stdout).toMatch(/verdict {2}inconclusive: .*\(5 of 6 cases\)/)
  expect(refused.stderr).toMatchInlineSnapshot(`
    "/corpus/seeds/broken.case.sql:2: "rows=sometimes" is not a valid value for @compare.
      next: Write \`-- @compare rows=ordered|bag|count|none columns=2:bag,3:ulps=64 because <why>\`, columns being optional.
    nothing was deleted, because the analysis is inconclusive
    "
  `)
  expect(filesIn(join(folder, 'corpus'))).toHaveLength(6)

  rmSync(broken)
  const deleted = await minimize(folder, { delete: true, yes: true })
  expect(deleted.code).toBe(0)
  expect(deleted.stderr).toMatchInlineSnapshot(`
    "2 files would be deleted (listed above)
    ran the remaining cases again: they have every feature of the others
    deleted 2 files
    "
  `)
  expect(filesIn(join(folder, 'corpus'))).toEqual([
    'regressions/held.case.sql',
    'seeds/all.case.sql',
    'seeds/deadly.case.sql',
  ])
})

test('counts linked paths as one case, survives link cycles, and reports dangling links', async () => {
  const folder = newFolder(inCorpus({ 'z.sql': WRITES, 'folder.sql/in.case.sql': WRITES }))
  const corpus = join(folder, 'corpus')
  symlinkSync('z.sql', join(corpus, 'a.sql'))
  symlinkSync('nowhere.sql', join(corpus, 'dangling.sql'))
  symlinkSync('..', join(corpus, 'folder.sql', 'around'))
  const { cases: files } = await loadCorpus([corpus, join(corpus, 'folder.sql', 'around')])
  expect(files.map(({ file }) => file)).toEqual(
    ['dangling.sql', 'folder.sql/in.case.sql', 'z.sql'].map((file) => join(corpus, file)),
  )
  const deleted = await minimize(folder, { delete: true, yes: true })
  expect(deleted.code).toBe(3)
  expect(deleted.stderr).toContain('/corpus/dangling.sql: there is no such file')
  expect(existsSync(join(corpus, 'z.sql'))).toBe(true)
  unlinkSync(join(corpus, 'dangling.sql'))
  expect((await minimize(folder, { delete: true, yes: true })).code).toBe(0)
  // Of the two equal cases, the one to which a link points stays.
  expect(readFileSync(join(corpus, 'a.sql'), 'utf8')).toBe(WRITES)
  expect(existsSync(join(corpus, 'folder.sql/in.case.sql'))).toBe(false)
})

test('--merge adds only cases with new features, and skips duplicates and known differences without overwriting', async () => {
  const folder = newFolder({
    'corpus/a.case.sql': WRITES,
    'other/a.case.sql': 'SELECT lower(1);\n',
    'other/again/same.case.sql': WRITES,
    'other/hidden.case.sql': "SELECT '${secret:none}';\n",
    'other/less.case.sql': 'CREATE TABLE t (k INTEGER);\n',
    'other/known/accepted.case.sql': "SELECT upper('x');\n",
  })
  const merged = await minimize(folder, { merge: [join(folder, 'other')] })
  expect(merged).toMatchInlineSnapshot(`
    {
      "code": 3,
      "stderr": "/other/hidden.case.sql: The secret "none" is not set.
      next: Export GOLDENEYE_SECRET_NONE, or remove the statements that use it.
    ",
      "stdout": "
     verdict  inconclusive: could not verify that the features of every case are kept (3 of 4 cases): 1 case could not be run; merged 1 of 3 new cases into /corpus
    features  14 → 20
      copied  /other/a.case.sql → /corpus/a-2.case.sql  6: delivery:SELECT simple, error:binder, function:lower, and 3 more
     skipped  1 known difference; npx --no-install goldeneye known add accepts one
    evidence  3 of 4 cases analyzed; the rest: 1 case could not be run
        next  follow the advice for each case above
    ",
    }
  `)
  expect(filesIn(join(folder, 'corpus'))).toEqual(['a-2.case.sql', 'a.case.sql'])
  expect(readFileSync(join(folder, 'corpus/a.case.sql'), 'utf8')).toBe(WRITES)
  expect(filesIn(join(folder, 'other')).length).toBe(5)
})

test('resumes an interrupted feature collection, and starts no DuckDB once the index is complete', async () => {
  const folder = newFolder({ 'a.sql': 'SELECT 1;', 'b.sql': 'SELECT 2;', 'c.sql': 'SELECT 3;' })
  const files = describeCases(await loadCorpus([folder]), [folder])
  const references = createReferencePool(1)
  onTestFinished(() => references.close())
  const observed = async (how: Partial<CollectOptions>): Promise<number> => {
    const facts = { duckdb: 'any', version: 1, timeoutMs: 10_000 }
    const index = new FeatureIndex(join(folder, 'index.ndjson'), facts)
    const plain = { signal: new AbortController().signal, progress: () => undefined }
    try {
      const { open } = references
      const options = { ...plain, index, open, timeoutMs: 10_000, ...how }
      return (await collectFeatures(files, options)).observed
    } finally {
      index.close()
    }
  }
  const stopped = new AbortController()
  expect(await observed({ signal: stopped.signal, progress: () => stopped.abort() })).toBe(1)
  expect(await observed({})).toBe(2)
  const open = () => Promise.reject(new Error('not needed'))
  expect(await observed({ open })).toBe(0)

  const [lane] = await references.open()
  expect(lane?.facts.version).toBe(`v${readBundledDuckDBVersion().replace(/-.*/, '')}`)
})

test('rejects invalid or conflicting flags before running anything', () => {
  const folder = newFolder({ 'corpus/a.sql': 'SELECT 1;', 'used/b.sql': 'SELECT 1;' })
  const corpus = join(folder, 'corpus')
  const refused: readonly (readonly [readonly string[], MinimizeFlags])[] = [
    [[corpus], { to: join(folder, 'used') }],
    [[corpus], { to: join(corpus, 'a.sql') }],
    [[corpus], { to: join(corpus, 'new') }],
    [[corpus], { to: join(folder, 'new'), delete: true }],
    [[corpus], { delete: true, merge: [folder] }],
    [[corpus], { yes: true }],
    [[corpus, folder], { merge: [folder] }],
    [[join(corpus, 'a.sql')], { merge: [folder] }],
    [[corpus], { workers: '0' }],
    [[corpus], { timeout: 'soon' }],
  ]
  for (const [roots, flags] of refused) {
    expect(() => resolveMinimizeTask(roots, flags), JSON.stringify(flags)).toThrow(UsageError)
  }
  expect(resolveMinimizeTask([corpus], { to: join(folder, 'new') }).roots).toEqual([corpus])
  expect(existsSync(join(folder, 'new'))).toBe(false)
})

test('--delete without --yes requires a terminal', () => {
  const setTerminal = (value: boolean) =>
    Object.defineProperty(process.stdin, 'isTTY', { value, configurable: true })
  const before = process.stdin.isTTY
  onTestFinished(() => void setTerminal(before))
  setTerminal(false)
  expect(() => resolveMinimizeTask(['corpus'], { delete: true })).toThrow(
    'needs a terminal to ask for confirmation',
  )
  setTerminal(true)
  expect(resolveMinimizeTask(['corpus'], { delete: true }).flags).toEqual({ delete: true })
})

const INCLUDING = {
  'main.sql': "\\i parts/setup.sql\n\\copy t from 'rows.txt'\nSELECT sum(k) FROM t;\n",
  'parts/setup.sql': '\\ir table.sql\n',
  'parts/table.sql': WRITES,
  'rows.txt': '3\n',
}

test('--to copies and --delete keeps every file that a kept case includes', async () => {
  const folder = newFolder(inCorpus({ ...INCLUDING, 'spare.sql': WRITES }))
  await minimize(folder, { to: join(folder, 'smaller') })
  await minimize(folder, { delete: true, yes: true })
  for (const name of ['smaller', 'corpus']) {
    expect(filesIn(join(folder, name))).toEqual(['main.sql', 'parts/setup.sql', 'parts/table.sql'])
    expect(existsSync(join(folder, name, 'rows.txt'))).toBe(true)
  }
})

test('--merge copies nothing if a different file has the name of a dependency', async () => {
  const folder = newFolder(inCorpus({ 'parts/table.sql': 'SELECT 1;\n' }))
  await expect(minimize(folder, { merge: [newFolder(INCLUDING)] })).rejects.toThrow(
    'a different file has the name',
  )
  expect(filesIn(join(folder, 'corpus'))).toEqual(['parts/table.sql'])
})

const DELETE = { delete: true, yes: true }
const UPDATE = 'UPDATE t SET k = k + 5;\n'
const MIGRATIONS = { 'db/V1__create.sql': WRITES, 'db/V2__extend.sql': UPDATE }
const exported = (folder: string, header = ''): Record<string, string> => ({
  [`${folder}/schema.sql`]: 'CREATE TABLE t(k INTEGER);\n',
  [`${folder}/load.sql`]: `${header}COPY t FROM 'out/t.csv' (FORMAT 'csv', header 1);\n`,
  [`${folder}/t.csv`]: 'k\n1\n',
})
const RENAMES = 'CREATE TABLE t (k INTEGER);\nALTER TABLE t RENAME TO renamed;'
const EVERYTHING = { 'all.sql': `-- pin\n${WRITES}${UPDATE}` }

test.each<[string, Record<string, string>, readonly string[]]>([
  ['keeps a migration folder as a whole', { ...MIGRATIONS, 'a.sql': `${WRITES}FROM t;` }, []],
  [
    'removes a migration folder as a whole',
    { ...MIGRATIONS, ...EVERYTHING, 'db/U2__extend.sql': UPDATE },
    [...Object.keys(MIGRATIONS), 'db/U2__extend.sql'],
  ],
  [
    'keeps migrations if one did not run',
    { ...MIGRATIONS, ...EVERYTHING, 'db/V3__more.java': 'class A {}' },
    [],
  ],
  [
    'keeps the script that creates the tables of another',
    { ...EVERYTHING, 'q/a.sql': WRITES, 'q/b.sql': `-- pin\n${UPDATE}`, 'spare.sql': WRITES },
    ['spare.sql'],
  ],
  [
    'keeps the schema of the queries in another folder',
    {
      ...EVERYTHING,
      'schema.sql': WRITES,
      'q/1.sql': `-- pin\n${UPDATE}`,
      'u.sql': 'CREATE TABLE u (k INTEGER);',
    },
    ['u.sql'],
  ],
  [
    'keeps the schema that gives a table its name by renaming it',
    {
      'all.case.sql': `-- pin\n-- goldeneye case 1\n-- from: corpus seed=1 index=0\n${RENAMES}\nFROM renamed;`,
      'schema.sql': RENAMES,
      'q/1.sql': '-- pin\nFROM renamed;',
      'u.sql': 'CREATE TABLE u (k INTEGER);',
    },
    ['u.sql'],
  ],
  [
    'keeps the types and macros that a kept case needs',
    {
      'all.sql': "-- pin\nCREATE TYPE e AS ENUM ('a'); CREATE MACRO m(x) AS x;",
      'lib/types.sql': "CREATE TYPE mood AS ENUM ('a');",
      'lib/macros.sql': 'CREATE MACRO same(x) AS x;',
      'lib/unused.sql': 'CREATE MACRO unused(x) AS x;',
      'q/a.sql': "SELECT same('a'::mood) AS unused;",
    },
    ['lib/unused.sql'],
  ],
  [
    'does not keep a generated case as the setup of its neighbor',
    {
      ...EVERYTHING,
      'a.case.sql': `-- goldeneye case 1\n-- from: corpus seed=1 index=0\n${WRITES}`,
      'b.sql': `-- pin\n${UPDATE}`,
    },
    ['a.case.sql'],
  ],
  [
    'keeps a test whose rest is skipped',
    {
      ...EVERYTHING,
      'a.test': `statement ok\n${WRITES.split('\n')[0]}\n\nrestart\n\nstatement ok\nFROM t\n`,
    },
    [],
  ],
  [
    'keeps a case that only a case with requirements covers',
    { 'a.sql': 'SELECT 1;', 'b.test': '# pin\nrequire json\n\nstatement ok\nSELECT 1\n' },
    [],
  ],
  [
    'keeps the only case with an edge value',
    { 'a.sql': "-- pin\nSELECT 'a';", 'b.sql': "SELECT 'b';", 'c.sql': "SELECT '';" },
    ['b.sql'],
  ],
  [
    'keeps the only write that depends on the old value',
    { 'a.sql': `-- pin\n${WRITES}UPDATE t SET k = 1 + 5;`, 'b.sql': `${WRITES}${UPDATE}` },
    [],
  ],
  [
    'keeps the only case whose LEFT JOIN has an unmatched row',
    {
      'a.sql': `-- pin\n${WRITES}SELECT a.k FROM t a LEFT JOIN t b ON a.k = 3 - b.k;`,
      'b.sql': `${WRITES}SELECT a.k FROM t a LEFT JOIN t b ON a.k = 3 - b.k;`,
      'c.sql': `${WRITES}SELECT a.k FROM t a LEFT JOIN t b ON a.k = 4 - b.k;`,
    },
    ['b.sql'],
  ],
  [
    'removes an export as a whole',
    { ...exported('a', '-- pin\n'), ...exported('b') },
    Object.keys(exported('b')),
  ],
])('--delete and --to: %s', async (_, files, removed) => {
  const folder = newFolder(inCorpus(files))
  expect((await minimize(folder, { to: join(folder, 'copy') })).code).toBe(0)
  expect((await minimize(folder, DELETE)).code).toBe(0)
  for (const root of ['corpus', 'copy'])
    expect(Object.keys(files).filter((file) => !existsSync(join(folder, root, file)))).toEqual(
      removed,
    )
})

test('keeps and copies the cases whose requirements are not met, and exits 3', async () => {
  const lake =
    "require ducklake\n\nstatement ok\nATTACH 'ducklake:__TEST_DIR__/a.db' AS a\n\nstatement ok\n"
  const files = {
    'data.sql': "FROM 'absent.csv';",
    'env.test': 'require-env GOLDENEYE_TEST_UNSET\n\nstatement ok\nSELECT 1\n',
    'extension.test': 'require spatial\n\nstatement ok\nSELECT 1\n',
    'flush.test': `${lake}CALL ducklake_flush_inlined_data('a')\n`,
    'merge.test': `${lake}CALL ducklake_merge_adjacent_files('a')\n`,
    'saved.case.sql': "-- goldeneye case 1\nATTACH 'ducklake:${db:lake}' AS ${db:lake};\n",
  }
  vi.stubEnv('GOLDENEYE_EXTENSION_DIR', undefined)
  onTestFinished(() => void vi.unstubAllEnvs())
  const folder = newFolder(inCorpus(files))
  const { code, stdout, stderr } = await minimize(folder, DELETE)
  expect(code).toBe(3)
  expect(stdout).toContain('6 cases, not analyzed')
  expect(stderr).toMatch(/merge.test: needs DuckLake\n.*--extension-dir/)
  await minimize(folder, { to: join(folder, 'copy') })
  for (const root of ['corpus', 'copy'])
    expect(readdirSync(join(folder, root))).toEqual(Object.keys(files))
})

test('--delete deletes nothing if the remaining cases lack a feature that the index claims', async () => {
  const folder = newFolder(
    inCorpus({ 'a.sql': '-- pin\nSELECT abs(1);', 'b.sql': 'SELECT sign(1)::INTEGER;' }),
  )
  await minimize(folder)
  const index = join(folder, 'index.ndjson')
  const [a, b] = readFileSync(index, 'utf8')
    .split('\n', 2)
    .map((line) => JSON.parse(line))
  writeFileSync(index, `${JSON.stringify({ ...a, features: b.features })}\n${JSON.stringify(b)}\n`)
  const { code, stderr } = await minimize(folder, DELETE)
  expect(code).toBe(3)
  expect(stderr).toContain('nothing was deleted: on a second run')
  expect((await minimize(folder, DELETE)).code).toBe(0)
  expect(filesIn(join(folder, 'corpus'))).toEqual(['a.sql', 'b.sql'])
})

test('--delete deletes nothing if the remaining migration folders would merge into one', async () => {
  const files = {
    'a/V1__a.sql': `${WRITES}${UPDATE}`,
    'b/V1__b.sql': WRITES,
    'c/V2__c.sql': 'SELECT 1;',
  }
  const folder = newFolder(inCorpus(files))
  expect((await minimize(folder, DELETE)).stderr).toContain('would no longer load as the same case')
  expect(filesIn(join(folder, 'corpus'))).toEqual(Object.keys(files))
})

test('--delete leaves archives and linked folders alone', async () => {
  const folder = newFolder({ ...inCorpus(EVERYTHING), 'elsewhere/a.sql': WRITES })
  writeFileSync(join(folder, 'corpus/more.zip'), zip({ 'a.sql': WRITES, 'b.sql': WRITES }))
  symlinkSync('../elsewhere', join(folder, 'corpus/link'))
  expect((await minimize(folder, DELETE)).stderr).toContain('there is nothing to delete')
  await minimize(folder, { to: join(folder, 'copy') })
  expect(readdirSync(join(folder, 'copy'))).toEqual(['all.sql', 'link', 'more.zip'])
})

test('--merge does not mix two migration histories', async () => {
  const folder = newFolder(inCorpus({ 'db/V1__other.sql': 'SELECT 1;' }))
  await minimize(folder, { merge: [newFolder(MIGRATIONS)] })
  expect(filesIn(join(folder, 'corpus'))).toEqual([
    'db-2/V1__create.sql',
    'db-2/V2__extend.sql',
    'db/V1__other.sql',
  ])
})

test('a case that ran only in part is pinned with its error, also from the index', async () => {
  const folder = newFolder(inCorpus({ 'seeds/a.case.sql': 'FROM absent;\nSELECT 1;\n' }))
  for (const { stdout } of [await minimize(folder), await minimize(folder)])
    expect(stdout).toContain('line 1 could not run: Catalog Error: Table with name absent')
})

test('summarizes a long list of cases, which --json has in full', async () => {
  const files = Array.from({ length: 100 }, (_, at) => [`q/case${at}.sql`, 'SELECT 1;'])
  const folder = newFolder(inCorpus(Object.fromEntries(files)))
  const { stdout } = await minimize(folder)
  expect(stdout).toContain('99 cases in /corpus/q')
  expect(stdout.split('\n').length).toBeLessThan(20)
  expect((await minimize(folder, { json: true })).stdout.match(/case\d+\.sql/g)).toHaveLength(100)
})

test('keeps what a case that cannot be loaded may need', async () => {
  const files = {
    ...EVERYTHING,
    'broken.sql': '\\i absent.sql\nFROM u;',
    'u.sql': 'CREATE TABLE u (k INTEGER);',
  }
  const folder = newFolder(inCorpus(files))
  await minimize(folder, { to: join(folder, 'copy') })
  expect((await minimize(folder, DELETE)).stderr).toContain('nothing was deleted')
  for (const root of ['corpus', 'copy'])
    expect(filesIn(join(folder, root))).toEqual(Object.keys(files).sort())
})

test('--merge copies the setup of a new case', async () => {
  const folder = newFolder(inCorpus(EVERYTHING))
  await minimize(folder, { merge: [newFolder({ 'schema.sql': WRITES, 'q/a.sql': 'FROM t;' })] })
  expect(filesIn(join(folder, 'corpus'))).toEqual(['all.sql', 'q/a.sql', 'schema.sql'])
})

test('a limit keeps the pinned cases and the best others, and says what is lost', async () => {
  const folder = newFolder(
    inCorpus({
      'all.sql': `${WRITES}SELECT sum(k) FROM t;\n`,
      'partial.sql': 'SELECT no_such_function(1);\n',
      'rare.sql': "SELECT reverse('a');\n",
      'regressions/held.sql': 'SELECT 1;\n',
    }),
  )
  const { stdout } = await minimize(folder, { maxCases: '50%', quiet: false })
  expect(stdout).toContain('2 cases are left out to meet the limit')
  expect(stdout).toContain('function:reverse  in /corpus/rare.sql')
  expect(stdout).toContain('the unknown features of 1 case that ran only in part')
  expect(stdout).not.toMatch(/redundant|without losing/)
  const over = await minimize(folder, { maxCases: '1', json: true })
  expect(JSON.parse(over.stdout)).toMatchObject({
    kept: [{ file: '/corpus/regressions/held.sql' }],
    partial: [{ file: '/corpus/partial.sql' }],
  })
  const deleted = await minimize(folder, { maxCases: '2', delete: true, yes: true, quiet: false })
  expect(deleted.stderr).toMatch(/2 files would be deleted \(listed above\), and \d+ features lost/)
  expect(filesIn(join(folder, 'corpus'))).toEqual(['all.sql', 'regressions/held.sql'])
})

test('a time limit that no case meets deletes nothing', async () => {
  const folder = newFolder(inCorpus({ 'a.sql': 'SELECT sum(hash(range)) FROM range(5000000);\n' }))
  await expect(minimize(folder, { maxTime: '1ms', delete: true, yes: true })).rejects.toThrow(
    'no case runs within --max-time',
  )
  expect(filesIn(join(folder, 'corpus'))).toEqual(['a.sql'])
})

test.each<MinimizeFlags>([
  ...['0', '0%', '101%', '1.5', 'half'].map((maxCases) => ({ maxCases })),
  { maxCases: '2', merge: ['other'] },
])('rejects the limit %j', (flags) => {
  expect(() => resolveMinimizeTask(['corpus'], flags)).toThrow(/--max-cases/)
})
