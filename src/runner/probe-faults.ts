import { type CaseId, type Plan, planOfStatements } from '../core/plan.js'
import type { Profile } from '../core/profile.js'
import { statement } from '../core/statement.js'
import type { Trial } from '../execute/both-sides/trial.js'
import { isAbsent } from '../targets/absent.js'
import { buildInternalLoss, judgeLostConnection } from '../triage/confirm/lost-connection.js'
import type { Findings } from '../triage/findings.js'
import { type CaseContext, runCase } from './cases/run-case.js'

/** No workaround changes a driver's statement. */
const BY_DRIVER = { wire: { client: 'node-postgres' } } as const

/** Shows the bug that `Profile.commands` avoids. */
const SIMPLE_COMMAND = planOfStatements([statement('CREATE TABLE t (i INTEGER)', BY_DRIVER)])

/** Lists a plan for each bug that the startup probe met, so that a command which avoids the bug cannot pass. */
export function listProbeFaultPlans({
  commands,
  failedProbes = [],
  capabilities,
}: Profile): readonly Plan[] {
  const failed = capabilities.has('schemas') ? failedProbes : []
  return [
    ...(commands === 'extended' ? [SIMPLE_COMMAND] : []),
    ...failed.map(({ statements, error }) => buildInternalLoss(statements, error).plan),
  ]
}

/** Reports the bugs that the startup probe met. Yields the trial that shows each one, with its case. */
export async function* reportProbeFaults(
  first: CaseId,
  findings: Findings,
  context: CaseContext,
): AsyncGenerator<readonly [CaseId, Trial]> {
  const { profile, reference } = context.sides
  if (isAbsent(reference.facts)) return
  if (!profile.capabilities.has('schemas')) {
    const trial = await reportSchemaError(first, findings, context)
    if (trial) yield [first, trial]
    return
  }
  for (const [at, plan] of listProbeFaultPlans(profile).entries()) {
    const id = { ...first, index: first.index + at }
    findings.begin(id)
    // The probe has ruled out a missing feature, so not even a syntax error means that the statement is unsupported.
    const trial = await runCase({ header: {}, plan }, context)
    yield [id, (await findings.consider(trial, id)).trial]
  }
}

/** The statement is not sent again, because a run without schemas would not drop what it may create. */
async function reportSchemaError(
  id: CaseId,
  findings: Findings,
  { sides, settings }: CaseContext,
): Promise<Trial | undefined> {
  const { falseSchemaError, failedProbes } = sides.profile
  const error =
    falseSchemaError ??
    failedProbes?.find(({ statements }) => statements.at(-1)?.sql.startsWith('CREATE SCHEMA'))
      ?.error
  if (!error) return undefined
  const recorded = buildInternalLoss([statement('CREATE SCHEMA ${schema:own}')], error)
  const { trial } = await judgeLostConnection(recorded, sides, { settings, oracles: [] })
  const observed = falseSchemaError
    ? 'at startup, and the schema was created despite the error'
    : 'at startup, also when it was retried'
  if (!findings.recognises(trial, id)) findings.reportAsSeen(trial, id, observed)
  return trial
}
