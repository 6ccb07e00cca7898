import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { abbreviateRepeats, expandRepeats } from '../../../src/cases/repeated-text.js'
import { hashCase } from '../../../src/commands/check/expectations/suite/suite-folder.js'
import { UsageError } from '../../../src/core/errors.js'
import { statementsOf } from '../../../src/core/plan.js'
import { shortHash } from '../../../src/core/short-hash.js'
import { FILLER } from '../../../src/generate/combinations/combination.js'

test('a case file may repeat any word', () => {
  const { plan } = parseCase("SELECT '${repeat:3:ab}!';", 'a.sql')
  expect(statementsOf(plan).map(({ sql }) => sql)).toEqual(["SELECT 'ababab!'"])
})

test('only runs of the filler are abbreviated, so the hashes of recorded cases stay the same', () => {
  const text = `${'x'.repeat(5000)} ${FILLER} ${FILLER.repeat(3)}g`
  expect(abbreviateRepeats(text)).toBe(`${'x'.repeat(5000)} ${FILLER} \${repeat:3:${FILLER}}g`)
  expect(expandRepeats(abbreviateRepeats(text), 'a.sql')).toBe(text)
})

test('a file whose repeats are too long is rejected', () => {
  expect(() => expandRepeats('${repeat:99999999999999999999:a}', 'a.sql')).toThrow(UsageError)
})

test('a series of numbered blocks is written as a count', () => {
  const series = Array.from({ length: 1000 }, (_, at) => String(at).padEnd(64, '.')).join('')
  const text = `'${series}!' '${series.slice(0, 200)}'`
  expect(abbreviateRepeats(text)).toBe("'${count:1000:64}!' '${count:3:64}3.......'")
  expect(expandRepeats(abbreviateRepeats(text), 'a.sql')).toBe(text)
  expect(() => expandRepeats('${count:99999999999:64}', 'a.sql')).toThrow(UsageError)
})

test('a count does not change the hash by which a suite recognizes a corpus file', () => {
  const { plan } = parseCase("SELECT '${count:3:10}';", 'a.sql')
  const inFull = printCase({ header: {}, plan }).replace(
    '${count:3:10}',
    '0.........1.........2.........',
  )
  expect(inFull).not.toContain('count')
  expect(hashCase({ plan })).toBe(shortHash(inFull, 12))
})
