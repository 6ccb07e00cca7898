import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findRunFolders } from '../../../src/report/runs.js'

test('runs of the same second are ordered by their start, whatever their names', () => {
  const out = mkdtempSync(join(tmpdir(), 'goldeneye-runs-'))
  onTestFinished(() => rmSync(out, { recursive: true }))
  const runs = {
    '2026-11-22T102406Z-run-8888': '2026-11-22T10:24:06.999Z',
    '2026-11-22T102407Z-run-ffff': '2026-11-22T10:24:07.050Z',
    '2026-11-22T102407Z-run-0000': '2026-11-22T10:24:07.700Z',
    '2026-11-22T102407Z-check-0000': '2026-11-22T10:24:07.900Z',
    '2026-11-22T102408Z-run-0000': undefined,
  }
  for (const [name, startedAt] of Object.entries(runs)) {
    mkdirSync(join(out, name))
    writeFileSync(join(out, name, 'events.ndjson'), `${JSON.stringify({ startedAt })}\n`)
  }
  expect(findRunFolders(out).map((folder) => basename(folder))).toEqual(Object.keys(runs))
})
