import type { Evidence } from '../../core/history.js'
import type { Plan } from '../../core/plan.js'
import { type CaseContext, runCase } from './run-case.js'

/** Runs a plan on both sides only to learn which of its statements the server accepts. No oracle judges it. */
export async function runTrialProbe(
  plan: Plan,
  { sides, settings, signal }: Pick<CaseContext, 'sides' | 'settings' | 'signal'>,
): Promise<Evidence> {
  const quiet = {
    ...settings,
    onLost: undefined,
    onCut: undefined,
    watches: undefined,
    repeatsReference: false,
  }
  const context = { sides, signal, oracles: [], settings: quiet }
  return (await runCase({ header: {}, plan }, context)).evidence
}
