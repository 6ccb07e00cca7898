import { expect, test } from 'vitest'
import { buildNote, buildSkipNote, isSkipNote } from '../../../src/report/note.js'

test('the wording of a note does not decide whether it counts as a skip', () => {
  expect(isSkipNote(buildSkipNote('db', 'no time was left'))).toBe(true)
  expect(isSkipNote(buildNote('db', 'the node skips log entries'))).toBe(false)
})

test('the notes of earlier releases keep their meaning', () => {
  expect(isSkipNote({ kind: 'other', detail: 'the oracle state is skipped' })).toBe(true)
  expect(isSkipNote({ kind: 'other', detail: 'the server restarted' })).toBe(false)
})
