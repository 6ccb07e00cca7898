import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import { abbreviateRepeats, expandRepeats } from '../../../src/cases/repeated-text.js'
import { UsageError } from '../../../src/core/errors.js'
import { statementsOf } from '../../../src/core/plan.js'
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
