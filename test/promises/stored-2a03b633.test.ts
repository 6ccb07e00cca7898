import { expect, test } from 'vitest'
import { decodeBlob } from '../../src/cases/blob.js'
import { parseCase, printCase } from '../../src/cases/case-file.js'
import { loadConfig } from '../../src/config/config.js'
import { expectExit } from '../e2e/check-project.js'
import { newPlace } from '../e2e/cli.js'
import { storedPath, storedText } from './stored.js'

const path = (name: string): string => storedPath(`2a03b633/${name}`)
const text = (name: string): string => storedText(`2a03b633/${name}`)

test.each(['directives', 'all-volatile'])(
  '%s parses to the same case, and is printed as it was read',
  (name) => {
    const file = `${name}.case.sql`
    const parsed = parseCase(text(file), file)
    expect(parsed).toEqual(JSON.parse(text(`${name}.json`)))
    expect(printCase(parsed)).toBe(text(file))
  },
)

test('a blob keeps the directives for clusters', () => {
  expect(decodeBlob(text('directives.blob'))).toEqual(JSON.parse(text('directives.json')))
})

test('reads every setting of cluster, hooks and lakeStorage', () => {
  expect(loadConfig(path('everything.config.json'))).toEqual(JSON.parse(text('everything.json')))
})

const RECORDED = 'nan-as-null+empty-text-as-null+status-always-idle+one-sqlstate'

test('a suite in format 2 passes on its unchanged cluster, and fails for a new bug beside the old ones', async () => {
  const place = newPlace()
  const check = ['check', '--expected', path('suite'), '--reduce-budget', '0', '--subject']
  const subject = `lab:nodes=2,mutant=${RECORDED}`
  const output = await expectExit(place, [...check, subject, '--strict'], 0)
  expect(output).toContain('19 failed as expected')
  expect(output).toContain(
    "goldeneye's version has changed since the suite was recorded: it was 0.1.0",
  )
  const file = 'corpus/corpus-values-sql-a71f7e'
  expect(await expectExit(place, [...check, `${subject}+plus-inf`, file], 1)).toMatch(
    /Wrong DOUBLE value.*\+Inf/,
  )
})
