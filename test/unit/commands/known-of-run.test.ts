import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readRunAsKnownCases } from '../../../src/commands/known/known-case.js'
import type { EventBody } from '../../../src/report/events.js'
import { parseSymptom } from '../../../src/stored/log-symptoms.js'
import type { KnownCase } from '../../../src/triage/excuse/known/known-case.js'
import { selectApplicableKnown } from '../../../src/triage/excuse/known/known-events.js'
import { findingEvents, numbered, started } from '../report/synthetic-run.js'

const SIGHTING = { skeleton: 'SELECT i1', types: ['INTEGER'], shows: 'INTEGER: other' }
const facts = { name: 'lab', version: '1', profile: 'lab', address: '', nodes: [] }

function runWith(...bodies: readonly EventBody[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-known-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const described = { type: 'target-described', role: 'subject', facts } as const
  const events = numbered([started, described, ...bodies])
  writeFileSync(
    join(folder, 'events.ndjson'),
    events.map((event) => `${JSON.stringify(event)}\n`).join(''),
  )
  return folder
}

/** The events of a run that uses these known differences as its baseline and matches the first one. */
function next(all: readonly KnownCase[]): readonly EventBody[] {
  const place = { subject: facts, oracles: ['differential'] }
  const { event } = selectApplicableKnown({ folder: 'x', all, place, today: '2026-11-22' })
  const [one] = all
  const seen = { workload: 'types', index: 0, oracle: 'differential', mismatch: 'value' }
  const about = {
    name: one?.name ?? '',
    issue: one?.known.issue ?? '',
    shows: '',
    isReduced: false,
  }
  return [event, { type: 'known-matched', ...seen, ...about }]
}

test('findings of a baseline run stay known through two later runs', () => {
  const told = { id: 'GE-7f3a9c21', index: 1, kind: 'value', summary: 's' }
  const found = findingEvents({ ...told, reference: 'a', subject: 'b' }).map((event) =>
    event.type === 'finding-closed'
      ? { ...event, sighting: { ...SIGHTING, symptom: parseSymptom(SIGHTING) } }
      : event,
  )
  const first = readRunAsKnownCases(runWith(...found))
  expect(first.map(({ name, known }) => [name, known.match.skeleton])).toEqual([
    ['GE-7f3a9c21', 'SELECT i1'],
  ])
  const second = readRunAsKnownCases(runWith(...next(first)))
  expect(second.map(({ name, known }) => ({ name, match: known.match }))).toEqual(
    first.map(({ name, known }) => ({ name, match: known.match })),
  )
  expect(readRunAsKnownCases(runWith())).toEqual([])
})
