import { expect, test } from 'vitest'
import { printMatch, readMatch } from '../../../src/cases/known-match-line.js'
import { parseSymptom } from '../../../src/stored/log-symptoms.js'
import { buildSystematicMatch } from '../../../src/triage/excuse/known/systematic-match.js'
import type { DifferenceKey } from '../../../src/triage/key/key.js'
import { hasNeeds } from '../../../src/triage/key/needs.js'

function seen(kind: DifferenceKey['kind'], shows: string, skeleton = 'SELECT 1'): DifferenceKey {
  return {
    oracle: 'differential',
    kind,
    symptom: parseSymptom({ shows }),
    shows,
    skeleton,
    types: [],
  }
}

test('one known difference covers errors without a SQLSTATE, for any statement and oracle', () => {
  const match = buildSystematicMatch(seen('protocol', 'no SQLSTATE'))
  const line = match ? printMatch(match) : ''
  expect(line).toBe('kind=protocol skeleton=any shows="no SQLSTATE"')
  const again = readMatch(line)
  expect(again).toEqual(match)
  const covered = (sighting: DifferenceKey) => again !== undefined && hasNeeds(again, sighting)
  expect(covered({ ...seen('protocol', 'no SQLSTATE', 'DROP TABLE i1'), oracle: 'wire' })).toBe(
    true,
  )
  expect(covered(seen('protocol', 'a row that is not due'))).toBe(false)
})

test.each([
  ['outcome', 'rows where done was right', true],
  ['outcome', 'error other where rows was right', false],
  ['error-class', 'error other where error catalog was right', true],
  ['type', 'UUID became oid 25', true],
  ['tag', 'INSERT n n became UPDATE n', true],
  ['value', 'DOUBLE: rounded', false],
] as const)('%s, %s: accepted in every statement: %s', (kind, shows, isEverywhere) => {
  expect(buildSystematicMatch(seen(kind, shows)) !== undefined).toBe(isEverywhere)
})

test('all types described as text are one cause, and so are all tags sent as UPDATE', () => {
  const shows = (kind: 'type' | 'tag', text: string) =>
    buildSystematicMatch(seen(kind, text))?.shows
  expect(shows('type', 'UUID became oid 25')).toBe(shows('type', 'DATE became oid 25'))
  expect(shows('tag', 'INSERT n n became UPDATE n')).toBe(shows('tag', 'SELECT n became UPDATE n'))
  const match = buildSystematicMatch(seen('type', 'UUID became oid 25'))
  expect(match && hasNeeds(match, seen('type', 'DATE became oid 25', 'SELECT i1'))).toBe(true)
  expect(match && hasNeeds(match, seen('type', 'DATE became oid 1114'))).toBe(false)
  // What a function returns says nothing about other columns.
  expect(
    buildSystematicMatch({ ...seen('type', 'DATE became oid 25'), uses: ['max'] }),
  ).toBeUndefined()
})

test('a wrong count is accepted in every statement only if the rows are correct', () => {
  const count = { ...seen('affected-rows', 'fewer rows'), fault: '1 changed' }
  expect(buildSystematicMatch(count, true)?.shows).toBe('* became 1 changed')
  expect(buildSystematicMatch(count, false)).toBeUndefined()
})
