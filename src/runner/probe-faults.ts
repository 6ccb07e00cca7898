import { type CaseId, planOfStatements } from '../core/plan.js'
import { statement } from '../core/statement.js'
import type { Trial } from '../execute/both-sides/trial.js'
import { isAbsent } from '../targets/absent.js'
import { buildInternalLoss, judgeLostConnection } from '../triage/confirm/lost-connection.js'
import type { Findings } from '../triage/findings.js'
import { type CaseContext, runCase } from './cases/run-case.js'

/** No workaround changes a driver's statement. */
const BY_DRIVER = { wire: { client: 'node-postgres' } } as const

/** Shows the bug that `Profile.commands` avoids. */
export const SIMPLE_COMMAND = planOfStatements([statement('CREATE TABLE t (i INTEGER)', BY_DRIVER)])

/**
 * Reports a bug that the startup probe met and that the run avoids, so that the run cannot pass.
 * Returns the trial that shows it, if there is one.
 */
export async function reportProbeFault(
  id: CaseId,
  findings: Findings,
  context: CaseContext,
): Promise<Trial | undefined> {
  const { sides, settings } = context
  const { commands, falseSchemaError, capabilities } = sides.profile
  if (isAbsent(sides.reference.facts)) return undefined
  if (falseSchemaError) {
    // The statement is not sent again, because a run without schemas would not drop it.
    const recorded = buildInternalLoss([statement('CREATE SCHEMA ${schema:own}')], falseSchemaError)
    const { trial } = await judgeLostConnection(recorded, sides, {
      settings,
      oracles: [],
    })
    if (!findings.recognises(trial, id))
      findings.reportAsSeen(trial, id, 'at startup, and the schema was created despite the error')
    return trial
  }
  if (commands !== 'extended' || !capabilities.has('schemas')) return undefined
  findings.begin(id)
  // The statement works in another protocol mode, so not even a syntax error means that it is unsupported.
  const trial = await runCase({ header: {}, plan: SIMPLE_COMMAND }, context)
  return (await findings.consider(trial, id)).trial
}
