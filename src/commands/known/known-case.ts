import { parseCase } from '../../cases/case-file.js'
import { ANY_STATEMENT } from '../../cases/known-match-line.js'
import type { Case } from '../../core/case.js'
import { findRootCause } from '../../core/diagnosis.js'
import type { Known, KnownMatch, RequestFailure } from '../../core/known.js'
import { isDataMismatch } from '../../core/severity.js'
import { isUnspecificChange } from '../../core/symptom.js'
import type { TargetFacts } from '../../core/target.js'
import { MISMATCH_KINDS } from '../../core/verdict.js'
import type { FindingSummary } from '../../report/findings.js'
import { buildTitle } from '../../report/headline/headline.js'
import { listSeenKnownDifferences } from '../../report/known.js'
import { readRun } from '../../report/render.js'
import type { RunSummary } from '../../report/summary.js'
import { skeleton } from '../../sql/skeleton.js'
import { buildCauseMatch } from '../../triage/excuse/known/cause-match.js'
import type { KnownCase } from '../../triage/excuse/known/known-case.js'
import { migrateKnown } from '../../triage/excuse/known/load.js'
import { buildSystematicMatch } from '../../triage/excuse/known/systematic-match.js'
import { WriteKind } from '../../triage/group/write-kind.js'
import { hashExactCase } from '../../triage/key/exact.js'
import { type DifferenceKey, formatExactSymptom } from '../../triage/key/key.js'

interface RecordedFinding {
  readonly finding: FindingSummary
  readonly run: Pick<RunSummary, 'oracles'> & Partial<Record<'reference' | 'subject', Facts>>
}

/** Converts an earlier run's findings, and the known differences that it matched, to known differences. */
export function readRunAsKnownCases(folder: string): readonly KnownCase[] {
  const run = readRun(folder)
  const accepted = listSeenKnownDifferences(run.known).flatMap(({ name, case: text }) => {
    const whole = text === undefined ? undefined : parseCase(text, name)
    const known = whole?.header.known
    return known ? [{ name, file: folder, known, case: whole }] : []
  })
  const found = run.findings.flatMap((finding) => {
    const { id, status, observed } = finding
    const observation = readRecordedDifference({ finding, run })
    // A mismatch that did not reproduce is not evidence.
    if (!observation || (status === 'unconfirmed' && observed === undefined)) return []
    const metadata = { issue: `in ${folder}, too`, reason: buildTitle(finding), applies: [] }
    const whole = buildKnownCase(observation, metadata, { reduced: finding.mismatch })
    const { known } = whole.header
    return [{ name: id, file: `${folder}/findings/${id}/case.sql`, known, case: whole }]
  })
  return [...accepted, ...found].map(migrateKnown)
}

export interface ObservedDifference {
  readonly case: Case
  readonly sighting: DifferenceKey
  readonly stepIndex: number | undefined
  /** Whether the case is minimal, so that all its features matter, including the result format. */
  readonly isMinimal?: boolean
  /** The index of the step that writes the wrong rows. */
  readonly writeIndex?: number
  readonly writeEffect?: KnownMatch['effect']
  readonly cause?: string
  readonly request?: RequestFailure
  readonly alike?: KnownMatch['alike']
  readonly hasRightRows?: boolean
  readonly answers: readonly string[]
  readonly profile: string
  /**
   * Whether the sides are two versions of standalone DuckDB. If so, a change is accepted in any
   * statement.
   */
  readonly isUpgrade: boolean
}

export type KnownMetadata = Pick<Known, 'issue' | 'reason' | 'owner' | 'expires'> & {
  readonly applies: Known['applies'] | undefined
}

