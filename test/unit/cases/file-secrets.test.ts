import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { encodeText } from '../../../src/cases/blob.js'
import { getFileSecret } from '../../../src/cases/file-secrets.js'
import { loadCase } from '../../../src/cases/import/load.js'
import { openCaseStream } from '../../../src/cases/import/stream/case-stream.js'
import type { Step } from '../../../src/core/plan.js'

const SETTING = "SET s3_secret_access_key = 'hush-001'"
const JSON_ROLE = `{"kind":"sql","connection":1,"sql":"ATTACH 'host=h password=hush-002' AS p (TYPE postgres)"}`

/** One file per format, with two secrets. One of them appears again as a plain value. */
const FILES: Readonly<Record<string, string>> = {
  'a.sql': `${SETTING};\nATTACH 'postgres://me:hush-002@h/db' AS p;\nSELECT 'hush-001';\n`,
  'a.case.sql': `-- goldeneye case 1\n${SETTING};\nALTER USER me PASSWORD 'hush-002';\nSELECT 'hush-001';\n`,
  'a.test': `statement ok\n${SETTING}\n\nstatement error\nATTACH 'md:x?motherduck_token=hush-002'\n\nquery T\nSELECT 'hush-001'\n----\nhush-001\n`,
  'a.jsonl': `{"kind":"sql","connection":1,"sql":"${SETTING}"}\n${JSON_ROLE}\n{"kind":"sql","connection":1,"sql":"SELECT 'hush-001'"}\n`,
  'a.log': `2026-01-01 10:00:00.000 UTC [7] LOG:  statement: ${SETTING}\n2026-01-01 10:00:01.000 UTC [7] LOG:  statement: ALTER ROLE me PASSWORD 'hush-002'\n2026-01-01 10:00:02.000 UTC [7] LOG:  statement: SELECT 'hush-001'\n`,
}

function fileWith(name: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-secrets-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, name), FILES[name] ?? '')
  return join(folder, name)
}

test.each(Object.keys(FILES))('%s is read without its secrets', async (name) => {
  const loaded = await loadCase(fileWith(name))
  const text = JSON.stringify(loaded)
  expect(text).not.toContain('hush')
  expect(text).toContain("SELECT '${secret:s3_secret_access_key}'")
  expect(getFileSecret('s3_secret_access_key')).toBe('hush-001')
})

test('a blob is read without its secrets', async () => {
  const { case: whole } = await loadCase(encodeText(FILES['a.case.sql'] ?? ''))
  expect(JSON.stringify(whole)).not.toContain('hush')
})

test.each(['a.sql', 'a.jsonl', 'a.log'])('%s is streamed without its secrets', async (name) => {
  const stream = await openCaseStream(fileWith(name), { pieceLength: 60 })
  const steps: Step[] = []
  for await (const part of stream.parts()) steps.push(...part.steps)
  const text = JSON.stringify([steps, stream.skipped()])
  expect(text).not.toContain('hush')
  expect(text).toContain('${secret:s3_secret_access_key}')
})

test('different secrets get different placeholders, which do not collide with the environment', async () => {
  const folder = fileWith('a.sql')
  writeFileSync(folder, "SET x_token = 'one-1';\nSET x_token = 'two-2';\nSET x_token = 'one-1';\n")
  const environment = { GOLDENEYE_SECRET_X_TOKEN: 'of another case' }
  const { case: whole } = await loadCase(folder, { environment })
  const sent = whole.plan.steps.map((step) => (step.kind === 'statement' ? step.statement.sql : ''))
  expect(sent).toEqual([2, 3, 2].map((count) => `SET x_token = '\${secret:x_token_${count}}'`))
})
