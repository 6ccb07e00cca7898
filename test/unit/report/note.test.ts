import { expect, test } from 'vitest'
import { buildNote, buildSkipNote, isSkipNote } from '../../../src/report/note.js'

test('the wording of a note does not decide whether it counts as a skip', () => {
  expect(isSkipNote(buildSkipNote('db', 'no time was left'))).toBe(true)
  expect(isSkipNote(buildNote('db', 'the node skips log entries'))).toBe(false)
})
