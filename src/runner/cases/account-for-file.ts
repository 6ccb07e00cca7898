import { findStepLineNumber } from '../../cases/import/loaded-case.js'
import { findFirstMismatch, type Trial } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import type { InputAccount } from '../../report/input/input-event.js'
import { listContradictions } from '../input/contradictions.js'
import { accountForCase } from '../input/input-ledger.js'
import { markRewriteFailures } from '../input/rewrite-failures.js'
import type { StepResults } from '../input/step-results.js'
import { markUnknownSyntax } from '../input/unknown-syntax.js'
import {
  findBrokenExpectation,
  findOversizedResult,
  findVacuousAgreement,
  type VacuousAgreement,
} from '../vacuous-agreement.js'
import type { NamedCase, NotRunReason } from './prepare-cases.js'
import type { CaseContext } from './run-case.js'

export interface FileAccount {
  /** The result of each statement, and the gaps that leave the file untested. */
  readonly account: InputAccount
  /** Set if a step makes the agreement of both sides meaningless. */
  readonly notRun?: NotRunReason
}

/** Applies the evidence rules to a file that has run. Every command uses this. */
export async function accountForFile(
  { name, loaded }: NamedCase,
  { trial, results }: { readonly trial: Trial; readonly results: StepResults },
  { sides, signal }: Pick<CaseContext, 'sides' | 'signal'>,
): Promise<FileAccount> {
  if (!signal.aborted) {
    await markRewriteFailures(loaded, results, sides.reference)
    await markUnknownSyntax(loaded.case.plan, results, sides.reference)
  }
  const { profile } = sides
  results.markUncompared(trial.evidence, profile)
  const contradictions = listContradictions(name, loaded, { trial, results, profile })
  const account = {
    ...accountForCase(name, loaded, results),
    ...(contradictions.length > 0 && { contradictions }),
  }
  const vacuous = findVacuousStep(trial, sides, loaded.sources !== undefined)
  if (!vacuous) return { account }
  const line = findStepLineNumber(loaded, trial.evidence.plan.steps[vacuous.stepIndex])
  return { account, notRun: { isLeftOut: false, line, because: vacuous.because } }
}

/** Finds a step that makes the agreement of both sides meaningless. */
export function findVacuousStep(
  trial: Trial,
  sides: Sides,
  isImported: boolean,
): VacuousAgreement | undefined {
  return (
    findOversizedResult(trial) ??
    findBrokenExpectation(trial) ??
    (findFirstMismatch(trial) ? undefined : findVacuousAgreement(trial, sides, isImported))
  )
}
