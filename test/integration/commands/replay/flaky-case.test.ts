import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { parseCase } from '../../../../src/cases/case-file.js'
import { runCorpusCheckCommand } from '../../../../src/cli/handlers/corpus/corpus-check.js'
import { runKnownCheckCommand } from '../../../../src/cli/handlers/known/known-check.js'
import { runReduceCommand } from '../../../../src/cli/handlers/reduce/reduce.js'
import { runReplayCommand } from '../../../../src/cli/handlers/replay/replay.js'
import { addKnownDifferences } from '../../../../src/commands/known/known-add.js'
import { printedBy } from '../../../promises/stored.js'

const folder = mkdtempSync(join(tmpdir(), 'goldeneye-flaky-'))
afterAll(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }))

const out = join(folder, 'reports')
/** The mutant uses a fixed seed, so each new lab returns wrong results at the same points. */
const FAULTY = 'lab:nodes=1,mutant=value-wrong-at-times'
const flags = { out, subject: FAULTY, reduceBudget: '0s', reporter: 'console,json' }

function caseWith(name: string, header: string): string {
  const file = join(folder, `${name}.case.sql`)
  writeFileSync(file, `-- goldeneye case 1\n${header}\nSELECT 7 AS v;\n`)
  return file
}

test('@repeat exposes a flaky mismatch, and the case of its finding reproduces it', async () => {
  const replayed = (file: string, subject = FAULTY) =>
    printedBy(() => runReplayCommand([file], { ...flags, subject, known: false }))
  expect((await replayed(caseWith('once', ''))).stdout).toContain('the mutant never acted')
  expect((await replayed(caseWith('often', '-- @repeat 500'))).code).toBe(1)
  const [{ id, status }] = JSON.parse(
    readFileSync(join(out, 'latest', 'report.json'), 'utf8'),
  ).findings
  const text = readFileSync(join(out, 'latest', 'findings', id, 'case.sql'), 'utf8')
  expect([status, parseCase(text, id).header.repeat]).toEqual(['flaky', 149])

  const found = join(folder, 'found.case.sql')
  writeFileSync(found, text)
  expect((await replayed(found)).code).toBe(1)
  const fixed = await replayed(found, 'duckdb')
  expect(fixed.code).toBe(0)
  expect(fixed.stdout).toContain('agrees now in 149 runs (was value mismatch)')
})

test('corpus check repeats a case while other cases run in parallel', async () => {
  const files = [caseWith('plain', ''), caseWith('repeated', '-- @repeat 500')]
  const { code } = await printedBy(() =>
    runCorpusCheckCommand(files, { ...flags, known: false, workers: '2' }),
  )
  expect(code).toBe(1)
})

test('a flaky known difference is not reported as stale while the bug remains', {
  tags: 'slow',
}, async () => {
  const known = { ...flags, known: join(folder, 'known'), issue: 'URL', reason: '...' }
  const added = await printedBy(() =>
    addKnownDifferences([caseWith('accepted', '-- @repeat 500')], known),
  )
  expect([added.code, added.stderr]).toEqual([0, expect.stringContaining('are placeholders')])
  const { stdout } = await printedBy(() => runKnownCheckCommand(known))
  expect(stdout).toContain('still differs')
})

test('reduce gives a case with @repeat that many runs to reproduce', {
  tags: 'slow',
}, async () => {
  const file = caseWith('reduced', '-- @repeat 200')
  const { code, stdout } = await printedBy(() =>
    runReduceCommand(file, { ...flags, reduceBudget: '1h', maxExecutions: '1' }),
  )
  expect([code, stdout]).toEqual([1, expect.stringContaining('-- @repeat 149')])
})

test.each(['0', '1,000', '3 times', ''])('rejects @repeat %s', (value) => {
  const text = `-- goldeneye case 1\n-- @repeat ${value}\nSELECT 1;`
  expect(() => parseCase(text, 'x')).toThrow('x:2: this header line is malformed')
})

test('a comment of a stored file that begins with "repeat:" stays a comment', () => {
  expect(parseCase('-- goldeneye case 1\n-- repeat: 3\nSELECT 1;', 'x').header).toEqual({})
})
