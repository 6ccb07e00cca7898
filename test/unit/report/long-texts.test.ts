import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { EVENTS_FILE, EventLog } from '../../../src/report/event-log.js'
import type { EventBody } from '../../../src/report/events.js'
import { excerptDeep } from '../../../src/report/excerpts.js'
import { createMasker } from '../../../src/report/mask.js'
import { readEvents } from '../../../src/report/read-events.js'
import { renderRun } from '../../../src/report/render.js'
import { findingEvents, started, targets } from './synthetic-run.js'

const ID = 'GE-0123abcd'
const SECRET = 'hunter2-0f9e8d'
const LONG = 'xyz-'.repeat(100_000)
const OPTIONS = { name: 'main', id: 'a1b2', now: () => 0, mask: createMasker([SECRET]) }

function writeRun(reference: string, subject: string, closed: object = {}): string {
  const out = mkdtempSync(join(tmpdir(), 'goldeneye-long-'))
  onTestFinished(() => rmSync(out, { recursive: true, force: true }))
  const log = EventLog.open({ ...OPTIONS, out })
  const fixture = { id: ID, index: 0, kind: 'value', summary: 'differs', reference, subject }
  for (const event of [started, ...targets, ...findingEvents(fixture)] as EventBody[])
    log.append(event.type === 'finding-closed' ? { ...event, ...closed } : event)
  log.close()
  return log.folder
}

function listLargeFiles(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(join(folder, name)).size > 100_000)
    .map((name) => name.replace(/-[0-9a-f]{16}\./, '.'))
    .sort()
}

test.each([
  ['a value', `v VARCHAR\n${LONG}right${LONG}`, `v VARCHAR\n${LONG}wrong${LONG}`],
  ['a value with many lines', `${'a\n'.repeat(99_000)}right`, `${'a\n'.repeat(99_000)}wrong`],
  ['a later row', `v\n${LONG}1\n${LONG}right`, `v\n${LONG}wrong\n${LONG}1`],
  ['emoji', `${'😀'.repeat(50_000)}aright`, `${'😀'.repeat(50_000)}awrong`],
])('the excerpts of %s show the difference', (_, reference, subject) => {
  const short = excerptDeep({ reference, subject })
  expect(short.reference).toContain('right')
  expect(short.subject).toContain('wrong')
  for (const text of Object.values(short)) {
    expect(text).toMatch(/ \[[\d,]+ characters, sha256:[0-9a-f]{16}\]$/)
    expect(text.length).toBeLessThan(1_000)
    expect(text.isWellFormed()).toBe(true)
  }
})

test('excerpts are equal only if their texts are', () => {
  const [one, same, other] = excerptDeep([`${LONG}a`, `${LONG}a`, `${LONG}b`])
  expect(one).toBe(same)
  expect(one).not.toBe(other)
  const rows = excerptDeep({ reference: `${LONG}1\n${LONG}2`, subject: `${LONG}3\n${LONG}1` })
  expect(rows.reference.split('\n')[0]).toBe(rows.subject.split('\n')[1])
})

test('a long result is stored once, masked, and all reports stay small', () => {
  const folder = writeRun(`${LONG}${SECRET} right`, `${LONG}${SECRET} wrong`, { test: LONG })
  const { files } = renderRun(folder).findings[0] ?? {}
  expect(listLargeFiles(folder)).toEqual([
    `findings/${ID}/actual.txt`,
    `findings/${ID}/expected.txt`,
  ])
  const read = (name = '') => readFileSync(join(folder, 'findings', ID, name), 'utf8')
  expect(read(files?.actual)).toBe(OPTIONS.mask(`${LONG}${SECRET} wrong`))
  expect(read('finding.md')).toContain(files?.actual)
  expect(read('mismatch.json')).toContain(files?.actual)
  expect(readFileSync(join(folder, EVENTS_FILE), 'utf8')).not.toContain('hunter2')
})

test('a long case is read back whole, also after a resume', () => {
  const text = `SELECT '${LONG}';\n`
  const folder = writeRun('1', '2', { case: text, originalCase: text })
  const file = join(folder, EVENTS_FILE)
  EventLog.reopen(folder, readEvents(file), { ...OPTIONS, out: folder }).close()
  expect(renderRun(folder).findings[0]?.case).toBe(text)
  expect(listLargeFiles(folder)).toEqual(
    ['case.sql', 'case.txt', 'original.case.sql'].map((name) => `findings/${ID}/${name}`),
  )
  const countLinks = (name: string) => statSync(join(folder, 'findings', ID, name)).nlink
  expect(['case.sql', 'original.case.sql'].map(countLinks)).toEqual([1, 2])
  rmSync(join(folder, 'findings'), { recursive: true })
  expect(() => readEvents(file)).toThrow(/the case .* cannot be read \(ENOENT\)/)
})

test('a line that spans several reads keeps its characters', () => {
  const file = join(writeRun('1', '2'), EVENTS_FILE)
  const reason = '€'.repeat(1_000_000)
  const event = { v: 2, seq: 9, t: 0, type: 'target-lost', target: 'lab', reason }
  appendFileSync(file, `${JSON.stringify(event)}\n`)
  expect(readEvents(file).at(-1)).toEqual(event)
})

test('a log that is longer than any string opens', { tags: 'slow' }, () => {
  const file = join(writeRun('1', '2'), EVENTS_FILE)
  const before = readEvents(file).length
  const line = `{"v":2,"seq":9,"t":0,"type":"checkpoint"}${' '.repeat(1024 * 1024)}\n`
  for (let count = 0; count < 520; count += 1) appendFileSync(file, line)
  expect(readEvents(file)).toHaveLength(before + 520)
})