/** Turns an observed difference into a case with a `known` header that matches it. */
export function buildKnownCase(
  found: ObservedDifference,
  metadata: KnownMetadata,
  flags: { readonly anyTypes?: boolean; readonly reduced?: FindingSummary['mismatch'] } = {},
) {
  const { case: whole, sighting, profile, isUpgrade, answers } = found
  const { oracle, kind, types, shows, format, limit, edge, effect } = sighting
  // For mismatches of the kinds `type` and `value`, `shows` contains the names of types. A match
  // without a statement has nothing else to recognize its mismatch by.
  const hasShows =
    !flags.anyTypes || sighting.skeleton === '' || (kind !== 'type' && kind !== 'value')
  const habit = buildSystematicMatch(sighting, found.hasRightRows)
  // Accepting "UUID is described as text" must not accept that for INTEGER.
  const isExact = kind === 'tag' || (kind === 'type' && !flags.anyTypes && !found.alike)
  const everywhere =
    (isUpgrade && buildCauseMatch(sighting)) || (habit && isExact ? { ...habit, shows } : habit)
  const ofRequest = found.request && {
    kinds: [kind],
    skeleton: ANY_STATEMENT,
    shows: found.request.response,
    request: found.request.form,
  }
  const ofTypes = found.alike &&
    !found.cause &&
    kind !== 'type' && { oracle, kinds: [kind], skeleton: ANY_STATEMENT, shows, edge, format }
  const seen: KnownMatch = (ofRequest ?? ofTypes) ||
    everywhere || {
      oracle,
      kinds: [kind],
      skeleton: sighting.skeleton,
      ...(!flags.anyTypes && { types }),
      ...(hasShows && { shows: formatExactSymptom(sighting) }),
      ...(edge !== undefined && { edge }),
      ...(kind === 'value' && found.isMinimal && format && { format }),
      ...(limit !== undefined && { limit }),
      ...(effect && { effect }),
      ...(!isUpgrade && buildAfterWriteMatch(found)),
    }
  const { lost, running } = sighting
  const match: KnownMatch = {
    ...seen,
    ...(found.cause !== undefined && { cause: found.cause }),
    ...(found.alike && { alike: found.alike }),
    ...(lost && { lost }),
    ...(running && { running }),
    ...(flags.reduced && narrowToCase(seen, found, flags.reduced)),
  }
  const { applies = [{ about: 'profile', names: [profile] } as const] } = metadata
  const known = {
    ...metadata,
    applies,
    match,
    ...(answers.length > 0 && { answers }),
  }
  return { ...whole, header: { ...whole.header, oracle, kind, known } }
}

/** Nobody has reviewed the findings of a baseline run, so a symptom that many bugs share does not identify one. */
function narrowToCase(
  match: KnownMatch,
  { case: { plan }, sighting: { kind, symptom, change, limit }, cause }: ObservedDifference,
  reduced: FindingSummary['mismatch'],
): Pick<KnownMatch, 'change' | 'exact'> {
  if (match.skeleton === ANY_STATEMENT || match.after || cause || plan.clients) return {}
  if (kind === 'outcome') return { change }
  const isVague = kind === 'value' ? isUnspecificChange(symptom.change) : isDataMismatch(kind)
  return isVague && !limit?.startsWith('about') ? { exact: hashExactCase(plan, reduced) } : {}
}

/**
 * Sets `after` only for a distinctive write. Accepting wrong rows after any plain INSERT would hide
 * almost every bug.
 */
function buildAfterWriteMatch({
  case: { plan },
  writeIndex = -1,
  writeEffect: effect,
}: ObservedDifference): Pick<KnownMatch, 'after' | 'effect'> {
  const step = plan.steps[writeIndex]
  if (step?.kind !== 'statement') return {}
  const { isTelling } = new WriteKind(plan, writeIndex, true, effect)
  return isTelling ? { after: skeleton(step.statement.sql), ...(effect && { effect }) } : {}
}

/**
 * Reads a finding from its run's record. Returns undefined if the log, from an older version, lacks
 * the needed fields.
 */
export function readRecordedDifference({
  finding,
  run,
}: RecordedFinding): ObservedDifference | undefined {
  const kind = MISMATCH_KINDS.find((one) => one === finding.mismatch.mismatch)
  if (!finding.sighting || !run.subject || !kind) return undefined
  const isStateJudged = run.oracles.some(
    (one) => one.oracle === 'state' && one.agree + one.mismatch > 0,
  )
  return {
    case: parseCase(finding.case, finding.id),
    sighting: { oracle: finding.oracle, kind, ...finding.sighting },
    stepIndex: finding.mismatch.stepIndex,
    isMinimal: finding.reduced?.minimal,
    writeIndex:
      finding.reduced?.minimal || finding.write?.effect ? finding.write?.stepIndex : undefined,
    writeEffect: finding.write?.effect,
    hasRightRows:
      isStateJudged && finding.status === 'confirmed' && finding.reduced?.minimal && !finding.write,
    cause: isUpgrade(run.reference, run.subject) ? undefined : findRootCause(finding),
    request: finding.request,
    answers: finding.answers,
    profile: run.subject.profile,
    isUpgrade: isUpgrade(run.reference, run.subject),
  }
}

type Facts = Pick<TargetFacts, 'profile' | 'duckdb'>

export function isUpgrade(reference: Facts | undefined, subject: Facts): boolean {
  const isStandalone = reference?.profile === 'duckdb' && subject.profile === 'duckdb'
  return isStandalone && reference.duckdb !== subject.duckdb
}
