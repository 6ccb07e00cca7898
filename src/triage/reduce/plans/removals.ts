import { clipLine } from '../../../core/clip.js'
import { printFault } from '../../../core/fault-step.js'
import type { Plan, Step } from '../../../core/plan.js'
import type { Grammar } from '../../../sql/peg/grammar.js'
import { listSimplerModePlans } from './delivery.js'
import { listInStatementRemovals } from './inside/inside.js'

const TEXT_SHOWN_MAX = 100

/**
 * Yields the candidates that prove minimality: each single removal, each merge of two sessions, and
 * each simpler protocol mode.
 */
export function* listFinalCandidates(
  plan: Plan,
  { grammar, onlySteps }: { readonly grammar?: Grammar; onlySteps?: boolean },
) {
  yield* listStepRemovals(plan)
  yield* listSessionMerges(plan)
  if (onlySteps) return
  yield* listSimplerModePlans(plan)
  for (const { what, plan: shorter } of listInStatementRemovals(plan, grammar)) {
    // Quote a part that ends with a colon, because the report adds another one.
    yield { what: `without ${what.endsWith(':') ? `"${what}"` : what}`, plan: shorter }
  }
}

function* listStepRemovals(plan: Plan) {
  for (let index = plan.steps.length - 1; index >= 0; index -= 1) {
    const step = plan.steps[index] as Step
    yield {
      what: `without ${formatStepLabel(step)}`,
      plan: { ...plan, steps: plan.steps.toSpliced(index, 1) },
    }
  }
}

export function* listSessionMerges(plan: Plan) {
  const names = plan.sessions.map(({ name }) => name)
  for (const [index, name] of [...names.entries()].toReversed()) {
    for (const into of names.slice(0, index)) {
      const steps = plan.steps.map((step) =>
        step.session === name ? { ...step, session: into } : step,
      )
      yield { what: `with session ${name} in session ${into}`, plan: { ...plan, steps } }
    }
  }
}

function formatStepLabel(step: Step): string {
  if (step.kind === 'fault') return `@fault ${printFault(step.fault)}`
  if (step.kind !== 'statement') return `the ${step.kind} of session ${step.session}`
  return clipLine(step.statement.sql, TEXT_SHOWN_MAX)
}
