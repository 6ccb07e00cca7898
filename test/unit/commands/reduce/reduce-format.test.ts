import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { parseCase } from '../../../../src/cases/case-file.js'
import { formatNotReproduced } from '../../../../src/commands/reduce/reduce.js'
import {
  formatUnconfirmedReason,
  measurePlanSize,
  resumeCommand,
} from '../../../../src/commands/reduce/reduce-format.js'

test('distinguishes a mismatch that does not reproduce from one that changes on each run', () => {
  expect(formatUnconfirmedReason({ of: 23, instead: ['every oracle agrees'] })).toBe(
    formatUnconfirmedReason({ of: 23, instead: ['both sides agree'] }),
  )
  expect(formatUnconfirmedReason({ of: 23, instead: ['both sides agree'] })).toBe(
    'the difference occurred once and did not reproduce in 23 more runs',
  )
  const instead = ['both sides agree', 'a different mismatch at step 2: value, 1 became 2']
  expect(formatUnconfirmedReason({ of: 23, instead })).toBe(
    'the case fails differently each time; the first difference did not reproduce in 23 more runs; instead: a different mismatch at step 2: value, 1 became 2',
  )
})

test('the resume command keeps the given flags but omits the password', () => {
  const flags = { subject: 'postgres://me:hunter2@h/x', workers: '2', journal: 'my journal.ndjson' }
  const command = resumeCommand('big case.sql', flags)
  expect(command).toMatch(/^npx --no-install goldeneye reduce 'big case\.sql' --subject /)
  expect(command).toContain("--workers 2 --journal 'my journal.ndjson'")
  expect(command).not.toContain('hunter2')
})

test('the resume command names a new output file if the original one exists', () => {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-words-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const output = join(folder, 'small.case.sql')
  const command = () => resumeCommand('big.sql', { output, out: 'elsewhere' })
  expect(command()).toBe(
    `npx --no-install goldeneye reduce big.sql --out elsewhere --output ${output}`,
  )
  writeFileSync(output, 'mine')
  expect(command()).toContain(`--output ${join(folder, 'small-2.case.sql')}`)
})

const BOTH = 'both sides agree'

test('does not claim that both sides agree if the runs were interrupted', () => {
  expect(formatNotReproduced(0, BOTH)).toBe(
    'interrupted before the case ran, so there is no result',
  )
  expect(formatNotReproduced(3, BOTH)).toBe('interrupted; both sides agree so far (3 of 10 runs)')
  expect(formatNotReproduced(10, BOTH)).toBe(
    'both sides agree, there is nothing to reduce (10 runs)',
  )
})

test('measures statements and parameters in UTF-8 bytes', () => {
  const text = "-- @params VARCHAR 'é'\nSELECT $1;\nSELECT 22;\n"
  expect(measurePlanSize(parseCase(text, 'a.sql').plan)).toEqual({
    steps: 2,
    statements: 2,
    bytes: 27,
  })
})
