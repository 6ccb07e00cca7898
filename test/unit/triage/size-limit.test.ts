import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import type { MismatchKind } from '../../../src/core/verdict.js'
import { collectFindingFacts } from '../../../src/triage/key/finding-facts.js'
import { computeFindingId, formatSignatureLines } from '../../../src/triage/key/id.js'
import { buildDifferenceKey } from '../../../src/triage/key/key.js'
import { hasNeeds } from '../../../src/triage/key/needs.js'
import { evidenceOf, integers } from '../oracles/evidence.js'
import { accepted } from './accepted.js'

/** Identifies the mismatch of a query for which the subject returns too few rows. */
function rowsLost(wanted: number, got: number) {
  const [reference, subject] = [wanted, got].map((count) => ({
    answers: [{ outcomes: [integers(...new Array<string>(count).fill('0'))] }],
  }))
  if (!reference || !subject) throw new Error('both sides answer')
  const evidence = evidenceOf(reference, subject)
  const texts = { stepIndex: 0, summary: '', reference: '', subject: '', ignored: [] }
  const mismatch = { kind: 'mismatch', mismatch: 'row-count' as MismatchKind, ...texts } as const
  const facts = collectFindingFacts(differential, mismatch, { evidence })
  const sighting = buildDifferenceKey('differential', mismatch, { evidence, types: new Map() })
  return { id: computeFindingId(facts), circumstances: formatSignatureLines(facts)[2], sighting }
}

const ONE_OF_TWO = rowsLost(2, 1)
const CUT = rowsLost(1025, 1024)

test('a result that is truncated at a size limit is a different finding than a lost row', () => {
  expect(CUT.id).not.toBe(ONE_OF_TWO.id)
  expect(rowsLost(5000, 1024).id).toBe(CUT.id)
  expect(rowsLost(65_536, 65_535).id).not.toBe(CUT.id)
  expect(CUT.circumstances).toBe('cut at about 1024 rows')
})

test('a lost row keeps the id that released versions gave it', () => {
  expect(ONE_OF_TWO.id).toBe('GE-22f153d7')
})

const MATCH = 'oracle=differential kind=row-count skeleton="FROM i1" shows="fewer rows"'

test.each([
  [`${MATCH} limit="none"`, [true, false]],
  [`${MATCH} limit="about 1024 rows"`, [false, true]],
  // Released versions wrote no limit.
  [MATCH, [true, true]],
])('known difference %s', (match, covered) => {
  const { known } = accepted(match)
  expect([ONE_OF_TWO, CUT].map(({ sighting }) => hasNeeds(known.match, sighting))).toEqual(covered)
})
