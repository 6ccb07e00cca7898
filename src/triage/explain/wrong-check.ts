import { questionIn, stripOracleHeader } from '../../compare/oracle-query-header.js'
import { mapStatements, statementsOf } from '../../core/plan.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import { findFirstMismatch, tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { isAbsent } from '../../targets/absent.js'
import { investigateMismatch } from '../confirm/investigate.js'
import type { Investigation } from '../confirm/investigation.js'
import type { Finding } from '../group/finding.js'

/**
 * Oracles check their rules with queries, so a subject that evaluates `<` or HAVING wrongly seems
 * to violate a rule although its data is correct. Returns a finding for the check query if it
 * reduces to a single wrong statement, and otherwise the original finding.
 */
export async function blameCheckQueryIfWrong(
  finding: Finding,
  sides: Sides,
  investigation: Investigation,
): Promise<Finding> {
  const { plan, header } = finding.case
  const isAsked = statementsOf(plan).some(({ sql }) => questionIn(sql))
  if (!isAsked || !finding.reduction || isAbsent(sides.reference.facts)) return finding
  const { oracles, settings } = investigation
  const found = await ignoreLossOrInterrupt(async () => {
    const asQueries = mapStatements(plan, (one) => ({ ...one, sql: stripOracleHeader(one.sql) }))
    const trial = await tryPlan(asQueries, sides, oracles, settings)
    const ofData = trial.verdicts.filter(({ oracle }) => oracle.readsState)
    const shown = findFirstMismatch(trial)
    if (!shown || findFirstMismatch({ ...trial, verdicts: ofData })) return undefined
    return investigateMismatch({ trial, ...shown }, header.from, sides, investigation)
  })
  const isAlone = found?.kind === 'finding' && found.case.plan.steps.length === 1
  return isAlone
    ? { ...found, original: { ...found.original, plan: finding.original.plan } }
    : finding
}
