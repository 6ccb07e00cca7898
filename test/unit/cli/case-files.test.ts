import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findInputs } from '../../../src/commands/shared/inputs/case-files.js'

test('skips cases in node_modules unless that folder is named', async () => {
  const project = mkdtempSync(join(tmpdir(), 'goldeneye-'))
  onTestFinished(() => rmSync(project, { recursive: true }))
  const [own, others] = ['sql/own.sql', 'node_modules/goldeneye/corpus/a.case.sql']
  for (const file of [own, others].map((name) => join(project, name))) {
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, 'SELECT 1;')
  }
  expect(await findInputs([project], {})).toEqual([{ path: join(project, own) }])
  expect(await findInputs([join(project, 'node_modules')], {})).toEqual([
    { path: join(project, others) },
  ])
})
