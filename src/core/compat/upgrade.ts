/** Turns the stored strings of a logged finding into typed data, which is all that reports read. */
import type { ObjectSummary, OutcomeSummary, Symptom } from '../symptom.js'
import { parseValueSymptom as splitFormat, type ValueFormat } from '../value-format.js'
import { matchStaleDiagnosis, normalizeToRootCause, parseNoEffect } from './diagnoses.js'
import {
  isServerLost,
  parseReferenceSettings,
  parseTablePresence,
  REFERENCE_AGAIN,
} from './findings.js'
import type { AnyMismatch } from './mismatches.js'
import { type UpgradedMismatch, upgradeMismatch } from './older-facts.js'
import { type DecodedViolation, decodeViolation, parseOutcome, parseOutcomes } from './outcomes.js'
import { parseInjectedFaults, parseReplacement, parseValueSymptom } from './symptoms.js'
import { parseValueChange } from './value-changes.js'
import { translateSymptom } from './wording.js'

export interface StoredStep {
  readonly reference: string
  readonly subject: string
  readonly outcomes?: Both<readonly OutcomeSummary[]>
}

interface StoredFinding<Mismatch, Step> {
  readonly mismatch: Mismatch
  readonly steps?: readonly Step[]
  readonly sighting?: { readonly shows: string; readonly format?: ValueFormat }
  readonly shows?: readonly string[]
  readonly write?: { readonly summary: string }
  readonly diagnosis?: string
  readonly observed?: string
  readonly hasDied?: boolean
  readonly votes?: readonly {
    readonly voter: string
    readonly says: string
    readonly detail?: string
  }[]
}

interface Both<T> {
  readonly expected: T
  readonly actual: T
}

/** The typed fields that replace or complete those of a stored finding. */
export interface UpgradedFinding<Mismatch, Step> {
  readonly mismatch: Mismatch & UpgradedMismatch & Both<OutcomeSummary>
  readonly steps: readonly (Step & Both<readonly OutcomeSummary[]>)[]
  /** The objects of a final state that differ. Empty for other mismatches. */
  readonly objects: Both<readonly ObjectSummary[]>
  readonly violation: DecodedViolation
  readonly symptom?: Symptom
  readonly otherSymptoms: readonly Symptom[]
  /** The diagnosis, if it names a cause rather than a symptom. */
  readonly rootCause?: string
  readonly staleDiagnosis?: string
  /** The kind of statement that has no effect, according to the diagnosis. */
  readonly noEffect?: { readonly kind: string; readonly isRepeated: boolean }
  /** Set if the table of a wrong write exists on one side only. */
  readonly tablePresence?: 'missing' | 'unexpected'
  /** Whether the server stayed down, or had to be restarted. */
  readonly hasDied: boolean
  /** The settings with which standalone DuckDB returns a different result too. */
  readonly engineSettings?: string
  /** Set if the reference, with its usual settings, has this very mismatch. */
  readonly isInReference?: boolean
}

export function upgradeFinding<Mismatch extends AnyMismatch, Step extends StoredStep>(
  finding: StoredFinding<Mismatch, Step>,
): UpgradedFinding<Mismatch, Step> {
  const { mismatch, steps = [], sighting, shows = [], diagnosis, votes = [] } = finding
  const upgraded = upgradeMismatch(mismatch)
  // With a write, the sides of a wrong final state hold the rows of a query.
  const hasObjects =
    upgraded.code === 'nodes-diverge' || (upgraded.code === 'wrong-final-state' && !finding.write)
  return {
    mismatch: { ...mismatch, ...upgraded, ...parseBoth(mismatch, parseOutcome) },
    steps: steps.map((step) => ({ ...step, ...upgradeStep(step) })),
    objects: parseBoth(hasObjects ? mismatch : {}, parseObjects),
    violation: decodeViolation(upgraded.facts.detail ?? ''),
    symptom: sighting && { ...upgradeSymptom(sighting.shows), format: sighting.format },
    otherSymptoms: [...new Set(shows)].map(upgradeSymptom),
    rootCause: normalizeToRootCause(diagnosis),
    staleDiagnosis: matchStaleDiagnosis(diagnosis),
    noEffect: parseNoEffect(diagnosis),
    tablePresence: parseTablePresence(finding.write?.summary ?? ''),
    hasDied: finding.hasDied === true || isServerLost(finding.observed),
    isInReference: votes.some(
      ({ voter, detail }) => voter === REFERENCE_AGAIN && detail === mismatch.summary,
    ),
    // A setting is the cause only if the reference does not show the mismatch without it.
    engineSettings: votes.some(({ voter, says }) => voter === REFERENCE_AGAIN && says !== 'agrees')
      ? undefined
      : votes
          .filter(({ says }) => says === 'differs')
          .flatMap(({ voter }) => parseReferenceSettings(voter) ?? [])[0],
  }
}

/** Returns the outcomes of a step. Only a step that does not store them has its strings parsed. */
export function upgradeStep(step: Partial<StoredStep>): Both<readonly OutcomeSummary[]> {
  return step.outcomes ?? parseBoth(step, parseOutcomes)
}

function parseBoth<T>(
  { reference = '', subject = '' }: Partial<StoredStep>,
  parse: (text: string) => T,
): Both<T> {
  return { expected: parse(reference), actual: parse(subject) }
}

/** Reads a symptom such as `DATE: rounded (binary)` or `DATE became oid 25`. */
export function upgradeSymptom(stored: string): Symptom {
  const { shows, format } = splitFormat(stored)
  const { type } = parseValueSymptom(shows) ?? {}
  const how = type === undefined ? shows : shows.slice(`${type}: `.length)
  return {
    type,
    format,
    change: parseValueChange(how),
    replacement: type === undefined ? parseReplacement(shows) : undefined,
    faults: parseInjectedFaults(shows),
    description: translateSymptom(how),
  }
}

/** Reads one side of a final state: the node's name, then each `kind:name: description` with its rows. */
function parseObjects(side: string): readonly ObjectSummary[] {
  return side
    .split(/\n(?=[a-z ]+:.*: )/)
    .slice(1)
    .map((text) => {
      const [head = '', columns, ...extraRows] = text.split('\n| ')
      const [, kind = '', name = '', description = '', extraCount = '0'] =
        /^(.*?):(.*?): (.*?)(?:, (\d+) only here)?$/s.exec(head) ?? []
      return {
        kind,
        name,
        description,
        extraCount: Number(extraCount),
        extraRows,
        columns: columns?.split(' | ') ?? [],
      }
    })
}
