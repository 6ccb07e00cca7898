import { mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { parseCase, printVerifiedCase } from '../../../src/cases/case-file.js'
import { loadCase } from '../../../src/cases/import/load.js'
import { loadCorpus } from '../../../src/commands/corpus/corpus-folder.js'
import { describeCases } from '../../../src/commands/minimize/minimize-files.js'
import { writeWholeFile } from '../../../src/core/files/write-file.js'
import { statementsOf } from '../../../src/core/plan.js'
import { bindPlaceholders } from '../../../src/sql/placeholders.js'

const TEXT = '${schema} password=${secret:db} ${repeat:2:a} ${literal:db:x}'
const QUERY = `SELECT '${TEXT}' AS v`
const BOUND = "SELECT 'BOUND password=BOUND ${repeat:2:a} ${db:x}' AS v"

function createFolder(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'literal-text-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, text] of Object.entries(files))
    writeWholeFile(join(folder, name), text, 'create')
  return folder
}

const trace = (fields: object): string =>
  `${JSON.stringify({ kind: 'sql', connection: 1, ...fields })}\n`

test.each([
  ['a.sql', `${QUERY};`, QUERY],
  ['a.jsonl', trace({ sql: QUERY }), QUERY],
  [
    'b.jsonl',
    trace({ sql: 'SELECT $1', delivery: 'extended', params: [{ type: 'VARCHAR', text: TEXT }] }),
    TEXT,
  ],
  ['m/V1__a.sql', `${QUERY};`, QUERY.replace('${schema}', 'BOUND')],
  ['a.case.sql', `${QUERY};`, BOUND],
  ['b.sql', `CREATE SCHEMA \${schema:x};\n${QUERY};`, BOUND],
])('what a stored copy of %s sends', async (name, text, expected) => {
  const folder = createFolder({ [name]: text, 'm/V0__first.sql': 'SELECT 1;' })
  const loaded = await loadCase(join(folder, name.split('/')[0] ?? ''))
  const last = statementsOf(parseCase(printVerifiedCase(loaded.case), name).plan).at(-1)
  expect(bindPlaceholders(last?.params[0]?.text ?? last?.sql ?? '', () => 'BOUND')).toBe(expected)
})

test('minimization keeps the target of a symbolic link', async () => {
  const folder = createFolder({ 'a.sql': 'SELECT 1;', 'b.sql': 'SELECT 2;' })
  symlinkSync('a.sql', join(folder, 'z.sql'))
  const cases = describeCases(await loadCorpus([folder]), [folder])
  expect(cases.filter(({ pinned }) => pinned).map(({ file }) => file)).toEqual([
    join(folder, 'a.sql'),
  ])
})
