import { printCase } from '../../cases/case-file.js'
import { exportTest } from '../../cases/export/test.js'
import { unlabelCombinations } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { dropMarks } from '../../generate/variations/remove.js'
import { findingClosed } from '../../report/event-schemas/findings.js'
import type { EventBody } from '../../report/events.js'
import type { Occurrence } from '../../report/findings.js'
import { isAbsent } from '../../targets/absent.js'
import { collectReferenceResults } from '../explain/reference-answers.js'
import { describeStepsForReport } from '../explain/steps-shown.js'
import { buildDifferenceKey } from '../key/key.js'
import type { Finding } from './finding.js'

const MATTERED_MAX = 40

/** Where a finding was seen, and the types of the subject's profile. */
export interface FindingOccurrence extends Occurrence {
  /** Without the types, the event lacks the data by which the finding could be accepted as a known difference. */
  readonly types?: Profile['types']
  /** The id of the results that showed the finding (see key/exact.ts). */
  readonly answers?: string
  readonly combinations?: readonly string[]
  /** See `DifferenceKey.running`. The finding itself has only an excerpt of the clients' requests. */
  readonly running?: readonly string[]
}

export function buildFindingEvents(
  conclusion: Finding,
  finding: string,
  where: FindingOccurrence,
): readonly EventBody[] {
  const { reduction, mismatch, attribution, oracle } = conclusion
  const { workload, index, line, file } = where
  const place = { workload, index, ...(line !== undefined && { line }), ...(file && { file }) }
  return [
    { type: 'finding-opened', finding, oracle, ...place, mismatch },
    ...(conclusion.observed === undefined
      ? [{ type: 'finding-confirmed' as const, finding, times: conclusion.seen, of: conclusion.of }]
      : []),
    ...(reduction
      ? [
          {
            type: 'finding-reduced' as const,
            finding,
            stepsBefore: conclusion.original.plan.steps.length,
            stepsAfter: conclusion.case.plan.steps.length,
            executions: reduction.executions,
            elapsedMs: conclusion.reduceMs,
            minimal: reduction.minimal,
            mattered: reduction.mattered.slice(0, MATTERED_MAX),
          },
        ]
      : []),
    {
      type: 'finding-closed',
      finding,
      id: conclusion.id,
      ...(conclusion.replaces && { replaces: conclusion.replaces }),
      status: conclusion.status,
      ...(conclusion.observed !== undefined && { observed: conclusion.observed }),
      ...(conclusion.isServerLost && { isServerLost: true }),
      ...(conclusion.isRecurring && { isRecurring: true }),
      ...(where.combinations && !conclusion.request && { combinations: where.combinations }),
      ...(conclusion.variations && { variations: conclusion.variations }),
      ...(conclusion.request && { request: conclusion.request }),
      case: printCase({
        ...conclusion.case,
        plan: dropMarks(unlabelCombinations(conclusion.case.plan)),
      }),
      originalCase: printCase(conclusion.original),
      test: exportFindingTest(conclusion),
      ...describeMismatchWithRows(conclusion),
      sighting: where.types && {
        ...buildMatchKeyFields(conclusion, where.types),
        ...(where.running && { running: where.running }),
      },
      ...(where.answers !== undefined && { answers: where.answers }),
      signature: conclusion.signature,
      steps: describeStepsForReport(conclusion.trial.evidence),
      ...(attribution && {
        attribution: attribution.sentence,
        blame: attribution.blame,
        diagnosis: attribution.diagnosis,
        noEffect: attribution.noEffect,
        missesLastWrite: attribution.missesLastWrite,
        rewritten: attribution.rewritten,
        targets: attribution.targets,
        votes: attribution.votes.map(({ about, ...vote }) => ({
          ...vote,
          ...(about === 'again' && { isControl: true }),
        })),
      }),
    },
  ]
}

/** An end state holds only digests, so report the rows that the wrong write left instead. */
function describeMismatchWithRows({ mismatch, write, trial, oracle }: Finding) {
  const judge = trial.verdicts.find((one) => one.oracle.name === oracle)?.oracle
  const asJudged = {
    mismatch,
    ...((judge?.judgesSubjectAlone || mismatch.mismatch === 'nodes') && { subjectAlone: true }),
  }
  if (!write) return asJudged
  const { reference, subject, ...rest } = write
  const isState = mismatch.stepIndex === undefined && mismatch.mismatch !== 'nodes'
  const facts = { ...mismatch.facts, objects: undefined, outcomes: write.facts?.outcomes }
  const shown = isState ? { mismatch: { ...mismatch, facts, reference, subject } } : asJudged
  return { ...shown, write: rest }
}

/** The properties by which a known difference would match this finding, except for its oracle and kind. */
function buildMatchKeyFields({ oracle, mismatch, trial }: Finding, readAs: Profile['types']) {
  const { evidence } = trial
  const sighting = buildDifferenceKey(oracle, mismatch, { evidence, types: readAs })
  return findingClosed.shape.sighting.unwrap().parse(sighting)
}

/**
 * Exports the reduced case for DuckDB's own test runner, expecting the reference's results. Returns
 * undefined if there is no reference.
 */
function exportFindingTest(conclusion: Finding): string | undefined {
  const { evidence } = conclusion.trial
  if (isAbsent(evidence.reference.target)) return undefined
  const { header } = conclusion.case
  return exportTest(
    { header, plan: evidence.plan },
    { name: `test/goldeneye/${conclusion.id}`, answers: collectReferenceResults(evidence) },
  )
}
