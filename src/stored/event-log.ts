/** Migrates version 1 of the event log. Version 2 has the same fields, and adds typed ones for what had to be read from sentences. */
import type { NoEffect } from '../core/diagnosis.js'
import type { AnyMismatch, MismatchFacts } from '../core/mismatch-code.js'
import { migrateMismatch } from './log-mismatches.js'
import { parseOutcomes, rewordUnsent } from './log-outcomes.js'
import { parseSymptom } from './log-symptoms.js'

interface Step {
  readonly reference: string
  readonly subject: string
  readonly outcomes?: unknown
}

interface Vote {
  readonly voter: string
}

/** The fields that the migration reads, of any type of event. */
interface StoredEvent {
  readonly type: string
  readonly mismatch?: AnyMismatch | string
  readonly basics?: readonly { readonly difference?: { readonly mismatch: AnyMismatch } }[]
  readonly steps?: readonly Step[]
  readonly sighting?: Parameters<typeof parseSymptom>[0]
  readonly write?: { readonly summary: string; readonly facts?: MismatchFacts }
  readonly votes?: readonly Vote[]
  readonly diagnosis?: string
  readonly observed?: string
  readonly shows?: string
  readonly detail?: string
  readonly reason?: string
  readonly isSkip?: boolean
}

/** Adds the fields of version 2. Throws TypeError if a field that it reads is invalid. */
export function migrateEvent<T extends { readonly type: string }>(event: T): T {
  return { ...event, ...listNewFields(event) }
}

/** An excuse without a prediction covered every mismatch that its reason allows. The log keeps that exit code. */
export function migrateExcuse<T extends { readonly type: string }>(event: T): T {
  return event.type === 'mismatch-excused' ? { predicts: { kind: 'unstated' }, ...event } : event
}

function listNewFields(event: StoredEvent): object {
  const { mismatch, basics = [], shows, detail = '', isSkip = SKIP.test(detail) } = event
  switch (event.type) {
    case 'mismatch-seen':
    case 'finding-opened':
      return { mismatch: migrateMismatch(mismatch as AnyMismatch) }
    case 'finding-closed':
      return migrateFinding(event)
    case 'finding-seen':
      return shows === undefined ? {} : { symptom: parseSymptom({ shows }) }
    case 'basics-updated':
      return { basics: basics.map((one) => ({ ...one, ...migrateDifference(one.difference) })) }
    case 'incident':
      return { isSkip }
    case 'run-finished':
      return { countsFindings: /^[\d,]+ findings?$/.test(event.reason ?? '') }
    default:
      return {}
  }
}

const SKIP = /\b(?:left out|leaves out|skips|(?:is|are) skipped)\b/

function migrateDifference(difference: { readonly mismatch: AnyMismatch } | undefined): object {
  return difference
    ? { difference: { ...difference, mismatch: migrateMismatch(difference.mismatch) } }
    : {}
}

function migrateFinding(event: StoredEvent): object {
  const { mismatch, steps = [], sighting, write, votes = [], diagnosis, observed = '' } = event
  const tablePresence = PRESENCES.get(write?.summary)
  return {
    mismatch: migrateMismatch(mismatch as AnyMismatch),
    steps: steps.map(migrateStep),
    votes: votes.map(migrateVote),
    noEffect: parseNoEffect(diagnosis),
    ...(sighting && { sighting: { ...sighting, symptom: parseSymptom(sighting) } }),
    ...(tablePresence && { write: { ...write, facts: { ...write?.facts, tablePresence } } }),
    ...(observed.includes('; since then ') && { isServerLost: true }),
    ...(/ \d+ times /.test(observed) && { isRecurring: true }),
  }
}

const PRESENCES: ReadonlyMap<unknown, string> = new Map([
  ['the table is missing', 'missing'],
  ['the table should not exist', 'unexpected'],
])

function migrateStep(step: Step): Step {
  const { reference, subject } = step
  const { outcomes = { expected: parseOutcomes(reference), actual: parseOutcomes(subject) } } = step
  return { ...step, reference: rewordUnsent(reference), subject: rewordUnsent(subject), outcomes }
}

function migrateVote(vote: Vote): object {
  if (vote.voter === 'the reference again') return { ...vote, isControl: true }
  return { ...vote, settings: /^the reference (with .*)$/s.exec(vote.voter)?.[1] }
}

function parseNoEffect(diagnosis = ''): NoEffect | undefined {
  const [, repeated, kind] = /^(?:an earlier|(a second)) (.*) has no effect$/.exec(diagnosis) ?? []
  return kind === undefined ? undefined : { kind, isRepeated: repeated !== undefined }
}
