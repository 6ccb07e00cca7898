import { join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { loadCase } from '../../../../src/cases/import/load.js'
import { loadInputs } from '../../../../src/commands/shared/inputs/load-inputs.js'
import { type Files, listSql, writeFolder, zip } from './inputs.js'

const [A, B, C, DOWN] = ['SELECT 1;', 'SELECT 2', 'SELECT 3;', 'DROP TABLE t;']

test.each<[string, Files]>([
  ['Flyway', { 'V1_2__a.sql': A, 'later/V1.10__b.sql': B, 'R__c.sql': C, 'U1.10__b.sql': DOWN }],
  [
    'Flyway with a baseline',
    { 'V1__old.sql': C, 'B2__a.sql': A, 'V3__b.sql': B, 'V10__c.sql': C, 'U3__b.sql': DOWN },
  ],
  [
    'Prisma',
    {
      '0_a/migration.sql': A,
      '2025_b/migration.sql': B,
      '2026_c/migration.sql': C,
      '0_a/down.sql': DOWN,
    },
  ],
  [
    'goose',
    {
      '9_a.sql': `-- +goose Up\n${A}\n-- +goose Down\n${DOWN}`,
      '10_b.sql': `-- +goose up\n${B};${C}`,
    },
  ],
  [
    'dbmate',
    {
      '1_a.sql': `-- migrate:up transaction:false\n${A}${B}\n-- migrate:down\n${DOWN}`,
      '2_b.sql': `-- migrate:up\n${C}`,
    },
  ],
  ['golang-migrate', { '1_a.up.sql': A, '1_a.down.sql': DOWN, '2_b.up.sql': B, '10_c.up.sql': C }],
  [
    'Alembic',
    {
      'f.sql': `-- Running upgrade  -> f\n${A}${B}`,
      'a.sql': `-- Running upgrade f -> a\n${C}\n-- Running downgrade a -> f\n${DOWN}`,
    },
  ],
])('%s runs in version order, from a folder or a zip archive', async (_, files) => {
  for (const path of [writeFolder(files), join(writeFolder({ 'a.zip': zip(files) }), 'a.zip')]) {
    expect((await loadInputs([path])).cases.map(({ file }) => file)).toEqual([path])
    const loaded = await loadCase(path)
    expect(listSql(loaded)).toEqual(['SELECT 1', 'SELECT 2', 'SELECT 3'])
    expect(loaded).toMatchObject({
      found: 4,
      skipped: [{ reason: 'is part of a down migration', count: 1 }],
    })
  }
})

test('every file of a project is a case, a migration or skipped', async () => {
  const folder = writeFolder({
    'README.md': '```sql\nSELECT 1;\n```',
    'app.js': "import a from 'a';",
    'db/duck/V1__a.sql': A,
    'db/pg/V1__a.sql': A,
    'db/pg/V2__b.java': 'class B {}',
    'more.zip': zip({ 'a.sql': A, 'rows.csv': 'a,b\n' }),
    'queries/01.sql': A,
    'queries/02.txt': A,
  })
  const { cases, skipped } = await loadInputs([folder])
  expect(cases.map(({ file }) => relative(folder, file))).toEqual([
    'db/duck',
    'db/pg',
    'more.zip/a.sql',
    'queries/01.sql',
    'queries/02.txt',
  ])
  expect(skipped.map(({ path }) => relative(folder, path))).toEqual([
    'README.md',
    'app.js',
    'db/pg/V2__b.java',
    'more.zip/rows.csv',
  ])
})

test('a data file is neither a case nor skipped, but a broken case beside it is reported', async () => {
  const folder = writeFolder({
    'a.sql': "FROM 'rows.jsonl', 'rows.csv';",
    'broken.jsonl': '{"a": 1}\n',
    'rows.csv': 'a\n',
    'rows.jsonl': '{"a": 1}\n',
  })
  const { cases, skipped } = await loadInputs([folder])
  expect(cases.map(({ file }) => relative(folder, file))).toEqual(['a.sql', 'broken.jsonl'])
  expect(skipped).toEqual([])
})
