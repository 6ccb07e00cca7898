import { expect, test } from 'vitest'
import { describeOutcome, summarizeOutcome } from '../../../src/compare/describe.js'
import { type Outcome, UNFINISHED } from '../../../src/core/outcome.js'
import type { Mismatch } from '../../../src/core/verdict.js'
import { stepSchema } from '../../../src/report/event-schemas/common.js'
import { formatResults } from '../../../src/report/evidence/results.js'
import { migrateEvent } from '../../../src/stored/event-log.js'
import { migrateMismatch } from '../../../src/stored/log-mismatches.js'
import { parseOutcomes, parseViolation } from '../../../src/stored/log-outcomes.js'
import { parseSymptom } from '../../../src/stored/log-symptoms.js'
import { lab } from '../../../src/targets/profile/lab.js'
import { buildDifferenceKey } from '../../../src/triage/key/key.js'
import { EXAMPLES } from '../triage/released-examples.js'

const STEP = { session: 'a', text: 'FROM t', reference: 'done', subject: 'done' }
const COLUMN = { name: 's', type: { kind: 'duckdb', name: 'VARCHAR' } } as const

test.each<Outcome>([
  { kind: 'done', affected: undefined },
  { kind: 'done', affected: 2 },
  { kind: 'rows', columns: [COLUMN], rows: [['a']] },
  { kind: 'rows', columns: [COLUMN], rows: [['Catalog Error: no table\nLINE 1']] },
  { kind: 'error', errorClass: 'catalog', sqlstate: '42P01', message: 'no table\nLINE 1' },
  { kind: 'error', errorClass: 'catalog', message: 'Catalog Error: no table' },
  { kind: 'error', errorClass: 'not-sent', message: 'it is outside the case' },
  { kind: 'unknown', reason: 'timeout', detail: `30 s; ${UNFINISHED}` },
])('a new log stores what is read from the string of an older one: %j', (outcome) => {
  expect(parseOutcomes(describeOutcome(outcome))).toEqual([summarizeOutcome(outcome)])
})

test('stored outcomes are read instead of the strings, and those of an unknown kind are dropped', () => {
  const error = { kind: 'error', errorClass: 'other', message: 'failed; done' } as const
  const read = (outcome: object) => {
    const steps = [{ ...STEP, outcomes: { expected: [], actual: [outcome] } }]
    const migrated = migrateEvent({ type: 'finding-closed', mismatch: { summary: '' }, steps })
    return stepSchema.parse(migrated.steps[0]).outcomes?.actual
  }
  expect(read(error)).toEqual([error])
  expect(read({ kind: 'from a later version' })).toEqual([])
})

test.each(Object.entries(EXAMPLES))(
  'the texts of %s give the facts that its oracle sets',
  (_, example) => {
    const { oracle, evidence, mismatch } = example
    const { outcomes, objects, violation, ...stored } = mismatch.facts ?? {}
    const { facts } = migrateMismatch<Mismatch>({ ...mismatch, facts: stored })
    expect(facts?.objects).toEqual(objects)
    expect(formatResults({ mismatch: { ...mismatch, facts } })).toEqual(formatResults({ mismatch }))
    const key = buildDifferenceKey(oracle.name, mismatch, { evidence, types: lab.types })
    expect(parseSymptom(key)).toEqual(key.symptom)
  },
)

test.each([
  ['VARCHAR: end lost', { type: 'VARCHAR', description: 'truncated' }],
  [
    'DATE in LIST: rounded (binary)',
    { type: 'DATE in LIST', format: 'binary', description: 'rounded' },
  ],
  ['DATE became oid 25', { description: 'expected DATE, got oid 25' }],
  ['rows where done was right', { description: 'expected no result set, got rows' }],
  ['lost-commit after kill', { faults: 'kill' }],
  ['constructor', { description: 'constructor' }],
])('the symptom %s is read as %j', (shows, symptom) => {
  expect(parseSymptom({ shows })).toMatchObject(symptom)
})

test('a protocol violation names the expected count first', () => {
  expect(parseViolation("a message of type 'C' counts 3 rows where 2 have come")).toEqual({
    code: 'wrong-row-count',
    messageType: 'C',
    text: "a message of type 'C' has the wrong row count: expected 2, got 3",
  })
})

test.each([
  [{ detail: 'the oracle state is skipped' }, true],
  [{ detail: 'the server restarted' }, false],
  [{ detail: 'the node skips log entries', isSkip: false }, false],
])('the note %j is a skip: %s', (note, isSkip) => {
  expect(migrateEvent({ type: 'incident', ...note })).toMatchObject({ isSkip })
})

test('a finding keeps what only its sentences said', () => {
  const finding = migrateEvent({
    type: 'finding-closed',
    mismatch: { summary: '' },
    observed: 'closed; since then nothing listens',
    diagnosis: 'a second BEGIN has no effect',
    write: { summary: 'the table is missing' },
    votes: [{ voter: 'the reference again' }, { voter: 'the reference with its optimizers off' }],
  })
  expect(finding).toMatchObject({
    isServerLost: true,
    noEffect: { kind: 'BEGIN', isRepeated: true },
    write: { facts: { tablePresence: 'missing' } },
    votes: [{ isControl: true }, { settings: 'with its optimizers off' }],
  })
})
