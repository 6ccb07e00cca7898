import {
  appendFileSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, test } from 'vitest'
import {
  openJournal,
  type ReduceJournalKey,
  startsFromWholeCase,
} from '../../../../src/commands/reduce/reduce-journal.js'
import { UsageError } from '../../../../src/core/errors.js'
import { createMasker } from '../../../../src/report/mask.js'

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-journal-'))
let count = 0
let file = ''
beforeEach(() => {
  count += 1
  file = join(directory, `${count}`, 'a.ndjson')
})
afterAll(() => rmSync(directory, { recursive: true, force: true }))

const WHAT: ReduceJournalKey = { tool: '1', case: 'abc', sides: ['duckdb'], versions: ['v1', 'v2'] }
const mask = createMasker(['hunter2'])
const open = (what: ReduceJournalKey = WHAT, isOwn = false) =>
  openJournal(file, what, { isOwn, mask })

test('a reopened journal returns the recorded results, separately for each signature', () => {
  const { about } = open()
  about('a value').remember('k1', { fails: true })
  about('a value').remember('k2', { fails: false, instead: 'both sides agree' })
  about('a type').remember('k1', { fails: false })
  const again = open()
  expect(again).toMatchObject({ size: 3, unused: undefined })
  expect([...again.about('a value').known]).toEqual([
    ['k1', { fails: true }],
    ['k2', { fails: false, instead: 'both sides agree' }],
  ])
  expect([...again.about('a type').known]).toEqual([['k1', { fails: false }]])
})

test('ignores a partially written last line and appends on a new line', () => {
  open().about('x').remember('k1', { fails: true })
  appendFileSync(file, '{"key":"torn","fai')
  open().about('x').remember('k2', { fails: false })
  expect([...open().about('x').known.keys()]).toEqual(['k1', 'k2'])
})

test.each([
  ['case', { case: 'def' }],
  ['tool', { tool: '2' }],
  ['target', { sides: ['lab'] }],
  ['version', { versions: ['v1', 'v3'] }],
])(
  'does not reuse results of a different %s, but reports that and keeps them in the file',
  (_, other) => {
    open().about('x').remember('k1', { fails: true })
    const next = open({ ...WHAT, ...other })
    expect(next.unused).toContain('belongs to a different case, target or version')
    expect(next.size).toBe(0)
    next.about('x').remember('k1', { fails: false })
    expect(readFileSync(file, 'utf8').match(/"key"/g)).toHaveLength(2)
    expect([
      ...open({ ...WHAT, ...other })
        .about('x')
        .known.values(),
    ]).toEqual([{ fails: false }])
  },
)

test('starts empty after a finished reduction', () => {
  const journal = open()
  journal.about('x').remember('k1', { fails: true })
  journal.finish()
  expect(open()).toMatchObject({ size: 0, unused: undefined })
})

test('deletes a default journal when finished, and tolerates a partial first line in it', () => {
  open(WHAT, true).finish()
  expect(existsSync(file)).toBe(false)
  const journal = open(WHAT, true)
  writeFileSync(file, '{"format":"golden')
  expect(open(WHAT, true).size).toBe(0)
  journal.finish()
})

test.each(['SELECT 1;\n', '{"a":1}\n', '{"format":"goldeneye reduction 9","of":"x"}\n'])(
  'rejects a file that is not a journal and leaves it unchanged: %j',
  (text) => {
    open(WHAT, true).finish()
    writeFileSync(file, text)
    expect(() => open()).toThrow(UsageError)
    expect(() => open()).toThrow(/is not a reduction journal/)
    expect(readFileSync(file, 'utf8')).toBe(text)
  },
)

test('reports an unwritable path when the journal is opened', () => {
  open()
  expect(() => openJournal(join(file, 'b.ndjson'), WHAT, { isOwn: true, mask })).toThrow(
    /cannot be written/,
  )
})

test('no secret reaches the file', () => {
  open().about('x').remember('k1', { fails: false, instead: 'the password is hunter2' })
  expect(readFileSync(file, 'utf8')).not.toContain('hunter2')
})

test('only an unfinished journal of a release up to 0.3 starts from the whole case', () => {
  expect(startsFromWholeCase(file, WHAT)).toBe(false)
  open()
  expect(startsFromWholeCase(file, WHAT)).toBe(false)
  writeFileSync(file, readFileSync(file, 'utf8').replace(',"cut":true', ''))
  expect(startsFromWholeCase(file, WHAT)).toBe(true)
  expect(startsFromWholeCase(file, { ...WHAT, case: 'other' })).toBe(false)
  open().finish()
  expect(startsFromWholeCase(file, WHAT)).toBe(false)
})
